package web

import (
	"context"
	"database/sql"
	"errors"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/workshop"
)

const (
	ClosedCacheLife  = closedCacheLife
	MaxCrashes       = maxCrashes
	MaxFailedGuesses = maxFailedGuesses
	MaxRoster        = maxRoster
	MaxScript        = maxScript
	MaxSessions      = maxSessions
	MinFree          = minFree
	PageSize         = pageSize
	PersonEntries    = personEntries
	SiteLife         = siteLife
	SqliteName       = sqliteName
	VersionTable     = versionTable
	WalSuffix        = walSuffix
	WatchLease       = watchLease
)

var (
	Exists       = exists
	LockName     = lockName
	Migrate      = migrate
	Migrations   = migrations
	NoLock       = noLock
	OpenExisting = openExisting
	QrCode       = qrCode
	Routes       = routes
)

// SubmitAndEndWith stores a submission in a transaction that then fails, unless outcome is nil.
func (s *Store) SubmitAndEndWith(ctx context.Context, run *workshop.Upload, outcome error) error {
	return s.transactIfReady(ctx, lockLearner(run.Learner), func(tx *sql.Tx) error {
		_, err := s.insertSubmission(tx, run, s.micros())
		return errors.Join(err, outcome)
	})
}

func (s *Store) ReadPool() *sql.DB { return s.read }

func (s *Store) WritePool() *sql.DB { return s.writer.db }

func (s *Store) ReservePath() string { return string(s.storage.reserve) }

func (s *Store) SetFreeSpace(free func() int64) { s.storage.free = free }

func (s *Store) PostponeErasure(until time.Time) { s.eraser.next = until }

func (j *Judging) AttemptRun(ctx context.Context, run *QueuedRun) error {
	return j.attemptRun(ctx, run)
}

func (s *Server) SetAddress(ip net.IP) { s.addresses = func() []net.IP { return []net.IP{ip} } }

// Matches tells whether a line of the table is about this route.
func (r route) Matches(line string) bool {
	method, path, _ := strings.Cut(line, " ")
	path, _, _ = strings.Cut(path, "?")
	mine, asked := strings.Split(r.path, "/"), strings.Split(path, "/")
	return r.method == method && slices.EqualFunc(mine, asked, func(mine, asked string) bool {
		before, _, open := strings.Cut(mine, ":")
		return mine == asked || open && strings.HasPrefix(asked, before)
	})
}

func (r route) String() string { return r.method + " " + r.path }

func (s *Store) FileUsage(ctx context.Context) (used, unused int64, err error) {
	return s.fileUsage(ctx)
}

func (s *Store) TransactUsingReserve(ctx context.Context, lock writeLock, do func(*sql.Tx) error) error {
	return s.transactUsingReserve(ctx, lock, do)
}

func (s *Store) SelectStrings(ctx context.Context, query string, args ...any) (all []string, err error) {
	return s.selectStrings(ctx, query, args...)
}

// SubmitRunAs skips the session, which would cost more than the submission.
func (s *Server) SubmitRunAs(c echo.Context, l *workshop.Learner) error {
	return httpError((&call{Context: c, Server: s, who: workshop.Person{Learner: l}}).submitRun())
}

func (lock writeLock) Take(tx *sql.Tx) error {
	return lock.take(tx)
}

func (s *Store) Exec(ctx context.Context, statement string, args ...any) (rows int64, err error) {
	return s.exec(ctx, statement, args...)
}
