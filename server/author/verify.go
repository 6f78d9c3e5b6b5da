package author

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
	"quorumlab/server/engine"
	"quorumlab/server/engine/checkpoint"
)

const noGoal = "No goal was found: the repair changed no machine, link, disk, member, alarm, key, service or workload " +
	"in a way that the lab recognizes. Write the step's `until` or `check` yourself. If the failure had not appeared " +
	"at the mark, record the run again."

// maxOmissions bounds the runs that look for commands that no goal needs.
const maxOmissions = 12

// Verifier runs a draft with several seeds.
type Verifier struct {
	Module *engine.Module
	// Seeds begins with the seed of the run.
	Seeds []uint64
	// Progress is told what is about to run.
	Progress func(text string)
	// Checkpoints, if there are any, saves repeating the setup for each script.
	Checkpoints *checkpoint.Cache
}

// trial is one script with one seed.
type trial struct {
	trace    Trace
	problems []string // why the result is wrong
	warnings []string
	broke    bool // only a default rule kept the solution from passing
}

// Verify proposes goals, tests that the solution passes and that doing nothing passes no step, and returns what is wrong.
// It adapts the draft where the run shows how: it allows the changes that the repair makes, and replaces roles with
// members.
func (v Verifier) Verify(ctx context.Context, d *Draft) (problems []string, err error) {
	d.states.restored = v.restoredObjects(ctx, d)
	d.goals = d.states.goals(d.world)
	d.goals = append(d.goals, d.checkGoals()...)
	return v.verifyGoals(ctx, d)
}

func (v Verifier) verifyGoals(ctx context.Context, d *Draft) (problems []string, err error) {
	if len(d.goals) == 0 {
		d.goals = d.states.newKeyGoals(d.world)
	}
	if len(d.goals) == 0 {
		d.noteUnchecked()
		return []string{noGoal}, nil
	}
	solved, err := v.try(ctx, d, true)
	if err == nil && d.dropUnrepaired(&solved[0].trace) {
		return v.verifyGoals(ctx, d)
	}
	d.noteUnchecked()
	if err == nil && solved[0].broke && d.allowChanges(&solved[0].trace) {
		solved, err = v.try(ctx, d, true)
	}
	if err == nil && failures(solved) > 0 {
		if pinned := d.withoutRoles(); pinned != nil {
			var again []trial
			again, err = v.try(ctx, pinned, true)
			if failures(again) < failures(solved) {
				*d, solved = *pinned, again
			}
		}
	}
	if err != nil {
		return nil, err
	}
	idle, err := v.try(ctx, d, false)
	if err != nil {
		return nil, err
	}
	d.Notes = append(d.Notes, v.bySeed(solved, func(t trial) []string { return t.warnings })...)
	for i := range solved {
		solved[i].problems = append(solved[i].problems, idle[i].problems...)
	}
	if problems = v.bySeed(solved, func(t trial) []string { return t.problems }); len(problems) > 0 {
		problems = append(problems, d.copiedNames()...)
	}
	return append(problems, d.acceptedWrongValues()...), nil
}

func failures(trials []trial) (n int) {
	for _, t := range trials {
		n += min(len(t.problems), 1)
	}
	return n
}

// bySeed returns each finding once, with the seeds that had it.
func (v Verifier) bySeed(trials []trial, findings func(trial) []string) (all []string) {
	seeds := map[string][]string{}
	for i, t := range trials {
		for _, text := range findings(t) {
			if seeds[text] == nil {
				all = append(all, text)
			}
			seeds[text] = slices.Compact(append(seeds[text], fmt.Sprint(v.Seeds[i])))
		}
	}
	for i, text := range all {
		all[i] = "With every seed, " + text
		if len(seeds[text]) < len(trials) {
			all[i] = "With seed " + strings.Join(seeds[text], " or ") + ", " + text
		}
	}
	return all
}

func (v Verifier) try(ctx context.Context, d *Draft, solve bool) ([]trial, error) {
	e, err := d.load()
	if err != nil {
		return nil, err
	}
	what := "an empty attempt"
	if solve {
		what = "the solution"
	}
	trials := make([]trial, len(v.Seeds))
	var group errgroup.Group
	group.SetLimit(min(runtime.NumCPU(), 4))
	for i, seed := range v.Seeds {
		if ctx.Err() != nil {
			break
		}
		group.Go(func() error {
			t := &trials[i]
			if err := v.play(ctx, d, e, seed, solve, t); err != nil {
				t.problems = append(t.problems, readable.Text(err.Error()))
			}
			return nil
		})
		v.Progress(fmt.Sprintf("Running %s with seed %d", what, seed))
	}
	return trials, cmp.Or(group.Wait(), ctx.Err())
}

// NoteUngraded leaves out one command of a verified solution at a time, and notes those without which it passes.
func (v Verifier) NoteUngraded(ctx context.Context, d *Draft) {
	tried := 0
	for i, a := range d.solution {
		if a.onlyReads() || a.code != 0 || a.onlyWaits() || len(a.definitions()) > 0 || ctx.Err() != nil {
			continue
		}
		if tried++; tried > maxOmissions {
			d.note("The repair is long, so only its first %d commands were tested for a goal that needs them.", maxOmissions)
			return
		}
		v.Progress(fmt.Sprint("Running the solution without ", a.command))
		without := *d
		without.solution = slices.Clone(d.solution)
		without.solution[i].command = &command{text: "true"}
		e, err := without.load()
		if err == nil && v.play(ctx, &without, e, v.Seeds[0], true, new(trial)) == nil {
			d.note("The exercise also passes without %s. If that command matters, add a step for its effect.", a.command)
		}
	}
}

func (v Verifier) play(ctx context.Context, d *Draft, e *exercises.Exercise, seed uint64, solve bool, t *trial) error {
	t.trace.Exercise = e
	attempt := &engine.Attempt{
		Exercise: engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec},
		Seed:     seed, Grace: engine.Grace(&e.Spec), OnScript: t.trace.See, Checkpoints: v.Checkpoints,
	}
	var failed []string
	if solve {
		attempt.Script = e.Solution
		script := TypedScript{File: path.Join(e.Dir, "solution.sh"), Text: e.Solution}
		attempt.OnCommand = func(c engine.Command) {
			if text := script.Failure(c); text != "" && !d.failedInRun(c) {
				failed = append(failed, text)
			}
		}
	}
	outcome, err := engine.Here{Module: v.Module}.Play(ctx, attempt)
	t.problems, t.warnings = t.trace.Failures(), failed
	if err != nil {
		return err
	}
	for _, step := range outcome.Verdict.Steps {
		if passed := step.State == grader.Passed; solve && !passed {
			t.broke = strings.HasPrefix(step.Seen, grader.RuleBroken)
			return fmt.Errorf("the solution stops at step %s: %s", step.ID, step.Reason())
		} else if passed && !solve {
			return fmt.Errorf("step %s passes without any input, because the cluster recovers automatically", step.ID)
		}
	}
	return nil
}

// failedInRun reports whether a command of the solution also failed in the recorded run.
func (d *Draft) failedInRun(c engine.Command) bool {
	return slices.ContainsFunc(d.solution, func(a action) bool {
		return (a.code != 0 || a.stopped) && strings.Contains(c.Cmd, a.text)
	})
}
