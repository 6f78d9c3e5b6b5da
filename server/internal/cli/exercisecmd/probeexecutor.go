package exercisecmd

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync"

	"quorumlab/exercises"
	"quorumlab/server/internal/attempts"
	"quorumlab/server/internal/authoring"
	"quorumlab/server/internal/labsource"
	"quorumlab/server/play"
)

// probeExecutor plays generated attempts from cached startups, and warns of failed setup commands.
type probeExecutor struct {
	executor  play.Executor
	exercises []*exercises.Exercise

	mu     sync.Mutex
	stderr io.Writer
	warned []string
}

// Play implements play.Executor.
func (p *probeExecutor) Play(ctx context.Context, a *play.Attempt) (*play.Outcome, error) {
	attempt := *a
	attempt.Checkpoints = labsource.Startups()
	var trace authoring.Trace
	for _, e := range p.exercises {
		if variant := e.ForSeed(a.Seed); variant.SHA256 == a.Exercise.SHA256 {
			trace.Exercise, attempt.OnScript = variant, trace.See
		}
	}
	outcome, err := p.executor.Play(ctx, &attempt)
	p.warn("the attempts run with a broken setup: %s", trace.Errors())
	p.warn("%s"+attempts.MayFailHint, trace.Warnings())
	return outcome, err
}

// warn prints the failures that no earlier attempt has had.
func (p *probeExecutor) warn(format string, failures []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, text := range failures {
		if !slices.Contains(p.warned, text) {
			p.warned = append(p.warned, text)
			fmt.Fprintln(p.stderr, "warning:", fmt.Sprintf(format, text))
		}
	}
}

// Write lets progress messages share standard error with the warnings.
func (p *probeExecutor) Write(text []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.stderr.Write(text)
}
