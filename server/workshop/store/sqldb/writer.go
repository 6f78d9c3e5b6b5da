package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"sync"
)

// maxGroup is how many changes are committed as one at the most.
const maxGroup = 256

// writer commits what was asked for at the same time as one: a commit waits for the disk,
// and a room that types gives many small things to keep.
type writer struct {
	DB      *sql.DB
	queue   chan *change
	ending  chan struct{}
	done    chan struct{}
	closing sync.Once
}

var errEnded = errors.New("the database is closed")

// change is what somebody wants written, and waits for.
type change struct {
	ctx  context.Context
	do   func(tx *sql.Tx) error
	came chan error
}

func newWriter(db *sql.DB) *writer {
	w := &writer{DB: db, queue: make(chan *change, maxGroup), ending: make(chan struct{}), done: make(chan struct{})}
	go w.run()
	return w
}

// close waits for what was asked for before it. It can be called again.
func (w *writer) close() error {
	w.closing.Do(func() { close(w.ending) })
	<-w.done
	return w.DB.Close()
}

func (w *writer) run() {
	defer close(w.done)
	for {
		select {
		case first := <-w.queue:
			w.commit(w.with(first))
			continue
		default:
		}
		select {
		case first := <-w.queue:
			w.commit(w.with(first))
		case <-w.ending:
			return
		}
	}
}

// with gives a change and all that wait behind it.
func (w *writer) with(first *change) []*change {
	group := []*change{first}
	for len(group) < maxGroup {
		select {
		case next := <-w.queue:
			group = append(group, next)
		default:
			return group
		}
	}
	return group
}

// commit writes a group. Each change of it is whole or not there; when the commit itself
// fails, nobody knows, and all are told.
func (w *writer) commit(group []*change) {
	errs := make([]error, len(group))
	tx, err := w.DB.Begin()
	for i, c := range group {
		if err != nil {
			break
		}
		if errs[i] = c.ctx.Err(); errs[i] != nil {
			continue
		}
		if _, err = tx.Exec("SAVEPOINT one"); err != nil {
			break
		}
		errs[i] = callRecovering(c.do, tx)
		if errs[i] != nil {
			if _, err = tx.Exec("ROLLBACK TO SAVEPOINT one"); err != nil && isOutOfSpace(errs[i]) {
				err = errs[i] // SQLite has rolled back the whole group
			}
		}
		if err == nil {
			_, err = tx.Exec("RELEASE SAVEPOINT one")
		}
	}
	switch {
	case tx == nil:
	case err != nil:
		err = errors.Join(err, tx.Rollback())
	default:
		err = tx.Commit()
	}
	for i, c := range group {
		if errs[i] == nil {
			errs[i] = err
		}
		c.came <- errs[i]
	}
}

// callRecovering keeps a panic to the one who asked.
func callRecovering(do func(*sql.Tx) error, tx *sql.Tx) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("a change ends in a panic: %v", r)
		}
	}()
	return do(tx)
}

// submit runs several writes as one, and returns when they are on the disk.
func (w *writer) submit(ctx context.Context, do func(tx *sql.Tx) error) error {
	c := &change{ctx, do, make(chan error, 1)}
	select {
	case w.queue <- c:
	case <-w.ending:
		return errEnded
	}
	select {
	case err := <-c.came:
		return err
	case <-w.done:
	}
	select { // it may have been the last one
	case err := <-c.came:
		return err
	default:
		return errEnded
	}
}

// Exec is a change of one statement, and tells how many rows it met.
func (s *DB) Exec(ctx context.Context, statement string, args ...any) (rows int64, err error) {
	err = s.TransactUsingReserve(ctx, NoLock, func(tx *sql.Tx) error {
		done, err := tx.Exec(statement, args...)
		if err != nil {
			return err
		}
		rows, err = done.RowsAffected()
		return err
	})
	return rows, err
}
