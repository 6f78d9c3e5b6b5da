package transcript

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// The code in replay*.go types recorded scenarios at a world and hears what comes of it. The world
// may be lab.wasm or one of the same process: it is known by its inputs, its ticks and its
// events alone.

// replayWorld is what a replay drives. Its events go to Desk.See.
type replayWorld interface {
	Input(text []byte) error
	// Advance returns after any event that a replay reads, or earlier.
	Advance(ticks int) error
	Ticks() int
}

// The sessions that are always there; those of commands in the background follow.
const (
	replayForeground      = 1 // where commands are typed
	replayControl         = 2 // where the harness's own lines are
	replayFirstBackground = 3
)

// replayDesk is a world with the terminals that stand before it.
type replayDesk struct {
	replayWorld
	Terminals map[int]*replayTerminal
	Ready     bool
	Refused   string // the last input that was, and why

	lastCommit time.Duration // the end of the tick in which a member last committed an entry
	committed  bool          // in the ticks that are running
}

// replayNewDesk is a desk whose world has yet to come.
func replayNewDesk() *replayDesk {
	return &replayDesk{Terminals: map[int]*replayTerminal{replayForeground: {}}}
}

// See takes an event.
func (d *replayDesk) See(e *event.Event) {
	switch e.Type {
	case event.Ready:
		d.Ready = true
	case event.Commit:
		d.committed = true
	case event.Error:
		d.Refused = e.Text
	case event.Prompt, event.Command, event.Output, event.Exit:
		if t := d.Terminals[e.Session]; t != nil {
			t.see(e)
		}
	}
}

// passed returns the virtual time since boot.
func (d *replayDesk) passed() time.Duration { return time.Duration(d.Ticks()) * replayTickTakes }

// Advance lets at least one and at most so many ticks pass.
func (d *replayDesk) Advance(ticks int) error {
	err := d.replayWorld.Advance(ticks)
	if d.committed {
		d.lastCommit, d.committed = d.passed(), false
	}
	return err
}

// Give gives the world one input; one that it refuses is an error.
func (d *replayDesk) Give(value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return d.Input(text)
}

// replayTickTakes is the step in which virtual time moves.
const replayTickTakes = recording.TickMicros * time.Microsecond

// Wait lets virtual time pass until one of the conditions holds, or for so long. They must depend only on events.
func (d *replayDesk) Wait(atMost time.Duration, until ...func() bool) error {
	for end := d.Ticks() + int(atMost/replayTickTakes); d.Ticks() < end; {
		for _, done := range until {
			if done() {
				return nil
			}
		}
		if err := d.Advance(end - d.Ticks()); err != nil {
			return err
		}
	}
	return nil
}

// Open opens a session where the world's sessions begin.
func (d *replayDesk) Open(session int) error {
	t := &replayTerminal{}
	d.Terminals[session] = t
	if err := d.Give(map[string]any{"type": "open", "session": session}); err != nil {
		return err
	}
	if err := d.Wait(time.Second, func() bool { return t.Idle }); err != nil {
		return err
	}
	if !t.Idle {
		return fmt.Errorf("session %d did not open: %s", session, d.Refused)
	}
	return nil
}

// Send types a line and does not wait for its end.
func (d *replayDesk) Send(session int, line string) error {
	t := d.Terminals[session]
	t.Idle, t.Job = false, nil
	return d.Give(map[string]any{"type": "line", "session": session, "text": line})
}

// errStuck says that the harness's own line did not end.
var errStuck = errors.New("the shell did not return")

// Type types a line of the harness's own and waits for its end.
func (d *replayDesk) Type(session int, line string) (*replayJob, error) {
	if err := d.Send(session, line); err != nil {
		return nil, err
	}
	t := d.Terminals[session]
	if err := d.Wait(2*time.Minute, func() bool { return t.Idle }); err != nil {
		return nil, err
	}
	if !t.Idle || t.Job == nil {
		return nil, fmt.Errorf("%w from %.200q", errStuck, line)
	}
	return t.Job, nil
}

// Must types a line of the harness's own, which has to succeed.
func (d *replayDesk) Must(line string) (string, error) {
	j, err := d.Type(replayControl, line)
	if err != nil {
		return "", err
	}
	o := j.Outcome()
	if o.Exit != 0 {
		return "", fmt.Errorf("%.200q failed: exit %d: %s", line, o.Exit, strings.TrimSpace(o.Stderr+o.Stdout))
	}
	return o.Stdout, nil
}

// Interrupt is Ctrl-C for the command that runs in a session, and waits for its end.
func (d *replayDesk) Interrupt(session int) error {
	t := d.Terminals[session]
	if t.Job != nil {
		t.Job.interrupted = true
	}
	if err := d.Give(map[string]any{"type": "interrupt", "session": session}); err != nil {
		return err
	}
	if err := d.Wait(10*time.Second, t.Ended); err != nil {
		return err
	}
	if !t.Ended() {
		return fmt.Errorf("%w after Ctrl-C", errStuck)
	}
	return d.Wait(replayTickTakes, func() bool { return t.Idle })
}

// replayChunkBytes is how much of a file goes into one typed line.
const replayChunkBytes = 24 << 10

// WriteFile makes a file of any bytes by typing it.
func (d *replayDesk) WriteFile(name string, data []byte) error {
	redirect := ">"
	for {
		n := min(len(data), replayChunkBytes)
		line := fmt.Sprintf("printf %%s %s | base64 -d %s%s", base64.StdEncoding.EncodeToString(data[:n]), redirect, replayQuote(name))
		if _, err := d.Must(line); err != nil {
			return err
		}
		data, redirect = data[n:], ">>"
		if len(data) == 0 {
			return nil
		}
	}
}

// replayShellLine runs a command by bash -c with variables of its own.
func replayShellLine(cmd string, env map[string]string) string {
	names := make([]string, 0, len(env))
	for name := range env {
		names = append(names, name)
	}
	slices.Sort(names)
	var b strings.Builder
	for _, name := range names {
		b.WriteString(name + "=" + replayQuote(env[name]) + " ")
	}
	return b.String() + "bash -c " + replayQuote(cmd)
}

// replayQuote writes a text so that a shell reads it back.
func replayQuote(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }
