package grading

import (
	"context"
	"errors"
	"log/slog"
	"runtime"
	"sync"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/queuestore"
	"quorumlab/server/workshop/store/sqldb"
)

// Judge replays a recording and gives its verdict, as package server has it. The exercise is
// as the workshop keeps it, whatever this server has under its name now.
type Judge func(ctx context.Context, client string, e *workshop.Edition,
	decode func() (*recording.Recording, error)) (any, error)

// JudgeScript tries a runbook on some seeds, of which first is the first.
type JudgeScript func(ctx context.Context, client string, e *workshop.Edition, script string,
	first uint64) (*ScriptVerdict, error)

// ScriptVerdict is on how many seeds a runbook holds.
type ScriptVerdict struct {
	Passed bool   `json:"passed"`
	Points int    `json:"points"`
	Of     int    `json:"of"`
	Holds  int    `json:"holds"`
	Seeds  int    `json:"seeds"`
	Why    string `json:"why,omitempty"` // it does not hold on the others, most often
}

// Judging grades submissions in the background: several at a time, but only one of each learner.
// On PostgreSQL, it shares the work with other processes.
type Judging struct {
	// Workers is how many runs are graded at a time, and Timeout limits each attempt. Set them before grading starts.
	Workers int
	Timeout time.Duration
	// Regraders is how many runs are regraded at a time, while no submission is waiting.
	Regraders int

	store *store.Store
	judge Judge
	tries JudgeScript
	log   *slog.Logger
	wake  chan struct{}

	mu   sync.Mutex
	busy map[string]bool // learners whose run is being graded, on SQLite
}

// DefaultGradingTimeout is the default of [Judging.Timeout].
const DefaultGradingTimeout = 10 * time.Minute

// NewJudging returns a grader that does nothing until [Judging.Collect] and [Judging.Grade] are called.
func NewJudging(s *store.Store, judge Judge, tries JudgeScript, log *slog.Logger) *Judging {
	workers := 8 * runtime.NumCPU()
	return &Judging{
		Workers: workers, Timeout: DefaultGradingTimeout, Regraders: 1,
		store: s, judge: judge, tries: tries, log: log, wake: make(chan struct{}, workers), busy: map[string]bool{},
	}
}

// Wake says that something was handed in.
func (j *Judging) Wake() {
	select {
	case j.wake <- struct{}{}:
	default:
	}
}

// Grade grades and regrades submissions until ctx ends. Interrupted runs stay in the queue.
func (j *Judging) Grade(ctx context.Context) {
	var all sync.WaitGroup
	defer all.Wait()
	for range j.Regraders {
		all.Go(func() { j.repeat(ctx, regradePause, nil, j.DrainRegrades) })
	}
	if j.store.Shared() {
		all.Go(func() { j.repeat(ctx, time.Minute, nil, j.store.Queue.EnqueueMissing) })
		j.repeat(ctx, time.Second, nil, j.workJobs)
		return
	}
	for range j.Workers {
		all.Go(func() { j.repeat(ctx, queuestore.FirstBackoff, j.wake, j.Drain) })
	}
}

// repeat calls step until ctx ends, with a pause that wake can shorten.
func (j *Judging) repeat(ctx context.Context, pause time.Duration, wake <-chan struct{}, step func(context.Context) error) {
	for ctx.Err() == nil {
		if err := step(ctx); err != nil && ctx.Err() == nil {
			j.log.Warn("runs are waiting to be graded", "error", err.Error())
		}
		select {
		case <-ctx.Done():
		case <-wake:
		case <-time.After(pause):
		}
	}
}

// Collect submits saved runs as they become due for grading, until ctx ends.
func (j *Judging) Collect(ctx context.Context) {
	for pause := time.Second; ; {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
		handled, err := j.store.Work.SubmitUnfinished(ctx)
		if err != nil && ctx.Err() == nil && !errors.Is(err, sqldb.ErrDiskFull) && !errors.Is(err, sqldb.ErrUnavailable) {
			j.log.Warn("cannot grade an unfinished run yet", "error", err.Error())
		}
		pause = time.Second
		for range handled {
			pause = 0
			j.Wake()
		}
	}
}

// Drain grades runs until none is ready.
func (j *Judging) Drain(ctx context.Context) (err error) {
	for err == nil {
		err = j.gradeNext(ctx)
	}
	return workshop.IgnoreNone(err)
}

// claim picks the next run of a learner who has none in progress.
func (j *Judging) claim(ctx context.Context) (*queuestore.QueuedRun, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	busy := func(_, learner string) bool { return j.busy[learner] }
	run, err := j.store.Queue.NextReady(ctx, busy)
	if err == nil {
		j.busy[run.Learner] = true
	}
	return run, err
}

// gradeNext grades or postpones a run. It returns ErrNone if none is ready.
func (j *Judging) gradeNext(ctx context.Context) error {
	if j.store.Ready(ctx) != nil {
		return workshop.ErrNone // the result could not be stored
	}
	run, err := j.claim(ctx)
	if err != nil {
		return err
	}
	defer func() {
		j.mu.Lock()
		defer j.mu.Unlock()
		delete(j.busy, run.Learner)
	}()
	return j.attemptRun(ctx, run)
}
