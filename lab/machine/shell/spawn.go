package shell

import (
	"cmp"
	"context"
	"io"
	"strings"
)

// Invocation is a command that a supervisor, such as systemd, starts without a login or a terminal.
type Invocation struct {
	Host, User, Dir string
	Args            []string
	Environ         []string // NAME=VALUE, in addition to HOME, PATH and the like
	Container       *Container
	Stdout, Stderr  io.Writer
	Unit            string // the systemd unit that it belongs to, if any
	By              Author // who started the unit
}

// Spawn runs a command and returns its exit code. Cancelling ctx terminates the command and any background jobs that
// it started, even after Spawn has returned. Use Signalled as the cause to choose the signal.
func (s *Shell) Spawn(ctx context.Context, in Invocation) int {
	g := newGroup(s, ctx)
	defer g.end()
	r := newRunner(s, nil, in.Host, g)
	r.fds[0].r, r.fds[1].w, r.fds[2].w = empty{}, in.Stdout, in.Stderr
	r.log = in.Stderr
	if err := r.enterContainer(in.Container); err != nil {
		r.errorf("%v", err)
		return 128
	}
	r.supervised, r.author = in.Container == nil, in.By.Through(cmp.Or(in.Unit, in.By.Unit))
	r.user, r.dir = cmp.Or(in.User, root), cmp.Or(in.Dir, "/")
	if err := r.exportAll(append([]string{"USER=" + r.user, "LOGNAME=" + r.user}, in.Environ...)); err != nil {
		r.errorf("%v", err)
		return 126
	}
	if r.step() {
		r.executeCommand(in.Args)
	}
	r.leave()
	for _, job := range r.jobs.all() {
		context.AfterFunc(ctx, func() { job.group.cancel(context.Cause(ctx)) })
	}
	return g.verdict(r, in.Stderr)
}

// exportAll sets environment variables, given as NAME=VALUE.
func (r *runner) exportAll(environ []string) error {
	for _, one := range environ {
		name, value, _ := strings.Cut(one, "=")
		v := text(value)
		v.Exported = true
		if err := r.variables.put(name, v); err != nil {
			return err
		}
	}
	return nil
}

// Signalled returns the cancellation cause for a signal, such as "TERM".
func Signalled(signal string) error { return &killedBy{signal} }

// SignalOf returns the name of the signal that cancelled ctx, or "".
func SignalOf(ctx context.Context) string { return endedBy(context.Cause(ctx)) }
