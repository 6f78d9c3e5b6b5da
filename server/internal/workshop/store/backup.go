package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"quorumlab/server/internal/datadir"
	"quorumlab/server/internal/workshop"
)

// Suffixes of SQLite's write-ahead log, and of all files that make up a database.
const walSuffix = "-wal"

var databaseSuffixes = []string{"", walSuffix, "-shm", "-journal"}

// Backup writes a consistent copy of the database to a file that does not exist yet.
func (s *Store) Backup(ctx context.Context, path string) error {
	if s.db.Shared() {
		return s.exportFile(ctx, path)
	}
	return writeBackup(ctx, s.db.read.DB, path)
}

// Backup is [Store.Backup] for a data directory. It neither creates nor migrates the database,
// so a server of any release may be using it.
func Backup(ctx context.Context, dir, path string) error {
	source := filepath.Join(dir, sqliteName)
	if _, err := os.Stat(source); errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("--data: no database to back up: %s does not exist", source)
	}
	db, _, err := openExisting(ctx, source)
	if err != nil {
		return errors.Join(fmt.Errorf("--data: %s: %w", source, err), datadir.CheckWritable(source))
	}
	defer db.Close()
	return writeBackup(ctx, db, path)
}

// openExisting opens a Quorum Lab database without migrating it.
func openExisting(ctx context.Context, path string) (db *sql.DB, version int64, err error) {
	if path, err = filepath.Abs(path); err != nil {
		return nil, 0, err
	}
	options := url.Values{"mode": {"rw"}, "_pragma": {"busy_timeout(10000)"}}
	if db, err = sql.Open("sqlite", datadir.SQLiteURI(path, options)); err != nil {
		return nil, 0, err
	}
	if version, err = schemaVersion(ctx, db); err == nil && version == 0 {
		err = fmt.Errorf("%w: it is empty", errForeign)
	}
	if err != nil {
		return nil, 0, errors.Join(err, db.Close())
	}
	return db, version, nil
}

// writeBackup creates path only once the copy is complete.
func writeBackup(ctx context.Context, db *sql.DB, path string) error {
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	if exists(path) {
		return fmt.Errorf("%s exists", path)
	}
	partial := path + ".partial-" + workshop.NewID()
	defer os.Remove(partial)
	// SQLite would create a world-readable file.
	if err := datadir.Write(partial, strings.NewReader("")); err != nil {
		return err
	}
	if _, err := db.ExecContext(ctx, "VACUUM INTO ?", partial); err != nil {
		return fmt.Errorf("cannot copy the database to %s: %w", path, err)
	}
	return datadir.Publish(partial, path)
}

// Restore verifies a backup and makes it the database of a data directory. The previous
// database, which may be damaged, is renamed to before. The backup is not migrated, so the
// release that wrote it can still open it.
func Restore(ctx context.Context, folder, backup string) (before string, err error) {
	release, err := Lock(ctx, folder)
	if err != nil {
		return "", err
	}
	defer release()
	staging, err := os.MkdirTemp(folder, "restore-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(staging)
	staged, current := filepath.Join(staging, sqliteName), filepath.Join(folder, sqliteName)
	if err := stage(ctx, backup, staged); err != nil {
		return "", fmt.Errorf("cannot restore %s: %w", backup, err)
	}
	for _, path := range []string{staged, filepath.Join(folder, lockFile)} {
		if err := datadir.InheritOwner(path, current, folder); err != nil {
			return "", err
		}
	}
	// A leftover write-ahead log must move too, or SQLite would apply it to the restored file.
	aside := timestamped(current)
	for _, suffix := range databaseSuffixes {
		if err := os.Rename(current+suffix, aside+suffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return "", err
		}
	}
	if exists(aside) {
		before = aside
	}
	return before, datadir.Publish(staged, current)
}

// stage copies a backup to a single file and verifies the copy.
func stage(ctx context.Context, backup, staged string) (err error) {
	if info, err := os.Stat(backup); err == nil && info.IsDir() {
		return fmt.Errorf("it is a directory; expected a backup file, or the %s of a data directory", sqliteName)
	}
	if err := datadir.Copy(backup, staged); err != nil {
		return err
	}
	// The database of a server that crashed has committed transactions in its log.
	if err := datadir.Copy(backup+walSuffix, staged+walSuffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	db, version, err := openExisting(ctx, staged)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	if _, _, err := migrator(db, version); err != nil {
		return err
	}
	var result string
	if err := db.QueryRowContext(ctx, "PRAGMA integrity_check(1)").Scan(&result); err != nil {
		return fmt.Errorf("the file is damaged: %w", err)
	}
	if result != "ok" {
		return fmt.Errorf("the file is damaged: %s", result)
	}
	return truncateLog(ctx, db)
}

// timestamped returns an unused file name that consists of path and the current time.
func timestamped(path string) string {
	base := path + "." + time.Now().UTC().Format("20060102-150405")
	name := base
	for n := 2; exists(name) || exists(name+walSuffix); n++ {
		name = fmt.Sprintf("%s-%d", base, n)
	}
	return name
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}
