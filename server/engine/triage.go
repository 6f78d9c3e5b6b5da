// Package triage has the one rule for simulation tests that run natively.
//
// A native run is not deterministic, so another run that passes refutes nothing: the failure stands. lab.wasm is
// deterministic, and is used to find a seed with which anyone can repeat the failure.
package triage

import (
	"context"
	"fmt"
	"strings"
	"time"
)

// The search for a seed ends at the first of these limits. They affect the advice, never the result.
const (
	searchSeeds = 50
	searchTime  = 2 * time.Minute
)

// Case is a test that can also run in lab.wasm.
type Case struct {
	// InWasm runs it in lab.wasm, and returns what was wrong, or "".
	InWasm func(seed uint64) (problem string)
	// Command returns a shell command that does the same.
	Command func(seed uint64) string
}

// Run is the result of a native run.
type Run struct {
	Seed    uint64
	Problem string // empty if it passed
	Crashed bool   // the process exited
}

// Verdict is the result of a case.
type Verdict struct {
	// Problem is empty if the case passes.
	Problem string
	// Detail says what happened in lab.wasm. It is empty if there is nothing to report.
	Detail string
	// Command repeats the failure in lab.wasm. It is empty if no seed does.
	Command string
}

// Judge decides a case, given its native run. lab.wasm only adds advice to a failure.
func Judge(ctx context.Context, c Case, native Run) Verdict {
	if native.Problem == "" {
		return Verdict{}
	}
	verdict := search(ctx, c, native)
	verdict.Problem = native.Problem
	return verdict
}

// search tries seeds in lab.wasm until one fails. It starts with the native run's, which selects the same variant.
func search(ctx context.Context, c Case, native Run) Verdict {
	deadline := time.Now().Add(searchTime)
	seed := native.Seed
	for ; seed < native.Seed+searchSeeds && time.Now().Before(deadline); seed++ {
		problem := c.InWasm(seed)
		if ctx.Err() != nil {
			return Verdict{Detail: "the search for a seed was interrupted"}
		}
		if problem == "" {
			continue
		}
		detail := fmt.Sprintf("in lab.wasm, the check fails with seed %d", seed)
		if problem != native.Problem && !strings.Contains(problem, "\n") { // the command prints a long one
			detail += ": " + problem
		}
		return Verdict{Detail: detail, Command: c.Command(seed)}
	}
	detail := fmt.Sprintf("in lab.wasm, the check passes with seeds %d to %d", native.Seed, seed-1)
	if native.Crashed {
		return Verdict{Detail: detail + ", so the cause may be in the player or its machine"}
	}
	return Verdict{Detail: detail + ", so the failure is rare or depends on the order of goroutines"}
}
