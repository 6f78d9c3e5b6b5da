package class

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"quorumlab/server/internal/jobs"
	"quorumlab/server/internal/postgres"
)

// On PostgreSQL, every learner with a waiting run has a job. Jobs are added and completed under the learner's lock.

const (
	// maxCrashes is higher than maxFailures, because a crash affects all runs of a process.
	maxCrashes = 10
	// storeTimeout is how long a job may continue after its attempt has timed out.
	storeTimeout = 4 * time.Second
)

// enqueue ensures that a learner who has waiting runs has a job. On SQLite, the submissions table is the queue.
// Jobs are added and completed under the learner's lock, or a run could be left without one.
func (s *Store) enqueue(tx *sql.Tx, learner string) error {
	if s.pg == nil {
		return nil
	}
	ctx := context.Background() // the transaction has its own
	at := time.Now()
	run, err := s.nextRunOf(ctx, tx, learner)
	if err == nil {
		// Backdating puts the job in order without delaying it.
		at = at.Add(time.Duration(run.handicapMicros)*time.Microsecond - maxHandicap - unfinishedHandicap)
	} else if errors.Is(err, ErrNone) {
		// Look at postponed runs again soon, since new submissions will share this job.
		at = at.Add(firstBackoff)
		_, err = nextRun(ctx, tx, nil, "learner = ?", learner)
	}
	if err != nil {
		return ignoreNone(err)
	}
	return s.jobs.Add(ctx, tx, learner, at)
}

func (s *Store) nextRunOf(ctx context.Context, db querier, learner string) (*queuedRun, error) {
	return nextRun(ctx, db, nil, isReady+" AND learner = ?2", s.micros(), learner)
}

func ignoreNone(err error) error {
	if errors.Is(err, ErrNone) {
		return nil
	}
	return err
}

// enqueueMissing adds jobs for runs that were copied from another database.
func (s *Store) enqueueMissing(ctx context.Context) error {
	missing, err := s.words(ctx, "SELECT learner FROM submissions WHERE state = 'waiting' EXCEPT "+jobs.QueuedLearners)
	for _, learner := range missing {
		if err == nil {
			err = ignoreNone(s.tryChange(ctx, lockLearner(learner), func(tx *sql.Tx) error { return s.enqueue(tx, learner) }))
		}
	}
	return err
}

// gradingJob is this process's claim on grading one learner's next run.
type gradingJob struct {
	Learner string
	Crashes int // earlier attempts that panicked or whose process disappeared
	claim   jobs.Job
}

// workJobs handles jobs together with other processes until ctx ends. It requires PostgreSQL. A job is repeated unless
// handle completes it within the timeout.
func (s *Store) workJobs(
	ctx context.Context, workers int, timeout time.Duration, log *slog.Logger, handle func(context.Context, gradingJob) error,
) error {
	return s.jobs.Work(ctx, jobs.Workers{
		Count: workers, Timeout: timeout, Log: log,
		Outage: func() bool { return s.pg.Err() != nil },
		Handle: func(ctx context.Context, job jobs.Job) error {
			// During an outage, River could not release the job either, and it would have to wait to be rescued.
			return postgres.Retry(ctx, func() error { return handle(ctx, gradingJob{job.Learner, job.Crashes, job}) })
		},
	})
}

// completeJob ends a job and adds the learner's next one. If crashed is not nil, the same transaction postpones run for
// that reason, so that a retry does not inherit the job's crashes. ctx must be the handler's.
func (s *Store) completeJob(ctx context.Context, job gradingJob, run *queuedRun, crashed error) error {
	return ignoreNone(s.tryChange(ctx, lockLearner(job.Learner), func(tx *sql.Tx) error {
		if crashed != nil {
			if err := s.postponeIn(tx, run, crashed); err != nil {
				return err
			}
		}
		if err := job.claim.Complete(ctx, tx); err != nil {
			return err
		}
		return s.enqueue(tx, job.Learner)
	}))
}

// workJobs grades together with other processes until ctx ends.
func (j *Judging) workJobs(ctx context.Context) error {
	return j.store.workJobs(ctx, j.Workers, j.Timeout+storeTimeout, j.log, j.handle)
}

func (j *Judging) handle(ctx context.Context, job gradingJob) error {
	run, err := j.store.nextReadyOf(ctx, job.Learner)
	var crashed error
	if err == nil && job.Crashes >= maxCrashes {
		run.failures, crashed = maxFailures, fmt.Errorf("graders crashed %d times while working on this run", job.Crashes)
		j.log.Error("grading failed", "submission", run.ID, "why", crashed.Error())
	} else if err == nil {
		err = j.grade(ctx, run)
	}
	if ignoreNone(err) != nil {
		return err
	}
	return j.store.completeJob(ctx, job, run, crashed)
}
