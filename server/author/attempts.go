package author

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"quorumlab/grader"
	"quorumlab/internal/console"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

// The code in attempts*.go plays an exercise's solutions and wrong attempts, and checks that each has the expected result.

// What is expected of an attempt.
const (
	untouched = "untouched" // no step may pass
	Good      = "good"      // all steps pass
	wrong     = "wrong"     // it stops at the step it names
	setupOnly = "setup"     // of a programming exercise: no setup command fails
)

// Attempt is one script of an exercise, to be run with every seed.
type Attempt struct {
	Exercise *exercises.Exercise
	number   int    // among those of its exercise
	name     string // as shown: solution, alternatives/x, wrong/y, empty attempt
	Kind     string
	Script   string
	stopsAt  string // of a wrong one
	// fullMarks is set if it must also earn every point.
	fullMarks bool
}

// Trial is one attempt with one seed.
type Trial struct {
	attempt int // index
	Seed    uint64
	Problem string // what was not as expected; empty if all was
	known   bool   // the lab has decided it: not a process that died, or ^C
	refuted string // the player's problem, if lab.wasm had none

	crashed bool                 // the player exited, or the engine failed
	triaged engine.TriageVerdict // with --reproduce

	messages []string // errors and notes, as "LEVEL: FILE:LINE: …"
}

// Messages returns the failed commands that explain the problem.
func (t *Trial) Messages() []string { return t.messages }

type Check struct {
	Executor  engine.Executor
	Player    string          // the command of the executor, if it has one
	Native    bool            // that player is not deterministic
	Confirm   engine.Executor // repeats the executor's failures, and decides; nil: nothing is repeated
	Reproduce *Reproducer     // applies the rule for native runs; nil: the executor's result is reported as it is
	Results   *Results        // nil: nothing is kept
	Only      []string        // the names of the attempts to run; empty: all
	Skip      []string        // the names of attempts not to run
	FullMarks bool            // solutions must earn every point
	Draft     bool            // wrong attempts may be missing
	Seeds     int
	First     uint64 // seed
	Out       io.Writer
	Progress  io.Writer
}

// Untested says what the wrong attempts of drafts lack.
func Untested(all []*exercises.Exercise) (err error) {
	for _, e := range all {
		err = errors.Join(err, e.Untested)
	}
	return err
}

// Solution returns the attempt that types an exercise's solution.sh.
func Solution(e *exercises.Exercise) Attempt {
	return Attempt{Exercise: e, name: "solution", Kind: Good, Script: e.Solution}
}

func attempts(e *exercises.Exercise) []Attempt {
	if course.IsProgram(e) {
		return []Attempt{{Exercise: e, name: "setup", Kind: setupOnly}}
	}
	list := []Attempt{
		{Exercise: e, name: "empty attempt", Kind: untouched},
		Solution(e),
	}
	for _, s := range e.Alternatives {
		list = append(list, Attempt{Exercise: e, name: "alternatives/" + s.Name, Kind: Good, Script: s.Text})
	}
	for _, s := range e.Wrong {
		list = append(list, Attempt{Exercise: e, name: "wrong/" + s.Name, Kind: wrong, Script: s.Text, stopsAt: s.StopsAt})
	}
	if e.Kind == exercises.Incident {
		list = list[1:] // do-nothing replaces the empty attempt
	}
	for i := range list {
		list[i].number = i
		if e.Kind == exercises.Incident && list[i].Script != "" {
			list[i].Script += "lab escalate\n" // the full feedback is hidden until the incident ends
		}
	}
	return list
}

// withSeed is the attempt at the variant of its exercise that a seed is for.
func (a *Attempt) withSeed(seed uint64) *Attempt {
	varied := &attempts(a.Exercise.ForSeed(seed))[a.number]
	if a.Exercise.Kind == exercises.Incident && varied.Script == "" { // it is for the other topology
		varied = &attempts(a.Exercise.ForSeed(seed + 1))[a.number]
	}
	varied.fullMarks = a.fullMarks
	return varied
}

func (c *Check) Run(ctx context.Context, all []*exercises.Exercise, jobs int) error {
	c.Progress = &sharedWriter{to: c.Progress}
	var list []Attempt
	for _, e := range all {
		if course.IsProgram(e) {
			fmt.Fprintf(c.Progress, "note: only the files and the setup are checked: %v\n", course.ErrProgram(e))
		}
		list = append(list, attempts(e)...)
	}
	list, err := selectAttempts(list, c.Only, c.Skip)
	if err != nil {
		return err
	}
	for i := range list {
		list[i].fullMarks = c.FullMarks && list[i].name == "solution"
	}
	trials, err := c.try(ctx, list, jobs)
	switch interrupted := errors.Is(err, context.Canceled); {
	case interrupted && c.Results != nil:
		return console.Interrupted("the check was interrupted; run the same command again to resume it")
	case interrupted && c.Reproduce != nil:
		return console.Interrupted("the check was interrupted")
	case interrupted:
		return console.Interrupted("the check was interrupted; with --keep FILE, a check can resume")
	case err != nil:
		return err
	}
	failed := c.report(list, trials)
	fmt.Fprintf(c.Out, "%d passed, %d failed\n", len(trials)-failed, failed)
	if failed > 0 {
		return &console.Failure{Text: "some attempts did not have the expected result"}
	}
	return nil
}

// selectAttempts returns the attempts that are named in only, or all if it is empty, except those named in skip.
func selectAttempts(list []Attempt, only, skip []string) ([]Attempt, error) {
	if err := errors.Join(checkNames("--attempt", only, list), checkNames("--skip", skip, list)); err != nil {
		return nil, err
	}
	selected := slices.DeleteFunc(list, func(a Attempt) bool {
		return len(only) > 0 && !slices.ContainsFunc(only, a.isNamed) || slices.ContainsFunc(skip, a.isNamed)
	})
	if len(selected) == 0 && len(skip) > 0 {
		return nil, errors.New("--skip: no attempt is left to run")
	}
	return selected, nil
}

func checkNames(flag string, names []string, list []Attempt) error {
	for _, name := range names {
		if !slices.ContainsFunc(list, func(a Attempt) bool { return a.isNamed(name) }) {
			return fmt.Errorf(`%s: no attempt is named %.80q; expected solution, "empty attempt", `+
				"alternatives/NAME or wrong/NAME, without .sh", flag, name)
		}
	}
	return nil
}

// fullName also names the exercise, because the directory of an incident's cause includes its pairs with other causes.
func (a *Attempt) fullName() string { return a.Exercise.ID + ":" + a.name }

// typedScript locates the attempt's commands. An incident's scripts are composed, so only their directory is known.
func (a *Attempt) typedScript() *TypedScript {
	if a.Exercise.Kind == exercises.Incident {
		return &TypedScript{File: a.Exercise.Dir}
	}
	return &TypedScript{File: path.Join(a.Exercise.Dir, a.name+".sh"), Text: a.Script}
}

func (a *Attempt) isNamed(name string) bool { return name == a.name || name == a.fullName() }

// try runs every attempt with every seed, several at a time, but for those
// that are kept.
func (c *Check) try(ctx context.Context, list []Attempt, jobs int) ([]Trial, error) {
	var trials []Trial
	var todo []*Trial
	for seed := range uint64(c.Seeds) {
		for i := range list {
			trials = append(trials, Trial{attempt: i, Seed: c.First + seed})
		}
	}
	for i := range trials {
		if ctx.Err() != nil { // preparing thousands of variants takes seconds
			return nil, ctx.Err()
		}
		t := &trials[i]
		if !c.Results.has(list[t.attempt].withSeed(t.Seed), t) {
			todo = append(todo, t)
		}
	}
	if len(todo) < len(trials) {
		fmt.Fprintf(c.Progress, "skipping %d of %d runs that have saved results\n", len(trials)-len(todo), len(trials))
	}
	next, done := make(chan []*Trial), make(chan *Trial)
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
		for _, together := range byBeginning(list, todo, jobs) {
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

// byBeginning puts trials together that differ only in what is typed, so that one worker simulates their common beginning
// once. The last groups stay apart, so that every worker has something to do until the end.
func byBeginning(list []Attempt, trials []*Trial, workers int) (together [][]*Trial) {
	same := func(a, b *Trial) bool {
		return a.Seed == b.Seed && list[a.attempt].Exercise == list[b.attempt].Exercise
	}
	for from, i := 0, 1; i <= len(trials); i++ {
		if i == len(trials) || !same(trials[from], trials[i]) {
			together = append(together, trials[from:i])
			from = i
		}
	}
	whole := max(0, len(together)-(workers-1))
	return slices.AppendSeq(together[:whole:whole], slices.Chunk(slices.Concat(together[whole:]...), 1))
}

// follow keeps what is done, and tells of it.
func (c *Check) follow(list []Attempt, total int, done <-chan *Trial) (err error) {
	start, told, n := time.Now(), time.Now(), 0
	warned := map[string]bool{}
	for t := range done {
		n++
		for _, message := range t.messages {
			if where := strings.SplitN(message, ": ", 3)[1]; !warned[where] {
				warned[where] = true
				fmt.Fprintln(c.Progress, message)
			}
		}
		a := list[t.attempt].withSeed(t.Seed)
		if t.known && err == nil {
			err = c.Results.add(a, t)
		}
		if t.known && t.refuted != "" {
			fmt.Fprintf(c.Progress, "NOTE the player and lab.wasm disagree on %s %s with seed %d. The player: %s\n",
				list[t.attempt].Exercise.ID, a.name, t.Seed, t.refuted)
		}
		if (t.known || t.crashed) && t.Problem != "" {
			fmt.Fprintf(c.Progress, "%s %s, seed %d: %s\n", list[t.attempt].Exercise.ID, a.name, t.Seed, t.Problem)
		}
		if n < total && time.Since(told) > console.ProgressEvery {
			told = time.Now()
			fmt.Fprintf(c.Progress, "%d of %d runs, %.0f s\n", n, total, time.Since(start).Seconds())
		}
	}
	return err
}

// tryOne runs one attempt, in the variant of the trial's seed, and notes what was not as expected.
func (c *Check) tryOne(ctx context.Context, listed *Attempt, t *Trial) {
	a := listed.withSeed(t.Seed)
	t.Play(ctx, c.Executor, a)
	if c.Reproduce != nil && ctx.Err() == nil {
		c.judgeNativeRun(ctx, listed, t)
	}
	if suspected := t.Problem; suspected != "" && c.Confirm != nil && ctx.Err() == nil {
		t.Play(ctx, c.Confirm, a)
		if t.Problem == "" {
			t.refuted = suspected
		}
	}
}

// Play notes what was not as expected, and whether the lab decided that.
func (t *Trial) Play(ctx context.Context, executor engine.Executor, a *Attempt) {
	trace := Trace{Exercise: a.Exercise}
	script := a.typedScript()
	var failed []string
	outcome, err := executor.Play(ctx, &engine.Attempt{
		Exercise: course.Judgeable(a.Exercise), Seed: t.Seed, Script: a.Script, Grace: engine.Grace(&a.Exercise.Spec),
		OnScript: trace.See, Checkpoints: course.Startups(),
		OnCommand: func(c engine.Command) {
			if text := script.Failure(c); text != "" {
				failed = append(failed, "note: "+text)
			}
		},
	})
	var lost *engine.Lost
	t.crashed = errors.As(err, &lost)
	t.crashed = t.crashed || errors.Is(err, engine.ErrEngine) || errors.Is(err, engine.ErrMemory)
	t.known, t.messages = ctx.Err() == nil && !t.crashed, nil
	failures := trace.Failures()
	for _, text := range failures {
		t.messages = append(t.messages, "error: "+text)
	}
	switch {
	case len(failures) > 0:
		where, _, _ := strings.Cut(failures[0], ": ")
		t.Problem = "the setup has an error at " + where
	case err != nil:
		t.Problem = err.Error()
	default:
		t.Problem = judgeAttempt(a, outcome)
		if t.Problem != "" && a.Kind == Good {
			t.Problem += advice(&a.Exercise.Spec, outcome.Verdict, &trace)
		}
		if checks := trace.Checks(outcome.Verdict); t.Problem != "" && len(checks) > 0 {
			t.Problem += " (" + strings.Join(checks, "; ") + ")"
		}
	}
	if t.Problem != "" && a.Kind == Good { // a working solution may run commands that fail
		t.messages = append(t.messages, failed...)
	}
}

func judgeAttempt(a *Attempt, outcome *engine.Outcome) string {
	v := outcome.Verdict
	i := slices.IndexFunc(v.Steps, func(s grader.StepReport) bool { return s.State != grader.Passed })
	setup := slices.IndexFunc(v.Debrief, func(f grader.Finding) bool { return f.Kind == "setup" })
	if a.Exercise.Kind == exercises.Incident && v.Steps[1].State != grader.Passed {
		i = 1 // a fatal violation can end an incident before the script names the cause
	}
	switch {
	case setup >= 0:
		return strings.TrimPrefix(v.Debrief[setup].Text, "exercise "+v.Exercise+": ")
	case a.Kind == setupOnly:
		return ""
	case outcome.Incomplete:
		return "ends in the middle of a command; look for an unclosed quote, block or here-document"
	case a.fullMarks && v.Passed && v.Points < v.Of:
		return fmt.Sprintf("passes with only %d of %d points%s", v.Points, v.Of, violated(v))
	case a.Kind == Good && v.Passed:
		return ""
	case a.Kind == Good && i < 0:
		return "all steps pass, but the exercise fails: " + violations(v)
	case a.Kind == Good && strings.HasPrefix(v.Steps[i].Seen, grader.RuleBroken):
		return fmt.Sprintf("stops at %s: %s", v.Steps[i].ID, v.Steps[i].Seen)
	case a.Kind == Good:
		return fmt.Sprintf("stops at %s: %s%s", v.Steps[i].ID, v.Steps[i].Reason(), violated(v))
	case v.Passed:
		return "passes, but should fail"
	case a.Kind == wrong && a.stopsAt == "": // of a draft
		return ""
	case a.Kind == untouched:
		return untouchedProblem(v)
	case a.Exercise.Spec.StepIndex(a.stopsAt) < 0: // of a draft
		return fmt.Sprintf("its first line names %s, which is not a step", a.stopsAt)
	case i < 0:
		return fmt.Sprintf("passes every step; it should stop at %s", a.stopsAt)
	case v.Steps[i].ID != a.stopsAt:
		return fmt.Sprintf("stops at %s instead of %s: %s%s", v.Steps[i].ID, a.stopsAt, v.Steps[i].Reason(), violated(v))
	}
	return ""
}

// advice says how to change an exercise whose solution is stopped by a default, if the task means what that solution does.
func advice(spec *grader.Spec, v *engine.Verdict, trace *Trace) string {
	i := spec.StepIndex(v.StopsAt())
	if i < 0 {
		return ""
	}
	laterPassed := slices.ContainsFunc(v.Steps[i:], func(s grader.StepReport) bool { return s.State == grader.Passed })
	switch lines, step := trace.Proposal(), spec.Steps[i]; {
	case step.HoldsUntil != "":
		return ". If the step had passed, it no longer held when " + step.HoldsUntil + " was met. `holds_until` must name a " +
			"step before the one that undoes it."
	case laterPassed && step.Final && !spec.AnyOrder:
		return ". The step had passed, but does not hold at the end. Set `holds_until` to the last step that needs it, or " +
			"set `final: false`."
	case !strings.HasPrefix(v.Steps[i].Seen, grader.RuleBroken):
	case len(lines) > 0:
		return " If the task leaves this on purpose, put under `allow`: `" + strings.Join(lines, "` and `") + "`"
	default:
		return " If the task needs this, check the exceptions under `allow`."
	}
	return ""
}

func untouchedProblem(v *engine.Verdict) string {
	for _, s := range v.Steps {
		if s.State == grader.Passed {
			return fmt.Sprintf("step %s passes without any input", s.ID)
		}
	}
	return ""
}

// violated is what must not have been, behind the reason of a step.
func violated(v *engine.Verdict) string {
	if len(v.Violations) == 0 {
		return ""
	}
	return "; violations: " + violations(v)
}

func violations(v *engine.Verdict) string {
	var texts []string
	for _, broken := range v.Violations {
		texts = append(texts, broken.Text)
	}
	return strings.Join(texts, "; ")
}

// report prints the table of results and counts what failed.
func (c *Check) report(list []Attempt, trials []Trial) (failed int) {
	problems := make([][]Trial, len(list))
	for _, t := range trials {
		if t.Problem != "" {
			problems[t.attempt] = append(problems[t.attempt], t)
			failed++
		}
	}
	exercise := ""
	for i, a := range list {
		if a.Exercise.ID != exercise {
			exercise = a.Exercise.ID
			fmt.Fprintln(c.Out, exercise)
		}
		what := "passes"
		switch a.Kind {
		case untouched:
			what = "passes no step"
		case setupOnly:
			what = "succeeds"
		case wrong:
			what = "stops at " + cmp.Or(a.stopsAt, "any step")
		}
		fmt.Fprintf(c.Out, "  %-34s %-28s %d of %s\n", a.name, what, c.Seeds-len(problems[i]), readable.Count(c.Seeds, "seed"))
		for _, t := range problems[i][:min(len(problems[i]), 3)] {
			fmt.Fprintf(c.Out, "    seed %d: %s\n", t.Seed, t.Problem)
		}
		if at := slices.IndexFunc(problems[i], func(t Trial) bool { return t.triaged.Detail != "" }); at >= 0 {
			fmt.Fprintf(c.Out, "    %s\n", problems[i][at].triaged.Detail)
		}
		if len(problems[i]) > 0 {
			fmt.Fprintf(c.Progress, "    repeat: %s\n", c.repeatFailure(&a, problems[i]))
		}
	}
	return failed
}
