package postgres

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
)

// Err returns [ErrUnavailable] if the latest health check failed. It does not block.
func (db *DB) Err() error {
	if db.down.Load() {
		return ErrUnavailable
	}
	return nil
}

// Check runs the health check, which also runs every second. A failure aborts all statements in progress. The error
// does not wrap [ErrUnavailable] if the server rejects the credentials or the database name.
func (db *DB) Check(ctx context.Context) error {
	db.probeMu.Lock()
	defer db.probeMu.Unlock()
	reused := db.probe != nil
	err := db.ping(ctx)
	if err != nil && reused && ctx.Err() == nil && !errors.Is(err, context.DeadlineExceeded) {
		// The probe vouches only for its own host. After a switchover, the next one reaches the new primary, while
		// the pool and the listeners would stay on the old one.
		db.log.Warn("reconnecting to the database", "error", connectError(err).Error())
		db.sockets.closeAll()
		err = db.ping(ctx)
	}
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil:
		if err = connectError(err); !db.down.Swap(true) {
			db.log.Error("database is unavailable", "error", err.Error())
		}
		db.sockets.closeAll()
	case db.down.Swap(false):
		db.log.Info("database is available")
	}
	return err
}

// presenceLock is the key of an advisory lock that every process shares. See [DB.Claim].
const presenceLock = "hashtextextended(concat('quorumlab presence ', current_schema()), 0)"

func (db *DB) ping(ctx context.Context) (err error) {
	defer func() {
		if err != nil {
			db.closeProbe()
		}
	}()
	fresh := db.probe == nil
	if fresh {
		if db.probe, err = pgx.ConnectConfig(ctx, db.config); err != nil {
			return err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, db.config.ConnectTimeout)
	defer cancel()
	if fresh {
		if err := db.register(ctx); err != nil {
			return err
		}
	}
	var now time.Time
	var readOnly bool
	sent := time.Now()
	err = db.probe.QueryRow(ctx, "SELECT clock_timestamp(), current_setting('transaction_read_only')::bool").
		Scan(&now, &readOnly)
	if err != nil {
		return err
	} else if readOnly {
		return errors.New("it is read-only")
	}
	db.clock.observe(now, sent, time.Now())
	return nil
}

func (db *DB) register(ctx context.Context) error {
	if err := db.configure(ctx, db.probe); err != nil {
		return err
	}
	var locked bool
	err := db.probe.QueryRow(ctx, "SELECT pg_try_advisory_lock_shared("+presenceLock+")").Scan(&locked)
	if err == nil && !locked {
		return errors.New("`quorumlab class move` is using it")
	}
	return err
}

func (db *DB) closeProbe() {
	if db.probe != nil {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_, _ = db.probe.Exec(ctx, "SELECT pg_advisory_unlock_all()") // closing releases them only a little later
		_ = db.probe.Close(ctx)
		db.probe = nil
	}
}

// ErrInUse reports that another process has the database open.
var ErrInUse = errors.New("a server or grader is using this database: stop all of them first")

// Claim makes the database unavailable to other processes until db is closed, or returns [ErrInUse].
func (db *DB) Claim(ctx context.Context) error {
	if err := db.Check(ctx); err != nil {
		return err
	}
	db.probeMu.Lock()
	defer db.probeMu.Unlock()
	if db.probe == nil {
		return ErrUnavailable
	}
	ctx, cancel := db.limit(ctx)
	defer cancel()
	// The wait is for the session of a process that has just exited.
	_, err := db.probe.Exec(ctx, "SET lock_timeout = '1s'; SELECT pg_advisory_lock("+presenceLock+")")
	if code(err) == "55P03" {
		return ErrInUse
	}
	return err
}

// sockets tracks open connections, so that nothing keeps waiting for a database that hangs.
type sockets struct{ open sync.Map }

func (s *sockets) dial(ctx context.Context, network, address string) (net.Conn, error) {
	keepAlive := net.KeepAliveConfig{Enable: true, Idle: 10 * time.Second, Interval: 5 * time.Second, Count: 3}
	conn, err := (&net.Dialer{KeepAliveConfig: keepAlive}).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	s.open.Store(conn, nil)
	return socket{conn, s}, nil
}

func (s *sockets) closeAll() {
	for conn := range s.open.Range {
		_ = socket{conn.(net.Conn), s}.Close()
	}
}

type socket struct {
	net.Conn
	of *sockets
}

func (s socket) Close() error {
	s.of.open.Delete(s.Conn)
	return s.Conn.Close()
}
