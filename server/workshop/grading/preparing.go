package grading

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/engine/checkpoint"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/workstore"
)

const (
	// preparePrefix starts the client names of replays that nobody waits for. Unlike ClientPrefix, it guarantees no turn.
	preparePrefix = "prepare "

	ticksPerSecond = 1_000_000 / recording.TickMicros
	// A run is replayed further once it is minStep ahead. Each step pays for restoring and saving a checkpoint.
	minStep = 25 * ticksPerSecond
	// stepTimeout keeps one endless run from holding up the others.
	stepTimeout = 2 * time.Minute
	// After maxFailures, a run is left for grading, which reports the reason.
	maxFailures = 3

	preparePause = 2 * time.Second
	sweepPause   = 5 * time.Second
)

// LearnerOf returns the learner entry in a client name that a [Judge] gets.
func LearnerOf(client string) string {
	_, learner, _ := strings.Cut(client, " ")
	return learner
}

// Preparer replays runs while learners work on them and no submission is waiting. It discards the results: its purpose
// is the checkpoints that Judge saves, from which grading later continues.
type Preparer struct {
	Store       *store.Store
	Judge       Judge
	Checkpoints *checkpoint.Dir
	Workers     int

	mu   sync.Mutex
	runs map[string]*progress // of the active runs, by ID
}

type progress struct {
	ticks    int
	failures int // since the last step that succeeded
	busy     bool
	decided  bool // it has its verdict, where grading stops
}

// Run prepares runs and sweeps the checkpoints until ctx ends.
func (p *Preparer) Run(ctx context.Context) {
	var all sync.WaitGroup
	defer all.Wait()
	every := func(pause time.Duration, step func(context.Context) error) {
		for ctx.Err() == nil {
			_ = step(ctx) // grading reports a database that is down
			select {
			case <-ctx.Done():
			case <-time.After(pause):
			}
		}
	}
	if p.Checkpoints.MaxBytes > 0 {
		for range p.Workers {
			all.Go(func() { every(preparePause, p.Drain) })
		}
	}
	every(sweepPause, p.Sweep)
}

// Sweep removes the checkpoints of learners whose runs are erased, and those that exceed the limits. It asks the
// database instead of following erasures, so it also covers those by another server, a restored backup, and a replay
// that ended after one.
func (p *Preparer) Sweep(ctx context.Context) error {
	p.Checkpoints.Trim()
	owners := p.Checkpoints.Owners()
	if len(owners) == 0 {
		return nil
	}
	without, err := p.Store.Work.LearnersWithoutRuns(ctx, owners)
	if err != nil {
		return err
	}
	erasures, err := p.Store.Work.RunErasures(ctx) // for those who have started a new run since
	p.Checkpoints.Erase(func(owner string, used time.Time) bool {
		return slices.Contains(without, owner) || used.Before(erasures[owner])
	})
	return err
}

// Drain replays active runs until they are all up to date, or a submission is waiting.
func (p *Preparer) Drain(ctx context.Context) error {
	for {
		if _, err := p.Store.Queue.NextReady(ctx, nil); !errors.Is(err, workshop.ErrNone) {
			return err
		}
		active, err := p.Store.Work.ActiveRuns(ctx)
		if err != nil {
			return err
		}
		run := p.claim(active)
		if run == nil {
			return nil
		}
		if err := p.step(ctx, run); err != nil {
			return err
		}
	}
}

// claim returns the run that is furthest behind, or nil.
func (p *Preparer) claim(active []*workstore.ActiveRun) (chosen *workstore.ActiveRun) {
	p.mu.Lock()
	defer p.mu.Unlock()
	runs, most := map[string]*progress{}, minStep-1
	for _, run := range active {
		known := p.runs[run.ID]
		if known == nil {
			known = &progress{}
		}
		runs[run.ID] = known
		if behind := run.Ticks - known.ticks; behind > most && !known.busy && !known.decided && known.failures < maxFailures {
			chosen, most = run, behind
		}
	}
	if p.runs = runs; chosen != nil {
		runs[chosen.ID].busy = true
	}
	return chosen
}

func (p *Preparer) step(ctx context.Context, run *workstore.ActiveRun) error {
	answer, err := p.replay(ctx, run)
	result, _ := answer.(*engine.Verdict)
	p.mu.Lock()
	defer p.mu.Unlock()
	switch known := p.runs[run.ID]; {
	case known == nil: // the learner has left
	case err != nil:
		*known = progress{ticks: known.ticks, failures: known.failures + 1}
	default:
		*known = progress{ticks: run.Ticks, decided: result != nil && result.Ticks < run.Ticks}
	}
	return err
}

func (p *Preparer) replay(ctx context.Context, run *workstore.ActiveRun) (any, error) {
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	e, err := p.Store.Records.CorrectedEdition(ctx, run.Workshop, run.Exercise)
	if err != nil {
		return nil, err
	}
	if e.Script {
		return nil, workshop.ErrUnsupported // a runbook is graded on other seeds
	}
	return p.Judge(ctx, preparePrefix+run.Learner, e, func() (*recording.Recording, error) {
		return p.Store.Work.ActiveRecording(ctx, run)
	})
}
