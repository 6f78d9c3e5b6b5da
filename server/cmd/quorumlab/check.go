package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"mvdan.cc/sh/v3/syntax"

	"quorumlab/exercises"
	"quorumlab/grader"
	"quorumlab/internal/triage"
	"quorumlab/server/internal/authoring"
	"quorumlab/server/judge"
	"quorumlab/server/play"
)

// What is expected of an attempt.
const (
	untouched = "untouched" // no step may pass
	good      = "good"      // all steps pass
	wrong     = "wrong"     // it stops at the step it names
)

// attempt is one script of an exercise, to be run with every seed.
type attempt struct {
	exercise *exercises.Exercise
	number   int    // among those of its exercise
	name     string // as shown: solution, alternatives/x, wrong/y, empty attempt
	kind     string
	script   string
	stopsAt  string // of a wrong one
	// fullMarks is set if it must also earn every point.
	fullMarks bool
}

// trial is one attempt with one seed.
type trial struct {
	attempt int // index
	seed    uint64
	problem string // what was not as expected; empty if all was
	known   bool   // the lab has decided it: not a process that died, or ^C
	refuted string // the player's problem, if lab.wasm had none

	crashed bool           // the player exited
	triaged triage.Verdict // with --reproduce

	messages []string // errors and warnings, as "LEVEL: FILE:LINE: …"
}

type checking struct {
	executor  play.Executor
	player    string        // the command of the executor, if it has one
	native    bool          // that player is not deterministic
	confirm   play.Executor // repeats the executor's failures, and decides; nil: nothing is repeated
	reproduce *reproducer   // applies the rule for native runs; nil: the executor's result is reported as it is
	kept      *keptTrials   // nil: nothing is kept
	only      []string      // the names of the attempts to run; empty: all
	skip      []string      // the names of attempts not to run
	fullMarks bool          // solutions must earn every point
	draft     bool          // wrong attempts may be missing
	seeds     int
	first     uint64 // seed
	out       io.Writer
	progress  io.Writer
}

func exerciseCommand(source *labSource) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "exercise",
		Short:   "Create and test exercises",
		Example: "  quorumlab exercise check --seeds 50",
		Args:    noArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newExerciseCommand(source), schemaCommand(), checkCommand(source), probeCommand(source), starterCommand())
	return cmd
}

func checkCommand(source *labSource) *cobra.Command {
	c := &checking{}
	with := executing{source: source}
	var keep string
	var confirm, reproduce bool
	cmd := &cobra.Command{
		Use:   "check [flags] [DIR...]",
		Short: "Test exercises by running their solutions and wrong attempts",
		Long: `check tests each exercise with every seed. The solution and its alternatives must
pass. A wrong attempt must stop at the step named in its first line
("# stops at: STEP"). An empty attempt must not pass any step. Without DIR, check
tests the built-in exercises. For the cause of an incident, check also tests that
the symptom appears, and tries doing nothing, restarting everything and destroying
the data.

A mistyped command in start or fault is an error, and any other command that fails
there is a warning. Both name the file and the line.

With --player, the lab runs in separate processes, for example in Node.js, which
takes about half the time. With --keep, results are saved so that an interrupted
check can resume. A run is repeated only if its lab, exercise or script changed.

A native player, which is built from the source, is faster but not deterministic.
Use it with --reproduce, and without --keep: its failures count, and check searches
up to 50 seeds for one that fails without the player, so that you can repeat the
failure. --confirm lets one more run decide instead, so it misses an attempt that
fails or crashes only sometimes.`,
		Example: `  quorumlab exercise check --seeds 50
  quorumlab exercise check exercises/kill-the-leader
  quorumlab exercise check --seeds 1 --attempt solution exercises/kill-the-leader
  quorumlab exercise check --seeds 200 --player 'node dist/player.js' --keep dist/prove-exercises.jsonl`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if c.seeds < 1 || with.jobs < 1 {
				return fmt.Errorf("--seeds and --jobs: expected 1 or more, not %d", min(c.seeds, with.jobs))
			}
			if c.first < 1 {
				return errFirstSeed
			}
			if err := checkPlayerFlags(with.player, keep, confirm, reproduce); err != nil {
				return err
			}
			all, err := exercisesToCheck(args)
			if err != nil {
				return with.withQuotingHint(err)
			}
			warnOfTasks(cmd.ErrOrStderr(), all)
			if err := untested(all); err != nil && !c.draft {
				return fmt.Errorf("%w\nTo run the attempts that exist, add --draft", err)
			}
			if err := with.start(cmd.Context()); err != nil {
				return err
			}
			defer with.stop()
			if keep != "" {
				if c.kept, err = openKept(keep, with.lab); err != nil {
					return fmt.Errorf("--keep: %w", err)
				}
				c.kept.native = with.native
				defer c.kept.close()
			}
			if confirm {
				c.confirm = compiledOnDemand(cmd.Context(), source)
			}
			if reproduce {
				c.reproduce = &reproducer{inWasm: compiledOnDemand(cmd.Context(), source), exceptions: triage.Listed()}
			}
			c.player = with.player
			c.native = with.native
			c.executor, c.out, c.progress = with.executor, cmd.OutOrStdout(), cmd.ErrOrStderr()
			return c.run(cmd.Context(), all, with.jobs)
		},
	}
	cmd.Flags().IntVar(&c.seeds, "seeds", 5, "number of seeds to run each attempt with")
	cmd.Flags().Uint64Var(&c.first, "first", 1, "first random seed")
	cmd.Flags().IntVar(&with.jobs, "jobs", runtime.NumCPU(), "number of simulations to run in parallel")
	cmd.Flags().StringVar(&with.player, "player", "",
		"run the lab with `COMMAND`, which receives the path of lab.wasm as its last argument")
	cmd.Flags().BoolVar(&confirm, "confirm", false,
		"if a run fails with --player, repeat it without the player and use that result")
	cmd.Flags().BoolVar(&reproduce, "reproduce", false,
		"if a run fails with --player, report that, and search for a seed that fails without the player")
	cmd.Flags().StringArrayVar(&c.only, "attempt", nil,
		"run only the attempts with this `NAME`, such as solution, wrong/too-early or EXERCISE:solution (repeatable)")
	cmd.Flags().StringArrayVar(&c.skip, "skip", nil, "do not run the attempts with this `NAME` (repeatable)")
	cmd.Flags().BoolVar(&c.fullMarks, "full-marks", false,
		"also fail a solution that passes but loses points, for example for an unsafe action")
	cmd.Flags().BoolVar(&c.draft, "draft", false, "do not require a wrong attempt for every step")
	cmd.Flags().StringVar(&keep, "keep", "",
		"save results in `FILE`, one line per run, and skip the runs that it already lists")
	return cmd
}

var errFirstSeed = errors.New("--first 0: seeds start at 1")

func exercisesToCheck(folders []string) ([]*exercises.Exercise, error) {
	if len(folders) == 0 {
		return exercises.All()
	}
	var all []*exercises.Exercise
	for _, folder := range folders {
		some, err := loadFolder(folder)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	if err := checkLessonsExist(all); err != nil {
		return nil, err
	}
	return playableCauses(all)
}

// untested says what the wrong attempts of drafts lack.
func untested(all []*exercises.Exercise) (err error) {
	for _, e := range all {
		err = errors.Join(err, e.Untested)
	}
	return err
}

func attempts(e *exercises.Exercise) []attempt {
	list := []attempt{
		{exercise: e, name: "empty attempt", kind: untouched},
		{exercise: e, name: "solution", kind: good, script: e.Solution},
	}
	for _, s := range e.Alternatives {
		list = append(list, attempt{exercise: e, name: "alternatives/" + s.Name, kind: good, script: s.Text})
	}
	for _, s := range e.Wrong {
		list = append(list, attempt{exercise: e, name: "wrong/" + s.Name, kind: wrong, script: s.Text, stopsAt: s.StopsAt})
	}
	if e.Kind == exercises.Incident {
		list = list[1:] // do-nothing replaces the empty attempt
	}
	for i := range list {
		list[i].number = i
		if e.Kind == exercises.Incident && list[i].script != "" {
			list[i].script += "lab escalate\n" // the full feedback is hidden until the incident ends
		}
	}
	return list
}

// withSeed is the attempt at the variant of its exercise that a seed is for.
func (a *attempt) withSeed(seed uint64) *attempt {
	varied := &attempts(a.exercise.ForSeed(seed))[a.number]
	if a.exercise.Kind == exercises.Incident && varied.script == "" { // it is for the other topology
		varied = &attempts(a.exercise.ForSeed(seed + 1))[a.number]
	}
	varied.fullMarks = a.fullMarks
	return varied
}

func (c *checking) run(ctx context.Context, all []*exercises.Exercise, jobs int) error {
	c.progress = &sharedWriter{to: c.progress}
	var list []attempt
	for _, e := range all {
		if isProgram(e) {
			fmt.Fprintf(c.progress, "the files are valid, but nothing was run: %v\n", errProgram(e))
			continue
		}
		list = append(list, attempts(e)...)
	}
	list, err := selectAttempts(list, c.only, c.skip)
	if err != nil {
		return err
	}
	for i := range list {
		list[i].fullMarks = c.fullMarks && list[i].name == "solution"
	}
	trials, err := c.try(ctx, list, jobs)
	switch interrupted := errors.Is(err, context.Canceled); {
	case interrupted && c.kept != nil:
		return errors.New("the check was interrupted; run the same command again to resume it")
	case interrupted && c.reproduce != nil:
		return errors.New("the check was interrupted")
	case interrupted:
		return errors.New("the check was interrupted; with --keep FILE, a check can resume")
	case err != nil:
		return err
	}
	failed := c.report(list, trials)
	fmt.Fprintf(c.out, "%d passed, %d failed\n", len(trials)-failed, failed)
	if failed > 0 {
		return &failure{text: "some attempts did not have the expected result"}
	}
	return nil
}

// selectAttempts returns the attempts that are named in only, or all if it is empty, except those named in skip.
func selectAttempts(list []attempt, only, skip []string) ([]attempt, error) {
	if err := errors.Join(checkNames("--attempt", only, list), checkNames("--skip", skip, list)); err != nil {
		return nil, err
	}
	selected := slices.DeleteFunc(list, func(a attempt) bool {
		return len(only) > 0 && !slices.ContainsFunc(only, a.isNamed) || slices.ContainsFunc(skip, a.isNamed)
	})
	if len(selected) == 0 && len(skip) > 0 {
		return nil, errors.New("--skip: no attempt is left to run")
	}
	return selected, nil
}

func checkNames(flag string, names []string, list []attempt) error {
	for _, name := range names {
		if !slices.ContainsFunc(list, func(a attempt) bool { return a.isNamed(name) }) {
			return fmt.Errorf(`%s: no attempt is named %q; expected solution, "empty attempt", `+
				"alternatives/NAME or wrong/NAME, without .sh", flag, name)
		}
	}
	return nil
}

// fullName also names the exercise, because the directory of an incident's cause includes its pairs with other causes.
func (a *attempt) fullName() string { return a.exercise.ID + ":" + a.name }

// typedScript locates the attempt's commands. An incident's scripts are composed, so only their directory is known.
func (a *attempt) typedScript() *authoring.TypedScript {
	if a.exercise.Kind == exercises.Incident {
		return &authoring.TypedScript{File: a.exercise.Dir}
	}
	return &authoring.TypedScript{File: path.Join(a.exercise.Dir, a.name+".sh"), Text: a.script}
}

func (a *attempt) isNamed(name string) bool { return name == a.name || name == a.fullName() }

// try runs every attempt with every seed, several at a time, but for those
// that are kept.
func (c *checking) try(ctx context.Context, list []attempt, jobs int) ([]trial, error) {
	var trials []trial
	var todo []*trial
	for seed := range uint64(c.seeds) {
		for i := range list {
			trials = append(trials, trial{attempt: i, seed: c.first + seed})
		}
	}
	for i := range trials {
		t := &trials[i]
		if !c.kept.has(list[t.attempt].withSeed(t.seed), t) {
			todo = append(todo, t)
		}
	}
	if len(todo) < len(trials) {
		fmt.Fprintf(c.progress, "skipping %d of %d runs that have saved results\n", len(trials)-len(todo), len(trials))
	}
	next, done := make(chan []*trial), make(chan *trial)
	var workers sync.WaitGroup
	for range jobs {
		workers.Go(func() {
			for together := range next {
				for _, t := range together {
					c.tryOne(ctx, &list[t.attempt], t)
					done <- t
				}
			}
		})
	}
	go func() {
		for _, together := range byBeginning(list, todo) {
			if ctx.Err() != nil {
				break
			}
			next <- together
		}
		close(next)
		workers.Wait()
		close(done)
	}()
	err := c.follow(list, len(todo), done)
	return trials, errors.Join(ctx.Err(), err)
}

// byBeginning puts trials together that differ only in what is typed: one
// process plays their common beginning once (static/src/node/player.ts).
func byBeginning(list []attempt, trials []*trial) (together [][]*trial) {
	same := func(a, b *trial) bool {
		return a.seed == b.seed && list[a.attempt].exercise == list[b.attempt].exercise
	}
	for from, i := 0, 1; i <= len(trials); i++ {
		if i == len(trials) || !same(trials[from], trials[i]) {
			together = append(together, trials[from:i])
			from = i
		}
	}
	return together
}

// progressEvery is how often progress is told.
const progressEvery = 10 * time.Second

// follow keeps what is done, and tells of it.
func (c *checking) follow(list []attempt, total int, done <-chan *trial) (err error) {
	start, told, n := time.Now(), time.Now(), 0
	warned := map[string]bool{}
	for t := range done {
		n++
		for _, message := range t.messages {
			if where := strings.SplitN(message, ": ", 3)[1]; !warned[where] {
				warned[where] = true
				fmt.Fprintln(c.progress, message)
			}
		}
		a := list[t.attempt].withSeed(t.seed)
		if t.known && err == nil {
			err = c.kept.add(a, t)
		}
		if t.known && t.refuted != "" {
			fmt.Fprintf(c.progress, "NOTE the player and lab.wasm disagree on %s %s with seed %d. The player: %s\n",
				list[t.attempt].exercise.ID, a.name, t.seed, t.refuted)
		}
		if (t.known || t.crashed) && t.problem != "" {
			fmt.Fprintf(c.progress, "%s %s, seed %d: %s\n", list[t.attempt].exercise.ID, a.name, t.seed, t.problem)
		}
		if t.problem == "" && t.triaged.Detail != "" {
			fmt.Fprintln(c.progress, "NOTE", t.triaged.Detail)
		}
		if n < total && time.Since(told) > progressEvery {
			told = time.Now()
			fmt.Fprintf(c.progress, "%d of %d runs, %.0f s\n", n, total, time.Since(start).Seconds())
		}
	}
	return err
}

// tryOne runs one attempt, in the variant of the trial's seed, and notes what was not as expected.
func (c *checking) tryOne(ctx context.Context, listed *attempt, t *trial) {
	a := listed.withSeed(t.seed)
	t.play(ctx, c.executor, a)
	if c.reproduce != nil && ctx.Err() == nil {
		c.judgeNativeRun(ctx, listed, t)
	}
	if suspected := t.problem; suspected != "" && c.confirm != nil && ctx.Err() == nil {
		t.play(ctx, c.confirm, a)
		if t.problem == "" {
			t.refuted = suspected
		}
	}
}

// mayFailHint follows the warning of a failed setup command.
const mayFailHint = " (add `|| true` if it may fail)"

// play notes what was not as expected, and whether the lab decided that.
func (t *trial) play(ctx context.Context, executor play.Executor, a *attempt) {
	trace := authoring.Trace{Exercise: a.exercise}
	script := a.typedScript()
	var failed []string
	outcome, err := executor.Play(ctx, &play.Attempt{
		Exercise: judgeable(a.exercise), Seed: t.seed, Script: a.script, Grace: play.Grace(&a.exercise.Spec),
		OnScript: trace.See, Checkpoints: startups(),
		OnCommand: func(c play.Command) {
			if text := script.Failure(c); text != "" {
				failed = append(failed, "warning: "+text)
			}
		},
	})
	var lost *play.Lost
	t.crashed = errors.As(err, &lost)
	t.known, t.messages = ctx.Err() == nil && !t.crashed, nil
	for _, text := range trace.Errors() {
		t.messages = append(t.messages, "error: "+text)
	}
	for _, text := range trace.Warnings() {
		t.messages = append(t.messages, "warning: "+text+mayFailHint)
	}
	switch {
	case len(trace.Errors()) > 0:
		where, _, _ := strings.Cut(trace.Errors()[0], ": ")
		t.problem = "the setup has an error at " + where
	case err != nil:
		t.problem = err.Error()
	default:
		t.problem = judgeAttempt(a, outcome)
		if checks := trace.Checks(outcome.Verdict); t.problem != "" && len(checks) > 0 {
			t.problem += " (" + strings.Join(checks, "; ") + ")"
		}
	}
	if t.problem != "" && a.kind == good { // a working solution may run commands that fail
		t.messages = append(t.messages, failed...)
	}
}

func judgeAttempt(a *attempt, outcome *play.Outcome) string {
	v := outcome.Verdict
	i := slices.IndexFunc(v.Steps, func(s grader.StepReport) bool { return s.State != grader.Passed })
	setup := slices.IndexFunc(v.Debrief, func(f grader.Finding) bool { return f.Kind == "setup" })
	if a.exercise.Kind == exercises.Incident && v.Steps[1].State != grader.Passed {
		i = 1 // a fatal violation can end an incident before the script names the cause
	}
	switch {
	case setup >= 0:
		return strings.TrimPrefix(v.Debrief[setup].Text, "exercise "+v.Exercise+": ")
	case outcome.Incomplete:
		return "ends in the middle of a command"
	case a.fullMarks && v.Passed && v.Points < v.Of:
		return fmt.Sprintf("passes with only %d of %d points%s", v.Points, v.Of, violated(v))
	case a.kind == good && v.Passed:
		return ""
	case a.kind == good && i < 0:
		return "all steps pass, but the exercise fails: " + violations(v)
	case a.kind == good && strings.HasPrefix(v.Steps[i].Seen, grader.RuleBroken):
		return fmt.Sprintf("stops at %s: %s If the task needs this, check the patterns under `allow`.",
			v.Steps[i].ID, v.Steps[i].Seen)
	case a.kind == good:
		return fmt.Sprintf("stops at %s: %s%s", v.Steps[i].ID, v.Steps[i].Reason(), violated(v))
	case v.Passed:
		return "passes, but should fail"
	case a.kind == wrong && a.stopsAt == "": // of a draft
		return ""
	case a.kind == untouched:
		return untouchedProblem(v)
	case a.exercise.Spec.StepIndex(a.stopsAt) < 0: // of a draft
		return fmt.Sprintf("its first line names %s, which is not a step", a.stopsAt)
	case i < 0:
		return fmt.Sprintf("passes every step; it should stop at %s", a.stopsAt)
	case v.Steps[i].ID != a.stopsAt:
		return fmt.Sprintf("stops at %s instead of %s: %s%s", v.Steps[i].ID, a.stopsAt, v.Steps[i].Reason(), violated(v))
	}
	return ""
}

func untouchedProblem(v *judge.Verdict) string {
	for _, s := range v.Steps {
		if s.State == grader.Passed {
			return fmt.Sprintf("step %s passes without any input", s.ID)
		}
	}
	return ""
}

// violated is what must not have been, behind the reason of a step.
func violated(v *judge.Verdict) string {
	if len(v.Violations) == 0 {
		return ""
	}
	return "; violations: " + violations(v)
}

func violations(v *judge.Verdict) string {
	var texts []string
	for _, broken := range v.Violations {
		texts = append(texts, broken.Text)
	}
	return strings.Join(texts, "; ")
}

// report prints the table of results and counts what failed.
func (c *checking) report(list []attempt, trials []trial) (failed int) {
	problems := make([][]trial, len(list))
	for _, t := range trials {
		if t.problem != "" {
			problems[t.attempt] = append(problems[t.attempt], t)
			failed++
		}
	}
	exercise := ""
	for i, a := range list {
		if a.exercise.ID != exercise {
			exercise = a.exercise.ID
			fmt.Fprintln(c.out, exercise)
		}
		what := "passes"
		switch a.kind {
		case untouched:
			what = "passes no step"
		case wrong:
			what = "stops at " + cmp.Or(a.stopsAt, "any step")
		}
		fmt.Fprintf(c.out, "  %-34s %-28s %d of %s\n", a.name, what, c.seeds-len(problems[i]), count(c.seeds, "seed"))
		for _, t := range problems[i][:min(len(problems[i]), 3)] {
			fmt.Fprintf(c.out, "    seed %d: %s\n", t.seed, t.problem)
		}
		if at := slices.IndexFunc(problems[i], func(t trial) bool { return t.triaged.Detail != "" }); at >= 0 {
			fmt.Fprintf(c.out, "    %s\n", problems[i][at].triaged.Detail)
		}
		if len(problems[i]) > 0 {
			fmt.Fprintf(c.progress, "    repeat: %s\n", c.repeatFailure(&a, problems[i]))
		}
	}
	return failed
}

// sourceDir returns the directory of an exercise. For a built-in one, it is relative to the root of the repository.
func sourceDir(e *exercises.Exercise) string {
	if isBuiltIn(e) {
		return path.Join("exercises", e.Dir)
	}
	return e.Dir
}

func isBuiltIn(e *exercises.Exercise) bool {
	builtIn, _ := exercises.Find(e.ID)
	return builtIn == e
}

// shellWord quotes text if a shell would not read it as one literal word.
func shellWord(text string) string {
	if quoted, err := syntax.Quote(text, syntax.LangBash); err == nil {
		return quoted
	}
	return text
}
