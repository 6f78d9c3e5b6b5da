package operate

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"quorumlab/lab/event"
)

// The code in strict*.go decides from a terminal's events whether a script did everything that it says, for --strict.
//
// A test passes only on evidence: the lab has confirmed that it reports failures, every line has returned to the prompt,
// and nothing that a line started is still pending. The lab's part is in lab/machine/shell/strict.go.

// MaxLineBytes is above the shell's limit for a command, and keeps a line within the lab's limit for an input.
const MaxLineBytes = 128 << 10

// maxExits is above the number of shells that a terminal can nest.
const maxExits = 256

// StrictTest is one run of a script. It is safe for concurrent use. A nil Test never fails.
type StrictTest struct {
	file   string
	failed chan struct{}

	mu        sync.Mutex
	err       error         // the first failure
	confirmed bool          // the lab emits strict events
	lines     []string      // typed so far
	finished  int           // how many of them have returned to the prompt
	running   bool          // a command has begun, so a prompt is an editor's
	exited    bool          // a command has left the outermost shell
	trapped   bool          // a shell has an EXIT trap
	exits     int           // how many of the lines Run has added, to run EXIT traps
	complete  bool          // no line is left to type
	commands  map[int]span  // by the number of their command event; those typed in the page are missing
	pending   []event.Event // jobs and armed faults, oldest first
}

// span is the lines of one command, as indexes.
type span struct{ from, to int }

// NewStrictTest returns the test of a script. Its errors begin with the name of the file.
func NewStrictTest(file string) *StrictTest {
	return &StrictTest{file: file, failed: make(chan struct{}), commands: map[int]span{}}
}

// Run passes each line to enter, until the test fails or the script exits. If the script ends with an EXIT trap set, Run
// adds `exit`. enter must type the line and wait until the terminal asks for another. Run returns only its errors.
func (t *StrictTest) Run(script io.Reader, enter func(line string) error) error {
	lines := bufio.NewScanner(script)
	lines.Buffer(nil, MaxLineBytes)
	for t.continues() && lines.Scan() {
		t.mu.Lock()
		t.lines = append(t.lines, lines.Text())
		t.mu.Unlock()
		if err := enter(lines.Text()); err != nil {
			return err
		}
	}
	for lines.Err() == nil && t.addExit() {
		if err := enter("exit"); err != nil {
			return err
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	switch err := lines.Err(); {
	case errors.Is(err, bufio.ErrTooLong):
		t.fail(len(t.lines), "the line is longer than %d KiB", MaxLineBytes>>10)
	case err != nil:
		t.fail(len(t.lines), "%v", err)
	case t.finished < len(t.lines):
		t.fail(t.finished, "the script ends inside this command; look for an unclosed quote, block, here-document or editor")
	case t.trapped:
		t.fail(len(t.lines), "`exit` does not leave the shell")
	case len(t.commands) == 0:
		t.fail(0, "the script has no commands")
	}
	t.complete = true
	return nil
}

func (t *StrictTest) continues() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.err == nil && !t.exited
}

// addExit adds a line to the script if an EXIT trap has yet to run, and reports whether it did.
func (t *StrictTest) addExit() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.err != nil || !t.trapped || t.finished < len(t.lines) || t.exits == maxExits {
		return false
	}
	t.lines = append(t.lines, "exit")
	t.exits++
	return true
}

// See takes an event of the script's terminal.
func (t *StrictTest) See(e *event.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	busy := t.finished < len(t.lines)
	if e.Type == event.Command && busy {
		t.commands[e.N], t.trapped = span{t.finished, len(t.lines)}, false
	}
	if e.Type == event.Command || e.Type == event.Exit {
		t.running = e.Type == event.Command
	}
	command, own := t.commands[e.N]
	switch {
	case e.Type == event.Strict && e.What == "on":
		t.confirmed = true
	case e.Type == event.Strict && e.What == "done":
		t.pending = slices.DeleteFunc(t.pending, func(other event.Event) bool { return other.ID == e.ID })
	case e.Type == event.Prompt && e.Text != "> " && !t.running:
		t.finished = len(t.lines)
	case e.Type == event.Read && busy: // it would take the following lines for its input
		t.fail(t.finished, "%s is waiting for input; use a pipe or a here-document", quoted(t.lines[t.finished]))
	case !own:
	case e.Type == event.Command && !t.confirmed:
		t.fail(command.from, "this lab build does not support --strict")
	case e.Type == event.Exit && e.Code != 0:
		t.fail(command.from, "%s exited with status %d", quoted(t.lines[command.from]), e.Code)
	case e.Type == event.Exit:
		t.exited = e.What == "logout"
	case e.Type == event.Strict && e.What == "trap":
		t.trapped = true
	case e.Type == event.Strict && e.What == "misused":
		t.fail(t.lineOf(e), "%s has an unknown command, an unknown flag or invalid arguments", quoted(e.Text))
	case e.Type == event.Strict && e.What == "lost":
		t.fail(command.from, "output to %s was lost, because it exceeded a limit of the lab", quoted(e.Text))
	case e.Type == event.Strict && e.What == "failed":
		t.fail(t.lineOf(e), "%s exited with status %d", quoted(e.Text), e.Code)
	case e.Type == event.Strict:
		t.pending = append(t.pending, *e)
	}
}

// Failed is closed at the first failure.
func (t *StrictTest) Failed() <-chan struct{} {
	if t == nil {
		return nil
	}
	return t.failed
}

// Err returns the first failure so far.
func (t *StrictTest) Err() error {
	if t == nil {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.err
}

// Result ends the test, after Run has returned. Whatever has not finished now fails it, and when completes that
// message, as in "before the session ended".
func (t *StrictTest) Result(when string) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case t.finished < len(t.lines):
		t.fail(t.finished, "%s did not finish %s", quoted(t.lines[t.finished]), when)
	case !t.complete:
		t.fail(t.finished, "the script did not finish %s", when)
	case len(t.pending) > 0 && t.pending[0].What == "job":
		t.fail(t.lineOf(&t.pending[0]), "the background job %s did not finish %s; wait for it, kill it or disown it",
			quoted(t.pending[0].Text), when)
	case len(t.pending) > 0:
		t.fail(t.lineOf(&t.pending[0]), "%s matched no message %s", quoted(t.pending[0].Text), when)
	}
	return t.err
}

func (t *StrictTest) fail(index int, format string, args ...any) {
	if t.err == nil {
		where := fmt.Sprint("line ", index+1)
		if t.exits > 0 && index >= len(t.lines)-t.exits {
			where = "EXIT trap"
		}
		t.err = fmt.Errorf("%s: %s: %s", t.file, where, fmt.Sprintf(format, args...))
		close(t.failed)
	}
}

// lineOf returns the index of the only line of a command that contains the event's text, or else of its first line.
func (t *StrictTest) lineOf(e *event.Event) int {
	command, found := t.commands[e.N], -1
	for i := command.from; i < command.to; i++ {
		if !strings.Contains(t.lines[i], firstLine(e.Text)) {
			continue
		}
		if found >= 0 {
			return command.from
		}
		found = i
	}
	return max(found, command.from)
}

func firstLine(command string) string {
	line, _, _ := strings.Cut(command, "\n")
	return strings.Trim(line, " \t;")
}

func quoted(command string) string {
	text := []rune(firstLine(command))
	if len(text) > 100 {
		text = append(text[:100], '…')
	}
	return "`" + string(text) + "`"
}
