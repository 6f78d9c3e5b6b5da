package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"quorumlab/exercises"
	"quorumlab/internal/test/built"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// checkSolution checks the solution of put-and-get with seed 3 and a player that always fails.
func checkSolution(t *testing.T, confirm play.Executor) (output string, err error) {
	t.Helper()
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	c := &checking{
		executor: &refusing{err: errors.New("the player's problem")}, confirm: confirm, only: []string{"solution"},
		seeds: 1, first: 3, out: &out, progress: &out,
	}
	err = c.run(t.Context(), []*exercises.Exercise{e}, 1)
	return out.String(), err
}

func TestCheckReportsWhenTheLabRefutesAPlayer(t *testing.T) {
	out, err := checkSolution(t, compiledOnDemand(t.Context(), &labSource{file: built.Path(t, "lab.wasm")}))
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
	c := &checking{executor: &refusing{}, seeds: 1, out: io.Discard, progress: io.Discard}
	if err := c.run(ctx, []*exercises.Exercise{e}, 1); err == nil || !strings.Contains(err.Error(), "was interrupted") {
		t.Errorf("got %v", err)
	}
	with := &executing{source: &labSource{}, player: "node", jobs: 1}
	if err := with.start(ctx); err == nil || err.Error() != "interrupted while the player was starting" {
		t.Errorf("a starting player: got %v", err)
	}
}

func TestCheckValidatesAttempts(t *testing.T) {
	list := []attempt{
		{name: "solution", exercise: &exercises.Exercise{ID: "a"}},
		{name: "solution", exercise: &exercises.Exercise{ID: "a+b"}},
	}
	solution, first := []string{"solution"}, []string{"a:solution"}
	for _, test := range []struct {
		only, skip []string
		want       []attempt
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
	outcome := &play.Outcome{Verdict: &judge.Verdict{}}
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

func TestReproduceValidatesItsFlags(t *testing.T) {
	if _, _, err := quorumlab(t, "", "exercise", "check", "--confirm"); err == nil || !strings.Contains(err.Error(), "--player") {
		t.Errorf("--confirm without a player: %v", err)
	}
	for flags, want := range map[string]string{
		"--reproduce":                      "--reproduce requires --player",
		"--player node check.go":           "put it in quotes",
		"--reproduce --player p --confirm": "--confirm cannot be combined",
		"--reproduce --player p --keep f":  "--keep cannot be combined",
	} {
		_, _, err := quorumlab(t, "", append([]string{"exercise", "check"}, strings.Fields(flags)...)...)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", flags, err, want)
		}
	}
}
