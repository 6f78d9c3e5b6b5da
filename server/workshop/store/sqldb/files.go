package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"quorumlab/internal/datadir"
	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
)

// Suffixes of SQLite's write-ahead log and rollback journal.
const (
	WalSuffix     = "-wal"
	JournalSuffix = "-journal"
)

// DatabaseSuffixes are those of all files that make up a database.
var DatabaseSuffixes = []string{"", WalSuffix, "-shm", JournalSuffix}

// OpenExisting opens a Quorum Lab database without migrating it.
func OpenExisting(ctx context.Context, path string) (db *sql.DB, version int64, err error) {
	if path, err = filepath.Abs(path); err != nil {
		return nil, 0, err
	}
	options := url.Values{"mode": {"rw"}, "_pragma": {"busy_timeout(10000)"}}
	if db, err = sql.Open("sqlite", datadir.SQLiteURI(path, options)); err != nil {
		return nil, 0, err
	}
	if version, err = schemaVersion(ctx, db); err == nil && version == 0 {
		err = fmt.Errorf("%w: it is empty", ErrForeign)
	}
	if err != nil {
		return nil, 0, errors.Join(err, db.Close())
	}
	return db, version, nil
}

// WriteBackup creates path only once the copy is complete.
func WriteBackup(ctx context.Context, db *sql.DB, path string) error {
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	if Exists(path) {
		return fmt.Errorf("%s exists", path)
	}
	partial := path + ".partial-" + workshop.NewID()
	defer os.Remove(partial)
	// SQLite would create a world-readable file.
	if err := datadir.Write(partial, strings.NewReader("")); err != nil {
		return fmt.Errorf("cannot write %s: %w", path, readable.WithoutPath(err))
	}
	if _, err := db.ExecContext(ctx, "VACUUM INTO ?", partial); err != nil {
		return fmt.Errorf("cannot copy the database to %s: %w", path, err)
	}
	return datadir.Publish(partial, path)
}

var errIntegrity = errors.New("the file is damaged")

// CheckIntegrity reads a whole database, and reports the first damage.
func CheckIntegrity(ctx context.Context, db *sql.DB) error {
	var result string
	err := db.QueryRowContext(ctx, "PRAGMA integrity_check(1)").Scan(&result)
	switch {
	case isDamaged(err):
		return fmt.Errorf("%w: %w", errIntegrity, err)
	case err == nil && result != "ok":
		return fmt.Errorf("%w: %s", errIntegrity, result)
	}
	return err
}

const timestampLayout = "20060102-150405"

// Timestamped returns an unused file name that consists of path and the current time.
func Timestamped(path string) string {
	base := path + "." + time.Now().UTC().Format(timestampLayout)
	name := base
	for n := 2; Exists(name) || Exists(name+WalSuffix); n++ {
		name = fmt.Sprintf("%s-%d", base, n)
	}
	return name
}

func Exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}
