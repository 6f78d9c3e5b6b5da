package sqldb

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"time"
)

// CopyDays is how long a [Copy] is stored.
const CopyDays = 30

// copiesExpireSchema introduced that limit. A copy that is older than the upgrade to it gets its days from then on, or
// the first start would delete it before the operator has seen the list.
const copiesExpireSchema = 16

// Copy is a database that a restore or a migration has left in the data directory, for a rollback.
type Copy struct {
	Path          string
	Schema        int // of a migration's backup; 0 for a database that a restore replaced
	Made, Expires time.Time
}

// Name is the file's name in the data directory.
func (c Copy) Name() string { return filepath.Base(c.Path) }

// copyName matches the files of a name from [Timestamped]. Other files in the directory are the operator's.
var copyName = regexp.MustCompile(`^(class\.sqlite(?:\.schema-(\d+))?\.(\d{8}-\d{6})(?:-\d+)?)(?:-wal|-shm|-journal)?$`)

// Copies lists the copies in the data directory, the oldest first. PostgreSQL has none.
func (s *DB) Copies(ctx context.Context) (copies []Copy, err error) {
	if s.PG != nil {
		return nil, nil
	}
	var upgraded int64
	err = s.Read.QueryRowContext(ctx, "SELECT unixepoch(tstamp) FROM goose_db_version WHERE version_id = ?", copiesExpireSchema).
		Scan(&upgraded)
	if err != nil {
		return nil, err
	}
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return nil, err
	}
	for _, entry := range entries {
		match := copyName.FindStringSubmatch(entry.Name())
		if match == nil || !entry.Type().IsRegular() {
			continue
		}
		made, err := time.Parse(timestampLayout, match[3])
		if err != nil {
			continue
		}
		c := Copy{Path: filepath.Join(s.dir, match[1]), Made: made}
		c.Schema, _ = strconv.Atoi(match[2]) // 0 if there is none
		c.Expires = time.Unix(max(made.Unix(), upgraded), 0).UTC().AddDate(0, 0, CopyDays)
		if !slices.Contains(copies, c) {
			copies = append(copies, c)
		}
	}
	slices.SortStableFunc(copies, func(a, b Copy) int { return a.Made.Compare(b.Made) })
	return copies, nil
}

// ExpireCopies deletes the copies whose time is up.
func (s *DB) ExpireCopies(ctx context.Context) error {
	s.Eraser.mu.Lock()
	defer s.Eraser.mu.Unlock()
	copies, err := s.Copies(ctx)
	for _, c := range copies {
		if !s.now().Before(c.Expires) {
			err = errors.Join(err, s.deleteCopy(c, "it has expired"))
		}
	}
	return err
}

func (s *DB) deleteCopy(c Copy, reason string) error {
	for _, suffix := range DatabaseSuffixes {
		if err := os.Remove(c.Path + suffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	s.log.Warn("database copy deleted", "file", c.Path, "reason", reason)
	return nil
}
