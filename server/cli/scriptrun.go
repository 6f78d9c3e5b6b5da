package cli

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"quorumlab/grader"
	"quorumlab/internal/console"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/layout/sitespec"
	"quorumlab/internal/readable"
	"quorumlab/lab/recording"
	"quorumlab/server/author"
	"quorumlab/server/engine"
	"quorumlab/server/operate"
	"quorumlab/server/site/course"
	"quorumlab/server/verify"
)

// The code in scriptrun*.go types a script into a new simulated cluster, and prints the transcript and the grade.

// ErrNotPassed is the verdict on an attempt that ran to its end. Its result has been printed.
var ErrNotPassed error = &console.Failure{Text: "the attempt did not pass"}

// ScriptSession is one run of `quorumlab play`.
type ScriptSession struct {
	World     recording.World
	Sites     sitespec.Flags
	Seed      uint64
	Exercise  string
	Incident  string
	explain   string // of an incident, shown after its debrief
	Learner   string
	fill      func(line string) string // puts the exercise's words where a script has {{name}}
	Folders   []string
	TLS       bool
	AsJSON    bool
	Strict    bool
	Test      *operate.StrictTest // nil without --strict
	Traced    bool
	trace     author.Trace
	Record    string
	Snapshot  string
	Imported  importedSnapshot
	Downloads string
	Patience  time.Duration
	Typed     bool // a person types at a terminal
	Out       io.Writer
	Errs      io.Writer

	ScriptName  string // for errors
	EtcdVersion string // as the user typed it; empty if the snapshot or the default decides

	undelivered error // why files of `lab download` were not saved
	rejected    error // why the lab did not take a line
	exitStatus  *int  // set once the script has left the outermost shell
	status      *console.Status
}

// ChooseEtcd applies --etcd-version. Call it before [ScriptSession.ReadSnapshot].
func (p *ScriptSession) ChooseEtcd() error {
	if err := p.World.SetEtcd(p.EtcdVersion); err != nil {
		return fmt.Errorf("--etcd-version: %w", err)
	}
	return nil
}

func (p *ScriptSession) options(membersAsked bool) (engine.PlayOptions, error) {
	if p.TLS {
		p.World.TLS = &recording.TLS{}
	}
	if p.World.Topology != "" { // it says where the members are, and where one begins
		if !membersAsked {
			p.World.Members = 0
		}
		if p.World.Shell == recording.Workstation {
			p.World.Shell = ""
		}
	}
	if err := p.Sites.Apply(&p.World, membersAsked); err != nil {
		return engine.PlayOptions{}, err
	}
	options := engine.PlayOptions{World: p.World, Seed: p.Seed, Patience: p.Patience}
	options.Host.Checkpoints = course.Startups()
	p.fill = func(line string) string { return line }
	if p.AsJSON {
		options.OnCommand = func(c engine.Command) { _ = readable.WriteJSON(p.Out, c) }
	} else {
		options.OnStart = p.showCommand
		options.OnOutput = func(_, text string) { fmt.Fprint(p.Out, text) }
	}
	if err := p.transfers(&options); err != nil || p.Exercise == "" {
		return options, err
	}
	exercise, err := course.FindExercise(p.Exercise, p.Folders)
	if err != nil {
		return options, err
	}
	if course.IsProgram(exercise) {
		return options, course.ErrProgram(exercise)
	}
	if p.Incident != "" {
		exercise = exercise.ForIncident(p.Seed)
	} else if p.Learner != "" {
		exercise, options.Seed = exercise.Personal(p.Learner)
	} else {
		exercise = exercise.ForSeed(p.Seed) // as in exercise check and runbook, to see what went wrong there
	}
	if p.Incident == "" { // placeholders would reveal the faulty machine
		p.fill = exercise.Fill
	}
	if exercise.Kind == exercises.Incident {
		p.explain = exercise.Explain
	}
	p.trace.Exercise = exercise
	p.showTask(exercise)
	judged := course.Judgeable(exercise)
	options.Exercise, options.World = &judged, exercise.World
	return options, nil
}

// showTask prints the task and its rules on stderr, so that stdout remains a transcript.
func (p *ScriptSession) showTask(e *exercises.Exercise) {
	fmt.Fprintf(p.Errs, "%s\n\n%s\n\n", e.Title, strings.TrimSpace(e.Task))
	if rules := e.Spec.Rules(); len(rules) > 0 {
		fmt.Fprintf(p.Errs, "Rules for the final state:\n- %s\n\n", strings.Join(rules, "\n- "))
	}
	if p.Typed {
		fmt.Fprint(p.Errs, "Press Ctrl-D to finish and see the result.\n\n")
	}
}

// showCommand prints a command as a terminal would show it typed.
func (p *ScriptSession) showCommand(text string) {
	if !p.Typed {
		fmt.Fprintln(p.Out, "$ "+strings.ReplaceAll(text, "\n", "\n> "))
	}
}

func (p *ScriptSession) Run(ctx context.Context, module *engine.Module, script io.Reader, membersAsked bool) error {
	p.status = console.NewStatus()
	defer p.status.Erase()
	p.Out, p.Errs = p.status.Above(p.Out), p.status.Above(p.Errs)
	options, err := p.options(membersAsked)
	if err != nil {
		return err
	}
	options.Host.OnTicks = func(ticks int) {
		p.status.Show("Simulated time: %s", readable.Clock(int64(ticks)*recording.TickMicros))
	}
	if e := options.Exercise; e != nil && e.Spec.Incident == nil { // `lab resolve` reports its own reboots
		options.OnReboot = func(machine string) { fmt.Fprintf(p.Errs, "The lab is rebooting %s to verify your work.\n", machine) }
		options.OnRestart = func(machine, service string) {
			fmt.Fprintf(p.Errs, "The lab is restarting %s on %s to verify your work.\n", service, machine)
		}
	}
	p.followTest(&options)
	p.followExit(&options)
	player, err := p.start(ctx, module, options)
	if player == nil {
		return err
	}
	defer player.Close()
	if err == nil {
		err = p.Imported.refusal
	}
	if err == nil {
		err = p.lines(player, script)
		if player.Exercise() != nil {
			fmt.Fprintln(p.Errs)
			_ = (&verify.Printer{Out: p.Errs}).Print(&verify.Graded{File: "Result", Verdict: player.Verdict()}) // fails only without a result
			if p.Traced {
				p.tell("note:", p.trace.Checks(player.Verdict()))
			}
			if p.explain != "" && player.Decided() {
				fmt.Fprint(p.Errs, "\n"+p.explain)
			} else if p.explain != "" {
				fmt.Fprintln(p.Errs, "The incident is still open. The debrief follows `lab resolve CAUSE` or `lab escalate`.")
			}
		}
	}
	if err = errors.Join(p.finish(player, err), p.undelivered); err != nil {
		return err
	}
	if player.Exercise() != nil && !(&verify.Graded{Verdict: player.Verdict()}).Passed() {
		return ErrNotPassed
	}
	if player.Exercise() == nil && p.exitStatus != nil && *p.exitStatus != 0 {
		return console.ExitStatus(*p.exitStatus)
	}
	return nil
}

// typeScript types the lines, whether their commands fail or not.
func (p *ScriptSession) typeScript(player *engine.Player, script io.Reader) error {
	lines := bufio.NewScanner(script)
	lines.Buffer(nil, operate.MaxLineBytes)
	p.prompt(player)
	number := 1
	for ; lines.Scan(); number++ {
		if p.Typed {
			p.status.Erase() // the user has ended the prompt's line
		}
		if err := cmp.Or(player.Line(p.fill(lines.Text())), p.rejected); err != nil {
			return fmt.Errorf("%s: line %d: %w", p.ScriptName, number, err)
		}
		if p.exitStatus != nil || p.Typed && p.explain != "" && player.Decided() {
			break
		}
		p.prompt(player)
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return fmt.Errorf("%s: line %d: the line is longer than %d KiB", p.ScriptName, number, operate.MaxLineBytes>>10)
	} else if err != nil {
		return fmt.Errorf("%s: %w", p.ScriptName, err)
	}
	if player.Incomplete() {
		return errors.New("the script ended in the middle of a command; look for an unclosed quote, block or here-document")
	}
	return nil
}

func (p *ScriptSession) lines(player *engine.Player, script io.Reader) error {
	enter := p.typeScript
	if p.Strict {
		enter = p.testScript
	}
	if err := enter(player, script); err != nil {
		return err
	}
	e := player.Exercise()
	if e == nil {
		return nil
	}
	if err := player.Finish(engine.Grace(e.Spec)); err != nil || e.Spec.Incident == nil {
		return err
	}
	// The repair step holds throughout its verification, whose reboots can outlast the grace period.
	holding := func(s grader.StepReport) bool { return s.State == grader.Holding }
	return player.Wait(p.Patience, func() bool { return !slices.ContainsFunc(player.Verdict().Steps, holding) })
}

func (p *ScriptSession) prompt(player *engine.Player) {
	if p.Typed {
		fmt.Fprint(p.Out, player.Prompt())
	}
}

// finish keeps the recording, whatever happened, and tells of a crash where
// the run that leads to it lies.
func (p *ScriptSession) finish(player *engine.Player, err error) error {
	var crash *engine.Crash
	crashed := errors.As(err, &crash)
	if crashed && p.Record == "" && p.Snapshot != "" {
		return fmt.Errorf("the simulation crashed; no recording was saved, because it would contain the snapshot\n%s", crash.Text)
	}
	if crashed && p.Record == "" {
		p.Record = fmt.Sprintf("quorumlab-crash-%d.json", p.Seed)
	}
	if p.Record != "" {
		if failed := console.WriteRecording(p.Record, player.Recording()); failed != nil {
			return errors.Join(err, failed)
		}
	}
	if crashed {
		return fmt.Errorf("the simulation crashed after %s; to reproduce the crash, replay %s\n%s",
			time.Duration(player.Run().NowMicros())*time.Microsecond, p.Record, crash.Text)
	}
	return err
}
