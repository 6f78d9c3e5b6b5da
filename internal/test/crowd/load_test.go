package crowd

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/recording"
)

const (
	loadLearners   = 24
	runsPerBurst   = 4
	namesPerBurst  = 3
	typedRunLength = 200
)

// load is a class that types continuously. Around each fault it types without pauses, submits and joins, so
// that requests are in flight without the test using all of the CPU while processes restart.
type load struct {
	fleet  *Fleet
	room   *Room
	people []*Learner
	fail   context.CancelCauseFunc

	workers         sync.WaitGroup
	bursts          int
	fast, stopping  atomic.Bool
	runsDue         [loadLearners]atomic.Int64
	inputs, retries atomic.Int64
	admitted        sync.Map // names
}

func (l *load) spawn(work func() error) {
	l.workers.Go(func() {
		if err := work(); err != nil {
			l.fail(err)
		}
	})
}

func (l *load) start(ctx context.Context, solution *recording.Recording) error {
	for i := range loadLearners {
		learner, err := l.room.Join(ctx, l.fleet.Front, fmt.Sprint("Learner ", i))
		if err != nil {
			return err
		}
		own, err := learner.Own(ctx, solution)
		if err != nil {
			return err
		}
		l.people = append(l.people, learner)
		l.spawn(func() error { return l.work(ctx, learner, own, &l.runsDue[i]) })
	}
	return nil
}

func (l *load) work(ctx context.Context, learner *Learner, own *recording.Recording, runsDue *atomic.Int64) error {
	long := *own
	long.Inputs = slices.Clone(own.Inputs)
	for input := own.Inputs[len(own.Inputs)-1]; len(long.Inputs) < typedRunLength; {
		input.Tick++
		long.Inputs = append(long.Inputs, input)
	}
	for typing := learner.Begin(&long); ; {
		last := l.stopping.Load()
		for int64(learner.HandedIn()) < runsDue.Load() {
			run := *own
			run.Ticks += learner.HandedIn() // identical runs would be one submission
			if err := Retry(ctx, &l.retries, func() error { return learner.HandIn(ctx, &run) }); err != nil {
				return fmt.Errorf("submit: %w", err)
			}
		}
		if last {
			return nil
		}
		if typing.Done() {
			typing = learner.Begin(&long)
		}
		if err := Retry(ctx, &l.retries, func() error { return typing.Next(ctx) }); err != nil {
			return fmt.Errorf("send an input: %w", err)
		}
		l.inputs.Add(1)
		for i := 0; i < 100 && !l.fast.Load(); i++ {
			time.Sleep(20 * time.Millisecond)
		}
	}
}

// burst adds submissions, and pairs of browsers that join under the same name. Typing is fast until awaitInputs.
func (l *load) burst(ctx context.Context) {
	l.bursts++
	for i := range runsPerBurst {
		l.runsDue[(l.bursts*runsPerBurst+i)%loadLearners].Add(1)
	}
	for i := range 2 * namesPerBurst {
		name := fmt.Sprint("Latecomer ", l.bursts*namesPerBurst+i/2)
		l.spawn(func() error {
			time.Sleep(time.Duration(i/2) * maxFaultDelay / namesPerBurst)
			return l.join(ctx, name)
		})
	}
	l.fast.Store(true)
}

func (l *load) join(ctx context.Context, name string) error {
	err := Retry(ctx, &l.retries, func() error {
		learner, err := l.room.Join(ctx, l.fleet.Front, name)
		learner.CloseIdleConnections()
		return err
	})
	if refused, ok := errors.AsType[*Refused](err); ok && strings.Contains(refused.Text, "has already joined") {
		return nil
	} else if err != nil {
		return fmt.Errorf("join: %w", err)
	}
	if _, twice := l.admitted.LoadOrStore(name, true); twice {
		return fmt.Errorf("two browsers joined as %s", name)
	}
	return nil
}

// awaitInputs returns once more inputs have been acknowledged than could be in flight, and ends the burst.
func (l *load) awaitInputs(ctx context.Context) error {
	defer l.fast.Store(false)
	target := l.inputs.Load() + 2*loadLearners
	return Await(ctx, func() (bool, error) { return l.inputs.Load() >= target, nil })
}

func (l *load) stop() {
	l.stopping.Store(true)
	l.workers.Wait()
}
