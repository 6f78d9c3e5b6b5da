package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"

	"github.com/mattn/go-isatty"
	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/saved"
	"quorumlab/server/engine"
	"quorumlab/server/operate"
	"quorumlab/server/operate/up"
)

// upRun is a session of `quorumlab up` whose cluster is ready.
type upRun struct {
	*upOptions
	cmd      *cobra.Command
	errs     io.Writer
	session  *up.Session
	terminal *up.Terminal
	lines    io.Reader           // of the script; nil if there is none
	test     *operate.StrictTest // nil without a script, or with --strict=false
	env      []string
	warnings warnings

	interactive bool // there is no command, and a person types at a terminal
}

// supervise runs the cluster, the script and the command or the terminal, until the session is over.
func (r *upRun) supervise() error {
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer signal.Stop(signals)
	if r.cmd.Context().Err() != nil { // interrupted while the cluster was starting
		return console.ExitStatus(128 + syscall.SIGINT)
	}
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	cluster, script := make(chan error, 1), make(chan struct{})
	go func() {
		defer stop()
		cluster <- r.session.Run(ctx)
	}()
	go func() {
		defer close(script)
		r.runScript(ctx)
	}()

	var err error
	if r.exercise != "" {
		err = r.runAttempt(ctx, signals)
	} else if len(r.command) > 0 {
		err = r.runCommand(ctx, signals)
	} else {
		r.runTerminal(ctx, signals, script)
	}
	stop()
	<-script
	failed := <-cluster
	if crash, ok := errors.AsType[*engine.Crash](failed); ok {
		return fmt.Errorf("the simulation crashed:\n%s", crash.Text)
	} else if failed != nil {
		return failed
	}
	return r.result(err)
}

// runScript runs the script as a test. With --strict=false, it only notes what fails.
func (r *upRun) runScript(ctx context.Context) {
	if r.lines == nil {
		return
	}
	if r.test != nil {
		r.terminal.Test(ctx, r.session, r.lines, r.test)
		return
	}
	err := r.terminal.Script(ctx, r.session, r.lines, func(line, status int) {
		r.note(fmt.Sprintf("%s: line %d exited with status %d", r.script, line, status))
	})
	if err != nil {
		r.note(r.script + ": " + strings.Replace(err.Error(), context.Canceled.Error(), "the session ended first", 1))
	}
}

// child returns the command, with the cluster's address in its environment.
func (r *upRun) child(ctx context.Context) *exec.Cmd {
	child := exec.CommandContext(ctx, r.command[0], r.command[1:]...)
	child.Stdout, child.Stderr = r.cmd.OutOrStdout(), r.errs
	for _, variable := range os.Environ() {
		// These would be meant for another cluster, and an inherited certificate would turn TLS on.
		name, _, _ := strings.Cut(variable, "=")
		if name != "ETCDCTL_CACERT" && name != "ETCDCTL_CERT" && name != "ETCDCTL_KEY" {
			child.Env = append(child.Env, variable)
		}
	}
	child.Env = append(child.Env, r.env...)
	return child
}

// runCommand passes the first signal on, so that the command can clean up while the cluster still runs.
func (r *upRun) runCommand(ctx context.Context, signals <-chan os.Signal) error {
	child := r.child(ctx)
	child.Stdin = r.cmd.InOrStdin()
	// A strict run may have to stop the command, with everything that it has started. At a terminal, the command must
	// remain in the foreground.
	if r.test != nil && !isatty.IsTerminal(os.Stdin.Fd()) {
		killTreeOnCancel(child)
	}
	if err := child.Start(); err != nil {
		return err
	}
	exited := make(chan error, 1)
	go func() { exited <- child.Wait() }()
	for signaled := false; ; signaled = true {
		select {
		case err := <-exited:
			return statusOf(err)
		case <-r.test.Failed():
			stopCommand(child, exited, signals)
			return nil // its status is only a consequence
		case received := <-signals:
			if received == os.Interrupt && !signaled && isatty.IsTerminal(os.Stdin.Fd()) {
				continue // the terminal has sent it to the command too
			}
			if signaled || signalTree(child, received) != nil {
				_ = child.Cancel() // it may have exited already
			}
		}
	}
}

// statusOf reports a command's end as a shell does.
func statusOf(err error) error {
	exit, ok := errors.AsType[*exec.ExitError](err)
	if !ok {
		return err
	}
	if status, ok := exit.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return console.ExitStatus(128 + int(status.Signal()))
	}
	return console.ExitStatus(exit.ExitCode())
}

// runTerminal types standard input into the shell after the script. The end of a pipe or file does not end the
// session, so that up can run in the background.
func (r *upRun) runTerminal(ctx context.Context, signals <-chan os.Signal, script <-chan struct{}) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	defer r.terminal.Release()
	go func() {
		if <-script; ctx.Err() != nil || r.test.Err() != nil {
			return
		}
		var err error
		if r.interactive {
			defer stop()
			fmt.Fprintln(r.errs, "Type `lab help` for the faults. Ctrl+D stops the cluster.")
			err = r.terminal.Interact(ctx, r.session, os.Stdin)
		} else {
			err = r.terminal.Script(ctx, r.session, saved.NewTextReader(r.cmd.InOrStdin()), func(line, status int) {
				r.warn(up.WarnFailedCommand, fmt.Sprintf("standard input: line %d exited with status %d", line, status))
			})
		}
		if err != nil && ctx.Err() == nil {
			r.warn(up.WarnIgnoredInput, "standard input: "+err.Error())
		}
	}()
	for {
		select {
		case <-ctx.Done():
			return
		case <-r.test.Failed():
			return
		case received := <-signals:
			if received != os.Interrupt || !r.terminal.Interrupt(r.session) {
				return
			}
		}
	}
}
