package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/exercises"
	"quorumlab/internal/test/built"
	"quorumlab/internal/triage"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// failingSeed is a lab in which every attempt passes, except with one seed.
type failingSeed uint64

func (seed failingSeed) Play(_ context.Context, a *play.Attempt) (*play.Outcome, error) {
	if a.Seed == uint64(seed) {
		return nil, errors.New("the lab's problem")
	}
	outcome := &play.Outcome{Verdict: &judge.Verdict{}}
	outcome.Verdict.Passed = true
	return outcome, nil
}

func TestReproduceCountsEveryFailureOfThePlayer(t *testing.T) {
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	failure := errors.New("the player's problem")
	listed := triage.Exceptions{"put-and-get:solution": "its cause"}
	const attempt = " --attempt put-and-get:solution exercises/put-and-get"
	for _, test := range []struct {
		name       string
		player     error
		lab        failingSeed
		exceptions triage.Exceptions
		want       []string
	}{
		{"another seed fails", failure, 8, nil, []string{
			"seed 3: the player's problem\n    in lab.wasm, the check fails with seed 8: the lab's problem\n",
			"--full-marks --seeds 1 --first 8" + attempt + "\n", "0 passed, 1 failed",
		}},
		{"no seed fails", failure, 0, nil, []string{
			"passes with seeds 3 to 52", "1 failed",
			"--seeds 100 --first 3" + attempt + " --player 'a player' --reproduce\n",
		}},
		{"it is listed", failure, 0, listed, []string{"NOTE put-and-get:solution failed natively", "1 passed, 0 failed"}},
		{"it is listed, and a seed fails", failure, 7, listed, []string{"--seeds 1 --first 7" + attempt, "1 failed"}},
		{"it is listed, and crashes", &play.Lost{Why: failure}, 0, listed, []string{"process exited", "1 failed"}},
	} {
		var out bytes.Buffer
		c := &checking{
			executor: &refusing{err: test.player}, player: "a player",
			reproduce: &reproducer{inWasm: test.lab, exceptions: test.exceptions},
			only:      []string{"solution"}, fullMarks: true, seeds: 1, first: 3, out: &out, progress: &out,
		}
		err := c.run(t.Context(), []*exercises.Exercise{e}, 1)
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
	for _, reproduce := range []*reproducer{nil, {inWasm: failingSeed(0)}} {
		var out bytes.Buffer
		c := &checking{
			executor: &refusing{err: errors.New("the player's problem")}, player: "p", native: true, reproduce: reproduce,
			only: []string{"solution"}, seeds: 4, first: 1, out: &out, progress: &out,
		}
		err := c.run(t.Context(), []*exercises.Exercise{e}, 2)
		// The same seed in lab.wasm is another sample, so the command must keep the player.
		const want = " --player p --reproduce\n0 passed, 4 failed\n"
		if err == nil || !strings.HasSuffix(out.String(), want) || strings.Count(out.String(), "searching") > 1 {
			t.Errorf("%v, want %q after at most one search:\n%s", err, want, &out)
		}
	}
}

// A solution that guesses the leader is right with about a third of the seeds, natively and in lab.wasm.
func TestASolutionThatGuessesTheLeaderFailsWithAReproducibleSeed_slow(t *testing.T) {
	withLab(t)
	dir := filepath.Join(t.TempDir(), "kill-the-leader")
	const guess = "lab kill m1; lab wait 5s; etcdctl put name Jane\n"
	err := os.CopyFS(dir, os.DirFS("../../../exercises/kill-the-leader"))
	if err := errors.Join(err, os.WriteFile(filepath.Join(dir, "solution.sh"), []byte(guess), 0o666)); err != nil {
		t.Fatal(err)
	}
	check := []string{"--lab", labFile, "exercise", "check", "--attempt", "solution", dir}
	player := built.Path(t, "native.test") + " -test.run=TestPlayer"
	const seeds = 20 // all of them are lucky in one of three billion runs
	out, progress, err := quorumlab(t, "", append(check, "--seeds", fmt.Sprint(seeds), "--player", player, "--reproduce")...)
	if err == nil || strings.Count(progress, "searching lab.wasm") != 1 {
		t.Fatalf("%v, want a failure after one search:\n%s%s", err, out, progress)
	}
	seed := regexp.MustCompile(`repeat: .* --seeds 1 --first (\d+) `).FindStringSubmatch(progress)
	if seed == nil {
		t.Fatalf("no seed was found:\n%s", progress)
	}
	if out, _, err = quorumlab(t, "", append(check, "--seeds", "1", "--first", seed[1])...); err == nil {
		t.Errorf("seed %s does not reproduce the failure:\n%s", seed[1], out)
	}
}

func TestResultsOfANativePlayerResumeOnlyNativeChecks(t *testing.T) {
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "kept.jsonl")
	open := func(native bool) *keptTrials {
		kept, err := openKept(file, "lab")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(kept.close)
		kept.native = native
		return kept
	}
	solution := &attempts(e)[1]
	if err := errors.Join(open(true).add(solution, &trial{seed: 1}), open(false).add(solution, &trial{seed: 2})); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		native bool
		seed   uint64
		want   bool
	}{{true, 1, true}, {false, 1, false}, {true, 2, true}, {false, 2, true}} {
		if got := open(test.native).has(solution, &trial{seed: test.seed}); got != test.want {
			t.Errorf("%+v: got %t", test, got)
		}
	}
}
