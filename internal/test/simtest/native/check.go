package native

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/internal/test/built"
	"quorumlab/internal/test/testlab"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// Starter boots a simulation, which the caller must close.
type Starter func(config recording.World, seed uint64, onEvent func(line []byte)) (engine.Running, error)

// Body is a test that can run natively or in lab.wasm. It must derive all its randomness from the seed, and return its
// problems instead of failing the test.
type Body func(start Starter, seed uint64) (problems []string)

// Check runs body natively, and passes the result to [Decide]. The test must not be parallel.
func Check(t *testing.T, seed uint64, body Body) {
	t.Helper()
	natively := func() engine.TriageRun {
		return engine.TriageRun{Problem: strings.Join(inBubble(t, seed, body), "\n")}
	}
	inWasm := func(seed uint64) string { return strings.Join(body(InWasm(t), seed), "\n") }
	Decide(t, seed, natively, inWasm)
}

// InWasm returns a Starter for dist/lab.wasm.
func InWasm(t *testing.T) Starter {
	module := testlab.Module(t)
	return func(config recording.World, seed uint64, onEvent func([]byte)) (engine.Running, error) {
		return module.Start(t.Context(), config, seed, engine.Options{OnEvent: onEvent})
	}
}

func inBubble(t *testing.T, seed uint64, body Body) (problems []string) {
	// A simulation has one thread in WebAssembly. On several, its goroutines mostly wake each other.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	synctest.Test(t, func(t *testing.T) {
		defer time.Sleep(time.Minute) // virtual: a stalled fsync outlives its simulation, but must end in the bubble
		start := func(config recording.World, seed uint64, onEvent func([]byte)) (engine.Running, error) {
			return Start(t, config, seed, onEvent)
		}
		problems = body(start, seed)
	})
	return problems
}

// Decide applies engine.Triage to a test. If $WASM_SEED is set, it only runs inWasm, with that seed.
func Decide(t *testing.T, seed uint64, natively func() engine.TriageRun, inWasm func(seed uint64) (problem string)) {
	t.Helper()
	// Without the lab or its script, inWasm would skip the test, which looks like a pass.
	isBuilt := built.Exists(t, "lab.wasm") && built.Exists(t, "engine.js")
	if chosen := WasmSeed(t); chosen != 0 {
		if !isBuilt {
			t.Fatal("WASM_SEED needs dist/lab.wasm and dist/engine.js: run `make lab`")
		}
		if problem := inWasm(chosen); problem != "" {
			t.Errorf("%s\n%s%s", problem, built.RepeatLabel, command(t, chosen))
		}
		return
	}
	run := natively()
	run.Seed = seed
	if run.Problem != "" && !isBuilt {
		t.Fatalf("%s\nTo search for a seed that repeats this, run `make lab` first.", run.Problem)
	}
	c := engine.TriageCase{InWasm: inWasm, Command: func(seed uint64) string { return command(t, seed) }}
	verdict := engine.Triage(t.Context(), c, run)
	switch {
	case verdict.Command != "":
		t.Errorf("%s\n%s\n%s%s", verdict.Problem, verdict.Detail, built.RepeatLabel, verdict.Command)
	case verdict.Problem != "":
		t.Errorf("%s\n%s", verdict.Problem, verdict.Detail)
	}
}

// WasmSeed returns the number in $WASM_SEED, or 0 if that is not set.
func WasmSeed(t *testing.T) uint64 {
	t.Helper()
	text := os.Getenv("WASM_SEED")
	if text == "" {
		return 0
	}
	seed, err := strconv.ParseUint(text, 10, 32)
	if err != nil || seed == 0 {
		t.Fatalf("WASM_SEED: expected a number from 1 to 4294967295, not %q", text)
	}
	return seed
}

// command builds lab.wasm, and runs the test there, from the top directory.
// $PROVE selects cases, so it is part of the command.
func command(t *testing.T, seed uint64) string {
	dir, err := os.Getwd()
	if err == nil {
		dir, err = filepath.Rel(built.Repository(t), dir)
	}
	if err != nil {
		t.Fatal(err)
	}
	variables := fmt.Sprintf("make -s lab && WASM_SEED=%d ", seed)
	if round := os.Getenv("PROVE"); round != "" {
		variables += "PROVE=" + round + " "
	}
	return variables + built.Repeat("quorumlab/"+filepath.ToSlash(dir), t.Name())
}
