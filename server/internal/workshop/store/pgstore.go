package store

import (
	"context"
	"database/sql"
	"encoding/json"
	"log/slog"
	"math"
	"time"

	"quorumlab/server/internal/live"
	"quorumlab/server/internal/postgres"
)

// ErrUnavailable is wrapped by every error of a database outage. A write that fails with it may have been committed.
var ErrUnavailable = postgres.ErrUnavailable

// connectDB only checks the URL of a PostgreSQL database, which is unavailable until Prepare succeeds.
func connectDB(url string, log *slog.Logger) (*sqldbT, error) {
	db, err := postgres.Open(url, log)
	if err != nil {
		return nil, err
	}
	space := newStorage("")
	space.free = func() int64 { return math.MaxInt64 } // PostgreSQL does not report it
	return &sqldbT{pg: db, read: &readPool{DB: db.DB}, now: db.Now, storage: space}, nil
}

// Prepare creates or migrates the tables of a store from [Connect]. It can be called again after an error.
func (s *sqldbT) Prepare(ctx context.Context) error {
	if s.pg == nil {
		return nil
	}
	if err := s.pg.Check(ctx); err != nil {
		return err
	}
	if err := migratePostgres(ctx, s.pg); err != nil {
		return err
	}
	s.prepared.Store(true)
	return nil
}

// available returns an error during a known outage. It does not block.
func (s *sqldbT) available() error {
	switch {
	case s.pg == nil:
		return nil
	case !s.prepared.Load():
		return postgres.ErrUnavailable
	}
	return s.pg.Err()
}

// AdmitRequest loads a request's session, or fails quickly if the database cannot take the request.
func (s *signinstoreT) AdmitRequest(ctx context.Context, cookie string) (found Session, err error) {
	if !s.db.Shared() {
		return s.loadSession(ctx, cookie)
	} else if err := s.db.available(); err != nil {
		return found, err
	}
	err = s.db.pg.Admit(ctx, func(ctx context.Context) error {
		found, err = s.loadSession(ctx, cookie)
		return err
	})
	return found, err
}

// Now returns the time that decides deadlines. With PostgreSQL, it is the database server's.
func (s *sqldbT) Now() time.Time { return s.now() }

// SetClock replaces the clock, for tests. Call it before anything else uses the store.
func (s *sqldbT) SetClock(now func() time.Time) { s.now = now }

// Shared reports whether other processes can use the same database, which is the case on PostgreSQL.
func (s *sqldbT) Shared() bool { return s.pg != nil }

// commit runs a transaction on either database.
func (s *sqldbT) commit(ctx context.Context, lock writeLock, do func(*sql.Tx) error) error {
	if s.pg == nil {
		return s.writer.submit(ctx, do)
	}
	return s.pg.Write(ctx, func(tx *sql.Tx) error {
		if err := lock.Take(tx); err != nil {
			return err
		}
		return callRecovering(do, tx)
	})
}

// RelayLive connects live teaching to the other servers. A lost notification only delays followers, because each
// topic also rereads the database.
func (s *livestoreT) RelayLive() {
	const channel = "quorumlab_live"
	if !s.db.Shared() || s.hub.Relay != nil {
		return
	}
	notify := s.db.pg.Notifier(channel)
	s.hub.Relay = func(horizon live.Horizon) {
		if payload, err := json.Marshal(horizon); err == nil {
			notify(horizon.Key(), string(payload))
		}
	}
	s.db.pg.Listen(channel, func(payload string) {
		var horizon live.Horizon
		if json.Unmarshal([]byte(payload), &horizon) == nil {
			s.hub.Receive(horizon)
		}
	})
}

// SetServerURL records a server's public URL in a PostgreSQL database.
func (s *sqldbT) SetServerURL(ctx context.Context, url string) error {
	_, err := s.exec(ctx, "UPDATE installation SET url = ?", url)
	return err
}

// ServerURL returns the URL from the latest [Store.SetServerURL], or "".
func (s *sqldbT) ServerURL(ctx context.Context) (url string, err error) {
	err = s.read.QueryRowContext(ctx, "SELECT url FROM installation").Scan(&url)
	return url, err
}
