package store

import (
	"context"
	"database/sql"

	"quorumlab/server/internal/workshop"
)

// recordHelp stores when help was first opened.
func (s *workstoreT) recordHelp(tx *sql.Tx, learner, exercise string, now int64, opened ...string) error {
	added := 0
	for _, what := range opened {
		result, err := tx.Exec("INSERT INTO help (learner, exercise, what, opened) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
			learner, exercise, what, now)
		if err != nil {
			return err
		}
		rows, err := result.RowsAffected()
		if err != nil {
			return err
		}
		added += int(rows)
	}
	if added == 0 {
		return nil
	}
	if err := s.db.charge(tx, learner, added*rowBytes); err != nil {
		return err
	}
	return touch(tx, learner)
}

// RecordSolutionView stores when a learner first viewed a solution. It must succeed before they receive it.
func (s *workstoreT) RecordSolutionView(ctx context.Context, l *workshop.Learner, exercise string) error {
	return s.db.transactIfReady(ctx, lockLearner(l.EntryID()), func(tx *sql.Tx) error {
		return s.recordHelp(tx, l.EntryID(), exercise, s.db.micros(), workshop.SolutionHelp)
	})
}
