package postgres

import (
	"context"
	"database/sql"
	"log/slog"
	"time"

	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverdatabasesql"
	"github.com/riverqueue/river/rivermigrate"
	"github.com/riverqueue/river/rivertype"
)

// This file distributes grading across processes, using River on PostgreSQL.
//
// A job means "grade this learner's next run". A learner has at most one, and gets a new one at the back of the queue
// after each run. So a learner occupies at most one worker, however many runs they submit.

const (
	pollInterval = 500 * time.Millisecond
	errorPause   = 5 * time.Second
	retention    = time.Hour // of finished jobs
)

// QueuedLearners is an SQL query for the learners who have a job.
const QueuedLearners = "SELECT args->>'learner' FROM river_job WHERE kind = 'grade' AND finalized_at IS NULL"

type args struct {
	Learner string `json:"learner"`
}

func (args) Kind() string { return "grade" }

// MigrateJobs creates or updates River's tables. The caller must hold the migration lock.
func MigrateJobs(ctx context.Context, db *sql.DB) error {
	migrator, err := rivermigrate.New(riverdatabasesql.New(db), &rivermigrate.Config{Logger: slog.New(slog.DiscardHandler)})
	if err == nil {
		_, err = migrator.Migrate(ctx, rivermigrate.DirectionUp, nil)
	}
	return err
}

// JobQueue is safe for concurrent use.
type JobQueue struct {
	db       *sql.DB
	inserter *river.Client[*sql.Tx]
}

// NewJobQueue does not connect to the database.
func NewJobQueue(db *sql.DB) (*JobQueue, error) {
	// A job with a time would wait for the elected leader's scheduler, even if the time has passed.
	// Workers check the time of available jobs themselves.
	available := river.HookInsertBeginFunc(func(_ context.Context, job *rivertype.JobInsertParams) error {
		job.State = rivertype.JobStateAvailable
		return nil
	})
	inserter, err := river.NewClient(riverdatabasesql.New(db), &river.Config{Hooks: []rivertype.Hook{available}})
	return &JobQueue{db: db, inserter: inserter}, err
}

// Add gives a learner a job, unless they have one. Jobs start in the order of their times, and not before them.
func (q *JobQueue) Add(ctx context.Context, tx *sql.Tx, learner string, at time.Time) error {
	_, err := q.inserter.InsertTx(ctx, tx, args{learner}, &river.InsertOpts{
		ScheduledAt: at,
		UniqueOpts: river.UniqueOpts{ByArgs: true, ByState: []rivertype.JobState{
			rivertype.JobStateAvailable, rivertype.JobStatePending, rivertype.JobStateRetryable,
			rivertype.JobStateRunning, rivertype.JobStateScheduled,
		}},
	})
	return err
}

// Job is a job that this process has claimed.
type Job struct {
	Learner string
	Crashes int // earlier attempts that panicked or whose process disappeared

	row *river.Job[args]
}

// Complete ends the job, so that the same transaction can add the learner's next one. ctx must be the handler's.
func (j Job) Complete(ctx context.Context, tx *sql.Tx) error {
	_, err := river.JobCompleteTx[*riverdatabasesql.Driver](ctx, tx, j.row)
	return err
}

// JobWorkers describes how a process handles jobs.
type JobWorkers struct {
	Count int
	// Timeout limits Handle. The jobs of a process that was killed are rescued once it has passed.
	Timeout time.Duration
	// Handle is called again, possibly in another process, if it returns an error.
	Handle func(context.Context, Job) error
	Log    *slog.Logger
	// Outage reports that the database is known to be down, and that this has been logged.
	Outage func() bool
}

// Work handles jobs until ctx ends, and returns unfinished ones to the queue. It fails only if it cannot start.
func (q *JobQueue) Work(ctx context.Context, w JobWorkers) error {
	workers := river.NewWorkers()
	river.AddWorker(workers, river.WorkFunc(func(jobCtx context.Context, row *river.Job[args]) error {
		// Snoozing does not count as an attempt, which leaves only crashes.
		switch err := w.Handle(jobCtx, Job{Learner: row.Args.Learner, Crashes: row.Attempt - 1, row: row}); {
		case err == nil:
			return nil
		case ctx.Err() != nil:
			return river.JobSnooze(0)
		default:
			w.Log.Warn("runs are waiting to be graded", "error", err.Error())
			return river.JobSnooze(errorPause)
		}
	}))
	client, err := river.NewClient(riverdatabasesql.New(q.db), &river.Config{
		Workers:                     workers,
		Queues:                      map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: w.Count}},
		FetchOnlyKnownKinds:         true,
		FetchPollInterval:           pollInterval,
		PollOnly:                    true,
		JobTimeout:                  w.Timeout,
		RescueStuckJobsAfter:        w.Timeout + time.Second,
		RetryPolicy:                 retrySoon{},
		CompletedJobRetentionPeriod: retention,
		Logger:                      slog.New(warnings{w.Log.Handler(), w.Outage}),
	})
	if err != nil {
		return err
	}
	if err := client.Start(ctx); err != nil {
		return err
	}
	<-client.Stopped()
	return nil
}

// retrySoon replaces exponential backoff: a rescued job has waited already.
type retrySoon struct{}

func (retrySoon) NextRetry(*rivertype.JobRow) time.Time { return time.Now().Add(time.Second) }

// warnings drops River's routine messages, and the errors that it repeats during an outage.
type warnings struct {
	slog.Handler
	outage func() bool
}

func (w warnings) Enabled(_ context.Context, level slog.Level) bool {
	return level >= slog.LevelWarn && !w.outage()
}
