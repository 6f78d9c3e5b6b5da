package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"

	"modernc.org/sqlite/lib"

	"quorumlab/server/internal/datadir"
)

// LockFile is an empty database, used for SQLite's portable file locking.
const LockFile = "in-use.sqlite"

// ErrInUse reports that another process holds the lock on the data directory.
var ErrInUse = errors.New("a server is using this directory: stop it first")

// LockDirectory reserves a data directory until release is called or the process exits. It also makes the
// database and its copies private.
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
		return func() { _ = db.Close() }, nil
	case resultCode(err) == sqlite3.SQLITE_BUSY:
		err = fmt.Errorf("%s: %w", folder, ErrInUse)
	case isDamaged(err):
		err = fmt.Errorf("--data: the lock file %s is damaged; stop the server and delete it: %w", path, err)
	default:
		err = fmt.Errorf("--data: cannot lock %s: %w", path, err)
	}
	return nil, errors.Join(err, db.Close())
}
