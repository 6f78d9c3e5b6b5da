package shell

import (
	"fmt"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/disk/files"
)

// firstFile is the descriptor that bash gives to the first <( ) of a command.
const firstFile = 63

// processSubstitution gives <( ) a file with what the command printed, and >( )
// one that the command reads when the one who writes it has ended.
func (r *runner) processSubstitution(ps *syntax.ProcSubst) (string, error) {
	fsys := r.files
	name := ""
	for fd := firstFile; ; fd-- {
		name = fmt.Sprintf("/dev/fd/%d", fd)
		if fd < 10 {
			return "", fmt.Errorf("more than %d process substitutions at once", firstFile-10)
		}
		if file, err := fsys.CreateNew(name, 0o600); err == nil {
			_ = file.Close()
			break
		}
	}
	remove := func() { _ = fsys.Remove(name) }
	if ps.Op == syntax.CmdOut {
		r.after = append(r.after, func() {
			if file, err := fsys.Open(name); err == nil {
				r.inside2(ps, stream{r: file}, r.fds[1])
				_ = file.Close()
			}
			remove()
		})
		return name, nil
	}
	r.after = append(r.after, remove)
	file, err := fsys.Create(name, 0o600)
	if err != nil {
		return "", err
	}
	defer file.Close()
	r.inside2(ps, r.fds[0], stream{w: file})
	if err := file.Lost(); err != nil {
		return "", fmt.Errorf("%s: %s", name, files.Reason(err))
	}
	return name, nil
}

// inside2 runs the command of a process substitution between two streams.
func (r *runner) inside2(ps *syntax.ProcSubst, in, out stream) {
	status := r.status
	r.subshell(func(child *runner) {
		child.fds[0], child.fds[1] = in, out
		child.statements(ps.Stmts)
	})
	r.status = status
}

// afterwards does what waited for the end of a command.
func (r *runner) afterwards(done int) {
	for len(r.after) > done {
		last := len(r.after) - 1
		do := r.after[last]
		r.after = r.after[:last]
		do()
	}
}

// connected is a redirection from <( ) or to >( ): both commands run at once.
func (r *runner) connected(fd int, one *syntax.Redirect) (done func() error, ok bool) {
	if one.Word == nil || len(one.Word.Parts) != 1 {
		return nil, false
	}
	ps, isSubstitution := one.Word.Parts[0].(*syntax.ProcSubst)
	reads := one.Op == syntax.RdrIn
	if !isSubstitution || reads != (ps.Op == syntax.CmdIn) {
		return nil, false
	}
	child, err := r.fork()
	if err != nil {
		return func() error { return nil }, true
	}
	g := newGroup(r.shell, r.shell.ctx)
	if r.ctx.Err() != nil {
		g.end()
	}
	between := newPipe(g.ctx)
	counted := child.group
	child.group, child.ctx = g, g.ctx
	if reads {
		child.fds[1] = stream{w: between}
		r.fds[fd] = stream{r: between}
	} else {
		child.fds[0] = stream{r: between}
		r.fds[fd] = stream{w: between}
		if one.Op == syntax.RdrAll || one.Op == syntax.AppAll {
			r.fds[2] = r.fds[fd]
		}
	}
	finished := make(chan struct{})
	r.shell.all.Go(func() {
		child.statements(ps.Stmts)
		child.leave()
		if reads {
			between.closeWrite()
		} else {
			between.closeRead()
		}
		child.variables.free()
		counted.exited()
		close(finished)
	})
	return func() error {
		if reads {
			between.closeRead()
			g.end()
		} else {
			between.closeWrite()
		}
		select {
		case <-finished:
		case <-r.ctx.Done():
		}
		g.end()
		return nil
	}, true
}

// flush ends what `exec > >(...)` began: the reader gets its end.
func (r *runner) flush() {
	for _, done := range r.held {
		_ = done()
	}
	r.held = nil
}

// scriptName is what BASH_SOURCE tells: the file that runs.
func (r *runner) scriptName() string {
	if strings.Contains(r.name, "/") || r.name != "sh" {
		return r.name
	}
	return ""
}
