package engine

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// Processes is an Executor of other processes, such as the native player in
// wasm/player_test.go. Each answers one attempt at a time: a line of
// JSON in, a line of JSON out. A process that has answered may exit with status 0,
// for example to free its memory, and a new one takes over. Any other exit fails the attempt.
type Processes struct {
	lifetime context.Context // of the processes, which outlive the attempt that starts them
	command  []string
	lab      string              // hex SHA-256 of the lab.wasm that they play
	turns    chan *playerProcess // nil: to be started
	native   bool
}

// Lost says that the process crashed during an attempt, or could not start.
type Lost struct{ Why error }

func (e *Lost) Error() string {
	return fmt.Sprintf("the player process exited during this attempt: %v", e.Why)
}

// StartProcesses makes an executor of n processes of a command, which has to
// play the lab of this hash. The first starts at once, so that a command that
// is none is told of here; the others when they have something to do. All end
// with ctx, or when closed.
func StartProcesses(ctx context.Context, command []string, lab string, n int) (*Processes, error) {
	p := &Processes{lifetime: ctx, command: command, lab: lab, turns: make(chan *playerProcess, n)}
	first, err := p.start(ctx)
	if err != nil {
		return nil, err
	}
	p.native = first.native
	p.turns <- first
	for range n - 1 {
		p.turns <- nil
	}
	return p, nil
}

// Native reports whether the processes run the simulation natively, so that the same attempt can end differently.
func (p *Processes) Native() bool { return p.native }

// Close ends the processes, once none of them plays.
func (p *Processes) Close() {
	for range cap(p.turns) {
		if running := <-p.turns; running != nil {
			_ = running.end() // it was not asked anything
		}
	}
}

// Play implements Executor.
func (p *Processes) Play(ctx context.Context, a *Attempt) (*Outcome, error) {
	running := <-p.turns
	var got playerAnswer
	err := errRetired
	if running != nil {
		err = running.ask(ctx, jobOf(a), &got)
	}
	if errors.Is(err, errRetired) {
		if running, err = p.start(ctx); err == nil {
			err = running.ask(ctx, jobOf(a), &got)
		}
	}
	if err == nil {
		p.turns <- running
		return got.outcome(a, p.lab)
	}
	p.turns <- nil
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return nil, &Lost{err}
}

// errRetired means that a process exited normally after an earlier attempt, so it has not begun this one.
var errRetired = errors.New("the player has finished its attempts")

// job is what a process is asked.
type job struct {
	World      recording.World `json:"world"`
	Seed       uint64          `json:"seed"`
	Exercise   any             `json:"exercise"`
	Lines      []string        `json:"lines"`
	BootTicks  int             `json:"bootTicks"`
	LineTicks  int             `json:"lineTicks"`
	GraceTicks int             `json:"graceTicks"`
	CheckTicks int             `json:"checkTicks"`
	EndTicks   int             `json:"endTicks"`
	Keep       []event.Type    `json:"keep"`
}

func jobOf(a *Attempt) *job {
	return &job{
		World: a.Exercise.Spec.World, Seed: a.Seed, Exercise: exerciseInput(&a.Exercise, a.OnScript != nil), Lines: a.lines(),
		BootTicks: bootTicks, LineTicks: ticksOf(cmp.Or(a.Patience, patience)), GraceTicks: ticksOf(a.Grace),
		CheckTicks: checkTicks(a.Exercise.Spec), EndTicks: endTicks(a.Exercise.Spec),
		Keep: append([]event.Type{event.Script}, Followed...),
	}
}

// playerAnswer is what comes back.
type playerAnswer struct {
	Result
	Kept       []string `json:"kept"`
	Incomplete bool     `json:"incomplete"`
	End        struct {
		Late    bool   `json:"late"`
		Stuck   *int   `json:"stuck"` // index of the line
		Refused string `json:"refused"`
		Crash   string `json:"crash"`
	} `json:"end"`
}

func (got *playerAnswer) outcome(a *Attempt, lab string) (*Outcome, error) {
	for _, line := range got.Kept {
		if e, err := event.Decode([]byte(line)); err == nil && e.Type == event.Script && a.OnScript != nil {
			a.OnScript(&e)
		}
	}
	switch end := got.End; {
	case end.Late:
		return nil, errLate
	case end.Stuck != nil:
		return nil, &Stuck{a.lines()[*end.Stuck], cmp.Or(a.Patience, patience)}
	case end.Refused != "":
		return nil, &Refused{Text: end.Refused}
	case end.Crash != "":
		return nil, &Crash{Text: end.Crash}
	}
	follower := Follow(a.Exercise.Spec)
	for _, line := range got.Kept {
		follower.See([]byte(line))
	}
	got.Lab = lab
	return &Outcome{Verdict: follower.Verdict(&a.Exercise, got.Result), Incomplete: got.Incomplete}, nil
}

// playerProcess is one that runs.
type playerProcess struct {
	cmd   *exec.Cmd
	in    io.WriteCloser
	out   *bufio.Reader
	words lastWords

	native   bool // as it says of itself
	answered bool // at least one job
}

// start runs the command and lets it say which lab it plays. ctx limits only the wait for that.
func (p *Processes) start(ctx context.Context) (*playerProcess, error) {
	running := &playerProcess{cmd: exec.CommandContext(p.lifetime, p.command[0], p.command[1:]...)}
	in, err := running.cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := running.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	running.in, running.out, running.cmd.Stderr = in, bufio.NewReader(out), &running.words
	if err := running.cmd.Start(); err != nil {
		return nil, err
	}
	var plays struct {
		Lab    string
		Native bool
	}
	if err := running.read(ctx, &plays); err != nil {
		return nil, err
	}
	if plays.Lab != p.lab {
		return nil, errors.Join(fmt.Errorf("the player runs lab %.12s…, not %.12s…", plays.Lab, p.lab), running.end())
	}
	running.native = plays.Native
	return running, nil
}

// ask gives a process a job and waits for its answer; an error means that it
// has ended.
func (p *playerProcess) ask(ctx context.Context, question *job, got *playerAnswer) error {
	text, err := json.Marshal(question)
	if err != nil {
		return err
	}
	if _, err := p.in.Write(append(text, '\n')); err != nil {
		return p.ended(err)
	}
	if err := p.read(ctx, got); err != nil {
		return err
	}
	p.answered = true
	return nil
}

// read takes one line of JSON; after an error the process has ended.
func (p *playerProcess) read(ctx context.Context, into any) error {
	spare := context.AfterFunc(ctx, func() { _ = p.cmd.Process.Kill() }) // it may have exited already
	line, err := p.out.ReadBytes('\n')
	if !spare() {
		return errors.Join(ctx.Err(), p.end())
	}
	if err != nil {
		return p.ended(err)
	}
	if err := json.Unmarshal(line, into); err != nil {
		_ = p.cmd.Process.Kill() // it may have more to say
		return errors.Join(fmt.Errorf("expected a line of JSON, not %.80q", line), p.end())
	}
	return nil
}

// ended ends a process that is of no use any more and says why: by what it
// wrote last, if it wrote anything.
func (p *playerProcess) ended(why error) error {
	status := p.end()
	if status == nil && p.answered {
		return errRetired
	}
	if words := strings.TrimSpace(string(p.words)); words != "" {
		return errors.New(words)
	}
	if status != nil {
		return status
	}
	return fmt.Errorf("the player exited without a response: %w", why)
}

func (p *playerProcess) end() error {
	_ = p.in.Close() // what it was asked has been answered, or never will be
	_, _ = io.Copy(io.Discard, p.out)
	return p.cmd.Wait()
}

// lastWords keeps the last 4 KiB of what is written.
type lastWords []byte

func (w *lastWords) Write(text []byte) (int, error) {
	*w = append(*w, text...)
	*w = (*w)[max(0, len(*w)-4<<10):]
	return len(text), nil
}
