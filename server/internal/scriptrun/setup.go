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

// start is play.Start, and also reports what went wrong in the exercise's setup. With --strict, that is an error.
func (p *Session) start(ctx context.Context, module *host.Module, options play.Options) (*play.Player, error) {
	var failures []string
	inSetup := options.Exercise != nil
	options.OnError = func(text string) {
		if inSetup {
			failures = append(failures, text)
		} else {
			fmt.Fprintln(p.Errs, "quorumlab: the lab rejected the input:", text)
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

	mistyped := p.trace.Errors()
	p.tell("warning:", mistyped)
	if p.Traced || len(failures) > 0 { // otherwise the command may fail on purpose, and would reveal the fault
		p.tell("warning:", p.trace.Warnings())
	}
	if len(mistyped)+len(p.trace.Warnings()) == 0 {
		p.tell("warning:", failures)
	}
	if len(failures)+len(mistyped) == 0 {
		return player, err
	}
	if err == nil && p.Strict {
		return player, errors.New("--strict: the script did not run, because the exercise's setup failed")
	}
	fmt.Fprint(p.Errs, "The setup failed, so the cluster may not match the task.\n\n")
	return player, err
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
