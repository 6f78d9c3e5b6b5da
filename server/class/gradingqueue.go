package class

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strings"
	"time"

	"quorumlab/lab/recording"
)

// A run's handicap is how long shorter runs that arrive after it may overtake it.
const (
	maxHandicap        = 10 * time.Minute
	scriptHandicap     = maxHandicap / 2
	unfinishedHandicap = maxHandicap // additional, because no one is waiting for the result
)

// After an attempt without a result, a run waits for firstBackoff. The wait doubles with each further attempt.
const (
	firstBackoff = 5 * time.Second
	maxDoublings = 4
	maxFailures  = 5
)

// SQL expressions on submissions.
var (
	totalHandicap = fmt.Sprintf("(handicap + unfinished * %d)", unfinishedHandicap.Microseconds())
	// isStalled matches the runs that staff should know about.
	isStalled = fmt.Sprintf("state IN ('failed', 'waiting') AND postponed >= %d", maxFailures)
)

// isReady matches the runs that may be graded at the time ?1.
const isReady = "(postponed = 0 OR ready_at <= ?1)"

// handicapOf is proportional to the estimated cost of a replay.
func handicapOf(rec *recording.Recording) time.Duration {
	const perMemberTick, kubernetesFactor = 500 * time.Microsecond, 3
	handicap := time.Duration(rec.Ticks*rec.World.Size()) * perMemberTick
	if rec.World.Topology != "" {
		handicap *= kubernetesFactor
	}
	return min(handicap, maxHandicap)
}

// queuedRun is a submission that is waiting for its result.
type queuedRun struct {
	Submission
	lab                 string // SHA-256
	handicapMicros      int64
	postponed, failures int // attempts without a result, and those of them that count against the run
}

// nextRun returns the first waiting run that matches a condition and is not skipped, or [ErrNone]. skip may be nil.
func nextRun(
	ctx context.Context, db querier, skip func(id, learner string) bool, where string, args ...any,
) (*queuedRun, error) {
	run, found := &queuedRun{Submission: Submission{State: waiting}}, errors.New("found")
	err := eachRow(ctx, db, func(scan scanFunc) error {
		err := scan(&run.ID, &run.Learner, &run.Exercise, &run.lab, &run.postponed, &run.failures, &run.handicapMicros)
		if err != nil || skip != nil && skip(run.ID, run.Learner) {
			return err
		}
		return found
	}, "SELECT id, learner, exercise, lab, postponed, failures, "+totalHandicap+" FROM submissions"+
		" WHERE state = 'waiting' AND "+where+" ORDER BY ready_at + "+totalHandicap+", sent, id", args...)
	switch {
	case errors.Is(err, found):
		return run, nil
	case err == nil:
		return nil, ErrNone
	}
	return nil, err
}

// nextReady returns the first waiting run that is neither postponed nor skipped, or [ErrNone].
func (s *Store) nextReady(ctx context.Context, skip func(id, learner string) bool) (*queuedRun, error) {
	return nextRun(ctx, s.read, skip, isReady, s.micros())
}

// nextReadyOf returns the first waiting run of a learner entry that is not postponed, or [ErrNone].
func (s *Store) nextReadyOf(ctx context.Context, learner string) (*queuedRun, error) {
	return s.nextRunOf(ctx, s.read, learner)
}

// Next returns the first waiting run that is not skipped, with its text, or [ErrNone]. It includes postponed runs.
func (s *Store) Next(ctx context.Context, skip func(id, learner string) bool) (one *Submission, text []byte, err error) {
	run, err := nextRun(ctx, s.read, skip, "TRUE")
	if err != nil {
		return nil, nil, err
	}
	text, err = s.submissionText(ctx, run.ID)
	return &run.Submission, text, err
}

func (s *Store) submissionText(ctx context.Context, id string) ([]byte, error) {
	var packed []byte
	if err := s.read.QueryRowContext(ctx, "SELECT recording FROM submissions WHERE id = ?", id).Scan(&packed); err != nil {
		return nil, none(err)
	}
	return unpack(packed)
}

// Judged stores the result of a run, unless it already has one.
func (s *Store) Judged(ctx context.Context, one *Submission) error {
	_, err := s.recordResult(ctx, one)
	return err
}

func (s *Store) recordResult(ctx context.Context, one *Submission) (recorded bool, err error) {
	err = s.tryChange(ctx, lockLearner(one.Learner), func(tx *sql.Tx) (err error) {
		recorded, err = updateRun(tx, one, "state = 'waiting'",
			"state = ?, passed = ?, points = ?, most = ?, verdict = ?, last_error = ''",
			one.State, bit(one.Passed), one.Points, one.Most, storableText(one.Verdict))
		if !recorded || err != nil {
			return err
		}
		return recordDebrief(tx, one)
	})
	return recorded, err
}

// postpone records an attempt without a result. Once run.failures reaches the limit, only staff can retry the run.
func (s *Store) postpone(ctx context.Context, run *queuedRun, why error) error {
	return s.tryChange(ctx, lockLearner(run.Learner), func(tx *sql.Tx) error { return s.postponeIn(tx, run, why) })
}

func (s *Store) postponeIn(tx *sql.Tx, run *queuedRun, why error) error {
	if run.failures >= maxFailures {
		run.State = failed
	}
	readyAt := s.now().Add(firstBackoff << min(run.postponed, maxDoublings))
	_, err := updateRun(tx, &run.Submission, "state = 'waiting'",
		"state = ?, postponed = ?, failures = ?, ready_at = ?, last_error = ?",
		run.State, max(run.postponed+1, run.failures), run.failures, microsOf(readyAt), storableText(fmt.Sprintf("%.500s", why)))
	return err
}

// retry queues a stalled run as if it were new. It does nothing to other runs.
func (s *Store) retry(ctx context.Context, run *Submission) error {
	return s.change(ctx, lockLearner(run.Learner), func(tx *sql.Tx) error {
		_, err := updateRun(tx, run, isStalled, "state = 'waiting', postponed = 0, failures = 0, ready_at = ?", s.micros())
		if err != nil {
			return err
		}
		return s.enqueue(tx, run.Learner)
	})
}

// updateRun changes a submission if it matches a condition.
func updateRun(tx *sql.Tx, run *Submission, where, set string, args ...any) (matched bool, err error) {
	result, err := tx.Exec("UPDATE submissions SET "+set+" WHERE id = ? AND "+where, append(args, run.ID)...)
	if err != nil {
		return false, err
	}
	if n, err := result.RowsAffected(); n == 0 || err != nil {
		return false, err
	}
	return true, touch(tx, run.Learner)
}

// storableText replaces the bytes that PostgreSQL rejects. A crashing lab can print anything.
func storableText(text string) string {
	return strings.ReplaceAll(strings.ToValidUTF8(text, "\uFFFD"), "\x00", "\uFFFD")
}
