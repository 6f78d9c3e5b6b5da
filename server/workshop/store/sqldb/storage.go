package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"sync/atomic"
	"time"

	"modernc.org/sqlite/lib"

	"quorumlab/internal/datadir"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/metrics"
	"quorumlab/server/workshop/postgres"
)

// Default storage quotas.
const (
	DefaultLearnerQuotaMB  = 50
	DefaultWorkshopQuotaMB = 5000
)

const (
	// Uploads stop below minFree, which leaves room for staff. Staff are warned below lowFree.
	MinFree = 16 << 20
	lowFree = 256 << 20
	// logSpace is what the write-ahead log needs even if the database file has unused pages.
	logSpace = 4 << 20
	// RowBytes is charged for each stored row, so that many tiny uploads count too.
	RowBytes = 200
	// The workshop's total is only checked when a learner's usage crosses a multiple of quotaStep.
	quotaStep = 64 << 10
	// failurePause is how long storage counts as full after a failed write.
	failurePause = 15 * time.Second
)

// NoSpaceError is an error after which a browser keeps its work and tries again.
type NoSpaceError string

func (e NoSpaceError) Error() string { return string(e) }

// Reasons why there is no space.
const (
	ErrDiskFull      = NoSpaceError("the server's disk is full or cannot be written")
	errLearnerQuota  = NoSpaceError("your storage quota on the server is used up")
	errWorkshopQuota = NoSpaceError("the workshop's storage quota is used up")
)

// storage tracks the space that the database can use.
type storage struct {
	learnerQuota, workshopQuota int64
	Reserve                     datadir.Reserve
	Free                        func() int64
	failed                      atomic.Int64 // when a write last failed for lack of space
}

func newStorage(dir string) *storage {
	return &storage{
		learnerQuota:  DefaultLearnerQuotaMB << 20,
		workshopQuota: DefaultWorkshopQuotaMB << 20,
		Reserve:       datadir.Reserve(filepath.Join(dir, "reserve")),
		Free: func() int64 {
			if free, err := datadir.FreeSpace(dir); err == nil {
				return free
			}
			return math.MaxInt64 // rely on failed writes
		},
	}
}

// SetQuotas sets how many bytes of work a learner and a workshop can store. Call it before serving.
func (s *DB) SetQuotas(learner, newWorkshop int64) {
	s.Storage.learnerQuota, s.Storage.workshopQuota = learner, newWorkshop
}

// Quotas returns how many bytes of work a learner and a workshop can store.
func (s *DB) Quotas() (learner, newWorkshop int64) {
	return s.Storage.learnerQuota, s.Storage.workshopQuota
}

// HoldReserve sets disk space aside, if there is enough. The store releases it when a change by staff
// would otherwise fail, so a server calls this periodically.
func (s *DB) HoldReserve() error {
	if s.PG != nil || s.Storage.Free() < MinFree+datadir.ReserveBytes {
		return nil
	}
	return s.Storage.Reserve.Hold()
}

// Ready returns an error while the store cannot accept learners' work.
func (s *DB) Ready(ctx context.Context) error {
	if err := s.Available(); err != nil {
		return err
	}
	if s.now().Sub(TimeOf(s.Storage.failed.Load())) < failurePause {
		return ErrDiskFull
	}
	free := s.Storage.Free()
	if free >= MinFree {
		return nil
	}
	_, unused, err := s.FileUsage(ctx)
	if err == nil && (free < logSpace || free+unused < MinFree) {
		return ErrDiskFull
	}
	return err
}

// FileUsage returns the bytes in the database file that hold data, and those that can be reused.
func (s *DB) FileUsage(ctx context.Context) (used, unused int64, err error) {
	if s.PG != nil {
		err = s.Read.QueryRowContext(ctx, "SELECT pg_database_size(current_database())").Scan(&used)
		return used, 0, err
	}
	err = s.Read.QueryRowContext(ctx, `SELECT (page_count - freelist_count) * page_size, freelist_count * page_size
		FROM pragma_page_count, pragma_freelist_count, pragma_page_size`).Scan(&used, &unused)
	return used, unused, err
}

// isOutOfSpace includes I/O errors, which is how SQLite reports file system quotas.
func isOutOfSpace(err error) bool {
	return resultCode(err) == sqlite3.SQLITE_FULL || resultCode(err) == sqlite3.SQLITE_IOERR || postgres.IsDiskFull(err)
}

// Transact runs a transaction and returns when it is on disk. It may call do again after a rollback.
func (s *DB) Transact(ctx context.Context, lock Lock, do func(*sql.Tx) error) error {
	defer metrics.Since(metrics.DatabaseWrites, time.Now())
	err := s.commit(ctx, lock, do)
	if isOutOfSpace(err) {
		s.Storage.failed.Store(s.Micros())
		return errors.Join(ErrDiskFull, err)
	}
	return err
}

// TransactUsingReserve is [DB.Transact] for staff, who can use the reserve.
func (s *DB) TransactUsingReserve(ctx context.Context, lock Lock, do func(*sql.Tx) error) error {
	err := s.Transact(ctx, lock, do)
	if errors.Is(err, ErrDiskFull) && s.PG == nil && s.Storage.Reserve.Release() {
		return s.Transact(ctx, lock, do)
	}
	return err
}

// TransactIfReady is [DB.Transact] for learners, who must leave some space free.
func (s *DB) TransactIfReady(ctx context.Context, lock Lock, do func(*sql.Tx) error) error {
	if err := s.Ready(ctx); err != nil {
		return err
	}
	return s.Transact(ctx, lock, do)
}

// Charge counts bytes against the quotas. The transaction must be rolled back if it fails.
func (s *DB) Charge(tx *sql.Tx, learner string, bytes int) error {
	var total int64
	var workshopID string
	err := tx.QueryRow("UPDATE learners SET bytes = bytes + ? WHERE id = ? RETURNING bytes, workshop", bytes, learner).
		Scan(&total, &workshopID)
	switch {
	case err != nil || bytes <= 0:
		return TranslateNoRows(err)
	case total > s.Storage.learnerQuota:
		return errLearnerQuota
	case total/quotaStep == (total-int64(bytes))/quotaStep:
		return nil
	}
	return CheckCount(tx, s.Storage.workshopQuota, errWorkshopQuota,
		"SELECT sum(bytes) FROM learners WHERE workshop = ?", workshopID)
}

// StorageWarning returns what staff need to know about the disk and a workshop's quotas, or "".
func (s *DB) StorageWarning(ctx context.Context, workshopID string) (string, error) {
	var total, largest int64
	err := s.Read.QueryRowContext(ctx, `SELECT coalesce(sum(bytes), 0), coalesce(max(bytes) FILTER (WHERE deleted = 0), 0)
		FROM learners WHERE workshop = ?`, workshopID).Scan(&total, &largest)
	switch quotas := s.Storage; {
	case err != nil:
		return "", err
	case errors.Is(s.Ready(ctx), ErrDiskFull):
		return "The server's disk is full. New work waits in learners' browsers until there is room.", nil
	case total > quotas.workshopQuota/10*8:
		return fmt.Sprintf("This workshop uses %s of its %s quota.", workshop.FormatSize(total),
			workshop.FormatSize(quotas.workshopQuota)), nil
	case largest > quotas.learnerQuota/10*8:
		return fmt.Sprintf("A learner uses %s of their %s quota.", workshop.FormatSize(largest),
			workshop.FormatSize(quotas.learnerQuota)), nil
	case quotas.Free() < lowFree:
		return fmt.Sprintf("The server has only %s of free disk space.", workshop.FormatSize(quotas.Free())), nil
	}
	return "", nil
}
