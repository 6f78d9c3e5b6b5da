package workstore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// SaveDraft stores a runbook's script or a lesson's progress. A draft that was edited earlier than the
// stored one is ignored, and a lesson stays read.
func (s *Store) SaveDraft(ctx context.Context, learner, key, body string, edited time.Time) error {
	return s.db.TransactIfReady(ctx, sqldb.LockLearner(learner), func(tx *sql.Tx) error {
		if err := records.MarkSeen(tx, learner, s.db.Micros()); err != nil {
			return err
		}
		var previous string
		var saved time.Time
		err := tx.QueryRow("SELECT body, saved FROM drafts WHERE learner = ? AND item = ?", learner, key).
			Scan(&previous, sqldb.TimeColumn(&saved))
		if err != nil && !errors.Is(err, sql.ErrNoRows) {
			return err
		}
		if workshop.IsLesson(key) && previous == workshop.LessonRead || !workshop.IsLesson(key) && edited.Before(saved) {
			return nil
		}
		_, err = tx.Exec(`INSERT INTO drafts (learner, item, body, saved, received) VALUES (?1, ?2, ?3, ?4, ?5)
			ON CONFLICT (learner, item) DO UPDATE SET body = ?3, saved = ?4, received = ?5`,
			learner, key, body, sqldb.MicrosOf(edited), s.db.Micros())
		if err != nil {
			return err
		}
		if err := s.db.Charge(tx, learner, len(body)-len(previous)); err != nil {
			return err
		}
		return records.Touch(tx, learner)
	})
}

// Draft returns a person's latest draft, or "".
func (s *Store) Draft(ctx context.Context, l *workshop.Learner, key string) (string, error) {
	all, err := s.db.SelectStrings(ctx, "SELECT body FROM drafts WHERE learner IN "+sqldb.PersonEntries+" AND item = ?2 ORDER BY saved DESC",
		l.ID, key)
	return cmp.Or(all...), err
}
