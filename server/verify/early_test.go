package verify_test

import (
	"context"
	"errors"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"quorumlab/internal/course/exercises"
	"quorumlab/internal/test/testlab"
	"quorumlab/server/engine"
	"quorumlab/server/verify"
)

// TestNothingAfterAVerdictChangesIt: the verdict of a whole run is the one that a
// replay gives which ends as soon as every step is decided; of solutions, and of
// attempts that do not pass.
func TestNothingAfterAVerdictChangesIt(t *testing.T) {
	module := testlab.Module(t)
	var group errgroup.Group
	group.SetLimit(runtime.NumCPU())
	for _, id := range []string{
		"kill-the-leader",   // within, never
		"force-new-cluster", // fatal, credit
		"browse-registry",   // any order, hold
	} {
		e, err := exercises.Find(id)
		if err != nil {
			t.Fatal(err)
		}
		exercise := engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}
		early := verify.New(module, func(string) ([]engine.Exercise, error) { return []engine.Exercise{exercise}, nil }, verify.Limits{Early: true})
		scripts := []exercises.Script{{Name: "solution", Text: e.Solution}}
		for _, script := range append(scripts, e.Wrong[:min(1, len(e.Wrong))]...) {
			group.Go(func() error {
				run, err := wholeRun(t.Context(), module, &exercise, script.Text)
				if err != nil {
					t.Errorf("%s, %s: %v", e.ID, script.Name, err)
					return nil
				}
				defer run.Close()
				got, err := early.Judge(t.Context(), run.Recording())
				if err != nil {
					t.Errorf("%s, %s: %v", e.ID, script.Name, err)
					return nil
				}
				want := run.Verdict()
				if !reflect.DeepEqual(got.Verdict, want.Verdict) {
					t.Errorf("%s, %s:\n got %+v\nwant %+v", e.ID, script.Name, got.Verdict, want.Verdict)
				}
				if got.Complete != (got.Ticks < want.Ticks) {
					t.Errorf("%s, %s: %d of %d ticks were replayed; every step is decided: %v", e.ID, script.Name, got.Ticks, want.Ticks, got.Complete)
				}
				return nil
			})
		}
	}
	_ = group.Wait()
}

// wholeRun plays a script, and when all is decided does what would have counted
// before.
func wholeRun(ctx context.Context, module *engine.Module, e *engine.Exercise, script string) (*engine.Player, error) {
	run, err := engine.StartPlayer(ctx, module, engine.PlayOptions{World: e.Spec.World, Seed: 1, Exercise: e})
	if err != nil {
		return nil, err
	}
	for line := range strings.Lines(script) {
		if err := run.Line(strings.TrimSuffix(line, "\n")); err != nil {
			return nil, err
		}
	}
	if err := run.Wait(engine.Grace(e.Spec), run.Decided); err != nil {
		return nil, err
	}
	err = errors.Join(run.Line("lab kill leader; etcdctl del --prefix ''"), run.Wait(3*time.Second, func() bool { return false }))
	return run, err
}
