package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	"quorumlab/server/author"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

// start is engine.StartPlayer, but fails if the exercise's setup did, because the cluster then does not match the task.
func (p *ScriptSession) start(ctx context.Context, module *engine.Module, options engine.PlayOptions) (*engine.Player, error) {
	var failures []string
	inSetup := options.Exercise != nil
	options.OnError = func(text string) {
		if inSetup {
			failures = append(failures, text)
		} else {
			p.rejected = errors.New("the lab rejected it: " + text)
		}
	}
	var tracing sync.WaitGroup
	if p.Traced {
		options.OnScript = p.trace.See
	} else if inSetup && len(p.Folders) > 0 {
		// This needs a second simulation, because the grader refuses the recording of a traced run.
		tracing.Go(func() { traceSetup(ctx, module, &p.trace, options.Seed) })
	}
	player, err := engine.StartPlayer(ctx, module, options)
	tracing.Wait()
	inSetup = false

	if traced := p.trace.Failures(); len(traced) > 0 { // these name the file and the line
		failures = traced
	}
	if err != nil || len(failures) == 0 {
		return player, err
	}
	p.tell("error:", failures)
	return player, errors.New("the script did not run, because the exercise's setup failed")
}

// traceSetup runs only the setup of the trace's exercise. Errors of the simulation are left to the run that plays it.
func traceSetup(ctx context.Context, module *engine.Module, trace *author.Trace, seed uint64) {
	judged := course.Judgeable(trace.Exercise)
	player, _ := engine.StartPlayer(ctx, module, engine.PlayOptions{
		World: trace.Exercise.World, Seed: seed, Exercise: &judged, OnScript: trace.See,
		Host: engine.Options{Checkpoints: course.Startups()},
	})
	if player != nil {
		player.Close()
	}
}

func (p *ScriptSession) tell(level string, failures []string) {
	for _, text := range failures {
		fmt.Fprintln(p.Errs, level, strings.TrimSpace(text))
	}
}
