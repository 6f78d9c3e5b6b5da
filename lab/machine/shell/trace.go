package shell

import (
	"context"
	"io"
	"strings"
	"sync"
	"sync/atomic"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/shellparse"
)

// maxTracedBytes is how much of a failed command's output is reported.
const maxTracedBytes = 8 << 10

// trace finds the failed commands of a script for its author. Unlike a strict terminal, it changes no command's result.
type trace struct {
	script  string
	ctx     context.Context
	stopped atomic.Bool // the statement during which ctx ended has been reported

	mu      sync.Mutex
	report  func(event.ScriptEvent) // nil once the script has ended
	output  []byte                  // the end of both streams
	written int
}

// tracedStatement is a running statement. Subshells, functions, scripts and ssh inherit it.
type tracedStatement struct {
	*trace
	line    int // in the traced script, of this statement or the one that led to it
	from    int // how much had been written when it began
	misused atomic.Bool

	background bool
}

// RunTraced is Run, and also reports a script event for each failure that the script does not handle. A command inside
// ssh or another script is reported before the command that ran it, with the same line.
func (s *Shell) RunTraced(ctx context.Context, script string, stdio Stdio, report func(event.ScriptEvent)) int {
	t := &trace{script: script, ctx: ctx, report: report}
	stdio.Out, stdio.Err = io.MultiWriter(orDiscard(stdio.Out), t), io.MultiWriter(orDiscard(stdio.Err), t)
	code := s.run(ctx, script, stdio, &tracedStatement{trace: t, line: 1})
	t.mu.Lock()
	defer t.mu.Unlock()
	t.report = nil
	return code
}

func (t *trace) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.output, t.written = append(t.output, p...), t.written+len(p)
	t.output = t.output[max(0, len(t.output)-maxTracedBytes):]
	return len(p), nil
}

// traceStatement is called before a statement of a traced script, and its result afterwards.
func (r *runner) traceStatement(st *syntax.Stmt) (ended func()) {
	outer := r.traced
	outer.mu.Lock()
	t := &tracedStatement{trace: outer.trace, line: outer.line, from: outer.written}
	outer.mu.Unlock()
	t.background = outer.background || st.Background
	if r.source == t.script {
		t.line = int(st.Pos().Line())
	}
	r.traced = t
	return func() {
		r.traced = outer
		if t.ctx.Err() != nil && !t.stopped.Swap(true) {
			t.fail("stopped", r.textOf(st), r.status)
		}
		_, list := st.Cmd.(*syntax.BinaryCmd)
		_, subshell := st.Cmd.(*syntax.Subshell)
		if list || subshell || !judged(st.Cmd) || r.handling == ignored || r.ctx.Err() != nil {
			return
		}
		// A condition may be testing whether a program is installed, so there 127 is not proof of a typo.
		switch text := r.textOf(st); {
		case t.misused.Load(), r.status == 127 && r.handling == unhandled, r.status == 2 && strings.HasPrefix(text, "lab "):
			t.fail("misused", text, r.status)
		case t.background: // such as a client that keeps writing during the fault
		case r.tolerate > 0 && r.status == 1 && isTest(text): // before &&
		case r.status == 127 || r.status != 0 && r.status != codePipe && r.handling == unhandled:
			t.fail("failed", text, r.status)
		}
	}
}

func isTest(command string) bool {
	name, _, _ := strings.Cut(command, " ")
	return name == "[" || name == "[[" || name == "test" || name == "grep"
}

func (t *tracedStatement) failToParse() {
	_, err := shellparse.Parse(t.script)
	if invalid, ok := err.(syntax.ParseError); ok {
		t.line = int(invalid.Pos.Line())
	}
	t.fail("misused", "", 2)
}

func (t *tracedStatement) fail(state, command string, code int) {
	t.mu.Lock()
	report, output := t.report, string(t.output[max(0, len(t.output)-(t.written-t.from)):])
	t.mu.Unlock()
	if report != nil {
		command, _, _ = strings.Cut(command, "\n")
		report(event.ScriptEvent{
			Failure: state, Script: t.script, Line: t.line, Command: strings.TrimRight(command, "; "),
			Code: code, Output: strings.ToValidUTF8(output, ""),
		})
	}
}
