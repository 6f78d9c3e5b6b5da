package store

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"quorumlab/internal/datadir"
	"quorumlab/internal/readable"
	"quorumlab/server/workshop/store/sqldb"
)

// Backup writes a consistent copy of the database to a file that does not exist yet.
func (s *Store) Backup(ctx context.Context, path string) error {
	if s.db.Shared() {
		return s.exportFile(ctx, path)
	}
	return sqldb.WriteBackup(ctx, s.db.Read.DB, path)
}

// Backup is [Store.Backup] for a data directory. It neither creates nor migrates the database,
// so a server of any release may be using it.
func Backup(ctx context.Context, dir, path string) error {
	source := filepath.Join(dir, sqldb.SqliteName)
	if _, err := os.Stat(source); errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("--data: no database to back up: %s does not exist", source)
	}
	db, _, err := sqldb.OpenExisting(ctx, source)
	if err != nil {
		return errors.Join(fmt.Errorf("--data: %s: %w", source, err), datadir.CheckWritable(source))
	}
	defer db.Close()
	return sqldb.WriteBackup(ctx, db, path)
}

// Restore verifies a backup and makes it the database of a data directory. The previous
// database, which may be damaged, is renamed to before. The backup is not migrated, so the
// release that wrote it can still open it.
func Restore(ctx context.Context, folder, backup string) (before string, err error) {
	if _, err := os.Stat(backup); err != nil { // before a mistyped command creates the directory
		return "", fmt.Errorf("cannot restore %s: %w", backup, readable.WithoutPath(err))
	}
	release, err := sqldb.LockDirectory(ctx, folder)
	if err != nil {
		return "", err
	}
	defer release()
	finishErasures(ctx, folder)
	staging := filepath.Join(folder, sqldb.RestoreStaging)
	if err := os.Mkdir(staging, 0o700); err != nil {
		return "", err
	}
	defer os.RemoveAll(staging)
	staged, current := filepath.Join(staging, sqldb.SqliteName), filepath.Join(folder, sqldb.SqliteName)
	if err := stage(ctx, backup, staged); err != nil {
		return "", fmt.Errorf("cannot restore %s: %w", backup, err)
	}
	for _, path := range []string{staged, filepath.Join(folder, sqldb.LockFile)} {
		if err := datadir.InheritOwner(path, current, folder); err != nil {
			return "", err
		}
	}
	// A leftover write-ahead log must move too, or SQLite would apply it to the restored file.
	aside := sqldb.Timestamped(current)
	for _, suffix := range sqldb.DatabaseSuffixes {
		if err := os.Rename(current+suffix, aside+suffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return "", err
		}
	}
	if sqldb.Exists(aside) {
		before = aside
	}
	return before, datadir.Publish(staged, current)
}

// finishErasures completes the erasures that a stopped server has left pending, whose record a restore would replace.
// It ignores failures, because a restore is also the remedy for a damaged database.
func finishErasures(ctx context.Context, folder string) {
	if !sqldb.HasPendingErasures(ctx, filepath.Join(folder, sqldb.SqliteName)) {
		return
	}
	if db, err := sqldb.Open(ctx, folder); err == nil {
		defer db.Close()
		db.SetLogger(slog.Default())
		_ = db.Erase(ctx)
	}
}

// stage copies a backup to a single file and verifies the copy.
func stage(ctx context.Context, backup, staged string) (err error) {
	if info, err := os.Stat(backup); err == nil && info.IsDir() {
		return fmt.Errorf("it is a directory; expected a backup file, or the %s of a data directory", sqldb.SqliteName)
	}
	if err := datadir.Copy(backup, staged); err != nil {
		return err
	}
	// After a crash, the log has committed transactions, and the journal undoes an unfinished one.
	for _, suffix := range []string{sqldb.WalSuffix, sqldb.JournalSuffix} {
		if err := datadir.Copy(backup+suffix, staged+suffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	db, version, err := sqldb.OpenExisting(ctx, staged)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	if err := sqldb.CheckSchema(version); err != nil {
		return err
	}
	if err := sqldb.CheckIntegrity(ctx, db); err != nil {
		return err
	}
	return sqldb.TruncateLog(ctx, db)
}
