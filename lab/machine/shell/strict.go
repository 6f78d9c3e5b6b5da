package shell

import (
	"context"
	"errors"
	"strings"
	"time"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/event"
)

// A strict terminal reports what the status of a typed line hides: failures inside the line, and work that outlasts it.
// It runs commands like any other terminal. Whoever types the script decides what the reports mean.

// handling is what the enclosing commands do with a failure. Subshells, functions, scripts and ssh inherit it.
type handling int

const (
	unhandled handling = iota
	tested             // after !, or in the condition of if, while or until
	ignored            // before ||, or inside one of the shell's own utilities
)

// Strict makes a session emit strict events from now on.
func (s *Shell) Strict(number int) error {
	return s.with(number, func(one *session) error {
		one.strict.Store(true)
		one.screen.show(event.StrictEvent{Kind: "on"}.Flat())
		return nil
	})
}

// Strict reports whether the command is part of a test, so that it must fail unless it did all that it was asked to do.
func (p *Process) Strict() bool { return p.runner != nil && p.runner.strict() }

func (r *runner) strict() bool {
	return r.session != nil && r.session.strict.Load() && r.handling != ignored
}

// handle runs commands whose failure the script deals with.
func (r *runner) handle(how handling, run func()) {
	outer := r.handling
	r.handling = max(outer, how)
	run()
	r.handling = outer
}

// reportFailure is called after each statement. A typo is not the failure that a condition was written to detect, so it
// counts there too. A command that was killed, or whose reader has left, has not failed.
func (r *runner) reportFailure(st *syntax.Stmt) {
	if r.status == 0 || r.status == codePipe || !r.strict() || r.ctx.Err() != nil {
		return
	}
	text := r.textOf(st)
	if r.handling == unhandled || r.status == 127 || r.status == 2 && strings.HasPrefix(strings.TrimLeft(text, "! "), "lab ") {
		r.report(event.StrictEvent{Kind: "failed", Code: r.status, Subject: text})
	}
}

// Misused tells a strict terminal that the command did not understand its command line. Like any typo, that counts in
// a condition too, whatever the exit status.
func (p *Process) Misused() {
	if p.runner != nil && p.runner.traced != nil {
		p.runner.traced.misused.Store(true)
	}
	if p.Strict() {
		p.runner.report(event.StrictEvent{Kind: "misused", Subject: quoteAll(p.Args)})
	}
}

// reportTrap is called after command n. Only `exit` runs the EXIT trap of a terminal's shell, so a script that sets one
// has not finished at its last line.
func (s *session) reportTrap(n int) {
	set := s.main.traps["EXIT"] != ""
	for _, r := range s.outer {
		set = set || r.traps["EXIT"] != ""
	}
	if set && s.strict.Load() {
		s.screen.show(event.StrictEvent{Kind: "trap", Command: n}.Flat())
	}
}

// reportLimit is called after a job. A limit ends it without a failed statement.
func (r *runner) reportLimit(j *job) {
	if r.strict() && errors.As(context.Cause(j.group.ctx), new(*limitError)) {
		r.report(event.StrictEvent{Kind: "failed", Code: codeExceeded, Subject: j.text})
	}
}

// pending reports work that continues after its command, until done is called.
func (r *runner) pending(what, text string) (done func()) {
	one, id := r.session, r.session.pendings.Add(1)
	r.report(event.StrictEvent{Kind: what, Pending: id, Subject: text})
	return func() { one.screen.show(event.StrictEvent{Kind: "done", Pending: id}.Flat()) }
}

// Arm tells a strict terminal that the command has prepared a fault, which has not happened while waiting returns true.
func (p *Process) Arm(waiting func() bool) {
	if !p.Strict() {
		return
	}
	s, done := p.runner.shell, p.runner.pending("armed", quoteAll(p.Args))
	s.all.Go(func() {
		for waiting() {
			if sleep(s.ctx, 10*time.Millisecond) != nil {
				return
			}
		}
		done()
	})
}

func (r *runner) report(e event.StrictEvent) {
	e.Command = r.author.N
	r.session.screen.show(e.Flat())
}
