// Package queuestore holds the runs that wait to be graded, and takes their results.
package queuestore

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/postgres"
	"quorumlab/server/workshop/store/sqldb"
)

// Enqueue ensures that a learner who has waiting runs has a job. On SQLite, the submissions table is the queue.
// Jobs are added and completed under the learner's lock, or a run could be left without one.
func (s *Store) Enqueue(tx *sql.Tx, learner string) error {
	if !s.db.Shared() {
		return nil
	}
	ctx := context.Background() // the transaction has its own
	at := time.Now()
	run, err := s.nextRunOf(ctx, tx, learner)
	if err == nil {
		// Backdating puts the job in order without delaying it.
		at = at.Add(time.Duration(run.handicapMicros)*time.Microsecond - workshop.MaxHandicap - workshop.UnfinishedHandicap)
	} else if errors.Is(err, workshop.ErrNone) {
		// Look at postponed runs again soon, since new submissions will share this job.
		at = at.Add(FirstBackoff)
		_, err = nextRun(ctx, tx, nil, "learner = ?", learner)
	}
	if err != nil {
		return workshop.IgnoreNone(err)
	}
	return s.jobs.Add(ctx, tx, learner, at)
}

func (s *Store) nextRunOf(ctx context.Context, db sqldb.Querier, learner string) (*QueuedRun, error) {
	return nextRun(ctx, db, nil, isReady+" AND learner = ?2", s.db.Micros(), learner)
}

// EnqueueMissing adds jobs for runs that were copied from another database.
func (s *Store) EnqueueMissing(ctx context.Context) error {
	missing, err := s.db.SelectStrings(ctx, "SELECT learner FROM submissions WHERE state = 'waiting' EXCEPT "+postgres.QueuedLearners)
	for _, learner := range missing {
		if err == nil {
			err = workshop.IgnoreNone(s.db.Transact(ctx, sqldb.LockLearner(learner),
				func(tx *sql.Tx) error { return s.Enqueue(tx, learner) }))
		}
	}
	return err
}

// Job is this process's claim on grading one learner's next run.
type Job struct {
	Learner string
	Crashes int // earlier attempts that panicked or whose process disappeared
	claim   postgres.Job
}

// WorkJobs handles jobs together with other processes until ctx ends. It requires PostgreSQL. A job is repeated unless
// handle completes it within the timeout.
func (s *Store) WorkJobs(
	ctx context.Context, workers int, timeout time.Duration, log *slog.Logger, handle func(context.Context, Job) error,
) error {
	return s.jobs.Work(ctx, postgres.JobWorkers{
		Count: workers, Timeout: timeout, Log: log,
		Outage: func() bool { return s.db.PG.Err() != nil },
		Handle: func(ctx context.Context, job postgres.Job) error {
			// During an outage, River could not release the job either, and it would have to wait to be rescued.
			return postgres.Retry(ctx, func() error { return handle(ctx, Job{job.Learner, job.Crashes, job}) })
		},
	})
}

// CompleteJob ends a job and adds the learner's next one. If crashed is not nil, the same transaction postpones run for
// that reason, so that a retry does not inherit the job's crashes. ctx must be the handler's.
func (s *Store) CompleteJob(ctx context.Context, job Job, run *QueuedRun, crashed error) error {
	return workshop.IgnoreNone(s.db.Transact(ctx, sqldb.LockLearner(job.Learner), func(tx *sql.Tx) error {
		if crashed != nil {
			if err := s.postponeIn(tx, run, crashed); err != nil {
				return err
			}
		}
		if err := job.claim.Complete(ctx, tx); err != nil {
			return err
		}
		return s.Enqueue(tx, job.Learner)
	}))
}
