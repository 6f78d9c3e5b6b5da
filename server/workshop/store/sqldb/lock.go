package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"

	"modernc.org/sqlite/lib"

	"quorumlab/internal/datadir"
)

// LockFile is an empty database, used for SQLite's portable file locking.
const LockFile = "in-use.sqlite"

// Subdirectories in which the holder of the lock verifies a backup, and migrates the source of a move.
const (
	RestoreStaging = "restore-staging"
	MoveStaging    = "move-staging"
)

// partialBackup matches a migration's unfinished backup, but not one that `class backup` is writing without the lock.
var partialBackup = regexp.MustCompile(`^class\.sqlite\.(before-migration|schema-\d+\.[\d-]+)\.partial-\w+(-journal)?$`)

// ErrInUse reports that another process holds the lock on the data directory.
var ErrInUse = errors.New("a server is using this directory: stop it first")

// LockDirectory reserves a data directory until release is called or the process exits. It also makes the
// database and its copies private, and deletes the temporary files of a holder that was killed.
func LockDirectory(ctx context.Context, folder string) (release func(), err error) {
	path, err := filepath.Abs(filepath.Join(folder, LockFile))
	if err != nil {
		return nil, err
	}
	if err := datadir.Ensure(path); err != nil {
		return nil, fmt.Errorf("--data: %w", err)
	}
	// SQLite gives its log the database's mode, and an early release or a copy may have left that readable by all.
	if err := datadir.MakePrivate(folder, SqliteName); err != nil {
		return nil, fmt.Errorf("--data: %w", err)
	}
	// Without a journal on disk, the lock needs no free space. Only its holder may release the reserve.
	pragmas := url.Values{"_pragma": {"busy_timeout(1000)", "journal_mode(MEMORY)"}}
	db, err := sql.Open("sqlite", datadir.SQLiteURI(path, pragmas))
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(1)
	_, err = db.ExecContext(ctx, "BEGIN EXCLUSIVE")
	switch {
	case err == nil:
		if err = removeTemporaryFiles(folder); err == nil {
			return func() { _ = db.Close() }, nil
		}
		err = fmt.Errorf("--data: cannot delete a temporary file: %w", err)
	case resultCode(err) == sqlite3.SQLITE_BUSY:
		err = fmt.Errorf("%s: %w", folder, ErrInUse)
	case isDamaged(err):
		err = fmt.Errorf("--data: the lock file %s is damaged; stop the server and delete it: %w", path, err)
	default:
		err = fmt.Errorf("--data: cannot lock %s: %w", path, err)
	}
	return nil, errors.Join(err, db.Close())
}

func removeTemporaryFiles(folder string) error {
	entries, err := os.ReadDir(folder)
	for _, entry := range entries {
		name := entry.Name()
		if name == RestoreStaging || name == MoveStaging || partialBackup.MatchString(name) {
			err = errors.Join(err, os.RemoveAll(filepath.Join(folder, name)))
		}
	}
	return err
}
