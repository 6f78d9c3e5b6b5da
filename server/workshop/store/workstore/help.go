package workstore

import (
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// recordHelp stores when help was first opened.
func (s *Store) recordHelp(tx *sql.Tx, learner, exercise string, now int64, opened ...string) error {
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
	if err := s.db.Charge(tx, learner, added*sqldb.RowBytes); err != nil {
		return err
	}
	return records.Touch(tx, learner)
}

// RecordSolutionView stores when a learner first viewed a solution. It must succeed before they receive it.
func (s *Store) RecordSolutionView(ctx context.Context, l *workshop.Learner, exercise string) error {
	return s.db.TransactIfReady(ctx, sqldb.LockLearner(l.EntryID()), func(tx *sql.Tx) error {
		return s.recordHelp(tx, l.EntryID(), exercise, s.db.Micros(), workshop.SolutionHelp)
	})
}
