package class

import (
	"context"
	"database/sql"
	"errors"
	"time"
)

// submitAndEndWith stores a submission in a transaction that then fails, unless outcome is nil.
func (s *Store) submitAndEndWith(ctx context.Context, run *runUpload, outcome error) error {
	return s.upload(ctx, lockLearner(run.learner), func(tx *sql.Tx) error {
		_, err := s.insertSubmission(tx, run, s.micros())
		return errors.Join(err, outcome)
	})
}

func (s *Store) readPool() *sql.DB { return s.read }

func (s *Store) writePool() *sql.DB { return s.writer.db }

func (s *Store) reservePath() string { return string(s.storage.reserve) }

func (s *Store) setFreeSpace(free func() int64) { s.storage.free = free }

func (s *Store) postponeErasure(until time.Time) { s.eraser.next = until }
