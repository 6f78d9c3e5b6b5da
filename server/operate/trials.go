package operate

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"quorumlab/internal/layout"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// The code in trials*.go runs the trials of a layout in lab.wasm, on several cores.

// TrialRunner tests layouts. A trial's result is that of an ordinary run of its lines, so it does not depend on Jobs.
type TrialRunner struct {
	Module   *engine.Module
	Jobs     int                   // trials that run concurrently
	Progress func(done, total int) // optional; calls do not overlap

	mu    sync.Mutex
	boots sync.Map // of func() (*checkpoint, error), by world and seed
}

// Test returns the report for a layout. The error for an invalid one is [layout.Problems].
func (r *TrialRunner) Test(ctx context.Context, l layout.Layout) (*layout.Report, error) {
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

func (r *TrialRunner) batch(ctx context.Context, p *layout.Progress) ([][]layout.Measurement, error) {
	results := make([][]layout.Measurement, len(p.Trials))
	groups := groupByStart(p.Trials)
	queue := make(chan []int, len(groups))
	for _, group := range groups {
		queue <- group
	}
	close(queue)
	workers, ctx := errgroup.WithContext(ctx)
	for range min(max(1, r.Jobs), len(groups)) {
		workers.Go(func() error {
			s := &session{ctx: ctx, module: r.Module}
			defer s.close()
			for group := range queue {
				if err := r.runGroup(s, p, group, results); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return results, workers.Wait()
}

// groupByStart returns the indexes of the trials that share a world, a seed and a first line. The largest group is
// first, so that the workers finish together.
func groupByStart(trials []layout.Trial) (groups [][]int) {
	index := map[string]int{}
	for i, trial := range trials {
		key := bootKey(trial) + trial.Lines[0]
		if _, ok := index[key]; !ok {
			index[key], groups = len(groups), append(groups, nil)
		}
		groups[index[key]] = append(groups[index[key]], i)
	}
	slices.SortStableFunc(groups, func(a, b []int) int { return len(b) - len(a) })
	return groups
}

func bootKey(trial layout.Trial) string {
	key, _ := json.Marshal([]any{trial.World, trial.Seed}) // plain data
	return string(key)
}

// runGroup simulates the first line once, and continues from there for each trial.
func (r *TrialRunner) runGroup(s *session, p *layout.Progress, group []int, results [][]layout.Measurement) error {
	first := p.Trials[group[0]]
	boot, _ := r.boots.LoadOrStore(bootKey(first), sync.OnceValues(func() (*checkpoint, error) { return s.boot(first) }))
	from, err := boot.(func() (*checkpoint, error))()
	typed := 0
	if err == nil && len(group) > 1 {
		if typed, err = 1, s.play(from, first.Lines[:1]); err == nil {
			from, err = s.save(first)
		}
	}
	for _, i := range group {
		trial := p.Trials[i]
		if err == nil {
			err = s.play(from, trial.Lines[typed:])
		}
		if err != nil {
			return fmt.Errorf("%s, seed %d: %w", trial.Failure, trial.Seed, err)
		}
		results[i] = s.measured
		r.count(p)
	}
	return nil
}

func (r *TrialRunner) count(p *layout.Progress) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if p.Done++; r.Progress != nil {
		r.Progress(p.Done, p.Total)
	}
}

// RecordTrial runs a trial from the start, and returns it as a recording.
func RecordTrial(ctx context.Context, module *engine.Module, trial layout.Trial) (*recording.Recording, error) {
	player, err := engine.StartPlayer(ctx, module, engine.PlayOptions{World: trial.World, Seed: trial.Seed, Patience: patience})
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
