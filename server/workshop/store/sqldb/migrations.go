package sqldb

import (
	"context"
	"database/sql"
	"embed"
	"fmt"
	"strings"
)

// Migrations has one file for each schema, numbered from 1 without gaps.
//
//go:embed migrations/*.sql
var Migrations embed.FS

var migrationFiles, _ = Migrations.ReadDir("migrations") // embedded, so it cannot fail

// NewestSchema is the schema that this release writes.
var NewestSchema = int64(len(migrationFiles))

// dialect is how one kind of database runs migrations.
type dialect struct {
	// The table of applied migrations has the layout of goose, with which earlier releases read it after a rollback.
	versionTable, versionColumns string
	convert                      func(file string) string
}

// migrate applies every migration after a version. They share tx, so that an upgrade across several schemas cannot
// stop at one that no release wrote.
func (d dialect) migrate(ctx context.Context, tx *sql.Tx, version int64) error {
	record := "INSERT INTO " + d.versionTable + " (version_id, is_applied) VALUES (?, true)"
	if version == 0 {
		if _, err := tx.ExecContext(ctx, "CREATE TABLE IF NOT EXISTS "+d.versionTable+" ("+d.versionColumns+")"); err != nil {
			return err
		}
		if _, err := tx.ExecContext(ctx, record, version); err != nil {
			return err
		}
	}
	for _, file := range migrationFiles[version:] {
		text, err := Migrations.ReadFile("migrations/" + file.Name())
		if err != nil {
			return err
		}
		up, _, _ := strings.Cut(string(text), "-- +goose Down")
		if _, err := tx.ExecContext(ctx, d.convert(up)); err != nil {
			return fmt.Errorf("migration %s: %w", file.Name(), err)
		}
		version++
		if _, err := tx.ExecContext(ctx, record, version); err != nil {
			return err
		}
	}
	return nil
}

// CheckSchema fails if a later release wrote a database of this version.
func CheckSchema(version int64) error {
	if version <= NewestSchema {
		return nil
	}
	return fmt.Errorf("written by a later release (schema %d; this release supports %d): "+
		"use that release, or restore an older backup", version, NewestSchema)
}
