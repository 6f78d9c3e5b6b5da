package store

import (
	"context"
	"database/sql"
	"embed"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"sync/atomic"
	"time"

	"quorumlab/server/internal/datadir"
	"quorumlab/server/internal/postgres"
	"quorumlab/server/internal/workshop"
)

//go:embed migrations/*.sql
var migrations embed.FS

// sqliteName is the database, below the folder of --data.
const sqliteName = "class.sqlite"

// sqldbT is the database. It is safe for concurrent use. Its SQL must work on both SQLite and PostgreSQL.
type sqldbT struct {
	writer   *writer      // nil on PostgreSQL
	pg       *postgres.DB // nil on SQLite
	prepared atomic.Bool  // see Prepare
	read     *readPool
	now      func() time.Time
	eraser   eraser
	storage  *storage

	migrationBackup string
}

// openDB opens the database of a folder, and makes or migrates it.
func openDB(ctx context.Context, folder string) (*sqldbT, error) {
	path, err := filepath.Abs(filepath.Join(folder, sqliteName))
	if err != nil {
		return nil, err
	}
	if err := datadir.Ensure(path); err != nil {
		return nil, fmt.Errorf("--data: %w", err)
	}
	for _, suffix := range databaseSuffixes {
		if err := datadir.CheckWritable(path + suffix); err != nil {
			return nil, fmt.Errorf("--data: %w", err)
		}
	}
	space := newStorage(filepath.Dir(path))
	if space.free() < logSpace {
		space.reserve.Release() // SQLite cannot even open a database on a full disk
	}
	write, err := connect(path, 1)
	if err != nil {
		return nil, err
	}
	backup, err := migrate(ctx, write, path)
	if isDamaged(err) {
		err = fmt.Errorf("the database is damaged; replace it with `quorumlab class restore`: %w", err)
	} else if err != nil && ctx.Err() != nil { // each migration is one transaction
		err = fmt.Errorf("interrupted while opening or migrating; nothing is lost, so start again: %w", ctx.Err())
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", path, err), write.Close())
	}
	read, err := connect(path, 4)
	if err != nil {
		return nil, errors.Join(err, write.Close())
	}
	return &sqldbT{
		writer: newWriter(write), read: newSQLitePool(read), now: time.Now, storage: space, migrationBackup: backup,
	}, nil
}

// connect opens a database whose commits are on the disk when they return.
func connect(path string, connections int) (*sql.DB, error) {
	pragmas := url.Values{
		"_pragma": {"busy_timeout(10000)", "journal_mode(WAL)", "synchronous(FULL)", "foreign_keys(1)"}, "_txlock": {"immediate"},
	}
	db, err := sql.Open("sqlite", datadir.SQLiteURI(path, pragmas))
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(connections)
	db.SetMaxIdleConns(connections)
	return db, nil
}

// Close closes the database.
func (s *sqldbT) Close() error {
	if s.pg != nil {
		return s.pg.Close()
	}
	return errors.Join(s.read.Close(), s.writer.close())
}

func (s *sqldbT) micros() int64 { return s.now().UnixMicro() }

// each calls do for every row of a query.
func (s *sqldbT) each(ctx context.Context, do func(scan func(...any) error) error, query string, args ...any) error {
	return eachRow(ctx, s.read, do, query, args...)
}

// selectStrings gives a column of text.
func (s *sqldbT) selectStrings(ctx context.Context, query string, args ...any) (all []string, err error) {
	err = s.each(ctx, func(scan func(...any) error) error {
		all = append(all, "")
		return scan(&all[len(all)-1])
	}, query, args...)
	return all, err
}

func translateNoRows(err error) error {
	if errors.Is(err, sql.ErrNoRows) {
		return workshop.ErrNone
	}
	return err
}
