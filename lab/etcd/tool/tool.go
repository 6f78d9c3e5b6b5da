// Package tool holds what etcdctl and etcdutl have in common: how a process
// sees its world, how it ends, and the forms of its log lines and tables.
package tool

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"io/fs"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/machine/shell"
)

// Exit codes, as etcd's own (pkg/cobrautl).
const (
	ExitSuccess       = 0
	ExitError         = 1
	ExitBadConnection = 2
	ExitInvalidInput  = 3
	ExitBadFeature    = 4
	ExitInterrupted   = 5
	ExitBadArgs       = 128
	ExitSignal        = 130 // Ctrl-C, as a shell shows it
)

// Process is what a tool sees of its world.
type Process struct {
	Ctx            context.Context   // cancelled by Ctrl-C
	Args           []string          // without the tool's name
	Environ        []string          // NAME=VALUE, sorted
	Preset         map[string]string // what the machine put into it for everybody; may be nil
	Installed      string            // the version of the executable or image; "" for the chosen one
	Stdin          io.Reader
	Stdout, Stderr io.Writer
	Terminal       bool // they are a terminal
	Files          *files.FS
	Path           func(string) string // makes a name absolute
	Now            func() time.Time

	// Chosen is the release that the whole simulation runs. Zero means the default.
	Chosen etcdversion.Version

	// HideTyping, if set, says whether what is typed is not to be shown.
	HideTyping func(hidden bool)

	// Notices, if set, is shell.Process.Notice.
	Notices func(text string)

	// Misused, if set, is shell.Process.Misused.
	Misused func()

	// Mistaken, if set, is told of the Mistake with which the command fails.
	Mistaken func(*Mistake)

	// Exec runs another command with this one's output; env is added to the
	// environment.
	Exec func(env, args []string) (code int, err error)
}

// Of gives a shell's process in this form.
func Of(p *shell.Process) *Process {
	return &Process{
		Ctx: p.Ctx, Args: p.Args[1:], Environ: p.Environ(), Installed: p.Version,
		Stdin: p.Stdin, Stdout: p.Stdout, Stderr: p.Stderr, Terminal: p.Terminal,
		Files: p.FS, Path: func(name string) string { return absolute(p, name) }, Now: p.Now, Exec: p.Exec, HideTyping: p.HideTyping,
		Notices: p.Notice, Misused: p.Misused,
	}
}

// Notice is shell.Process.Notice.
func (p *Process) Notice(text string) {
	if p.Notices != nil {
		p.Notices(text)
	}
}

// NoticeRelease is called by commands that differ between the versions of the real tool.
func (p *Process) NoticeRelease() {
	if v := p.Release(); v.Minor != p.Simulated().Minor {
		p.Notice(fmt.Sprintf("these are the commands and output of %s: the lab does not simulate those of %s",
			p.Simulated().Series(), v.Series()))
	}
}

// NoticeHelp is called after the help of etcdctl, which has the default version's layout in every version.
func (p *Process) NoticeHelp() {
	p.NoticeRelease()
	if v := p.Simulated(); v != etcdversion.Default {
		p.Notice("the lab does not simulate the layout of the help of " + v.Series())
	}
}

// Simulated returns the release whose commands and output the tool has. Installing another binary does not change it,
// because scripts written for released labs parse the default's output there.
func (p *Process) Simulated() etcdversion.Version { return cmp.Or(p.Chosen, etcdversion.Default) }

// Release returns the version that the tool reports.
func (p *Process) Release() etcdversion.Version {
	if v, err := etcdversion.Parse(p.Installed); err == nil {
		return v
	}
	return p.Simulated()
}

// absolute is a name as the shell's directory makes it; the empty one is
// nowhere, as the real tools find.
func absolute(p *shell.Process, name string) string {
	if name == "" {
		return "/\x00"
	}
	return p.Path(name)
}

// Sleep waits in virtual time, or until Ctrl-C.
func (p *Process) Sleep(d time.Duration) error {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return nil
	case <-p.Ctx.Done():
		return p.Ctx.Err()
	}
}

// Exit ends a tool with a code; a nil Err prints nothing.
type Exit struct {
	Code int
	Err  error
}

func (e *Exit) Error() string {
	if e.Err == nil {
		return fmt.Sprintf("exit status %d", e.Code)
	}
	return e.Err.Error()
}

// Unwrap gives the reason.
func (e *Exit) Unwrap() error { return e.Err }

// Fail is an Exit with a text.
func Fail(code int, format string, args ...any) error {
	return &Exit{code, fmt.Errorf(format, args...)}
}

// Misuse marks an error of the command line, after which cobra's programs print
// a command's usage.
type Misuse struct {
	Command *cobra.Command
	Err     error
}

func (m *Misuse) Error() string { return m.Err.Error() }

// Quiet makes a fresh root print nothing of its own accord, and never to the
// process's own streams: Run's errors come back to the caller, flags that do
// not parse as *Misuse.
func Quiet(root *cobra.Command, p *Process) {
	cobra.EnablePrefixMatching = true // of any command's name; kubectl and kubeadm have it off
	root.SilenceErrors, root.SilenceUsage = true, true
	root.SetArgs(append([]string{}, p.Args...))
	root.SetIn(p.Stdin)
	root.SetOut(p.Stderr)
	root.SetErr(p.Stderr)
	root.SetFlagErrorFunc(func(c *cobra.Command, err error) error { return &Misuse{c, err} })
}

// ReportMisuse calls Misused if a command ended without understanding its command line. An unknown subcommand is such
// a case, although cobra prints the help and succeeds.
func (p *Process) ReportMisuse(command *cobra.Command, err error) {
	misused := err != nil || !command.Runnable() && command.Flags().NArg() > 0
	if exit, ok := AsExit(err); ok { // move-leader also has this status when the cluster has no leader
		misused = exit.Code == ExitBadArgs && command.Name() != "move-leader"
	}
	if misused && p.Misused != nil && p.Ctx.Err() == nil {
		p.Misused()
	}
}

// Code gives the code of an *Exit, after printing its reason; a process that
// Ctrl-C ended prints nothing.
func (p *Process) Code(exit *Exit) int {
	if p.Ctx.Err() != nil {
		return ExitSignal
	}
	if exit.Err != nil {
		fmt.Fprintln(p.Stderr, "Error:", exit.Err)
	}
	if mistake, ok := errors.AsType[*Mistake](exit); ok && p.Mistaken != nil {
		p.Mistaken(mistake)
	}
	return exit.Code
}

// AsExit finds the *Exit in an error.
func AsExit(err error) (*Exit, bool) {
	var exit *Exit
	return exit, errors.As(err, &exit)
}

// Lines prints rows as -w simple does.
func Lines(w io.Writer, rows [][]string) {
	for _, row := range rows {
		fmt.Fprintln(w, strings.Join(row, ", "))
	}
}

// Pointer is the address that a log line of a real process would show: made of
// what it stands for, so that it is the same in each run.
func Pointer(of string, at time.Time) string {
	h := fnv.New64a()
	fmt.Fprint(h, of, at.UnixNano())
	return fmt.Sprintf("0x%x", 0x1_0000_0000_00|h.Sum64()&0x3fff_ffff_fff0)
}

// Named makes an error about a file name it as the user did.
func Named(err error, name string) error {
	var path *fs.PathError
	if errors.As(err, &path) {
		return &fs.PathError{Op: path.Op, Path: name, Err: path.Err}
	}
	return err
}
