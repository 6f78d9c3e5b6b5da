package store

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/pressly/goose/v3"

	"quorumlab/server/internal/jobs"
	"quorumlab/server/internal/postgres"
)

// versionTable differs from goose's default, which another application may use.
const versionTable = "quorumlab_migrations"

// keepTransaction exempts a transaction that waits for other work from the idle timeout.
const keepTransaction = "SET LOCAL idle_in_transaction_session_timeout = 0"

// migratePostgres lets one process at a time update the schema. It accepts the schema of a later release unless that
// declares itself incompatible, so old servers can restart during a rolling update.
func migratePostgres(ctx context.Context, db *postgres.DB) error {
	ctx = postgres.Patient(ctx)
	steps, err := postgresMigrations()
	if err != nil {
		return err
	}
	provider, err := goose.NewProvider(goose.DialectPostgres, db.DB, nil,
		goose.WithGoMigrations(steps...), goose.WithTableName(versionTable))
	if err != nil {
		return err
	}
	// This transaction only holds the lock. Each migration has its own.
	return db.Write(ctx, func(tx *sql.Tx) error {
		if err := lockName("quorumlab migrations").Take(tx); err != nil {
			return err
		}
		if _, err := tx.Exec(keepTransaction); err != nil {
			return err
		}
		version, err := postgresVersion(ctx, db)
		if err != nil {
			return err
		}
		if newest := steps[len(steps)-1].Version; version > newest {
			return checkCount(tx, newest, errLaterRelease(version, newest), "SELECT oldest_schema FROM installation")
		}
		if _, err := provider.Up(ctx); err != nil {
			return postgres.ExplainSetup(err)
		}
		return jobs.Migrate(ctx, db.DB)
	})
}

// postgresMigrations returns the same migrations as for SQLite, in order.
func postgresMigrations() (steps []*goose.Migration, err error) {
	files, err := migrations.ReadDir("migrations")
	for _, file := range files {
		version, err := goose.NumericComponent(file.Name())
		if err != nil {
			return nil, err
		}
		text, err := migrations.ReadFile("migrations/" + file.Name())
		if err != nil {
			return nil, err
		}
		up := func(ctx context.Context, tx *sql.Tx) error {
			// While a migration waits for a table, so do all requests. It gives up early, and the server tries again.
			_, err := tx.ExecContext(ctx, "SET LOCAL lock_timeout = '3s';"+postgres.Migration(string(text)))
			return err
		}
		steps = append(steps, goose.NewGoMigration(version, &goose.GoFunc{RunTx: up}, nil))
	}
	return steps, err
}

// postgresVersion returns the last applied migration, or 0 for an empty database. It changes nothing.
func postgresVersion(ctx context.Context, db *postgres.DB) (version int64, err error) {
	var tables, ours int
	var encoding string
	err = db.QueryRowContext(ctx, `SELECT count(*), count(*) FILTER (WHERE relname = ?), current_setting('server_encoding')
		FROM pg_class WHERE relkind = 'r' AND relnamespace = (SELECT oid FROM pg_namespace WHERE nspname = current_schema())
		AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')`, versionTable).Scan(&tables, &ours, &encoding)
	switch {
	case err != nil:
	case encoding != "UTF8":
		err = fmt.Errorf("the database's encoding is %s. Create it with `createdb -E UTF8 -T template0`", encoding)
	case ours > 0:
		err = db.QueryRowContext(ctx, "SELECT coalesce(max(version_id), 0) FROM "+versionTable).Scan(&version)
	case tables > 0:
		err = fmt.Errorf("%w: it has other tables. Use an empty database, or an empty schema with ?search_path=NAME",
			errForeign)
	}
	return version, err
}
