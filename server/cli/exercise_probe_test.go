package cli

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	"quorumlab/internal/console"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/author"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

// requiredText is an executor that passes the scripts that contain it. With "hang" or "fi", no script ends.
type requiredText string

func (r requiredText) Play(_ context.Context, a *engine.Attempt) (*engine.Outcome, error) {
	if r == "hang" {
		return nil, &engine.Stuck{Line: "lab heal"}
	}
	verdict := &engine.Verdict{}
	verdict.Passed = strings.Contains(a.Script, string(r))
	return &engine.Outcome{Verdict: verdict, Incomplete: r == "fi"}, nil
}

func TestProbeNamesTheFaultOfASolution(t *testing.T) {
	e := &exercises.Exercise{ID: "x", Solution: "lab kill m1\nlab heal\n"}
	e.Variants = []*exercises.Exercise{e}
	for required, want := range map[requiredText]string{
		"lab wipe": "the solution of x fails with seed 1: all steps pass, but the exercise fails",
		"hang":     (&engine.Stuck{Line: "lab heal"}).Error(),
		"fi":       "ends in the middle of a command; look for an unclosed quote, block or here-document",
	} {
		var notes strings.Builder
		p := probing{attempts: 40, seeds: 1, first: 1, out: &notes, progress: &notes}
		p.prober.Executor = required
		if err := p.run(t.Context(), p.share([]*exercises.Exercise{e}), 1); err == nil || !strings.Contains(notes.String(), want) {
			t.Errorf("%s: got %q and %v, want %q", required, &notes, err, want)
		}
	}
}

func TestProbeFindsADirectoryThatIsNamedLikeAnExercise(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "my-exercise")
	create := newExerciseCommand(&course.LabSource{})
	create.SetArgs([]string{dir})
	create.SetOut(&strings.Builder{})
	if err := create.Execute(); err != nil {
		t.Fatal(err)
	}
	t.Chdir(filepath.Dir(dir))
	if err := os.Mkdir("put-and-get", 0o777); err != nil { // the built-in exercise takes precedence
		t.Fatal(err)
	}
	for arg, want := range map[string]string{"cuorse": "is not a directory", dir + "/exercise.yaml": "is a file"} {
		if _, err := exercisesToProbe([]string{arg}, io.Discard); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", arg, err, want)
		}
	}
	for _, id := range []string{filepath.Base(dir), "put-and-get"} {
		if all, err := exercisesToProbe([]string{id}, io.Discard); err != nil || len(all) != 1 || all[0].ID != id {
			t.Errorf("%s: got %d exercises and %v", id, len(all), err)
		}
	}
}

// endless is an executor whose runs end only with their context.
type endless struct{}

func (endless) Play(ctx context.Context, _ *engine.Attempt) (*engine.Outcome, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func TestProbeNamesASlowSolution(t *testing.T) {
	e := &exercises.Exercise{ID: "x"}
	e.Variants = []*exercises.Exercise{e}
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 2*console.ProgressEvery)
		defer cancel()
		var notes strings.Builder
		p := probing{first: 1, progress: &notes}
		p.prober.Executor = endless{}
		_ = p.checkSolutions(ctx, []*author.ProbeAttempt{{Exercise: e, Seed: 1}}, 1) // the context ends it
		synctest.Wait()
		if notes.String() != "the solution of x is still running\n" {
			t.Errorf("got %q", &notes)
		}
	})
}

func TestProbeSaysThatItWasInterrupted(t *testing.T) {
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	p := &probing{attempts: 1, seeds: 1, first: 1}
	if err := p.run(ctx, p.share([]*exercises.Exercise{e}), 1); err == nil || !strings.Contains(err.Error(), "interrupted before") {
		t.Errorf("probe: got %v", err)
	}
}
