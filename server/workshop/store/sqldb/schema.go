package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"

	"modernc.org/sqlite"
	"modernc.org/sqlite/lib"

	"quorumlab/internal/datadir"
)

var ErrForeign = errors.New("not a Quorum Lab database")

var sqliteDialect = dialect{
	versionTable: "goose_db_version",
	versionColumns: `id INTEGER PRIMARY KEY AUTOINCREMENT, version_id INTEGER NOT NULL, is_applied INTEGER NOT NULL,
		tstamp TIMESTAMP DEFAULT (datetime('now'))`,
	convert: func(file string) string { return file },
}

// stagedBackupSuffix marks the backup of a migration that may not have committed. It has one fixed name, so that
// interrupted attempts cannot pile up.
const stagedBackupSuffix = ".before-migration"

type rowQuerier interface {
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

// schemaVersion returns the last applied migration, or 0 for an empty database. It changes nothing.
func schemaVersion(ctx context.Context, db rowQuerier) (version int64, err error) {
	var tables, ours int
	err = db.QueryRowContext(ctx, `SELECT
		count(*) FILTER (WHERE name NOT IN ('goose_db_version', 'sqlite_sequence')),
		count(*) FILTER (WHERE name IN ('goose_db_version', 'workshops', 'learners', 'submissions', 'works'))
		FROM sqlite_master WHERE type = 'table'`).Scan(&tables, &ours)
	if err != nil || tables == 0 {
		return 0, err
	}
	if ours != 5 {
		return 0, ErrForeign
	}
	err = db.QueryRowContext(ctx, "SELECT max(version_id) FROM goose_db_version").Scan(&version)
	return version, err
}

// Migrate updates the schema of the database at path, completely or not at all. Unless the database is new, it leaves a
// backup in the same directory, and returns the backup's path.
func Migrate(ctx context.Context, db *sql.DB, path string) (backup string, err error) {
	version, err := schemaVersion(ctx, db)
	if err != nil {
		return "", err
	}
	if err := CheckSchema(version); err != nil {
		return "", err
	}
	backup, err = settleBackup(ctx, db, path) // of a process that was killed
	if err != nil || version == NewestSchema {
		return backup, err
	}
	if version > 0 {
		if err := WriteBackup(ctx, db, path+stagedBackupSuffix); err != nil {
			return "", fmt.Errorf("not migrated, because the backup failed: %w", err)
		}
	}
	failure := migrateSQLite(ctx, db)
	backup, err = settleBackup(context.WithoutCancel(ctx), db, path)
	return backup, errors.Join(failure, err)
}

func migrateSQLite(ctx context.Context, db *sql.DB) error {
	// With ctx, a cancellation would roll back in the background, and the caller could not read the outcome.
	tx, err := db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	version, err := schemaVersion(ctx, tx) // `class link` and a server can both find the database new
	if err != nil {
		return err
	}
	if err := CheckSchema(version); err != nil {
		return err
	}
	if err := sqliteDialect.migrate(ctx, tx, version); err != nil {
		return err
	}
	return tx.Commit()
}

// settleBackup gives a staged backup its final name if its migration has committed, and otherwise deletes it.
func settleBackup(ctx context.Context, db *sql.DB, path string) (backup string, err error) {
	staged := path + stagedBackupSuffix
	if !Exists(staged) {
		return "", nil
	}
	current, err := schemaVersion(ctx, db)
	if err != nil {
		return "", err
	}
	file, previous, err := OpenExisting(ctx, staged)
	if err != nil {
		return "", fmt.Errorf("cannot read %s: %v", staged, err) // not wrapped: the database itself is not damaged
	}
	if err := file.Close(); err != nil {
		return "", err
	}
	if previous == current {
		return "", os.Remove(staged)
	}
	backup = Timestamped(fmt.Sprintf("%s.schema-%d", path, previous))
	return backup, datadir.Publish(staged, backup)
}

// MigrationBackup returns the backup that [Open] wrote before migrating, or "" if it did not migrate.
func (s *DB) MigrationBackup() string { return s.migrationBackup }

// resultCode returns SQLite's primary result code, or 0 if err is not from SQLite.
func resultCode(err error) int {
	if failure, ok := errors.AsType[*sqlite.Error](err); ok {
		return failure.Code() & 0xff
	}
	return 0
}

func isDamaged(err error) bool {
	return resultCode(err) == sqlite3.SQLITE_CORRUPT || resultCode(err) == sqlite3.SQLITE_NOTADB
}

// NeedsMigration reports whether Open would migrate the database, or finish doing so. It is false for a missing or
// unreadable database, which Open creates or reports.
func NeedsMigration(ctx context.Context, path string) bool {
	db, version, err := OpenExisting(ctx, path)
	if err != nil {
		return false
	}
	defer db.Close()
	return version < NewestSchema || Exists(path+stagedBackupSuffix)
}
