package engine

import (
	"context"
	"fmt"
	"strings"
	"time"
)

// This file has the one rule for simulation tests that run natively.
//
// A native run is not deterministic, so another run that passes refutes nothing: the failure stands. lab.wasm is
// deterministic, and is used to find a seed with which anyone can repeat the failure.

// The search for a seed ends at the first of these limits. They affect the advice, never the result.
const (
	searchSeeds = 50
	searchTime  = 2 * time.Minute
)

// TriageCase is a test that can also run in lab.wasm.
type TriageCase struct {
	// InWasm runs it in lab.wasm, and returns what was wrong, or "".
	InWasm func(seed uint64) (problem string)
	// Command returns a shell command that does the same.
	Command func(seed uint64) string
}

// TriageRun is the result of a native run.
type TriageRun struct {
	Seed    uint64
	Problem string // empty if it passed
	Crashed bool   // the process exited
}

// TriageVerdict is the result of a case.
type TriageVerdict struct {
	// Problem is empty if the case passes.
	Problem string
	// Detail says what happened in lab.wasm. It is empty if there is nothing to report.
	Detail string
	// Command repeats the failure in lab.wasm. It is empty if no seed does.
	Command string
}

// Triage decides a case, given its native run. lab.wasm only adds advice to a failure.
func Triage(ctx context.Context, c TriageCase, native TriageRun) TriageVerdict {
	if native.Problem == "" {
		return TriageVerdict{}
	}
	verdict := search(ctx, c, native)
	verdict.Problem = native.Problem
	return verdict
}

// search tries seeds in lab.wasm until one fails. It starts with the native run's, which selects the same variant.
func search(ctx context.Context, c TriageCase, native TriageRun) TriageVerdict {
	deadline := time.Now().Add(searchTime)
	seed := native.Seed
	for ; seed < native.Seed+searchSeeds && time.Now().Before(deadline); seed++ {
		problem := c.InWasm(seed)
		if ctx.Err() != nil {
			return TriageVerdict{Detail: "the search for a seed was interrupted"}
		}
		if problem == "" {
			continue
		}
		detail := fmt.Sprintf("in lab.wasm, the check fails with seed %d", seed)
		if problem != native.Problem && !strings.Contains(problem, "\n") { // the command prints a long one
			detail += ": " + problem
		}
		return TriageVerdict{Detail: detail, Command: c.Command(seed)}
	}
	detail := fmt.Sprintf("in lab.wasm, the check passes with seeds %d to %d", native.Seed, seed-1)
	if native.Crashed {
		return TriageVerdict{Detail: detail + ", so the cause may be in the player or its machine"}
	}
	return TriageVerdict{Detail: detail + ", so the failure is rare or depends on the order of goroutines"}
}
