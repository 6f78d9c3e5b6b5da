package postgres

import (
	"context"
	"database/sql/driver"
	"errors"
	"io"
	"time"

	"github.com/jackc/pgx/v5/stdlib"
)

// connector wraps pgx's driver. Its connections translate statements, limit their duration and classify errors.
type connector struct {
	driver.Connector
	db *DB
}

func (c connector) Connect(ctx context.Context) (driver.Conn, error) {
	if err := c.db.Err(); err != nil {
		return nil, err
	}
	inner, err := c.Connector.Connect(ctx)
	switch {
	case err == nil:
		return conn{inner.(*stdlib.Conn), c.db}, nil
	case ctx.Err() != nil:
		return nil, ctx.Err()
	}
	if err = connectError(err); !errors.Is(err, ErrUnavailable) {
		err = unavailable(err) // for a running server, a changed password is an outage too
	}
	return nil, err
}

type conn struct {
	*stdlib.Conn
	db *DB
}

// IsValid keeps broken connections out of the pool.
func (c conn) IsValid() bool { return !c.Conn.Conn().IsClosed() }

func (c conn) classify(ctx context.Context, err error) error {
	switch {
	case err == nil || err == io.EOF && c.IsValid():
		return err
	case ctx.Err() != nil:
		return ctx.Err()
	case code(err) == readOnlyTransaction:
		c.db.sockets.closeAll() // new connections go to the writable host
		return unavailable(err)
	case !c.IsValid() || isTransient(err) || errors.Is(err, driver.ErrBadConn):
		return unavailable(err)
	}
	return err
}

func (c conn) ResetSession(ctx context.Context) error {
	limited, cancel := context.WithTimeout(ctx, c.db.config.ConnectTimeout)
	defer cancel()
	return c.Conn.ResetSession(limited)
}

func (c conn) Ping(ctx context.Context) error { return c.classify(ctx, c.Conn.Ping(ctx)) }

func (c conn) ExecContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Result, error) {
	limited, cancel := c.db.limit(ctx)
	defer cancel()
	result, err := c.Conn.ExecContext(limited, translate(query, args), args)
	return result, c.classify(ctx, err)
}

func (c conn) QueryContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Rows, error) {
	limited, cancel := c.db.limit(ctx)
	inner, err := c.Conn.QueryContext(limited, translate(query, args), args)
	if err != nil {
		cancel()
		return nil, c.classify(ctx, err)
	}
	return rows{inner.(*stdlib.Rows), operation{c, ctx, cancel}}, nil
}

func (c conn) BeginTx(ctx context.Context, options driver.TxOptions) (driver.Tx, error) {
	// pgx also uses this context to commit and to roll back.
	cancelable, cancel := context.WithCancel(ctx)
	defer time.AfterFunc(c.db.statementTimeout(), cancel).Stop()
	inner, err := c.Conn.BeginTx(cancelable, options)
	if err != nil {
		cancel()
		if !c.IsValid() {
			err = driver.ErrBadConn // database/sql then tries another connection
		}
		return nil, c.classify(ctx, err)
	}
	return transaction{inner, operation{c, ctx, cancel}}, nil
}

// operation is a query or a transaction in progress.
type operation struct {
	conn   conn
	caller context.Context
	cancel context.CancelFunc
}

type rows struct {
	*stdlib.Rows
	operation
}

func (r rows) Next(dest []driver.Value) error { return r.conn.classify(r.caller, r.Rows.Next(dest)) }

func (r rows) Close() error {
	defer r.cancel()
	return r.conn.classify(r.caller, r.Rows.Close())
}

type transaction struct {
	inner driver.Tx
	operation
}

func (t transaction) Commit() error   { return t.end(t.inner.Commit) }
func (t transaction) Rollback() error { return t.end(t.inner.Rollback) }

func (t transaction) end(do func() error) error {
	defer t.cancel()
	defer time.AfterFunc(t.conn.db.statementTimeout(), t.cancel).Stop()
	return t.conn.classify(t.caller, do())
}
