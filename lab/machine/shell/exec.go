package shell

import (
	"cmp"
	"fmt"
	"strings"

	"quorumlab/lab/disk/files"
)

// Exec runs another command from within one, as a child process: with the
// environment and the streams of this one, but for what env adds (NAME=VALUE).
// It gives the exit code. The error says why the command cannot be started, in
// Go's words, since those who call it stand for programs in Go.
func (p *Process) Exec(env, args []string) (code int, err error) { return p.exec(env, args, false) }

// Inside runs a command in a container, with an environment of its own; stdin has it read what this
// one does.
func (p *Process) Inside(env, args []string, stdin bool) (code int, err error) {
	outside := *p
	inner, err := p.runner.fork()
	if err != nil {
		return 0, err
	}
	defer inner.exited()
	for _, one := range p.Environ() {
		if name, _, _ := strings.Cut(one, "="); name != "PATH" && name != "HOME" && name != "PWD" {
			inner.variables.drop(name)
		}
	}
	inner.container = cmp.Or(inner.container, &Container{})
	outside.runner = inner
	return outside.exec(env, args, stdin)
}

// Attach runs another command that also reads what this one does: an editor at the terminal,
// or with the lines of a script.
func (p *Process) Attach(args []string) (code int, err error) { return p.exec(nil, args, true) }

func (p *Process) exec(env, args []string, attached bool) (code int, err error) {
	if err := p.startable(args[0]); err != nil {
		return 0, err
	}
	child, err := p.runner.fork()
	if err != nil {
		return 0, err
	}
	defer child.exited()
	if err := child.exportAll(env); err != nil {
		child.group.cancel(err)
		return 0, err
	}
	if !attached {
		child.fds[0] = stream{r: empty{}}
	}
	child.fds[1].w, child.fds[2].w = p.Stdout, p.Stderr
	child.executeCommand(args)
	return child.status & 0xff, nil
}

// startable tells whether a command can be found.
func (p *Process) startable(name string) error {
	if p.runner.shell.Provides(name) || p.runner.inImage(name) {
		return nil
	}
	if strings.Contains(name, "/") {
		if _, err := p.FS.Stat(p.Path(name)); err != nil {
			return fmt.Errorf("fork/exec %s: %s", name, strings.ToLower(files.Reason(err)))
		}
		return nil
	}
	if p.runner.kind(name) == "" {
		return fmt.Errorf("exec: %q: executable file not found in $PATH", name)
	}
	return nil
}

// Edit opens a file in the editor that the given variable or EDITOR names, or else in vi. It returns the exit code.
func (p *Process) Edit(file, variable string) int {
	code, err := p.Attach(append(strings.Fields(cmp.Or(p.Getenv(variable), p.Getenv("EDITOR"), "vi")), file))
	if err != nil {
		return p.Fail("%v", err)
	}
	return code
}
