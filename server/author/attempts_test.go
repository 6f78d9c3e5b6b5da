package author

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/course/exercises"
	"quorumlab/internal/test/built"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

// checkSolution checks the solution of put-and-get with seed 3 and a player that always fails.
func checkSolution(t *testing.T, confirm engine.Executor) (output string, err error) {
	t.Helper()
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	c := &Check{
		Executor: &refusing{err: errors.New("the player's problem")}, Confirm: confirm, Only: []string{"solution"},
		Seeds: 1, First: 3, Out: &out, Progress: &out,
	}
	err = c.Run(t.Context(), []*exercises.Exercise{e}, 1)
	return out.String(), err
}

func TestCheckReportsWhenTheLabRefutesAPlayer(t *testing.T) {
	out, err := checkSolution(t, CompiledOnDemand(t.Context(), &course.LabSource{File: built.Path(t, "lab.wasm")}))
	const note = "NOTE the player and lab.wasm disagree on put-and-get solution with seed 3. The player: the player's"
	if err != nil || !strings.Contains(out, note) || !strings.HasSuffix(out, "1 passed, 0 failed\n") {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestCheckSaysHowToRepeatAConfirmedFailure(t *testing.T) {
	out, err := checkSolution(t, &refusing{err: errors.New("the lab's problem")})
	for _, want := range []string{
		"seed 3: the lab's problem\n", "0 passed, 1 failed\n",
		" exercise check --seeds 1 --first 3 --attempt put-and-get:solution exercises/put-and-get\n",
	} {
		if err == nil || !strings.Contains(out, want) || strings.Contains(out, "NOTE") {
			t.Errorf("%v, want %q in:\n%s", err, want, out)
		}
	}
}

func TestCheckSaysThatItWasInterrupted(t *testing.T) {
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	c := &Check{Executor: &refusing{}, Seeds: 1, Out: io.Discard, Progress: io.Discard}
	if err := c.Run(ctx, []*exercises.Exercise{e}, 1); err == nil || !strings.Contains(err.Error(), "was interrupted") {
		t.Errorf("got %v", err)
	}
	with := &Executors{Source: &course.LabSource{}, Player: "node", Jobs: 1}
	if err := with.Start(ctx); err == nil || err.Error() != "interrupted while the player was starting" {
		t.Errorf("a starting player: got %v", err)
	}
}

func TestCheckValidatesAttempts(t *testing.T) {
	list := []Attempt{
		{name: "solution", Exercise: &exercises.Exercise{ID: "a"}},
		{name: "solution", Exercise: &exercises.Exercise{ID: "a+b"}},
	}
	solution, first := []string{"solution"}, []string{"a:solution"}
	for _, test := range []struct {
		only, skip []string
		want       []Attempt
		problem    string
	}{
		{only: first, want: list[:1]},
		{skip: first, want: list[1:]},
		{only: solution, skip: first, want: list[1:]},
		{only: []string{"solution", "wrong/typo"}, problem: `--attempt: no attempt is named "wrong/typo"`},
		{skip: []string{"wrong/typo"}, problem: `--skip: no attempt is named "wrong/typo"`},
		{skip: solution, problem: "no attempt is left"},
	} {
		got, err := selectAttempts(slices.Clone(list), test.only, test.skip)
		if !slices.Equal(got, test.want) || (err == nil) != (test.problem == "") ||
			err != nil && !strings.Contains(err.Error(), test.problem) {
			t.Errorf("only %q, skip %q: got %v, %v", test.only, test.skip, got, err)
		}
	}
}

func TestFullMarksFailsASolutionWithADeduction(t *testing.T) {
	outcome := &engine.Outcome{Verdict: &engine.Verdict{}}
	outcome.Verdict.Passed, outcome.Verdict.Points, outcome.Verdict.Of = true, 2, 4
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	for fullMarks, want := range map[bool]string{false: "", true: "passes with only 2 of 4 points"} {
		solution := attempts(e)[1]
		solution.fullMarks = fullMarks
		if got := judgeAttempt(solution.withSeed(1), outcome); got != want {
			t.Errorf("with --full-marks=%t: got %q, want %q", fullMarks, got, want)
		}
	}
}

func TestAFailedRepairNamesItsIncident(t *testing.T) {
	const dir = "../../exercises/incidents/disk-full"
	all, err := course.ExercisesToCheck([]string{dir})
	if err != nil {
		t.Fatal(err)
	}
	if script := attempts(all[0])[0].withSeed(1).typedScript(); script.File != dir || script.Text != "" {
		t.Errorf("got %+v, want only the directory %s", script, dir)
	}
}
