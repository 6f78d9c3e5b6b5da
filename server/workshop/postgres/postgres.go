// Package postgres lets a store that is written for SQLite use PostgreSQL through database/sql. It translates
// placeholders and text, turns outages into [ErrUnavailable], and provides the database's clock and notifications.
package postgres

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
)

// DB is a connection pool. It uses one more connection for health checks, and one for each [DB.Listen].
type DB struct {
	*sql.DB
	config  *pgx.ConnConfig
	log     *slog.Logger
	writers chan struct{} // leaves connections for reads while transactions wait for locks
	sockets sockets
	clock   clock
	down    atomic.Bool

	probeMu sync.Mutex
	probe   *pgx.Conn

	lifetime context.Context
	stop     context.CancelFunc
	tasks    sync.WaitGroup
}

// Open does not connect, so it only fails for an invalid URL. Errors and log entries never contain the password.
func Open(url string, log *slog.Logger) (*DB, error) {
	config, size, err := parseURL(url)
	if err != nil {
		return nil, err
	}
	db := &DB{config: config, log: log, writers: make(chan struct{}, size-size/3)}
	config.DialFunc = db.sockets.dial
	db.DB = sql.OpenDB(connector{stdlib.GetConnector(*config, stdlib.OptionAfterConnect(db.configure)), db})
	db.SetMaxOpenConns(size)
	db.SetMaxIdleConns(size)
	db.SetConnMaxIdleTime(5 * time.Minute)
	db.lifetime, db.stop = context.WithCancel(context.Background())
	db.tasks.Go(func() {
		for pause(db.lifetime) {
			_ = db.Check(db.lifetime) // logs changes
		}
	})
	return db, nil
}

// Close closes all connections.
func (db *DB) Close() error {
	db.stop()
	db.tasks.Wait()
	db.probeMu.Lock()
	defer db.probeMu.Unlock()
	db.closeProbe()
	return db.DB.Close()
}

// maxAttempts is how often a transaction runs if PostgreSQL aborts it to break a deadlock.
const maxAttempts = 5

// Write runs do in a transaction, and runs it again after a deadlock. Canceling ctx only ends the wait for a turn.
func (db *DB) Write(ctx context.Context, do func(*sql.Tx) error) error {
	select {
	case db.writers <- struct{}{}:
		defer func() { <-db.writers }()
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(db.lockTimeout()):
		return unavailable(errors.New("too many writes are waiting"))
	}
	for attempt := 1; ; attempt++ {
		err := db.transact(do)
		if code(err) != deadlockDetected {
			return err
		} else if attempt == maxAttempts {
			return unavailable(err)
		}
		db.log.Warn("retrying a transaction after a deadlock")
	}
}

func (db *DB) transact(do func(*sql.Tx) error) error {
	tx, err := db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if err := do(tx); err != nil {
		return err
	}
	return tx.Commit()
}

// Admit runs the first read of a request. It fails if all connections stay busy, so requests cannot pile up behind a
// locked table or an overloaded database.
func (db *DB) Admit(ctx context.Context, read func(context.Context) error) error {
	limited, cancel := context.WithTimeout(ctx, db.lockTimeout())
	defer cancel()
	err := read(limited)
	if err != nil && limited.Err() != nil && ctx.Err() == nil {
		return unavailable(errors.New("too many reads are waiting"))
	}
	return err
}

// Retry calls do until it returns something other than [ErrUnavailable], or ctx ends.
func Retry(ctx context.Context, do func() error) error {
	for {
		if err := do(); !errors.Is(err, ErrUnavailable) {
			return err
		}
		if !pause(ctx) {
			return ctx.Err()
		}
	}
}

// pause waits for a second. It returns false if ctx ends first.
func pause(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(time.Second):
		return true
	}
}
