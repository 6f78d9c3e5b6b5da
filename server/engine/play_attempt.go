package engine

import (
	"context"
	"strings"
	"time"

	"quorumlab/grader"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine/checkpoint"
)

// Attempt is a script to be typed into a fresh world of an exercise, line by
// line.
type Attempt struct {
	Exercise Exercise
	Seed     uint64
	Script   string
	Patience time.Duration // virtual: how long a line may take; zero is ten minutes
	Grace    time.Duration // virtual: how long it may still come true after its last line

	// OnScript, if set, gets the script events, which tell an author what failed in the exercise's own scripts.
	OnScript func(*event.Event)
	// OnCommand, if set, is told of each command that has ended. Only [Here] calls it.
	OnCommand func(Command)
	// Checkpoints, if there are any, lets attempts with the same exercise and seed share one startup. Only [Here] uses
	// them.
	Checkpoints *checkpoint.Cache
}

// settling is how long elections, retries and repairs take at most.
const settling = 30 * time.Second

// Grace is the virtual time that an attempt gets after its last line if it is not
// decided by then: what has to hold is still holding, and a cluster that was healed
// is not whole at once. Everybody who judges gives the same.
func Grace(spec *grader.Spec) time.Duration {
	var hold int64
	for _, step := range spec.Steps {
		hold = max(hold, step.HoldMicros)
	}
	return settling + time.Duration(hold)*time.Microsecond
}

// checkTicks bounds the wait for the check at the end of a script. It is 0 if the exercise has no such check.
func checkTicks(spec *grader.Spec) int {
	if spec.Exam || spec.Incident != nil || spec.IsProgram() {
		return 0
	}
	return ticksOf(patience)
}

// Finish ends a script in an exercise. If there is no result after the grace period, it selects "Check my work" and
// waits for the answer, which may take a reboot.
func (p *Player) Finish(grace time.Duration) error {
	ticks := checkTicks(p.Exercise().Spec)
	if err := p.Wait(grace, p.Decided); err != nil || p.Decided() || ticks == 0 {
		return err
	}
	p.checked = false
	if err := p.input(map[string]any{"type": "check"}); err != nil {
		return err
	}
	return p.until(ticks, func() bool { return p.checked || p.Decided() }, nil)
}

// endTicks bounds the wait for the verdict of a sealed task after it is ended. It is 0 for other exercises.
func endTicks(spec *grader.Spec) int {
	if !spec.Sealed {
		return 0
	}
	return int(spec.EndMicros() / recording.TickMicros)
}

// endIfSealed ends a task of a sealed exam, which has no verdict before that.
func (p *Player) endIfSealed() error {
	ticks := endTicks(p.Exercise().Spec)
	if ticks == 0 {
		return nil
	}
	if err := p.input(map[string]any{"type": "finish"}); err != nil {
		return err
	}
	return p.until(ticks, p.Decided, nil)
}

func (a *Attempt) lines() []string {
	lines := []string{}
	for line := range strings.Lines(a.Script) {
		lines = append(lines, strings.TrimSuffix(line, "\n"))
	}
	return lines
}

// Outcome is what came of an attempt whose lines have all ended.
type Outcome struct {
	Verdict    *Verdict
	Incomplete bool // the shell waits for the rest of a command
}

// Executor plays attempts. Each gives the same outcome for the same lab and
// attempt. Safe for concurrent use. The error is a *Stuck, a *Crash, a
// *Lost, ctx's own, or says why the world did not boot.
type Executor interface {
	Play(ctx context.Context, a *Attempt) (*Outcome, error)
}

// Here is the Executor that types into lab.wasm, in the engine of its module.
type Here struct{ Module *Module }

// Play implements Executor.
func (h Here) Play(ctx context.Context, a *Attempt) (*Outcome, error) {
	player, err := StartPlayer(ctx, h.Module, PlayOptions{
		World: a.Exercise.Spec.World, Seed: a.Seed, Exercise: &a.Exercise, Patience: a.Patience,
		OnScript: a.OnScript, OnCommand: a.OnCommand, Host: Options{Checkpoints: a.Checkpoints},
	})
	if player != nil {
		defer player.Close()
	}
	if err != nil {
		return nil, err
	}
	for _, line := range a.lines() {
		if err := player.Line(line); err != nil {
			return nil, err
		}
	}
	if err := player.Finish(a.Grace); err != nil {
		return nil, err
	}
	if err := player.endIfSealed(); err != nil {
		return nil, err
	}
	return &Outcome{Verdict: player.Verdict(), Incomplete: player.Incomplete()}, nil
}
