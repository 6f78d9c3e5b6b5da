package store

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"quorumlab/server/workshop/postgres"
	"quorumlab/server/workshop/store/correctionstore"
	"quorumlab/server/workshop/store/erasurestore"
	"quorumlab/server/workshop/store/examstore"
	"quorumlab/server/workshop/store/gradestore"
	"quorumlab/server/workshop/store/labstore"
	"quorumlab/server/workshop/store/livestore"
	"quorumlab/server/workshop/store/ltistore"
	"quorumlab/server/workshop/store/peoplestore"
	"quorumlab/server/workshop/store/queuestore"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workshopstore"
	"quorumlab/server/workshop/store/workstore"
)

// Store has one field for each topic of a database. It is safe for concurrent use.
type Store struct {
	Database
	db *sqldb.DB

	Corrections *correctionstore.Store

	Erasure   *erasurestore.Store
	Exams     *examstore.Store
	Grades    *gradestore.Store
	Labs      *labstore.Store
	Live      *livestore.Store
	LTI       *ltistore.Store
	People    *peoplestore.Store
	Queue     *queuestore.Store
	Records   *records.Store
	SignIn    *signinstore.Store
	Work      *workstore.Store
	Workshops *workshopstore.Store
}

// Database is the part of [sqldb.DB] that code above the store can use. It runs no SQL of the caller.
type Database interface {
	Ready(context.Context) error
	Close() error
	Shared() bool
	MigrationBackup() string
	Now() time.Time
	SetClock(func() time.Time)
	ServerURL(context.Context) (string, error)
	SetServerURL(ctx context.Context, url string) error
	Quotas() (learner, workshop int64)
	SetQuotas(learner, workshop int64)
	StorageWarning(ctx context.Context, workshopID string) (string, error)
	HoldReserve() error
	Erase(context.Context) error
	Copies(context.Context) ([]sqldb.Copy, error)
	ExpireCopies(context.Context) error
	SetLogger(*slog.Logger)
}

// withTopics creates each topic after those that it uses. It closes db if it fails.
func withTopics(db *sqldb.DB) (*Store, error) {
	queue, err := queuestore.New(db)
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	s := &Store{Database: db, db: db, Queue: queue}
	s.Labs = labstore.New(db)
	s.Records = records.New(db)
	s.SignIn = signinstore.New(db, s.Records)
	s.Work = workstore.New(db, s.Records, s.Queue)
	s.Grades = gradestore.New(db, s.Records, s.Work)
	s.Corrections = correctionstore.New(db, s.Records, s.Work)
	s.Live = livestore.New(db, s.Records, s.Work)
	s.Workshops = workshopstore.New(db, s.Records, s.Work)
	s.Exams = examstore.New(db, s.Records, s.Work, s.Workshops)
	s.People = peoplestore.New(db, s.Records, s.Work, s.Workshops)
	s.LTI = ltistore.New(db, s.Records, s.Workshops, s.People, s.SignIn, s.Grades)
	s.Erasure = erasurestore.New(db, s.Records, s.People)
	return s, nil
}

// Open opens the database of a data directory, and creates or migrates it.
func Open(ctx context.Context, dir string) (*Store, error) {
	db, err := sqldb.Open(ctx, dir)
	if err != nil {
		return nil, err
	}
	s, err := withTopics(db)
	if err != nil {
		return nil, err
	}
	if err := s.backfill(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", filepath.Join(dir, sqldb.SqliteName), err), s.Close())
	}
	return s, nil
}

// OpenShared is [Open] for a process that does not hold the lock of the directory. It refuses to migrate the
// database while a server is running, because that server only knows the old schema.
func OpenShared(ctx context.Context, dir string) (*Store, error) {
	if sqldb.NeedsMigration(ctx, filepath.Join(dir, sqldb.SqliteName)) {
		release, err := sqldb.LockDirectory(ctx, dir)
		if err != nil {
			return nil, fmt.Errorf("the database is from an earlier release and cannot be migrated now: %w", err)
		}
		defer release()
	}
	return Open(ctx, dir)
}

// OpenPostgres opens a PostgreSQL database, and creates or migrates its tables. Any number of stores can share it.
func OpenPostgres(ctx context.Context, url string, log *slog.Logger) (*Store, error) {
	s, err := Connect(url, log)
	if err != nil {
		return nil, err
	}
	if err := s.Prepare(ctx); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Prepare creates or migrates the tables of a store from [Connect]. It can be called again after an error.
func (s *Store) Prepare(ctx context.Context) error {
	if !s.Shared() {
		return nil // Open has done it
	}
	if err := s.db.Prepare(ctx); err != nil {
		return err
	}
	return s.backfill(postgres.Patient(ctx))
}

// Connect is [OpenPostgres] for a process that must also start during an outage. It only checks the URL. The store is
// unavailable until [Store.Prepare] succeeds.
func Connect(url string, log *slog.Logger) (*Store, error) {
	db, err := sqldb.Connect(url, log)
	if err != nil {
		return nil, err
	}
	return withTopics(db)
}
