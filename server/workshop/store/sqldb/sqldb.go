// Package sqldb owns the workshop database's connections, transactions, locks and migrations. It knows no topic.
package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"path/filepath"
	"sync/atomic"
	"time"

	"quorumlab/internal/datadir"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/postgres"
)

// SqliteName is the database, below the folder of --data.
const SqliteName = "class.sqlite"

// DB is the database. It is safe for concurrent use. Its SQL must work on both SQLite and PostgreSQL.
type DB struct {
	Writer   *writer      // nil on PostgreSQL
	PG       *postgres.DB // nil on SQLite
	prepared atomic.Bool  // see Prepare
	Read     *readPool
	now      func() time.Time
	Eraser   eraser
	Storage  *storage

	dir             string // empty on PostgreSQL
	log             *slog.Logger
	migrationBackup string
}

// SetLogger sets where the deletion of a [Copy] is reported. Call it before serving.
func (s *DB) SetLogger(log *slog.Logger) { s.log = log }

// Open opens the database of a folder, and makes or migrates it.
func Open(ctx context.Context, folder string) (*DB, error) {
	path, err := filepath.Abs(filepath.Join(folder, SqliteName))
	if err != nil {
		return nil, err
	}
	if err := datadir.Ensure(path); err != nil {
		return nil, fmt.Errorf("--data: %w", err)
	}
	for _, suffix := range DatabaseSuffixes {
		if err := datadir.CheckWritable(path + suffix); err != nil {
			return nil, fmt.Errorf("--data: %w", err)
		}
	}
	space := newStorage(filepath.Dir(path))
	if space.Free() < logSpace {
		space.Reserve.Release() // SQLite cannot even open a database on a full disk
	}
	write, err := connectSQLite(path, 1)
	if err != nil {
		return nil, err
	}
	backup, err := Migrate(ctx, write, path)
	if isDamaged(err) {
		err = fmt.Errorf("the database is damaged; replace it with `quorumlab class restore`: %w", err)
	} else if err != nil && space.Free() < logSpace {
		err = fmt.Errorf("the disk is full and the reserve is used up; free at least %s there, and start again: %w",
			workshop.FormatSize(MinFree), err)
	} else if err != nil && ctx.Err() != nil {
		err = fmt.Errorf("interrupted while opening or migrating; nothing is lost, so start again: %w", ctx.Err())
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", path, err), write.Close())
	}
	read, err := connectSQLite(path, 4)
	if err != nil {
		return nil, errors.Join(err, write.Close())
	}
	return &DB{
		Writer: newWriter(write), Read: newSQLitePool(read), now: time.Now, Storage: space, migrationBackup: backup,
		dir: filepath.Dir(path), log: slog.New(slog.DiscardHandler),
	}, nil
}

// connectSQLite opens a database whose commits are on the disk when they return.
func connectSQLite(path string, connections int) (*sql.DB, error) {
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
func (s *DB) Close() error {
	if s.PG != nil {
		return s.PG.Close()
	}
	return errors.Join(s.Read.Close(), s.Writer.close())
}

func (s *DB) Micros() int64 { return s.now().UnixMicro() }

// Each calls do for every row of a query.
func (s *DB) Each(ctx context.Context, do func(scan func(...any) error) error, query string, args ...any) error {
	return EachRow(ctx, s.Read, do, query, args...)
}

// SelectStrings gives a column of text.
func (s *DB) SelectStrings(ctx context.Context, query string, args ...any) (all []string, err error) {
	err = s.Each(ctx, func(scan func(...any) error) error {
		all = append(all, "")
		return scan(&all[len(all)-1])
	}, query, args...)
	return all, err
}

func TranslateNoRows(err error) error {
	if errors.Is(err, sql.ErrNoRows) {
		return workshop.ErrNone
	}
	return err
}
