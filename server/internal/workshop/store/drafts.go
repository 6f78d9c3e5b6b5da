package store

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"time"

	"quorumlab/server/internal/workshop"
)

// SaveDraft stores a runbook's script or a lesson's progress. A draft that was edited earlier than the
// stored one is ignored, and a lesson stays read.
func (s *workstoreT) SaveDraft(ctx context.Context, learner, key, body string, edited time.Time) error {
	return s.db.transactIfReady(ctx, lockLearner(learner), func(tx *sql.Tx) error {
		if err := markSeen(tx, learner, s.db.micros()); err != nil {
			return err
		}
		var previous string
		var saved time.Time
		err := tx.QueryRow("SELECT body, saved FROM drafts WHERE learner = ? AND item = ?", learner, key).
			Scan(&previous, timeColumn(&saved))
		if err != nil && !errors.Is(err, sql.ErrNoRows) {
			return err
		}
		if workshop.IsLesson(key) && previous == workshop.LessonRead || !workshop.IsLesson(key) && edited.Before(saved) {
			return nil
		}
		_, err = tx.Exec(`INSERT INTO drafts (learner, item, body, saved) VALUES (?1, ?2, ?3, ?4)
			ON CONFLICT (learner, item) DO UPDATE SET body = ?3, saved = ?4`, learner, key, body, microsOf(edited))
		if err != nil {
			return err
		}
		if err := s.db.charge(tx, learner, len(body)-len(previous)); err != nil {
			return err
		}
		return touch(tx, learner)
	})
}

// Draft returns a person's latest draft, or "".
func (s *workstoreT) Draft(ctx context.Context, l *workshop.Learner, key string) (string, error) {
	all, err := s.db.selectStrings(ctx, "SELECT body FROM drafts WHERE learner IN "+personEntries+" AND item = ?2 ORDER BY saved DESC",
		l.ID, key)
	return cmp.Or(all...), err
}
