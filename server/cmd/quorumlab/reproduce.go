package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"

	"quorumlab/internal/triage"
	"quorumlab/server/play"
)

// reproducer is what `exercise check --reproduce` needs to apply the rule for native runs.
type reproducer struct {
	inWasm     play.Executor
	exceptions triage.Exceptions
	searched   sync.Map // the names of attempts; one search for each is enough
}

func checkPlayerFlags(player, keep string, confirm, reproduce bool) error {
	switch {
	case confirm && reproduce:
		return errors.New("--confirm cannot be combined with --reproduce: use --reproduce to count every failure")
	case confirm && player == "":
		return errors.New("--confirm requires --player")
	case reproduce && player == "":
		return errors.New("--reproduce requires --player; without one, the seed of a failure already repeats it")
	case reproduce && keep != "":
		return errors.New("--keep cannot be combined with --reproduce, because a saved pass may have been luck")
	}
	return nil
}

// judgeNativeRun replaces the result of a trial that the player has run with the verdict of package triage.
func (c *checking) judgeNativeRun(ctx context.Context, a *attempt, t *trial) {
	inWasm := func(seed uint64) string {
		repeated := trial{seed: seed}
		repeated.play(ctx, c.reproduce.inWasm, a.withSeed(seed))
		if repeated.problem != "" {
			t.messages = append(t.messages, repeated.messages...) // a player does not report failed commands
		}
		return repeated.problem
	}
	native := triage.Run{Seed: t.seed, Problem: t.problem, Crashed: t.crashed}
	if t.problem != "" && !c.reproduce.exceptions.Excuses(a.fullName(), native) {
		if _, searched := c.reproduce.searched.LoadOrStore(a.fullName(), true); searched {
			return
		}
		fmt.Fprintf(c.progress, "searching lab.wasm for a seed that fails %s (the player, seed %d: %s)\n",
			a.fullName(), t.seed, t.problem)
	}
	command := func(seed uint64) string { return c.command(a, seed) }
	verdict := c.reproduce.exceptions.Judge(ctx, triage.Case{Name: a.fullName(), InWasm: inWasm, Command: command}, native)
	t.problem = verdict.Problem
	t.triaged = verdict
}

// repeatFailure returns the command that is most likely to fail again, given the failed trials of an attempt.
func (c *checking) repeatFailure(a *attempt, failed []trial) string {
	for _, t := range failed {
		if t.triaged.Command != "" {
			return t.triaged.Command
		}
	}
	first := failed[0]
	onlyThePlayerFailed := c.reproduce != nil || c.native || first.crashed
	if c.confirm != nil || !onlyThePlayerFailed {
		return c.command(a, first.seed)
	}
	const tries = 100
	return c.commandForSeeds(a, first.seed, tries) + " --player " + shellWord(c.player) + " --reproduce"
}

// command runs an attempt with one seed in lab.wasm.
func (c *checking) command(a *attempt, seed uint64) string { return c.commandForSeeds(a, seed, 1) }

func (c *checking) commandForSeeds(a *attempt, first uint64, seeds int) string {
	command := shellWord(os.Args[0]) + " exercise check"
	if c.draft {
		command += " --draft"
	}
	if a.fullMarks {
		command += " --full-marks"
	}
	return fmt.Sprintf("%s --seeds %d --first %d --attempt %s %s",
		command, seeds, first, shellWord(a.fullName()), shellWord(sourceDir(a.exercise)))
}

// sharedWriter lets the workers of a check report their progress.
type sharedWriter struct {
	mu sync.Mutex
	to io.Writer
}

func (w *sharedWriter) Write(text []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.to.Write(text)
}
