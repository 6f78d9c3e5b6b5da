package sqldb

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/pressly/goose/v3"

	"quorumlab/server/internal/jobs"
	"quorumlab/server/internal/postgres"
)

// VersionTable differs from goose's default, which another application may use.
const VersionTable = "quorumlab_migrations"

// KeepTransaction exempts a transaction that waits for other work from the idle timeout.
const KeepTransaction = "SET LOCAL idle_in_transaction_session_timeout = 0"

// migratePostgres lets one process at a time update the schema. It accepts the schema of a later release unless that
// declares itself incompatible, so old servers can restart during a rolling update.
func migratePostgres(ctx context.Context, db *postgres.DB) error {
	ctx = postgres.Patient(ctx)
	steps, err := PostgresMigrations()
	if err != nil {
		return err
	}
	provider, err := goose.NewProvider(goose.DialectPostgres, db.DB, nil,
		goose.WithGoMigrations(steps...), goose.WithTableName(VersionTable))
	if err != nil {
		return err
	}
	// This transaction only holds the lock. Each migration has its own.
	return db.Write(ctx, func(tx *sql.Tx) error {
		if err := LockName("quorumlab migrations").Take(tx); err != nil {
			return err
		}
		if _, err := tx.Exec(KeepTransaction); err != nil {
			return err
		}
		version, err := PostgresVersion(ctx, db)
		if err != nil {
			return err
		}
		if newest := steps[len(steps)-1].Version; version > newest {
			return CheckCount(tx, newest, errLaterRelease(version, newest), "SELECT oldest_schema FROM installation")
		}
		if _, err := provider.Up(ctx); err != nil {
			return postgres.ExplainSetup(err)
		}
		return jobs.Migrate(ctx, db.DB)
	})
}

// PostgresMigrations returns the same migrations as for SQLite, in order.
func PostgresMigrations() (steps []*goose.Migration, err error) {
	files, err := Migrations.ReadDir("migrations")
	for _, file := range files {
		version, err := goose.NumericComponent(file.Name())
		if err != nil {
			return nil, err
		}
		text, err := Migrations.ReadFile("migrations/" + file.Name())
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

// PostgresVersion returns the last applied migration, or 0 for an empty database. It changes nothing.
func PostgresVersion(ctx context.Context, db *postgres.DB) (version int64, err error) {
	var tables, ours int
	var encoding string
	err = db.QueryRowContext(ctx, `SELECT count(*), count(*) FILTER (WHERE relname = ?), current_setting('server_encoding')
		FROM pg_class WHERE relkind = 'r' AND relnamespace = (SELECT oid FROM pg_namespace WHERE nspname = current_schema())
		AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')`, VersionTable).Scan(&tables, &ours, &encoding)
	switch {
	case err != nil:
	case encoding != "UTF8":
		err = fmt.Errorf("the database's encoding is %s. Create it with `createdb -E UTF8 -T template0`", encoding)
	case ours > 0:
		err = db.QueryRowContext(ctx, "SELECT coalesce(max(version_id), 0) FROM "+VersionTable).Scan(&version)
	case tables > 0:
		err = fmt.Errorf("%w: it has other tables. Use an empty database, or an empty schema with ?search_path=NAME",
			ErrForeign)
	}
	return version, err
}
