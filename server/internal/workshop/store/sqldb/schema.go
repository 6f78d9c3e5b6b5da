package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"

	"github.com/pressly/goose/v3"
	"modernc.org/sqlite"
	"modernc.org/sqlite/lib"
)

var ErrForeign = errors.New("not a Quorum Lab database")

// schemaVersion returns the last applied migration, or 0 for an empty database. It changes nothing.
func schemaVersion(ctx context.Context, db *sql.DB) (version int64, err error) {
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

// Migrator returns the migrations for db. It fails if a later release wrote the given version.
func Migrator(db *sql.DB, version int64) (provider *goose.Provider, pending bool, err error) {
	files, err := fs.Sub(Migrations, "migrations")
	if err != nil {
		return nil, false, err
	}
	if provider, err = goose.NewProvider(goose.DialectSQLite3, db, files); err != nil {
		return nil, false, err
	}
	sources := provider.ListSources()
	newest := sources[len(sources)-1].Version
	if version > newest {
		return nil, false, errLaterRelease(version, newest)
	}
	return provider, version < newest, nil
}

func errLaterRelease(version, newest int64) error {
	return fmt.Errorf("written by a later release (schema %d; this release supports %d): "+
		"use that release, or restore an older backup", version, newest)
}

// Migrate updates the schema of the database at path. Unless the database is new, it first
// writes a backup to the same directory, and returns the backup's path.
func Migrate(ctx context.Context, db *sql.DB, path string) (backup string, err error) {
	version, err := schemaVersion(ctx, db)
	if err != nil {
		return "", err
	}
	provider, pending, err := Migrator(db, version)
	if err != nil || !pending {
		return "", err
	}
	if version > 0 {
		backup = Timestamped(fmt.Sprintf("%s.schema-%d", path, version))
		if err := WriteBackup(ctx, db, backup); err != nil {
			return "", fmt.Errorf("not migrated, because the backup failed: %w", err)
		}
	}
	_, err = provider.Up(ctx)
	return backup, err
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

// NeedsMigration is false for a missing or unreadable database, which Open creates or reports.
func NeedsMigration(ctx context.Context, path string) bool {
	db, version, err := OpenExisting(ctx, path)
	if err != nil {
		return false
	}
	defer db.Close()
	_, pending, _ := Migrator(db, version)
	return pending
}
