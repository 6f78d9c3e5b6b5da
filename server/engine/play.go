package engine

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// The code in play*.go drives a world without a browser: it types lines at the shell,
// waits for each command to end in virtual time, and keeps the recording. It
// is under `quorumlab play`, `exercise check` and the tests of lessons.

// PlayerSession is the shell that lines are typed at: the one every world begins
// with.
const PlayerSession = 1

// bootTicks is how long a world may take to be ready: two minutes, since a node counts as lost after one.
const bootTicks = 12_000

// patience is how much virtual time a line may take if nobody says otherwise.
const patience = 10 * time.Minute

// continuation is the prompt for the rest of a command.
const continuation = "> "

// Command is one complete command, as typed, with what came of it.
type Command struct {
	AtMs   int64  `json:"at_ms"` // when it began, of virtual time since boot
	Cmd    string `json:"cmd"`
	Stdout string `json:"stdout"`
	Stderr string `json:"stderr"`
	Exit   int    `json:"exit"`
}

// PlayOptions say what to boot and who is told.
type PlayOptions struct {
	World    recording.World
	Seed     uint64
	Exercise *Exercise // nil: none
	Snapshot []byte    // a file to import; the run then uses no checkpoints
	Host     Options   // its OnEvent is called before what follows

	// Patience is how much virtual time one line may take; zero is ten
	// minutes.
	Patience time.Duration

	OnStart   func(text string)             // a command begins
	OnOutput  func(stream, text string)     // out or err, as it comes
	OnCommand func(Command)                 // a command has ended
	OnReboot  func(machine string)          // the lab reboots a machine to verify the work
	OnRestart func(machine, service string) // likewise, for a service
	OnError   func(text string)             // the world refused an input, and goes on
	OnScript  func(*event.Event)            // see Attempt.OnScript
}

// Player is one world with somebody typing. For one goroutine at a time.
type Player struct {
	run      Running
	options  PlayOptions
	rec      recording.Recording
	commands map[int]*open
	follower *Follower // nil without an exercise
	ready    bool
	checked  bool   // the grader has given its last answer to a check
	prompt   string // shown and not yet answered; empty while a command runs
}

// open is a command that has not ended.
type open struct {
	Command
	stdout, stderr bytes.Buffer
}

// Stuck says that a line did not end within the patience.
type Stuck struct {
	Line     string
	Patience time.Duration
}

func (e *Stuck) Error() string {
	return fmt.Sprintf("%.200q did not finish within %s of simulated time (is it waiting for input?)", e.Line, e.Patience)
}

// Running is a world that a Player types into: a [*Run], or one of a test's own process.
type Running interface {
	Advance(ticks int) error
	Input(data json.RawMessage) error
	Ticks() int
	Events() int
	Hash() string
	NowMicros() int64
	Close() error
}

// Begin begins the world of the options, whose events go to see.
type Begin func(options *PlayOptions, see func(line []byte)) (Running, error)

// StartPlayer boots a world and waits until it is ready and shows its prompt. The
// error is that of Module.Start and Run.Tick.
//
// With options.Host.Checkpoints, it saves the world at that prompt, and later starts from there.
func StartPlayer(ctx context.Context, module *Module, options PlayOptions) (*Player, error) {
	p, err := newPlayer(module.SHA256(), options)
	if err != nil {
		return nil, err
	}
	hostOptions, startup := options.Host, p.rec
	hostOptions.OnEvent, startup.Ticks = p.see, bootTicks
	if options.Snapshot != nil {
		hostOptions.Checkpoints = nil
	}
	run, inputs, err := module.Resume(ctx, &startup, hostOptions)
	if err != nil {
		return nil, err
	}
	p.run = run
	restored := run.Ticks() > 0
	if err = p.boot(inputs); err == nil && !restored {
		run.SaveCheckpoint()
	}
	return p, err
}

// PlayWithin begins worlds in a module.
func PlayWithin(ctx context.Context, module *Module) Begin {
	return func(options *PlayOptions, see func(line []byte)) (Running, error) {
		hostOptions := options.Host
		hostOptions.OnEvent = see
		return module.Start(ctx, options.World, options.Seed, hostOptions)
	}
}

// StartPlayerIn is Start for a world of any kind, whose lab has this hash.
func StartPlayerIn(lab string, begin Begin, options PlayOptions) (*Player, error) {
	p, err := newPlayer(lab, options)
	if err != nil {
		return nil, err
	}
	if p.run, err = begin(&options, p.see); err != nil {
		return nil, err
	}
	return p, p.boot(p.rec.Inputs)
}

// newPlayer returns a player without a run. Its recording already has the input that loads the exercise.
func newPlayer(lab string, options PlayOptions) (*Player, error) {
	options.Patience = cmp.Or(options.Patience, patience)
	p := &Player{options: options, commands: map[int]*open{}}
	p.rec = recording.Recording{
		Format: recording.Format, Lab: lab, World: options.World, Seed: options.Seed, Inputs: []recording.Input{},
	}
	p.rec.Inputs = append(p.rec.Inputs, recording.SnapshotInputs(options.Snapshot)...)
	e := options.Exercise
	if e == nil {
		return p, nil
	}
	text, err := json.Marshal(exerciseInput(e, options.OnScript != nil))
	p.follower, p.rec.Exercise = Follow(e.Spec), &recording.Exercise{ID: e.Spec.ID, SHA256: e.SHA256}
	p.rec.Inputs = append(p.rec.Inputs, recording.Input{Data: text})
	return p, err
}

// boot gives the run the recorded inputs that it has not had yet, and waits for the first prompt.
func (p *Player) boot(inputs []recording.Input) error {
	for _, input := range inputs {
		if err := unlessRefused(p.run.Input(input.Data)); err != nil {
			return err
		}
	}
	return p.until(bootTicks, func() bool { return p.ready && p.prompt != "" }, errLate)
}

func exerciseInput(e *Exercise, trace bool) map[string]any {
	input := map[string]any{"type": "exercise", "id": e.Spec.ID, "sha256": e.SHA256, "spec": json.RawMessage(e.JSON)}
	if trace {
		input["trace"] = true
	}
	return input
}

var errLate = fmt.Errorf("the simulation was not ready after %s", virtual(bootTicks))

// ticksOf is how many ticks a time of the world has.
func ticksOf(d time.Duration) int { return int(d.Microseconds() / recording.TickMicros) }

func virtual(ticks int) time.Duration {
	return time.Duration(ticks) * recording.TickMicros * time.Microsecond
}

// until ticks until done, at most so often; then it gives late.
func (p *Player) until(ticks int, done func() bool, late error) error {
	for end := p.run.Ticks() + ticks; p.run.Ticks() < end; {
		if done() {
			return nil
		}
		if err := p.run.Advance(end - p.run.Ticks()); err != nil {
			return err
		}
	}
	if done() {
		return nil
	}
	return late
}

func (p *Player) input(value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	p.rec.Inputs = append(p.rec.Inputs, recording.Input{Tick: p.run.Ticks(), Data: text})
	return unlessRefused(p.run.Input(text))
}

// Line types one line and waits until the shell shows its prompt again. A
// command that fails is no error; *Stuck is, and whatever ends the world.
func (p *Player) Line(text string) error {
	p.prompt = ""
	if err := p.input(map[string]any{"type": "line", "session": PlayerSession, "text": text}); err != nil {
		return err
	}
	return p.until(ticksOf(p.options.Patience), func() bool { return p.prompt != "" }, &Stuck{text, p.options.Patience})
}

// Interrupt is Ctrl-C.
func (p *Player) Interrupt() error {
	return p.input(map[string]any{"type": "interrupt", "session": PlayerSession})
}

// Strict makes the shell emit strict events for the lines that follow.
func (p *Player) Strict() error {
	return p.input(map[string]any{"type": "strict", "session": PlayerSession})
}

// Wait lets virtual time pass until done, or for so long. done may depend only on the events that end [Run.Advance].
func (p *Player) Wait(atMost time.Duration, done func() bool) error {
	return p.until(ticksOf(atMost), done, nil)
}

// Incomplete says that the shell waits for the rest of a command.
func (p *Player) Incomplete() bool { return p.prompt == continuation }

// Prompt is what the shell shows while it waits for a line.
func (p *Player) Prompt() string { return p.prompt }

// Exercise is the one whose world this is, or nil.
func (p *Player) Exercise() *Exercise { return p.options.Exercise }

// Decided says that the grader has given its verdict.
func (p *Player) Decided() bool { return p.follower != nil && p.follower.Done }

// Verdict is the grader's so far; for a world with an exercise.
func (p *Player) Verdict() *Verdict {
	return p.follower.Verdict(p.options.Exercise, Result{
		Lab: p.rec.Lab, Ticks: p.run.Ticks(), Events: p.run.Events(), Hash: p.run.Hash(),
	})
}

// Recording is the run so far; it stays available after a crash.
func (p *Player) Recording() *recording.Recording {
	rec := p.rec
	rec.Ticks = p.run.Ticks()
	return &rec
}

// Run is the world itself, to measure it.
func (p *Player) Run() Running { return p.run }

// Close ends the world.
func (p *Player) Close() error { return p.run.Close() }
