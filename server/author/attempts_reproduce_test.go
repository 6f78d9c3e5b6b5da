package author

import (
	"bytes"
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/internal/course/exercises"
	"quorumlab/server/engine"
)

// failingSeed is a lab in which every attempt passes, except with one seed.
type failingSeed uint64

func (seed failingSeed) Play(_ context.Context, a *engine.Attempt) (*engine.Outcome, error) {
	if a.Seed == uint64(seed) {
		return nil, errors.New("the lab's problem")
	}
	outcome := &engine.Outcome{Verdict: &engine.Verdict{}}
	outcome.Verdict.Passed = true
	return outcome, nil
}

func TestReproduceCountsEveryFailureOfThePlayer(t *testing.T) {
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	failure := errors.New("the player's problem")
	const attempt = " --attempt put-and-get:solution exercises/put-and-get"
	for _, test := range []struct {
		name   string
		player error
		lab    failingSeed
		want   []string
	}{
		{"another seed fails", failure, 8, []string{
			"seed 3: the player's problem\n    in lab.wasm, the check fails with seed 8: the lab's problem\n",
			"--full-marks --seeds 1 --first 8" + attempt + "\n", "0 passed, 1 failed",
		}},
		{"no seed fails", failure, 0, []string{
			"passes with seeds 3 to 52", "1 failed",
			"--seeds 100 --first 3" + attempt + " --player 'a player' --reproduce\n",
		}},
		{"the player crashes", &engine.Lost{Why: failure}, 0, []string{"process exited", "1 failed"}},
	} {
		var out bytes.Buffer
		c := &Check{
			Executor: &refusing{err: test.player}, Player: "a player",
			Reproduce: &Reproducer{InWasm: test.lab},
			Only:      []string{"solution"}, FullMarks: true, Seeds: 1, First: 3, Out: &out, Progress: &out,
		}
		err := c.Run(t.Context(), []*exercises.Exercise{e}, 1)
		for _, want := range test.want {
			if !strings.Contains(out.String(), want) || (err != nil) != strings.Contains(out.String(), "1 failed") {
				t.Errorf("%s: %v, want %q in:\n%s", test.name, err, want, &out)
			}
		}
	}
}

func TestEveryFailureOfThePlayerCountsAfterOneSearch(t *testing.T) {
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	for _, reproduce := range []*Reproducer{nil, {InWasm: failingSeed(0)}} {
		var out bytes.Buffer
		c := &Check{
			Executor: &refusing{err: errors.New("the player's problem")}, Player: "p", Native: true, Reproduce: reproduce,
			Only: []string{"solution"}, Seeds: 4, First: 1, Out: &out, Progress: &out,
		}
		err := c.Run(t.Context(), []*exercises.Exercise{e}, 2)
		// The same seed in lab.wasm is another sample, so the command must keep the player.
		const want = " --player p --reproduce\n0 passed, 4 failed\n"
		if err == nil || !strings.HasSuffix(out.String(), want) || strings.Count(out.String(), "searching") > 1 {
			t.Errorf("%v, want %q after at most one search:\n%s", err, want, &out)
		}
	}
}

func TestResultsOfANativePlayerResumeOnlyNativeChecks(t *testing.T) {
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "kept.jsonl")
	open := func(native bool) *Results {
		kept, err := OpenResults(file, "lab")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(kept.Close)
		kept.Native = native
		return kept
	}
	solution := &attempts(e)[1]
	if err := errors.Join(open(true).add(solution, &Trial{Seed: 1}), open(false).add(solution, &Trial{Seed: 2})); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		native bool
		seed   uint64
		want   bool
	}{{true, 1, true}, {false, 1, false}, {true, 2, true}, {false, 2, true}} {
		if got := open(test.native).has(solution, &Trial{Seed: test.seed}); got != test.want {
			t.Errorf("%+v: got %t", test, got)
		}
	}
}
