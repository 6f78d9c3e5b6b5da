package authoring

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"quorumlab/exercises"
	"quorumlab/grader"
	"quorumlab/internal/readable"
	"quorumlab/server/host"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// Verifier runs a draft with several seeds.
type Verifier struct {
	Module *host.Module
	// Seeds begins with the seed of the run.
	Seeds []uint64
	// Progress is told what is about to run.
	Progress func(text string)
}

// trial is one script with one seed.
type trial struct {
	trace    Trace
	problems []string // why the result is wrong
	warnings []string
	broke    bool // only a default rule kept the solution from passing
}

// Verify tests that the solution passes and that doing nothing passes no step, and returns what is wrong. It adapts the
// draft where the run shows how: it allows the changes that the repair makes, and replaces roles with members.
func (v Verifier) Verify(ctx context.Context, d *Draft) (problems []string, err error) {
	if len(d.goals) == 0 {
		return []string{"No goal was found: nothing that the lab compares was false at the mark and true at the end. " +
			"Write the step's `until` or `check` yourself, or record again and mark once the failure is visible."}, nil
	}
	solved, err := v.try(ctx, d, true)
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
	return problems, nil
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

func (v Verifier) play(ctx context.Context, d *Draft, e *exercises.Exercise, seed uint64, solve bool, t *trial) error {
	t.trace.Exercise = e
	attempt := &play.Attempt{
		Exercise: judge.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec},
		Seed:     seed, Grace: play.Grace(&e.Spec), OnScript: t.trace.See,
	}
	var failed []string
	if solve {
		attempt.Script = e.Solution
		attempt.OnCommand = func(c play.Command) { failed = append(failed, d.newFailure(e, c)...) }
	}
	outcome, err := play.Here{Module: v.Module}.Play(ctx, attempt)
	t.problems, t.warnings = t.trace.Errors(), append(t.trace.Warnings(), failed...)
	if err != nil {
		return err
	}
	for _, step := range outcome.Verdict.Steps {
		if passed := step.State == grader.Passed; solve && !passed {
			t.broke = strings.HasPrefix(step.Seen, grader.RuleBroken)
			return fmt.Errorf("the solution stops at step %s: %s", step.ID, step.Reason())
		} else if passed && !solve {
			return fmt.Errorf("step %s passes without any input, because the cluster recovers by itself", step.ID)
		}
	}
	return nil
}

// newFailure describes a command of the solution that failed, unless it also failed in the run.
func (d *Draft) newFailure(e *exercises.Exercise, c play.Command) []string {
	expected := func(a action) bool { return (a.code != 0 || a.stopped) && strings.Contains(c.Cmd, a.text) }
	if c.Exit == 0 || slices.ContainsFunc(d.solution, expected) {
		return nil
	}
	before, _, _ := strings.Cut("\n"+e.Solution, "\n"+c.Cmd+"\n")
	output := strings.Split(strings.TrimSpace(c.Stderr), "\n")
	return []string{fmt.Sprintf("%s:%d: %s fails: %s", path.Join(e.Dir, "solution.sh"), strings.Count(before, "\n")+1,
		&command{text: c.Cmd}, readable.Text(output[len(output)-1]))}
}

// allowChanges exempts from the default rules what the author's own repair did not keep.
func (d *Draft) allowChanges(t *Trace) bool {
	var changed, deleted []string
	for _, e := range t.changed {
		if e.OK {
			changed = append(changed, e.Key)
		} else {
			deleted = append(deleted, e.Key)
		}
	}
	d.allow.Change, d.allow.Delete = patterns(changed), patterns(deleted)
	if len(t.changed) > 0 {
		d.note("Your run changes or loses %s, so `allow` lets learners do the same.",
			readable.Text(strings.Join(slices.Concat(d.allow.Change, d.allow.Delete), ", ")))
	}
	return len(t.changed) > 0
}

// patterns replaces many names that differ only in their last part, or in a final number, with one pattern.
func patterns(names []string) (all []string) {
	groups := map[string][]string{}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		prefix := strings.TrimRight(name, "0123456789")
		if slash := strings.LastIndexByte(name, '/'); slash > 0 {
			prefix = name[:slash+1]
		}
		groups[prefix] = append(groups[prefix], name)
	}
	for _, prefix := range slices.Sorted(maps.Keys(groups)) {
		if len(groups[prefix]) > maxKeys {
			groups[prefix] = []string{prefix + "*"}
		}
		all = append(all, groups[prefix]...)
	}
	return all
}

// withoutRoles returns a copy whose setup names the members that had each role in the run, or nil if it uses no role.
func (d *Draft) withoutRoles() *Draft {
	pinned := *d
	pinned.fault, pinned.Notes = slices.Clone(d.fault), slices.Clone(d.Notes)
	for i, a := range pinned.fault {
		if text := a.withMembers(); text != a.text {
			c := *a.command
			c.text, pinned.fault[i].command = text, &c
			pinned.note("%s depends on the seed, and the repair does not work for every member. It is now %s.", a.command, &c)
		}
	}
	if len(pinned.Notes) == len(d.Notes) {
		return nil
	}
	return &pinned
}

// copiedNames names the generated IDs that the author copied from a command's output.
func (d *Draft) copiedNames() (found []string) {
	for _, a := range slices.Concat(d.start, d.fault, d.solution) {
		for _, name := range generatedName.FindAllString(a.text, -1) {
			printed := func(c *command) bool { return c.began < a.began && strings.Contains(c.output, name) }
			if slices.ContainsFunc(d.history.all, printed) {
				found = append(found, fmt.Sprintf("%s in %s may depend on the seed. Look it up with $(…).", name, a.command))
			}
		}
	}
	return found
}
