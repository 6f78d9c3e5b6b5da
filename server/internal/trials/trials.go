// Package trials runs the trials of a layout in lab.wasm, on several cores.
package trials

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"quorumlab/internal/layout"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/host"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// Runner tests layouts. A trial's result is that of an ordinary run of its lines, so it does not depend on Jobs.
type Runner struct {
	Module   *host.Module
	Jobs     int                   // trials that run concurrently
	Progress func(done, total int) // optional; calls do not overlap

	mu     sync.Mutex
	states map[string]func() (*state, error) // by world, seed and the lines typed so far
}

// state is a checkpoint at a prompt, with the measurements before it.
type state struct {
	bytes    []byte
	measured []layout.Measurement
}

// Test returns the report for a layout. The error for an invalid one is [layout.Problems].
func (r *Runner) Test(ctx context.Context, l layout.Layout) (*layout.Report, error) {
	var results [][]layout.Measurement
	for {
		p, err := layout.Test(l, results)
		if err != nil {
			return nil, err
		}
		if len(p.Trials) == 0 {
			return p.Report, nil
		}
		batch, err := r.batch(ctx, p)
		if err != nil {
			return nil, err
		}
		results = append(results, batch...)
	}
}

// Run returns the measurements of some trials, in their order.
func (r *Runner) Run(ctx context.Context, trials []layout.Trial) ([][]layout.Measurement, error) {
	return r.batch(ctx, &layout.Progress{Trials: trials, Total: len(trials)})
}

func (r *Runner) batch(ctx context.Context, p *layout.Progress) ([][]layout.Measurement, error) {
	results := make([][]layout.Measurement, len(p.Trials))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(max(1, r.Jobs))
	for i, trial := range p.Trials {
		group.Go(func() (err error) {
			if results[i], err = r.run(ctx, trial); err != nil {
				return fmt.Errorf("%s, seed %d: %w", trial.Failure, trial.Seed, err)
			}
			r.mu.Lock()
			defer r.mu.Unlock()
			if p.Done++; r.Progress != nil {
				r.Progress(p.Done, p.Total)
			}
			return nil
		})
	}
	return results, group.Wait()
}

// run continues from the checkpoint after a trial's first line, which many trials share.
func (r *Runner) run(ctx context.Context, trial layout.Trial) ([]layout.Measurement, error) {
	from, err := r.after(ctx, trial, 1)
	if err != nil {
		return nil, err
	}
	if len(trial.Lines) == 1 {
		return from.measured, nil
	}
	s, err := r.play(ctx, trial, from, trial.Lines[1:])
	if err != nil {
		return nil, err
	}
	return s.measured, s.run.Close()
}

// after returns the checkpoint after some lines of a trial. Only the first caller simulates it.
func (r *Runner) after(ctx context.Context, trial layout.Trial, lines int) (*state, error) {
	key, _ := json.Marshal([]any{trial.World, trial.Seed, trial.Lines[:lines]}) // plain data
	r.mu.Lock()
	if r.states == nil {
		r.states = map[string]func() (*state, error){}
	}
	get := r.states[string(key)]
	if get == nil {
		get = sync.OnceValues(func() (*state, error) { return r.save(ctx, trial, lines) })
		r.states[string(key)] = get
	}
	r.mu.Unlock()
	return get()
}

func (r *Runner) save(ctx context.Context, trial layout.Trial, lines int) (from *state, err error) {
	if lines > 0 {
		if from, err = r.after(ctx, trial, 0); err != nil {
			return nil, err
		}
	}
	s, err := r.play(ctx, trial, from, trial.Lines[:lines])
	if err != nil {
		return nil, err
	}
	defer s.run.Close()
	var saved bytes.Buffer
	err = s.run.WriteState(&saved)
	return &state{saved.Bytes(), s.measured}, err
}

// session is a run with what its events have shown so far.
type session struct {
	run      *host.Run
	prompt   bool
	measured []layout.Measurement
}

// play restores a checkpoint, or boots if there is none, and types lines at the same ticks as a [play.Player].
func (r *Runner) play(ctx context.Context, trial layout.Trial, from *state, lines []string) (s *session, err error) {
	s = &session{}
	if options := (host.Options{OnEvent: s.see}); from == nil {
		s.run, err = r.Module.Start(ctx, trial.World, trial.Seed, options)
	} else {
		s.prompt, s.measured = true, append(s.measured, from.measured...)
		s.run, err = r.Module.Restore(ctx, trial.World, trial.Seed, bytes.NewReader(from.bytes), options)
	}
	if err != nil {
		return nil, err
	}
	err = s.awaitPrompt()
	for _, line := range lines {
		if err == nil {
			err = s.line(line)
		}
	}
	if err != nil {
		s.run.Close()
	}
	return s, err
}

func (s *session) line(text string) error {
	input, _ := json.Marshal(map[string]any{"type": "line", "session": 1, "text": text})
	s.prompt = false
	if err := s.run.Input(input); err != nil {
		return err
	}
	return s.awaitPrompt()
}

func (s *session) awaitPrompt() error {
	for !s.prompt {
		if s.run.Ticks() >= recording.MaxTicks {
			return fmt.Errorf("the trial did not finish within %v of simulated time", patience)
		}
		if err := s.run.Tick(); err != nil {
			return err
		}
	}
	return nil
}

const patience = recording.MaxTicks * recording.TickMicros * time.Microsecond

var prompts, measures = judge.Types(event.Prompt), judge.Types(event.Measure)

func (s *session) see(line []byte) {
	if judge.Is(line, prompts) {
		s.prompt = true
	} else if m := (layout.Measurement{}); judge.Is(line, measures) && json.Unmarshal(line, &m) == nil {
		s.measured = append(s.measured, m)
	}
}

// Record runs a trial from the start, and returns it as a recording.
func Record(ctx context.Context, module *host.Module, trial layout.Trial) (*recording.Recording, error) {
	player, err := play.Start(ctx, module, play.Options{World: trial.World, Seed: trial.Seed, Patience: patience})
	if player != nil {
		defer player.Close()
	}
	if err != nil {
		return nil, err
	}
	for _, line := range trial.Lines {
		if err := player.Line(line); err != nil {
			return nil, err
		}
	}
	return player.Recording(), nil
}
