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

	"golang.org/x/term"

	"quorumlab/lab/event"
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

	mu          sync.Mutex
	waiting     chan struct{} // closed while the shell waits for a line
	prompt      string        // empty while a command reads a line
	interactive bool          // a person is typing, so prompts are shown
	echoed      bool          // the person's own terminal has shown the next command
	hidden      bool          // a command is asking for a password
	status      int           // of the last command
}

// NewTerminal returns a terminal that prints to out. Pass its See method as [Options.OnShell].
func NewTerminal(out io.Writer) *Terminal { return &Terminal{out: out, waiting: make(chan struct{})} }

// See takes one event of the shell.
func (t *Terminal) See(e *event.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch e.Type {
	case event.Prompt, event.Read:
		if t.prompt = e.Text; t.interactive {
			fmt.Fprint(t.out, t.prompt)
		}
		if !t.isWaiting() {
			close(t.waiting)
		}
	case event.Command:
		t.show(e.Text)
		t.echoed = false
		t.setBusy()
	case event.Echo: // an action in the page's diagram, which no prompt follows
		if t.show(e.Text); t.interactive && t.isWaiting() {
			fmt.Fprint(t.out, t.prompt)
		}
	case event.Output:
		if t.interactive {
			e.Text = strings.TrimPrefix(e.Text, "^C") // the person's own terminal has shown it
		}
		fmt.Fprint(t.out, e.Text)
	case event.Typing:
		t.hidden = e.What == "hidden"
	case event.Exit:
		t.status = e.Code
	}
}

func (t *Terminal) show(command string) {
	if !t.interactive {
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
		t.mu.Lock()
		t.setBusy()
		t.status, t.echoed = 0, true
		t.mu.Unlock()
		send(s, map[string]any{"type": "line", "text": lines.Text()})
		if err := t.awaitPrompt(ctx); err != nil {
			return fmt.Errorf("line %d: %w", number, err)
		}
		t.mu.Lock()
		status := t.status
		t.mu.Unlock()
		if status != 0 {
			failed(number, status)
		}
	}
	if err := lines.Err(); err != nil {
		return fmt.Errorf("line %d: %w", number, err)
	}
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

// Interact is like Script for a person at a terminal, which echoes what they type. It returns after Ctrl+D at the
// prompt. Elsewhere, Ctrl+D ends only the input of the current command.
func (t *Terminal) Interact(ctx context.Context, s *Session, tty *os.File) error {
	t.mu.Lock()
	t.interactive = true
	fmt.Fprint(t.out, t.prompt)
	t.mu.Unlock()
	for {
		err := t.Script(ctx, s, keyboard{t, tty}, func(int, int) {})
		if err != errIncomplete && err != errWasReading {
			return err
		}
		if err := t.awaitPrompt(ctx); err != nil {
			return err
		}
	}
}

// keyboard reads from a terminal, without echo while the shell asks for a password.
type keyboard struct {
	terminal *Terminal
	tty      *os.File
}

func (k keyboard) Read(p []byte) (int, error) {
	k.terminal.mu.Lock()
	hidden := k.terminal.hidden
	k.terminal.mu.Unlock()
	if !hidden {
		return k.tty.Read(p)
	}
	password, err := term.ReadPassword(int(k.tty.Fd()))
	if err != nil {
		return 0, err
	}
	return copy(p, append(password, '\n')), nil
}

// Interrupt sends Ctrl+C to a command that a person has started, and reports whether one was running.
func (t *Terminal) Interrupt(s *Session) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	running := t.interactive && (!t.isWaiting() || t.prompt == "" || t.prompt == continuation)
	if running {
		send(s, map[string]any{"type": "interrupt"})
	}
	return running
}

func send(s *Session, in map[string]any) {
	in["session"] = terminalSession
	data, _ := json.Marshal(in) // strings and numbers cannot fail
	s.Input(data)
}
