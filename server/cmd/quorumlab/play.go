package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/mattn/go-isatty"
	"github.com/spf13/cobra"

	"quorumlab/exercises"
	"quorumlab/grader"
	"quorumlab/lab/recording"
	"quorumlab/server/host"
	"quorumlab/server/internal/authoring"
	"quorumlab/server/internal/strict"
	"quorumlab/server/play"
	"quorumlab/server/saved"
)

// playing is one run of `quorumlab play`.
type playing struct {
	world     recording.World
	sites     siteFlags
	seed      uint64
	exercise  string
	incident  string
	explain   string // of an incident, shown after its debrief
	learner   string
	fill      func(line string) string // puts the exercise's words where a script has {{name}}
	folders   []string
	tls       bool
	asJSON    bool
	strict    bool
	test      *strict.Test // nil without --strict
	traced    bool
	trace     authoring.Trace
	record    string
	snapshot  string
	imported  importedSnapshot
	downloads string
	patience  time.Duration
	typed     bool // a person types at a terminal
	out       io.Writer
	errs      io.Writer

	undelivered error // why files of `lab download` were not saved
}

func playCommand(source *labSource) *cobra.Command {
	p := &playing{}
	cmd := &cobra.Command{
		Use:   "play [flags] [SCRIPT|-]",
		Short: "Run a shell script on a new simulated cluster",
		Long: `play starts a simulated cluster, runs a script (or standard input) in its shell
line by line, and prints a transcript. Time is simulated, so sleep does not wait
in real time. The script continues after a command fails. The exit status is 0 if
the script ran to the end.

With --strict, the script is a test. play stops at the first line in which a
command fails, and exits with status 1. Write "! cmd" or "cmd || true" for a
command that must or may fail.

With --exercise, the simulation continues after the script until the result of
every step is final. The task and the result are printed to standard error.
With --incident, it also waits for the verification of a repair to finish.`,
		Example: `  quorumlab play solution.sh
  quorumlab play --strict rehearsal.sh
  echo 'etcdctl put name John && etcdctl get name' | quorumlab play
  quorumlab play --members 5 --seed 7 --json --record run.json script.sh
  quorumlab play --site east=2 --site west=1 --rtt 30ms
  quorumlab play --exercise kill-the-leader --record run.json attempt.sh && quorumlab grade run.json
  quorumlab play --incident 42 --record run.json`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			p.out, p.errs = cmd.OutOrStdout(), cmd.ErrOrStderr()
			if p.traced && p.exercise == "" {
				return errors.New("--trace requires --exercise")
			} else if p.traced && p.record != "" {
				return errors.New("--trace cannot be used with --record, whose inputs must be those of a learner")
			}
			if err := p.selectIncident(cmd); err != nil {
				return err
			}
			if len(p.folders) > 0 && p.exercise == "" {
				fmt.Fprintln(p.errs, "warning: --exercises only loads exercises. To play one, add --exercise ID.")
			}
			script, err := openScript(cmd, args)
			if err != nil {
				return err
			}
			defer script.Close()
			p.typed = len(args) == 0 && cmd.InOrStdin() == os.Stdin && isatty.IsTerminal(os.Stdin.Fd())
			if p.strict {
				p.test = strict.New(scriptName(args))
			}
			if err := p.readSnapshot(cmd.Context()); err != nil {
				return err
			}
			module, err := source.module(cmd.Context())
			if err != nil {
				return err
			}
			return p.run(cmd.Context(), module, script, cmd.Flags().Changed("members"))
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&p.world.Members, "members", 3, "number of etcd members, 1 to 9")
	flags.Uint64Var(&p.seed, "seed", 1, "random seed for the simulation")
	flags.StringVar(&p.world.Data, "data", "", "initial etcd data: kubernetes for sample /registry keys (default: no keys)")
	flags.StringVar(&p.world.Topology, "topology", "", "machines to simulate: kubeadm, stacked, external or bare")
	flags.IntVar(&p.world.Workers, "workers", 0, "number of worker nodes in the topology (default 1, or 2 for stacked)")
	p.sites.register(flags)
	flags.BoolVar(&p.tls, "tls", false, "enable TLS, with the certificates under certs/")
	flags.StringVar(&p.world.Shell, "on", "workstation", "host that the shell runs on: workstation, or a member such as m1")
	flags.BoolVar(&p.strict, "strict", false, strictUsage)
	flags.BoolVar(&p.asJSON, "json", false, "print one JSON object per command")
	flags.StringVar(&p.record, "record", "", "write the recording to `FILE`")
	p.snapshotFlags(flags)
	flags.StringVar(&p.downloads, "downloads", "", "save the files of lab download in `DIR`")
	flags.StringVar(&p.exercise, "exercise", "", "run the script as an attempt at this exercise, and grade it")
	flags.BoolVar(&p.traced, "trace", false, "for authors: show the failed commands of the exercise's setup and checks")
	flags.StringVar(&p.incident, "incident", "", "play the on-call incident with this `NUMBER`, and print its debrief")
	flags.StringVar(&p.learner, "learner", "",
		"use the exercise variant and seed assigned to this learner, instead of --seed")
	flags.StringSliceVar(&p.folders, "exercises", nil, "directories of exercises to load in addition to the built-in ones")
	flags.DurationVar(&p.patience, "patience", 10*time.Minute, "timeout for each line, in simulated time")
	return cmd
}

func openScript(cmd *cobra.Command, args []string) (io.ReadCloser, error) {
	if len(args) == 0 || args[0] == "-" {
		return io.NopCloser(cmd.InOrStdin()), nil
	}
	data, err := os.ReadFile(args[0])
	if err != nil {
		return nil, err
	}
	text, err := saved.Text(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", args[0], err)
	}
	return io.NopCloser(bytes.NewReader(text)), nil
}

func (p *playing) options(membersAsked bool) (play.Options, error) {
	if p.tls {
		p.world.TLS = &recording.TLS{}
	}
	if p.world.Topology != "" { // it says where the members are, and where one begins
		if !membersAsked {
			p.world.Members = 0
		}
		if p.world.Shell == recording.Workstation {
			p.world.Shell = ""
		}
	}
	if p.exercise != "" && p.sites.given() {
		return play.Options{}, errors.New("--site and --rtt cannot be used with an exercise, which defines its own cluster")
	}
	if err := p.sites.apply(&p.world, membersAsked); err != nil {
		return play.Options{}, err
	}
	options := play.Options{World: p.world, Seed: p.seed, Patience: p.patience}
	options.Host.Checkpoints = startups()
	p.fill = func(line string) string { return line }
	if p.asJSON {
		enc := json.NewEncoder(p.out)
		enc.SetEscapeHTML(false)
		options.OnCommand = func(c play.Command) { _ = enc.Encode(c) }
	} else {
		options.OnStart = p.showCommand
		options.OnOutput = func(_, text string) { fmt.Fprint(p.out, text) }
	}
	if err := p.transfers(&options); err != nil || p.exercise == "" {
		return options, err
	}
	if membersAsked || p.tls {
		return options, errors.New("--members and --tls cannot be used with --exercise, which defines its own cluster")
	}
	exercise, err := findExercise(p.exercise, p.folders)
	if err != nil {
		return options, err
	}
	if isProgram(exercise) {
		return options, errProgram(exercise)
	}
	if p.incident != "" {
		exercise = exercise.ForIncident(p.seed)
	} else if p.learner != "" {
		exercise, options.Seed = exercise.Personal(p.learner)
	} else {
		exercise = exercise.ForSeed(p.seed) // as in exercise check and runbook, to see what went wrong there
	}
	if p.incident == "" { // placeholders would reveal the faulty machine
		p.fill = exercise.Fill
	}
	if exercise.Kind == exercises.Incident {
		p.explain = exercise.Explain
	}
	p.trace.Exercise = exercise
	p.showTask(exercise)
	judged := judgeable(exercise)
	options.Exercise, options.World = &judged, exercise.World
	return options, nil
}

// showTask prints the task and its rules on stderr, so that stdout remains a transcript.
func (p *playing) showTask(e *exercises.Exercise) {
	fmt.Fprintf(p.errs, "%s\n\n%s\n\n", e.Title, strings.TrimSpace(e.Task))
	if rules := e.Spec.Rules(); len(rules) > 0 {
		fmt.Fprintf(p.errs, "Rules for the final state:\n- %s\n\n", strings.Join(rules, "\n- "))
	}
	if p.typed {
		fmt.Fprint(p.errs, "Press Ctrl-D to finish and see the result.\n\n")
	}
}

// showCommand prints a command as a terminal would show it typed.
func (p *playing) showCommand(text string) {
	if !p.typed {
		fmt.Fprintln(p.out, "$ "+strings.ReplaceAll(text, "\n", "\n> "))
	}
}

func (p *playing) run(ctx context.Context, module *host.Module, script io.Reader, membersAsked bool) error {
	options, err := p.options(membersAsked)
	if err != nil {
		return err
	}
	if e := options.Exercise; e != nil && e.Spec.Incident == nil { // `lab resolve` reports its own reboots
		options.OnReboot = func(machine string) { fmt.Fprintf(p.errs, "The lab is rebooting %s to verify your work.\n", machine) }
	}
	p.followTest(&options)
	player, err := p.start(ctx, module, options)
	if player == nil {
		return err
	}
	defer player.Close()
	if err == nil {
		err = p.imported.refusal
	}
	if err == nil {
		err = p.lines(player, script)
		if player.Exercise() != nil {
			fmt.Fprintln(p.errs)
			_ = (&grading{out: p.errs}).print(&graded{File: "Result", Verdict: player.Verdict()}) // fails only without a result
			if p.traced {
				p.tell("note:", p.trace.Checks(player.Verdict()))
			}
			if p.explain != "" && player.Decided() {
				fmt.Fprint(p.errs, "\n"+p.explain)
			} else if p.explain != "" {
				fmt.Fprintln(p.errs, "The incident is still open. The debrief follows `lab resolve CAUSE` or `lab escalate`.")
			}
		}
	}
	return errors.Join(p.finish(player, err), p.undelivered)
}

// typeScript types the lines, whether their commands fail or not.
func (p *playing) typeScript(player *play.Player, script io.Reader) error {
	lines := bufio.NewScanner(script)
	lines.Buffer(nil, 1<<20)
	p.prompt(player)
	for lines.Scan() {
		if err := player.Line(p.fill(lines.Text())); err != nil {
			return err
		}
		if p.typed && p.explain != "" && player.Decided() {
			break
		}
		p.prompt(player)
	}
	if err := lines.Err(); err != nil {
		return err
	}
	if player.Incomplete() {
		return errors.New("the script ended in the middle of a command")
	}
	return nil
}

func (p *playing) lines(player *play.Player, script io.Reader) error {
	enter := p.typeScript
	if p.strict {
		enter = p.testScript
	}
	if err := enter(player, script); err != nil {
		return err
	}
	e := player.Exercise()
	if e == nil {
		return nil
	}
	if err := player.Finish(play.Grace(e.Spec)); err != nil || e.Spec.Incident == nil {
		return err
	}
	// The repair step holds throughout its verification, whose reboots can outlast the grace period.
	holding := func(s grader.StepReport) bool { return s.State == grader.Holding }
	return player.Wait(p.patience, func() bool { return !slices.ContainsFunc(player.Verdict().Steps, holding) })
}

func (p *playing) prompt(player *play.Player) {
	if p.typed {
		fmt.Fprint(p.out, player.Prompt())
	}
}

// finish keeps the recording, whatever happened, and tells of a crash where
// the run that leads to it lies.
func (p *playing) finish(player *play.Player, err error) error {
	var crash *host.Crash
	crashed := errors.As(err, &crash)
	if crashed && p.record == "" && p.snapshot != "" {
		return fmt.Errorf("the simulation crashed; no recording was saved, because it would contain the snapshot\n%s", crash.Text)
	}
	if crashed && p.record == "" {
		p.record = fmt.Sprintf("quorumlab-crash-%d.json", p.seed)
	}
	if p.record != "" {
		if failed := writeRecording(p.record, player.Recording()); failed != nil {
			return errors.Join(err, failed)
		}
	}
	if crashed {
		return fmt.Errorf("the simulation crashed after %s; to reproduce the crash, replay %s\n%s",
			time.Duration(player.Run().NowMicros())*time.Microsecond, p.record, crash.Text)
	}
	return err
}

func writeRecording(file string, rec *recording.Recording) error {
	text, err := json.Marshal(rec)
	if err != nil {
		return err
	}
	return os.WriteFile(file, append(text, '\n'), 0o666)
}

func readRecording(file string) (*recording.Recording, error) {
	in, name := os.Stdin, "standard input"
	if file != "-" {
		name = file
		var err error
		if in, err = os.Open(file); err != nil {
			return nil, err
		}
		defer in.Close()
	}
	rec, err := saved.Recording(in)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return rec, nil
}

// findExercise gives the exercise of an id.
func findExercise(id string, folders []string) (*exercises.Exercise, error) {
	all, err := loadExercises(folders)
	if err != nil {
		return nil, err
	}
	names := ""
	for _, e := range slices.Backward(all) { // those of a folder come last, and first
		if e.ID == id && !isCause(e) {
			return e, nil
		}
		names = " " + e.ID + names
	}
	if e, err := findIncidents(id, all); e != nil || err != nil {
		return e, err
	}
	return nil, fmt.Errorf("there is no exercise %q; expected one of:%s", id, names)
}
