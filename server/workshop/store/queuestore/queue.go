package queuestore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// After an attempt without a result, a run waits for FirstBackoff. The wait doubles with each further attempt.
const (
	FirstBackoff = 5 * time.Second
	maxDoublings = 4
	MaxFailures  = 5
)

// SQL expressions on submissions.
var (
	totalHandicap = fmt.Sprintf("(handicap + unfinished * %d)", workshop.UnfinishedHandicap.Microseconds())
	gradingOrder  = " ORDER BY ready_at + " + totalHandicap + ", sent, id"
	// IsStalled matches the runs that staff should know about.
	IsStalled = fmt.Sprintf("state IN ('failed', 'waiting') AND postponed >= %d", MaxFailures)
)

// QueuedAt prefers ready_at, because sent is backdated for saved runs. Postponing a run overwrites ready_at.
const QueuedAt = "CASE WHEN postponed = 0 AND ready_at > 0 THEN ready_at ELSE sent END"

// isReady matches the runs that may be graded at the time ?1.
const isReady = "(postponed = 0 OR ready_at <= ?1)"

// QueuedRun is a submission that is waiting for its result.
type QueuedRun struct {
	workshop.Submission
	Lab                 string // SHA-256
	handicapMicros      int64
	Postponed, Failures int // attempts without a result, and those of them that count against the run
}

// nextRun returns the first waiting run that matches a condition and is not skipped, or [workshop.ErrNone]. skip may be
// nil.
func nextRun(
	ctx context.Context, db sqldb.Querier, skip func(id, learner string) bool, where string, args ...any,
) (*QueuedRun, error) {
	run, found := &QueuedRun{Submission: workshop.Submission{State: workshop.StateWaiting}}, errors.New("found")
	err := sqldb.EachRow(ctx, db, func(scan sqldb.ScanFunc) error {
		err := scan(&run.ID, &run.Learner, &run.Exercise, &run.Lab, &run.Postponed, &run.Failures,
			sqldb.TimeColumn(&run.Sent), &run.handicapMicros)
		if err != nil || skip != nil && skip(run.ID, run.Learner) {
			return err
		}
		return found
	}, "SELECT id, learner, exercise, lab, postponed, failures, sent, "+totalHandicap+" FROM submissions"+
		" WHERE state = 'waiting' AND "+where+gradingOrder, args...)
	switch {
	case errors.Is(err, found):
		return run, nil
	case err == nil:
		return nil, workshop.ErrNone
	}
	return nil, err
}

// NextReady returns the first waiting run that is neither postponed nor skipped, or [workshop.ErrNone].
func (s *Store) NextReady(ctx context.Context, skip func(id, learner string) bool) (*QueuedRun, error) {
	return nextRun(ctx, s.db.Read, skip, isReady, s.db.Micros())
}

// NextReadyOf returns the first waiting run of a learner entry that is not postponed, or [workshop.ErrNone].
func (s *Store) NextReadyOf(ctx context.Context, learner string) (*QueuedRun, error) {
	return s.nextRunOf(ctx, s.db.Read, learner)
}

// SubmissionText returns the recording or script of a submission. It does not check who may read it.
func (s *Store) SubmissionText(ctx context.Context, id string) ([]byte, error) {
	var packed []byte
	if err := s.db.Read.QueryRowContext(ctx, "SELECT recording FROM submissions WHERE id = ?", id).Scan(&packed); err != nil {
		return nil, sqldb.TranslateNoRows(err)
	}
	return workshop.Decompress(packed)
}

// RecordResult stores the result of a run. It reports false if the run already has one, which then stays.
func (s *Store) RecordResult(ctx context.Context, one *workshop.Submission) (recorded bool, err error) {
	err = s.db.Transact(ctx, sqldb.LockLearner(one.Learner), func(tx *sql.Tx) (err error) {
		recorded, err = updateRun(tx, one, "state = 'waiting'",
			"state = ?, passed = ?, points = ?, most = ?, verdict = ?, debriefed = ?, last_error = ''",
			one.State, workshop.Bit(one.Passed), one.Points, one.Most, sqldb.StorableText(one.Verdict), workshop.Bit(one.Debriefed))
		return err
	})
	return recorded, err
}

// PostponeRun records an attempt without a result. Once run.failures reaches the limit, only staff can retry the run.
func (s *Store) PostponeRun(ctx context.Context, run *QueuedRun, why error) error {
	return s.db.Transact(ctx, sqldb.LockLearner(run.Learner), func(tx *sql.Tx) error { return s.postponeIn(tx, run, why) })
}

func (s *Store) postponeIn(tx *sql.Tx, run *QueuedRun, why error) error {
	if run.Failures >= MaxFailures {
		run.State = workshop.StateFailed
	}
	readyAt := s.db.Now().Add(FirstBackoff << min(run.Postponed, maxDoublings))
	_, err := updateRun(tx, &run.Submission, "state = 'waiting'",
		"state = ?, postponed = ?, failures = ?, ready_at = ?, last_error = ?",
		run.State, max(run.Postponed+1, run.Failures), run.Failures, sqldb.MicrosOf(readyAt), sqldb.StorableText(fmt.Sprintf("%.500s", why)))
	return err
}

// RetryRun queues a stalled run as if it were new. It does nothing to other runs.
func (s *Store) RetryRun(ctx context.Context, run *workshop.Submission) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockLearner(run.Learner), func(tx *sql.Tx) error {
		_, err := updateRun(tx, run, IsStalled, "state = 'waiting', postponed = 0, failures = 0, ready_at = ?", s.db.Micros())
		if err != nil {
			return err
		}
		return s.Enqueue(tx, run.Learner)
	})
}

// updateRun changes a submission if it matches a condition.
func updateRun(tx *sql.Tx, run *workshop.Submission, where, set string, args ...any) (matched bool, err error) {
	result, err := tx.Exec("UPDATE submissions SET "+set+" WHERE id = ? AND "+where, append(args, run.ID)...)
	if err != nil {
		return false, err
	}
	if n, err := result.RowsAffected(); n == 0 || err != nil {
		return false, err
	}
	return true, records.Touch(tx, run.Learner)
}

// StalledRun is a run that has no result after several attempts.
type StalledRun struct {
	workshop.Submission
	Person, Name, Title, LastError string
}

// StalledRuns returns a workshop's runs that staff can retry, the oldest first.
func (s *Store) StalledRuns(ctx context.Context, workshopID string) ([]*StalledRun, error) {
	return sqldb.SelectAll(ctx, s.db.Read, func(r *StalledRun) []any {
		return []any{&r.ID, &r.Learner, &r.Exercise, &r.State, sqldb.TimeColumn(&r.Sent), &r.LastError, &r.Person, &r.Name}
	}, `SELECT s.id, s.learner, s.exercise, s.state, s.sent, s.last_error, person.id, person.name
		FROM submissions s CROSS JOIN learners entry CROSS JOIN learners person
		WHERE `+IsStalled+` AND entry.id = s.learner AND entry.workshop = ?
			AND person.id = coalesce(nullif(entry.merged, ''), entry.id) AND person.deleted = 0
		ORDER BY s.sent, s.id`, workshopID)
}

// NoticeableDelay is how long a run can wait for a grader before staff are told.
const NoticeableDelay = 3 * time.Minute

// GradingDelay returns how long the workshop's oldest ungraded run has waited, or 0 if that is not noticeable.
func (s *Store) GradingDelay(ctx context.Context, workshopID string) (time.Duration, error) {
	var oldest time.Time
	err := s.db.Read.QueryRowContext(ctx, `SELECT coalesce(min(`+QueuedAt+`), 0) FROM submissions
		WHERE state = ?2 AND unfinished = 0 AND learner IN `+sqldb.WorkshopEntries, workshopID, workshop.StateWaiting).Scan(sqldb.TimeColumn(&oldest))
	if err != nil || oldest.IsZero() || s.db.Now().Sub(oldest) < NoticeableDelay {
		return 0, err
	}
	return s.db.Now().Sub(oldest), nil
}
