package store

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"quorumlab/server/internal/workshop"
)

const (
	MaxSessions   = maxSessions
	MinFree       = minFree
	PersonEntries = personEntries
	SiteLife      = siteLife
	SqliteName    = sqliteName
	VersionTable  = versionTable
	WalSuffix     = walSuffix
)

var (
	Exists       = exists
	LockLearner  = lockLearner
	LockName     = lockName
	Migrate      = migrate
	Migrations   = migrations
	NoLock       = noLock
	OpenExisting = openExisting
)

// SubmitAndEndWith stores a submission in a transaction that then fails, unless outcome is nil.
func (s *Store) SubmitAndEndWith(ctx context.Context, run *workshop.Upload, outcome error) error {
	return s.db.transactIfReady(ctx, lockLearner(run.Learner), func(tx *sql.Tx) error {
		_, err := s.Work.insertSubmission(tx, run, s.db.micros())
		return errors.Join(err, outcome)
	})
}

func (s *Store) ReadPool() *sql.DB { return s.db.read.DB }

func (s *Store) WritePool() *sql.DB { return s.db.writer.db }

func (s *Store) ReservePath() string { return string(s.db.storage.reserve) }

func (s *Store) SetFreeSpace(free func() int64) { s.db.storage.free = free }

func (s *Store) PostponeErasure(until time.Time) { s.db.eraser.next = until }

func (s *Store) FileUsage(ctx context.Context) (used, unused int64, err error) {
	return s.db.fileUsage(ctx)
}

func (s *Store) TransactUsingReserve(ctx context.Context, lock writeLock, do func(*sql.Tx) error) error {
	return s.db.transactUsingReserve(ctx, lock, do)
}

func (s *Store) SelectStrings(ctx context.Context, query string, args ...any) (all []string, err error) {
	return s.db.selectStrings(ctx, query, args...)
}

func (s *Store) Exec(ctx context.Context, statement string, args ...any) (rows int64, err error) {
	return s.db.exec(ctx, statement, args...)
}
