package console

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/mattn/go-isatty"
)

const (
	// statusAfter is how long a command must be silent before its status appears.
	statusAfter = 500 * time.Millisecond
	statusEvery = 100 * time.Millisecond
)

// Status is a line of progress below the output of a command. It is safe for concurrent use.
type Status struct {
	terminal io.Writer // nil if nothing is shown

	mu      sync.Mutex
	line    string
	next    time.Time // the line does not change before this
	midLine bool      // the output does not end in a newline, so the status would overwrite it
}

// NewStatus returns a status that is shown only if standard error is a terminal.
func NewStatus() *Status {
	s := &Status{next: time.Now().Add(statusAfter)}
	if isatty.IsTerminal(os.Stderr.Fd()) {
		s.terminal = os.Stderr
	}
	return s
}

// Show replaces the line, at most ten times a second.
func (s *Status) Show(format string, args ...any) {
	if s.terminal == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := time.Now(); !s.midLine && now.After(s.next) {
		s.line, s.next = fmt.Sprintf("%-*s", len(s.line), fmt.Sprintf(format, args...)), now.Add(statusEvery)
		fmt.Fprint(s.terminal, "\r"+s.line)
	}
}

// Count returns a function that counts one more of a total as done, and shows both numbers in a format.
func (s *Status) Count(format string, total int) func() {
	var mu sync.Mutex
	done := 0
	return func() {
		mu.Lock()
		defer mu.Unlock()
		done++
		s.Show(format, done, total)
	}
}

// Erase removes the line. Call it when the work has ended, or when the user has typed a line.
func (s *Status) Erase() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.erase()
	s.midLine = false
}

func (s *Status) erase() {
	if s.line != "" {
		fmt.Fprintf(s.terminal, "\r%s\r", strings.Repeat(" ", len(s.line)+len("^C")))
	}
	s.line, s.next = "", time.Now().Add(statusAfter)
}

// Above returns a writer that erases the line before it writes to out.
func (s *Status) Above(out io.Writer) io.Writer {
	if s.terminal == nil {
		return out
	}
	return aboveStatus{s, out}
}

type aboveStatus struct {
	status *Status
	out    io.Writer
}

func (w aboveStatus) Write(text []byte) (int, error) {
	s := w.status
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(text) > 0 {
		s.erase()
		s.midLine = text[len(text)-1] != '\n'
	}
	return w.out.Write(text)
}
