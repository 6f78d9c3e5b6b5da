package up

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"

	"quorumlab/lab/event"
	"quorumlab/server/operate"
)

const (
	// terminalSession is the shell that every cluster starts with. The page shows the same one.
	terminalSession = 1
	continuation    = "> "
)

// The input of a [Terminal] can end elsewhere than at the prompt.
var (
	errIncomplete = errors.New("the last command is incomplete")
	errWasReading = errors.New("the last command was still reading input")
)

// Terminal types lines into the cluster's shell and prints a transcript. It is safe for concurrent use.
type Terminal struct {
	out io.Writer

	mu      sync.Mutex
	waiting chan struct{} // closed while the shell waits for a line
	prompt  string        // empty while a command reads a line
	tty     *os.File      // at which a person is typing, so prompts are shown; nil during a script
	echoed  bool          // the person's own terminal has shown the next command
	own     bool          // the last command was typed here, not in the page
	status  int           // of the last command
	left    bool          // the last command was typed here, and has left the outermost shell
}

// NewTerminal returns a terminal that prints to out. Pass its See method as [Options.OnShell].
func NewTerminal(out io.Writer) *Terminal { return &Terminal{out: out, waiting: make(chan struct{})} }

// See takes one event of the shell.
func (t *Terminal) See(e *event.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch e.Type {
	case event.Prompt, event.Read:
		if t.prompt = e.Text; t.tty != nil && !t.left {
			fmt.Fprint(t.out, t.prompt)
		}
		if !t.isWaiting() {
			close(t.waiting)
		}
	case event.Command:
		t.show(e.Text)
		t.own, t.echoed = t.echoed, false
		t.setBusy()
	case event.Echo: // an action in the page's diagram, which no prompt follows
		if t.show(e.Text); t.tty != nil && t.isWaiting() {
			fmt.Fprint(t.out, t.prompt)
		}
	case event.Output:
		if t.tty != nil {
			e.Text = strings.TrimPrefix(e.Text, "^C") // the person's own terminal has shown it
		}
		fmt.Fprint(t.out, e.Text)
	case event.Typing:
		t.echo(e.What != "hidden")
	case event.Exit:
		t.status, t.left = e.Code, t.own && e.What == "logout"
	}
}

func (t *Terminal) echo(on bool) {
	if t.tty != nil {
		_ = setEcho(t.tty, on) // it fails only if the terminal has hung up
	}
}

// Release gives the person's terminal back with echo on, even during a password prompt.
func (t *Terminal) Release() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.echo(true)
	t.tty = nil
}

func (t *Terminal) show(command string) {
	if t.tty == nil {
		fmt.Fprintln(t.out, "$ "+strings.ReplaceAll(command, "\n", "\n> "))
	} else if !t.echoed {
		fmt.Fprintln(t.out, command)
	}
}

func (t *Terminal) isWaiting() bool {
	select {
	case <-t.waiting:
		return true
	default:
		return false
	}
}

func (t *Terminal) setBusy() {
	if t.isWaiting() {
		t.waiting = make(chan struct{})
	}
}

func (t *Terminal) awaitPrompt(ctx context.Context) error {
	t.mu.Lock()
	waiting := t.waiting
	t.mu.Unlock()
	select {
	case <-waiting:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// enter types a line, and waits until the shell or a command asks for another.
func (t *Terminal) enter(ctx context.Context, s *Session, line string) error {
	t.mu.Lock()
	t.setBusy()
	t.status, t.left, t.echoed = 0, false, true
	t.mu.Unlock()
	send(s, map[string]any{"type": "line", "text": line})
	return t.awaitPrompt(ctx)
}

// Test is like Script, but stops at the first failure, which it leaves in test. The test must see the shell's events
// before the terminal does.
func (t *Terminal) Test(ctx context.Context, s *Session, script io.Reader, test *operate.StrictTest) {
	send(s, map[string]any{"type": "strict"})
	_ = test.Run(script, func(line string) error { return t.enter(ctx, s, line) }) // it fails only when ctx ends
}

// Script types each line when the previous one has finished. It calls failed with the number and status of each line
// whose command fails, and continues.
func (t *Terminal) Script(ctx context.Context, s *Session, script io.Reader, failed func(line, status int)) error {
	lines := bufio.NewScanner(script)
	lines.Buffer(nil, maxFeedBytes)
	number := 1
	for ; lines.Scan(); number++ {
		if err := t.awaitPrompt(ctx); err != nil {
			return err
		}
		if err := t.enter(ctx, s, lines.Text()); err != nil {
			return fmt.Errorf("line %d: %w", number, err)
		}
		t.mu.Lock()
		status, done := t.status, t.left && t.tty != nil
		t.mu.Unlock()
		if done {
			return nil
		}
		if status != 0 {
			failed(number, status)
		}
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return fmt.Errorf("line %d: the line is longer than %d KiB", number, maxFeedBytes>>10)
	} else if err != nil {
		return err
	}
	_ = t.awaitPrompt(ctx) // an interrupted command may still be ending
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case !t.isWaiting():
	case t.prompt == continuation:
		t.setBusy()
		send(s, map[string]any{"type": "interrupt"})
		return errIncomplete
	case t.prompt == "":
		t.setBusy()
		send(s, map[string]any{"type": "eof"})
		return errWasReading
	}
	return nil
}

// Interact is like Script for a person at a terminal, which echoes what they type. It returns after `exit`, or Ctrl+D
// at the prompt. Elsewhere, Ctrl+D ends only the input of the current command. The caller must call Release.
func (t *Terminal) Interact(ctx context.Context, s *Session, tty *os.File) error {
	t.mu.Lock()
	t.tty = tty
	fmt.Fprint(t.out, t.prompt)
	t.mu.Unlock()
	for {
		err := t.Script(ctx, s, tty, func(int, int) {})
		if err != errIncomplete && err != errWasReading {
			return err
		}
		if err := t.awaitPrompt(ctx); err != nil {
			return err
		}
	}
}

// Interrupt sends Ctrl+C to a command that a person has started, and reports whether one was running.
func (t *Terminal) Interrupt(s *Session) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	running := t.tty != nil && (!t.isWaiting() || t.prompt == "" || t.prompt == continuation)
	if running {
		t.setBusy()
		send(s, map[string]any{"type": "interrupt"})
	}
	return running
}

func send(s *Session, in map[string]any) {
	in["session"] = terminalSession
	data, _ := json.Marshal(in) // strings and numbers cannot fail
	s.Input(data)
}
