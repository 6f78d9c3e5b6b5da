package shell

import (
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
)

// Author is who asked for a command. Subshells, scripts, background jobs, ssh and the services that a command starts
// inherit it. It is zero for a setup script.
type Author struct {
	Session, N int    // the terminal and the number of the command event, if the line was typed and is no service
	Line       string // what the learner typed or clicked
	Unit       string // the systemd unit, for a service's command
	Command    string // the part of Line that led here, if known
	Lab        bool   // the lab acted by itself, to verify the learner's work
}

// Through returns the author of the commands of a service that a has started.
func (a Author) Through(unit string) Author {
	return Author{Line: a.Line, Command: a.Command, Unit: unit}
}

// Author returns who asked for the command.
func (p *Process) Author() Author {
	if p.runner == nil {
		return Author{}
	}
	return p.runner.author
}

// Changed records a change that the command makes on its host.
func (p *Process) Changed(what event.Changed, key string) {
	if p.runner != nil && p.runner.shell.config.Changed != nil {
		p.runner.shell.config.Changed(p.runner.author, p.Host, what, key)
	}
}

// Signaling records that the command is about to signal a process on its host.
func (p *Process) Signaling(pid int, signal string) {
	if p.runner != nil && p.runner.shell.config.Signaling != nil {
		p.runner.shell.config.Signaling(p.runner.author, p.Host, pid, signal)
	}
}

// narrowAuthor makes a simple command the author's Command, but only if the learner typed it on this line. Those inside
// scripts and tools thus keep the command that started them.
func (r *runner) narrowAuthor(st *syntax.Stmt) {
	_, simple := st.Cmd.(*syntax.CallExpr)
	_, declaration := st.Cmd.(*syntax.DeclClause)
	if !simple && !declaration || r.author.N == 0 {
		return
	}
	text, _, _ := strings.Cut(r.textOf(st), "\n")
	text = strings.TrimRight(text, ";&\\ ")
	outer := strings.TrimRight(r.author.Command, `'"`)
	wrapped := strings.HasSuffix(outer, text) && !strings.ContainsAny(outer, ";&") // `ssh HOST` says where it ran
	if !wrapped && strings.Contains(r.author.Line, text) {
		r.author.Command = text
	}
}

// authored returns a view of a filesystem whose modifications are recorded as the running command's.
func (r *runner) authored(fsys *files.FS) *files.FS {
	editing := r.shell.config.Editing
	if editing == nil {
		return fsys
	}
	observer := func(path string, owner bool) func() { return editing(r.author, path, owner) }
	if altering := r.shell.config.Altering; altering != nil {
		return fsys.ObservedFully(observer, func(path string) func() { return altering(r.author, path) })
	}
	return fsys.Observed(observer)
}
