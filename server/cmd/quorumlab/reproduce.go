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
	if t.problem != "" {
		fmt.Fprintf(c.progress, "%s failed with the player; trying it in lab.wasm\n", a.fullName())
	}
	command := func(seed uint64) string { return c.command(a, seed) }
	native := triage.Run{Seed: t.seed, Problem: t.problem, Crashed: !t.known}
	verdict := c.reproduce.exceptions.Judge(ctx, triage.Case{Name: a.fullName(), InWasm: inWasm, Command: command}, native)
	t.problem = verdict.Problem
	t.triaged = &verdict
}

// detail says what --reproduce found in lab.wasm, if anything.
func (t *trial) detail() string {
	if t.triaged == nil {
		return ""
	}
	return t.triaged.Detail
}

// repeatFailure returns the command that is most likely to fail again, given the failed trials of an attempt.
func (c *checking) repeatFailure(a *attempt, failed []trial) string {
	if c.reproduce == nil {
		return c.command(a, failed[0].seed)
	}
	for _, t := range failed {
		if t.triaged.Command != "" {
			return t.triaged.Command
		}
	}
	const tries = 100
	return c.commandForSeeds(a, failed[0].seed, tries) + " --player " + shellWord(c.player)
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
