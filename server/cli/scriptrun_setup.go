package scriptrun

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	"quorumlab/server/host"
	"quorumlab/server/internal/authoring"
	"quorumlab/server/internal/course"
	"quorumlab/server/internal/labsource"
	"quorumlab/server/play"
)

// start is play.Start, but fails if the exercise's setup did, because the cluster then does not match the task.
func (p *Session) start(ctx context.Context, module *host.Module, options play.Options) (*play.Player, error) {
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
		tracing.Go(func() { TraceSetup(ctx, module, &p.trace, options.Seed) })
	}
	player, err := play.Start(ctx, module, options)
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

// TraceSetup runs only the setup of the trace's exercise. Errors of the simulation are left to the run that plays it.
func TraceSetup(ctx context.Context, module *host.Module, trace *authoring.Trace, seed uint64) {
	judged := course.Judgeable(trace.Exercise)
	player, _ := play.Start(ctx, module, play.Options{
		World: trace.Exercise.World, Seed: seed, Exercise: &judged, OnScript: trace.See,
		Host: host.Options{Checkpoints: labsource.Startups()},
	})
	if player != nil {
		player.Close()
	}
}

func (p *Session) tell(level string, failures []string) {
	for _, text := range failures {
		fmt.Fprintln(p.Errs, level, strings.TrimSpace(text))
	}
}
