package store

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"quorumlab/internal/datadir"
	"quorumlab/internal/readable"
	"quorumlab/server/workshop/postgres"
	"quorumlab/server/workshop/store/labstore"
	"quorumlab/server/workshop/store/sqldb"
)

var errTargetHasData = errors.New("the target already has data. Move to an empty database or directory")

// MoveToPostgres copies a data directory's database to PostgreSQL, and calls progress after verifying each table.
// The source stays unchanged, and the target receives everything or nothing. Neither may be in use.
func MoveToPostgres(ctx context.Context, dir, url string, progress func(TableCopy)) error {
	path := filepath.Join(dir, sqldb.SqliteName)
	if _, err := os.Stat(path); err != nil {
		return fmt.Errorf("no database to move: %s: %w", path, readable.WithoutPath(err))
	}
	db, _, err := sqldb.OpenExisting(ctx, path)
	if err != nil {
		return fmt.Errorf("cannot move %s: %w", path, err)
	}
	defer db.Close()
	release, err := sqldb.LockDirectory(ctx, dir)
	if err != nil {
		return err
	}
	defer release()
	target, err := Connect(url, slog.New(slog.DiscardHandler))
	if err != nil {
		return err
	}
	defer target.db.Close()
	if err := target.db.PG.Claim(ctx); err != nil {
		return err
	}
	if err := target.db.Prepare(ctx); err != nil {
		return err
	}
	staging := filepath.Join(dir, sqldb.MoveStaging)
	defer os.RemoveAll(staging)
	if sqldb.NeedsMigration(ctx, path) {
		dir = staging
		if err := cmp.Or(os.Mkdir(dir, 0o700), sqldb.WriteBackup(ctx, db, filepath.Join(dir, sqldb.SqliteName))); err != nil {
			return err
		}
	}
	source, err := Open(ctx, dir)
	if err != nil {
		return err
	}
	defer source.db.Close()
	return copyStore(ctx, source, target, progress)
}

// MoveToSQLite is the reverse of [MoveToPostgres].
func MoveToSQLite(ctx context.Context, url, dir string, progress func(TableCopy)) error {
	source, err := openPostgresSource(ctx, url)
	if err != nil {
		return err
	}
	defer source.db.Close()
	if err := source.db.PG.Claim(ctx); err != nil {
		return err
	}
	release, err := sqldb.LockDirectory(ctx, dir)
	if err != nil {
		return err
	}
	defer release()
	if sqldb.NeedsMigration(ctx, filepath.Join(dir, sqldb.SqliteName)) { // opening it would change it
		return errTargetHasData
	}
	if err := source.export(ctx, dir, progress); err != nil {
		return err
	}
	return errors.Join(datadir.InheritOwner(filepath.Join(dir, sqldb.SqliteName), dir),
		datadir.InheritOwner(filepath.Join(dir, sqldb.LockFile), dir))
}

// BackupPostgres is [Backup] for a PostgreSQL database. It writes the same kind of file.
func BackupPostgres(ctx context.Context, url, path string) error {
	source, err := openPostgresSource(ctx, url)
	if err != nil {
		return err
	}
	defer source.db.Close()
	return source.Backup(ctx, path)
}

// openPostgresSource does not migrate. It requires this release's schema, because a copy would omit unknown columns.
func openPostgresSource(ctx context.Context, url string) (_ *Store, err error) {
	s, err := Connect(url, slog.New(slog.DiscardHandler))
	if err != nil {
		return nil, err
	}
	var version int64
	if err = s.db.PG.Check(ctx); err == nil {
		version, err = sqldb.PostgresVersion(ctx, s.db.PG)
	}
	switch {
	case err != nil:
	case version == sqldb.NewestSchema:
		return s, nil
	case version == 0:
		err = fmt.Errorf("%w: it is empty", sqldb.ErrForeign)
	default:
		err = fmt.Errorf("the database has schema %d and this release has %d: use the release that last migrated it",
			version, sqldb.NewestSchema)
	}
	return nil, errors.Join(err, s.db.Close())
}

// export copies a PostgreSQL store to a data directory.
func (s *Store) export(ctx context.Context, dir string, progress func(TableCopy)) error {
	target, err := Open(ctx, dir)
	if err != nil {
		return err
	}
	return errors.Join(cmp.Or(copyStore(ctx, s, target, progress), sqldb.TruncateLog(context.Background(), target.db.Writer.DB)),
		target.db.Close())
}

// exportFile creates path only once the copy is complete.
func (s *Store) exportFile(ctx context.Context, path string) error {
	if sqldb.Exists(path) {
		return fmt.Errorf("%s exists", path)
	}
	staging, err := os.MkdirTemp(filepath.Dir(path), filepath.Base(path)+".partial-")
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", path, readable.WithoutPath(err))
	}
	defer os.RemoveAll(staging)
	if err := s.export(ctx, staging, func(TableCopy) {}); err != nil {
		return err
	}
	return datadir.Publish(filepath.Join(staging, sqldb.SqliteName), path)
}

// copyStore copies a snapshot in one transaction. One of the stores must use SQLite.
func copyStore(ctx context.Context, source, target *Store, progress func(TableCopy)) error {
	ctx = postgres.Patient(ctx)
	from, err := source.beginCopy(ctx)
	if err != nil {
		return err
	}
	defer from.Rollback()
	to, err := target.beginCopy(ctx)
	if err != nil {
		return err
	}
	defer to.Rollback()
	schema := from
	if source.Shared() {
		schema = to
	}
	tables, err := dataTables(ctx, schema)
	if err != nil {
		return err
	}
	// A server creates these when it first starts, so they do not count as data.
	served := "DELETE FROM tickets WHERE data = '" + string(labstore.ServedTicket) + "'"
	if err := sqldb.ExecAll(to, []string{"DELETE FROM labs", "DELETE FROM links", served}); err != nil {
		return err
	}
	for _, t := range tables {
		if err := sqldb.CheckCount(to, 0, errTargetHasData, "SELECT count(*) FROM "+t.name); err != nil {
			return err
		}
	}
	for _, t := range tables {
		copied, err := t.copy(ctx, from, to)
		if err != nil {
			return fmt.Errorf("nothing was copied: table %s: %w", t.name, cmp.Or(ctx.Err(), err))
		}
		progress(copied)
	}
	return to.Commit()
}

func (s *Store) beginCopy(ctx context.Context) (*sql.Tx, error) {
	if !s.db.Shared() {
		return s.db.Writer.DB.BeginTx(ctx, nil)
	}
	tx, err := s.db.PG.BeginTx(ctx, &sql.TxOptions{Isolation: sql.LevelRepeatableRead})
	if err != nil {
		return nil, err
	}
	if _, err := tx.Exec(sqldb.KeepTransaction); err != nil {
		return nil, errors.Join(err, tx.Rollback())
	}
	return tx, nil
}
