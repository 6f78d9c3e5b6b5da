package sqldb

import (
	"context"
	"database/sql"
	"log/slog"
	"math"
	"time"

	"quorumlab/server/workshop/postgres"
)

// ErrUnavailable is wrapped by every error of a database outage. A write that fails with it may have been committed.
var ErrUnavailable = postgres.ErrUnavailable

// Connect only checks the URL of a PostgreSQL database, which is unavailable until Prepare succeeds.
func Connect(url string, log *slog.Logger) (*DB, error) {
	db, err := postgres.Open(url, log)
	if err != nil {
		return nil, err
	}
	space := newStorage("")
	space.Free = func() int64 { return math.MaxInt64 } // PostgreSQL does not report it
	return &DB{PG: db, Read: &readPool{DB: db.DB}, now: db.Now, Storage: space}, nil
}

// Prepare creates or migrates the tables of a store from [Connect]. It can be called again after an error.
func (s *DB) Prepare(ctx context.Context) error {
	if s.PG == nil {
		return nil
	}
	if err := s.PG.Check(ctx); err != nil {
		return err
	}
	if err := migratePostgres(ctx, s.PG); err != nil {
		return err
	}
	s.prepared.Store(true)
	return nil
}

// Available returns an error during a known outage. It does not block.
func (s *DB) Available() error {
	switch {
	case s.PG == nil:
		return nil
	case !s.prepared.Load():
		return postgres.ErrUnavailable
	}
	return s.PG.Err()
}

// Now returns the time that decides deadlines. With PostgreSQL, it is the database server's.
func (s *DB) Now() time.Time { return s.now() }

// SetClock replaces the clock, for tests. Call it before anything else uses the store.
func (s *DB) SetClock(now func() time.Time) { s.now = now }

// Shared reports whether other processes can use the same database, which is the case on PostgreSQL.
func (s *DB) Shared() bool { return s.PG != nil }

// commit runs a transaction on either database.
func (s *DB) commit(ctx context.Context, lock Lock, do func(*sql.Tx) error) error {
	if s.PG == nil {
		return s.Writer.submit(ctx, do)
	}
	return s.PG.Write(ctx, func(tx *sql.Tx) error {
		if err := lock.Take(tx); err != nil {
			return err
		}
		return callRecovering(do, tx)
	})
}

// SetServerURL records a server's public URL in a PostgreSQL database.
func (s *DB) SetServerURL(ctx context.Context, url string) error {
	_, err := s.Exec(ctx, "UPDATE installation SET url = ?", url)
	return err
}

// ServerURL returns the URL from the latest [DB.SetServerURL], or "".
func (s *DB) ServerURL(ctx context.Context) (url string, err error) {
	err = s.Read.QueryRowContext(ctx, "SELECT url FROM installation").Scan(&url)
	return url, err
}
