package main

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	"quorumlab/exercises"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// A condition that looks at the words of one request is found, with a script that shows it.
func TestProbeFindsWhatIsMisjudged_slow(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "one-form")
	if _, _, err := quorumlab(t, "", "exercise", "new", dir); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "exercise.yaml")
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	args := withLab(t, "exercise", "probe", "--attempts", "20", "--seeds", "1", dir)
	if out, _, err := quorumlab(t, "", args...); err != nil || !strings.Contains(out, "20 attempts") || !strings.Contains(out, ", 0 unexpected results") {
		t.Errorf("a good exercise: %v\n%s", err, out)
	}
	narrow := strings.Replace(string(text), `acked("name") == "Jane"`, `acked("name") == "Jane" and called("Put") >= 1`, 1)
	if err := os.WriteFile(file, []byte(narrow), 0o666); err != nil {
		t.Fatal(err)
	}
	out, _, err := quorumlab(t, "", args...)
	if err == nil || !strings.Contains(out, "must pass, but does not pass: stops at written") || !strings.Contains(out, "etcdctl txn") {
		t.Errorf("one that knows one form of a request: %v\n%s", err, out)
	}
}

func TestProbeWarnsIfNoAttemptMustPass_slow(t *testing.T) {
	dir, _ := newExercise(t)
	for attempts, want := range map[string]bool{"1": true, "6": false} {
		args := withLab(t, "exercise", "probe", "--attempts", attempts, "--seeds", "1", dir)
		out, warnings, err := quorumlab(t, "", args...)
		warned := strings.Contains(warnings, "raise --attempts")
		if err != nil || strings.Contains(out, "(0 must pass") != want || warned != want {
			t.Errorf("%s attempts: %v\n%s%s", attempts, err, out, warnings)
		}
	}
}

// requiredText is an executor that passes the scripts that contain it. With "hang" or "fi", no script ends.
type requiredText string

func (r requiredText) Play(_ context.Context, a *play.Attempt) (*play.Outcome, error) {
	if r == "hang" {
		return nil, &play.Stuck{Line: "lab heal"}
	}
	verdict := &judge.Verdict{}
	verdict.Passed = strings.Contains(a.Script, string(r))
	return &play.Outcome{Verdict: verdict, Incomplete: r == "fi"}, nil
}

func TestProbeNamesTheFaultOfASolution(t *testing.T) {
	e := &exercises.Exercise{ID: "x", Solution: "lab kill m1\nlab heal\n"}
	e.Variants = []*exercises.Exercise{e}
	warning := func(problem string) string {
		return "warning: the solution of x fails with seed 1: " + problem +
			"\n  Its mutations prove nothing until `quorumlab exercise check` passes.\n"
	}
	for required, want := range map[requiredText]string{
		"lab heal": "  omitted: lab kill m1\n",
		"lab wipe": warning("all steps pass, but the exercise fails: "),
		"hang":     warning((&play.Stuck{Line: "lab heal"}).Error()),
		"fi":       warning("ends in the middle of a command"),
	} {
		var notes strings.Builder
		p := probing{attempts: 40, seeds: 1, first: 1, out: io.Discard, progress: &notes}
		p.prober.Executor = required
		if err := p.run(t.Context(), []*exercises.Exercise{e}, 1); notes.String() != want {
			t.Errorf("%s: got %q and %v, want %q", required, &notes, err, want)
		}
	}
}

func TestProbeFindsADirectoryThatIsNamedLikeAnExercise(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "my-exercise")
	create := newExerciseCommand(&labSource{})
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
		if _, err := exercisesToProbe([]string{arg}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", arg, err, want)
		}
	}
	for _, id := range []string{filepath.Base(dir), "put-and-get"} {
		if all, err := exercisesToProbe([]string{id}); err != nil || len(all) != 1 || all[0].ID != id {
			t.Errorf("%s: got %d exercises and %v", id, len(all), err)
		}
	}
}

// endless is an executor whose runs end only with their context.
type endless struct{}

func (endless) Play(ctx context.Context, _ *play.Attempt) (*play.Outcome, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func TestProbeNamesASlowSolution(t *testing.T) {
	e := &exercises.Exercise{ID: "x"}
	e.Variants = []*exercises.Exercise{e}
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 2*progressEvery)
		defer cancel()
		var notes strings.Builder
		p := probing{first: 1, progress: &notes}
		p.prober.Executor = endless{}
		p.warnOfFailingSolutions(ctx, []*exercises.Exercise{e})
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
	if err := p.run(ctx, []*exercises.Exercise{e}, 1); err == nil || !strings.Contains(err.Error(), "interrupted before") {
		t.Errorf("probe: got %v", err)
	}
}
