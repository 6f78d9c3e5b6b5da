//go:build !wasip1

package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
	"time"

	"quorumlab/internal/course/exercises"
	nativetest "quorumlab/internal/test/simtest/native"
	"quorumlab/internal/test/testlab"
	"quorumlab/server/engine"
)

// native plays attempts in processes of this test.
func native(t *testing.T) engine.Executor {
	lab := filepath.Join(t.TempDir(), "lab")
	if err := os.WriteFile(lab, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	sum := sha256.Sum256(nil)
	command := []string{os.Args[0], "-test.run=^TestPlayer$", lab}
	player, err := engine.StartProcesses(t.Context(), command, hex.EncodeToString(sum[:]), runtime.NumCPU())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(player.Close)
	return player
}

// attemptCase is a script and its expected result.
type attemptCase struct {
	name string
	// forSeed returns the variant of the exercise, and the script for it.
	forSeed func(seed uint64) (*exercises.Exercise, string)
	// problem describes an unexpected result, or returns "".
	problem func(*engine.Verdict) string
	// grace is how long the run continues after the script. If it is 0, the exercise decides.
	grace time.Duration
}

// checkAttempts runs each case as a subtest, on all cores, with the rule for native runs.
func checkAttempts(t *testing.T, seed uint64, cases []attemptCase) {
	if len(cases) == 0 {
		t.Fatal("there is no attempt to run")
	}
	player := native(t)
	turns := make(chan struct{}, runtime.NumCPU())
	var running sync.WaitGroup
	for _, c := range cases {
		turns <- struct{}{}
		running.Go(func() {
			defer func() { <-turns }()
			t.Run(c.name, func(t *testing.T) {
				natively := func() engine.TriageRun { return c.run(t.Context(), player, seed) }
				inWasm := func(seed uint64) string {
					return c.run(t.Context(), engine.Here{Module: testlab.Module(t)}, seed).Problem
				}
				nativetest.Decide(t, seed, natively, inWasm)
			})
		})
	}
	running.Wait()
}

func (c attemptCase) run(ctx context.Context, executor engine.Executor, seed uint64) engine.TriageRun {
	e, script := c.forSeed(seed)
	outcome, err := executor.Play(ctx, &engine.Attempt{
		Exercise: engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec},
		Seed:     seed, Script: script, Grace: cmp.Or(c.grace, engine.Grace(&e.Spec)),
	})
	if err != nil {
		return engine.TriageRun{Problem: err.Error(), Crashed: errors.As(err, new(*engine.Lost))}
	}
	return engine.TriageRun{Problem: c.problem(outcome.Verdict)}
}
