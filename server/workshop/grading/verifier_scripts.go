package grading

import (
	"cmp"
	"context"
	"errors"

	"quorumlab/server/engine"
	"quorumlab/server/operate/runbook"
	"quorumlab/server/verify"
	"quorumlab/server/workshop"
)

// scriptSeeds is how many seeds a submitted runbook is run with. The browser has tried others already.
const scriptSeeds = 10

// JudgeScript tries a runbook of a workshop, in turn with the recordings. Only limits in virtual time can fail a seed.
// The limit in real time is ctx, and like any problem of the server, it ends the attempt without a result.
func (c *Verifier) JudgeScript(ctx context.Context, client string, edition *workshop.Edition, script string, first uint64) (*ScriptVerdict, error) {
	e, err := edition.Exercise()
	if err != nil {
		return nil, unsupported(err)
	}
	if err := c.Wait(ctx); err != nil {
		return nil, err
	}
	lab := cmp.Or(edition.ScriptLab, c.Labs.Today())
	waiting, cancel := context.WithTimeoutCause(ctx, c.Options.Timeout/2, verify.ErrBusy)
	defer cancel()
	turn, err := c.order.Take(waiting, client)
	if errors.Is(err, verify.ErrFull) {
		return nil, verify.ErrBusy
	} else if err != nil {
		return nil, err
	}
	defer turn.Done()
	begin, err := c.Engine.Begin(ctx, lab)
	if err != nil {
		return nil, c.blameLab(lab, err)
	}
	within := engine.Options{MemoryLimitBytes: verdictMemoryBytes, Memory: c.memory, Turns: turn}
	results, err := runbook.Grade(begin, e, script, first, scriptSeeds, within)
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case errors.Is(err, engine.ErrMemory), errors.Is(err, verify.ErrFull):
		return nil, verify.ErrBusy
	case err != nil:
		return nil, c.blameLab(lab, err)
	}
	sum := runbook.Sum(results, e.Spec.Par)
	return &ScriptVerdict{Passed: sum.Holds == sum.Of, Holds: sum.Holds, Seeds: sum.Of, Points: e.Spec.Points() * sum.Holds / sum.Of, Of: e.Spec.Points(), Why: sum.MostCommonWhy}, nil
}
