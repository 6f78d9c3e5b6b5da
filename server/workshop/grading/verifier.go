package grading

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"runtime/debug"
	"strings"
	"sync/atomic"
	"time"

	"quorumlab/internal/course/exercises"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/engine/checkpoint"
	"quorumlab/server/released"
	"quorumlab/server/site/course"
	"quorumlab/server/verify"
	"quorumlab/server/verify/verdict"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/metrics"
	"quorumlab/server/workshop/store"
)

// The code in verifier*.go is a server's grader: it replays recordings and scripts within the server's limits.

// What a learner's recording may cost this server.
const (
	verdictWall        = 2 * time.Minute
	verdictMemoryBytes = 256 << 20
	verdictPatience    = 8 * time.Minute // for a first turn
	verdictSlice       = 5 * time.Second // of computing, while others wait
	verdictLong        = 30 * time.Second
	verdictsWaiting    = 2000
	worldsPerCore      = 2 // begun, and waiting for their next turn
	AnswerWithin       = 10 * time.Minute
)

// Go's GOGC: thriftily while the lab is loaded, which with the usual one takes 420 MB in place
// of 210, and modestly from then on: of what is kept nearly all is the lab's code, which costs
// little to mark, and a room's requests leave much behind.
const (
	thriftily = 20
	modestly  = 50
)

// Verifier is a judge whose lab is compiled while the site is served already.
// Labs of earlier releases are compiled when the first recording of theirs comes.
type Verifier struct {
	done    chan struct{}
	Options VerifierOptions
	Engine  replayEngine
	queue   *verify.Queued
	order   *verify.Queue
	Labs    *engine.Labs
	memory  *engine.Budget
	class   verify.Limits // of workshops, which give a run more time
	err     error

	Checkpoints *checkpoint.Dir // may be nil; set it before any workshop run is graded

	Known    atomic.Pointer[course.Known] // see served
	Versions *store.Store                 // knows the versions that were served earlier; may be nil; set it before serving
}

// Served returns the exercises of the site. By default, those are the built-in ones, which are loaded on first use.
func (c *Verifier) Served() (*course.Known, error) {
	k := c.Known.Load()
	if k == nil {
		return course.LoadKnown(nil)
	}
	return k, nil
}

var errCompiling = errors.New("the lab is being compiled")

func StartVerifier(
	ctx context.Context, source *course.LabSource, stored engine.LabSource, known *course.Known, of VerifierOptions, log *slog.Logger,
) *Verifier {
	c := &Verifier{done: make(chan struct{}), Options: of}
	c.Known.Store(known)
	go func() {
		defer close(c.done)
		available := worldsMemory()
		labs, err := source.Labs(of.use(available))
		var today *engine.Module
		if err == nil {
			labs.SetFallback(stored)
			usual := debug.SetGCPercent(thriftily)
			today, err = labs.Module(ctx, labs.Today())
			debug.SetGCPercent(min(usual, modestly)) // GOGC may ask for less
			runtime.GC()                             // pools let go of what they hold at the second collection
			debug.FreeOSMemory()
		}
		if err != nil {
			c.err = err
			log.Error("there are no verdicts", "error", err.Error())
			return
		}
		log.Info("ready", "lab", labs.Today(), "engine", today.Engine())
		c.Labs, c.Engine, c.memory = labs, labs, engine.NewBudget(of.memoryBytes(available, today.Engine()))
		limits := verify.Limits{Wall: verdictWall, MemoryBytes: verdictMemoryBytes, Memory: c.memory, Patience: verdictPatience}
		c.order = verify.NewQueue(verify.QueueLimits{
			Cores: of.Replays, Begun: of.simulations(), Waiting: verdictsWaiting, Slice: verdictSlice, Long: verdictLong,
			Guaranteed: ClientPrefix,
		}, time.Now)
		c.queue = verify.New(c.Engine, nil, limits).Queue(c.order) // each request names its exercises
		limits.Wall, limits.Early = of.Timeout, true               // nobody reads the figures of the run behind a mark
		limits.Patience = of.Timeout / 2                           // a run that gets no turn is postponed, and has not failed
		c.class = limits
	}()
	return c
}

func (c *Verifier) Ready() error {
	select {
	case <-c.done:
		return c.err
	default:
		return errCompiling
	}
}

func (c *Verifier) Judge(ctx context.Context, client string, decode func() (*recording.Recording, error)) (any, error) {
	ctx, enough := context.WithTimeoutCause(ctx, AnswerWithin, verify.ErrBusy)
	defer enough()
	if err := c.Wait(ctx); err != nil {
		return nil, err
	}
	defer metrics.Since(metrics.APIReplays, time.Now())
	served, err := c.Served()
	if err != nil {
		return nil, err
	}
	var accepted []engine.Exercise // depends on the recording, which is only decoded on the client's turn
	var labErr error
	known := func(string) ([]engine.Exercise, error) { return accepted, labErr }
	return c.queue.JudgeBy(ctx, client, known, func() (*recording.Recording, error) {
		rec, err := decode()
		if err != nil {
			return nil, err
		}
		accepted, labErr = served.By(c.Labs)(rec.Lab)
		accepted, err = withEarlier(ctx, c.Versions, accepted, rec)
		return rec, err
	})
}

// JudgeClass judges what was handed in to a workshop, by the exercise that the workshop keeps.
func (c *Verifier) JudgeClass(ctx context.Context, client string, edition *workshop.Edition, decode func() (*recording.Recording, error)) (any, error) {
	e, err := edition.Exercise()
	if err != nil {
		return nil, unsupported(err)
	}
	if err := c.Wait(ctx); err != nil {
		return nil, err
	}
	known := func(lab string) ([]engine.Exercise, error) {
		_, err := c.Labs.Find(lab)
		return course.Judgeables([]*exercises.Exercise{e}), err
	}
	lab := c.Labs.Today()
	var engine verify.Engine = c.Engine
	regrades, experience := strings.HasPrefix(client, RegradePrefix), &workshop.Experience{}
	if regrades { // no later replay would continue from its checkpoints
		engine = withExperience{engine, experience}
	} else {
		engine = checkpointed{engine, c.Checkpoints.For(LearnerOf(client))}
	}
	transcribes, transcript := edition.Exam && strings.HasPrefix(client, ClientPrefix), &workshop.Transcript{}
	if transcribes {
		engine = withTranscript{engine, transcript}
	}
	result, err := verify.New(engine, known, c.class).Queue(c.order).Judge(ctx, client, func() (*recording.Recording, error) {
		rec, err := decode()
		if err == nil {
			lab = rec.Lab
		}
		return rec, err
	})
	if transcribes && err == nil {
		return examResult{result, transcript}, nil
	}
	if regrades && err == nil {
		return regradeResult{result, experience}, nil
	}
	return result, c.blameLab(lab, err)
}

func unsupported(err error) error { return fmt.Errorf("%w: %w", workshop.ErrUnsupported, err) }

// blameLab marks the engine's failure to run a lab that may come from a newer release.
func (c *Verifier) blameLab(lab string, err error) error {
	_, explained := errors.AsType[*verdict.Error](err)
	if err == nil || explained || lab == c.Labs.Today() || released.ByLab(lab) != nil {
		return err
	}
	return unsupported(err)
}

// Judging returns the grader for a store's submissions.
func (c *Verifier) Judging(store *store.Store, log *slog.Logger) *Judging {
	j := NewJudging(store, c.JudgeClass, c.JudgeScript, log)
	// Take more runs than fit in memory, so that verify.Queue can tell when others wait for a slow one.
	j.Workers, j.Timeout = 2*c.Options.simulations(), c.Options.Timeout
	j.Regraders = max(1, c.Options.Replays/2) // the other cores stay free for requests and submissions
	return j
}

// Wait returns when the lab is compiled.
func (c *Verifier) Wait(ctx context.Context) error {
	select {
	case <-c.done:
		return c.err
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
