package cli

import (
	"context"
	"encoding/json"
	"errors"
	"sync"

	"quorumlab/internal/course/exercises"
	"quorumlab/server/author"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

// setupChecker finds failed setup commands for `serve --watch`. It is not safe for concurrent use.
type setupChecker struct {
	module  func() (*engine.Module, error)
	correct map[string]bool // setups that need not run again after other edits
}

func newSetupChecker(ctx context.Context, source *course.LabSource) *setupChecker {
	return &setupChecker{
		module:  sync.OnceValues(func() (*engine.Module, error) { return source.Module(ctx) }),
		correct: map[string]bool{},
	}
}

// check runs each new or changed setup of a course with one seed.
func (c *setupChecker) check(ctx context.Context, own *course.Custom) (problems error) {
	if len(own.Exercises) == 0 {
		return nil
	}
	all, err := exercises.Load(own.Exercises[0])
	if err != nil {
		return err
	}
	for _, e := range all {
		setup, _ := json.Marshal([]any{e.World, e.Spec.Files, e.Spec.Start, e.Spec.Fault}) // these types always encode
		if c.correct[string(setup)] {
			continue
		}
		module, err := c.module()
		if err != nil {
			return err
		}
		trace := author.Trace{Exercise: e}
		traceSetup(ctx, module, &trace, 1)
		c.correct[string(setup)] = len(trace.Failures()) == 0
		for _, text := range trace.Failures() {
			problems = errors.Join(problems, errors.New(text))
		}
	}
	return problems
}
