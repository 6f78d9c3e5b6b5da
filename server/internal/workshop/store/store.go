// Package store opens the workshop database, on SQLite or PostgreSQL, and backs it up, restores it and moves it.
//
// Each topic has a package below this one, with its own queries. A change that spans topics commits once: the topic
// that starts it opens the transaction, and passes it to the others. Code above the store never sees a transaction or
// SQL, so every lock is taken in these packages, in the order that package sqldb states.
package store

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"
)

// Store has one field for each topic of a database. It is safe for concurrent use.
type Store struct {
	Database
	db *sqldbT

	Erasure   *erasurestoreT
	Exams     *examstoreT
	Grades    *gradestoreT
	Labs      *labstoreT
	Live      *livestoreT
	LTI       *ltistoreT
	People    *peoplestoreT
	Queue     *queuestoreT
	Records   *recordsT
	SignIn    *signinstoreT
	Work      *workstoreT
	Workshops *workshopstoreT
}

// Database is the part of [sqldb.DB] that code above the store can use. It runs no SQL of the caller.
type Database interface {
	Prepare(context.Context) error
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
}

// withTopics creates each topic after those that it uses. It closes db if it fails.
func withTopics(db *sqldbT) (*Store, error) {
	queue, err := newqueuestore(db)
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	s := &Store{Database: db, db: db, Queue: queue}
	s.Labs = newlabstore(db)
	s.Records = newrecords(db)
	s.SignIn = newsigninstore(db, s.Records)
	s.Work = newworkstore(db, s.Records, s.Queue)
	s.Grades = newgradestore(db, s.Records, s.Work)
	s.Live = newlivestore(db, s.Records, s.Work)
	s.Workshops = newworkshopstore(db, s.Records, s.Work)
	s.Exams = newexamstore(db, s.Records, s.Work, s.Workshops)
	s.People = newpeoplestore(db, s.Records, s.Work, s.Workshops)
	s.LTI = newltistore(db, s.Records, s.Workshops, s.People, s.SignIn, s.Grades)
	s.Erasure = newerasurestore(db, s.Records, s.People)
	return s, nil
}

// Open opens the database of a data directory, and creates or migrates it.
func Open(ctx context.Context, dir string) (*Store, error) {
	db, err := openDB(ctx, dir)
	if err != nil {
		return nil, err
	}
	s, err := withTopics(db)
	if err != nil {
		return nil, err
	}
	if err := s.backfill(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", filepath.Join(dir, sqliteName), err), s.Close())
	}
	return s, nil
}

// OpenShared is [Open] for a process that does not hold the [Lock]. It refuses to migrate the
// database while a server is running, because that server only knows the old schema.
func OpenShared(ctx context.Context, dir string) (*Store, error) {
	if needsMigration(ctx, filepath.Join(dir, sqliteName)) {
		release, err := Lock(ctx, dir)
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

// Connect is [OpenPostgres] for a process that must also start during an outage. It only checks the URL. The store is
// unavailable until [Store.Prepare] succeeds.
func Connect(url string, log *slog.Logger) (*Store, error) {
	db, err := connectDB(url, log)
	if err != nil {
		return nil, err
	}
	return withTopics(db)
}
