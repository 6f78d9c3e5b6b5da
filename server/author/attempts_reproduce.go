package author

import (
	"context"
	"fmt"
	"io"
	"os"
	"sync"

	"quorumlab/internal/console"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

// Reproducer is what `exercise check --reproduce` needs to apply the rule for native runs.
type Reproducer struct {
	InWasm   engine.Executor
	searched sync.Map // the names of attempts; one search for each is enough
}

// judgeNativeRun searches lab.wasm for a seed that repeats the failure of a trial that the player has run.
func (c *Check) judgeNativeRun(ctx context.Context, a *Attempt, t *Trial) {
	inWasm := func(seed uint64) string {
		repeated := Trial{Seed: seed}
		repeated.Play(ctx, c.Reproduce.InWasm, a.withSeed(seed))
		if repeated.Problem != "" {
			t.messages = append(t.messages, repeated.messages...) // a player does not report failed commands
		}
		return repeated.Problem
	}
	if t.Problem == "" {
		return
	}
	if _, searched := c.Reproduce.searched.LoadOrStore(a.fullName(), true); searched {
		return
	}
	fmt.Fprintf(c.Progress, "searching lab.wasm for a seed that fails %s (the player, seed %d: %s)\n",
		a.fullName(), t.Seed, t.Problem)
	command := func(seed uint64) string { return c.command(a, seed) }
	native := engine.TriageRun{Seed: t.Seed, Problem: t.Problem, Crashed: t.crashed}
	t.triaged = engine.Triage(ctx, engine.TriageCase{InWasm: inWasm, Command: command}, native)
}

// repeatFailure returns the command that is most likely to fail again, given the failed trials of an attempt.
func (c *Check) repeatFailure(a *Attempt, failed []Trial) string {
	for _, t := range failed {
		if t.triaged.Command != "" {
			return t.triaged.Command
		}
	}
	first := failed[0]
	onlyThePlayerFailed := c.Reproduce != nil || c.Native || first.crashed && c.Player != ""
	if c.Confirm != nil || !onlyThePlayerFailed {
		return c.command(a, first.Seed)
	}
	const tries = 100
	return c.commandForSeeds(a, first.Seed, tries) + " --player " + console.ShellWord(c.Player) + " --reproduce"
}

// command runs an attempt with one seed in lab.wasm.
func (c *Check) command(a *Attempt, seed uint64) string { return c.commandForSeeds(a, seed, 1) }

func (c *Check) commandForSeeds(a *Attempt, first uint64, seeds int) string {
	command := console.ShellWord(os.Args[0]) + " exercise check"
	if c.Draft {
		command += " --draft"
	}
	if a.fullMarks {
		command += " --full-marks"
	}
	return fmt.Sprintf("%s --seeds %d --first %d --attempt %s %s",
		command, seeds, first, console.ShellWord(a.fullName()), console.ShellWord(course.SourceDir(a.Exercise)))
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
