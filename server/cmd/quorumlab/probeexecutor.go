package main

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync"

	"quorumlab/exercises"
	"quorumlab/server/internal/authoring"
	"quorumlab/server/play"
)

// probeExecutor plays generated attempts from cached startups, and collects the errors in their exercises' setups.
type probeExecutor struct {
	executor  play.Executor
	exercises []*exercises.Exercise

	mu          sync.Mutex
	setupErrors []string
}

// Play implements play.Executor.
func (p *probeExecutor) Play(ctx context.Context, a *play.Attempt) (*play.Outcome, error) {
	attempt := *a
	attempt.Checkpoints = startups()
	var trace authoring.Trace
	for _, e := range p.exercises {
		if variant := e.ForSeed(a.Seed); variant.SHA256 == a.Exercise.SHA256 {
			trace.Exercise, attempt.OnScript = variant, trace.See
		}
	}
	outcome, err := p.executor.Play(ctx, &attempt)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.setupErrors = append(p.setupErrors, trace.Errors()...)
	return outcome, err
}

// printWarnings prints each error once. Call it after the last attempt.
func (p *probeExecutor) printWarnings(w io.Writer) {
	slices.Sort(p.setupErrors)
	for _, text := range slices.Compact(p.setupErrors) {
		fmt.Fprintln(w, "warning: the attempts ran with a broken setup:", text)
	}
}
