package store

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/sqldb"
)

// SubmitAndEndWith stores a submission in a transaction that then fails, unless outcome is nil.
func (s *Store) SubmitAndEndWith(ctx context.Context, run *workshop.Upload, outcome error) error {
	return s.db.TransactIfReady(ctx, sqldb.LockLearner(run.Learner), func(tx *sql.Tx) error {
		_, err := s.Work.InsertSubmission(tx, run, s.db.Micros())
		return errors.Join(err, outcome)
	})
}

func (s *Store) ReadPool() *sql.DB { return s.db.Read.DB }

func (s *Store) WritePool() *sql.DB { return s.db.Writer.DB }

func (s *Store) ReservePath() string { return string(s.db.Storage.Reserve) }

func (s *Store) SetFreeSpace(free func() int64) { s.db.Storage.Free = free }

func (s *Store) PostponeErasure(until time.Time) { s.db.Eraser.Next = until }

func (s *Store) FileUsage(ctx context.Context) (used, unused int64, err error) {
	return s.db.FileUsage(ctx)
}

func (s *Store) TransactUsingReserve(ctx context.Context, lock sqldb.Lock, do func(*sql.Tx) error) error {
	return s.db.TransactUsingReserve(ctx, lock, do)
}

func (s *Store) SelectStrings(ctx context.Context, query string, args ...any) (all []string, err error) {
	return s.db.SelectStrings(ctx, query, args...)
}

func (s *Store) Exec(ctx context.Context, statement string, args ...any) (rows int64, err error) {
	return s.db.Exec(ctx, statement, args...)
}
