// Package etcdctl is etcd's command line client, held to the real one (v3.6)
// line by line: texts, formats, warnings on stderr, exit codes and ETCDCTL_*
// variables. It speaks through lab/etcd/client and waits in virtual time.
package etcdctl

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
)

// Saved hears of a snapshot file that was written: a `file` event with path,
// bytes, revision, keys and hash, the id of the member it came from, and the
// file's content, which it must not change nor keep.
type Saved func(e event.FileEvent, member uint64, content []byte)

// Run runs etcdctl once and gives its exit code. It returns soon after p.Ctx is
// cancelled, with 130 and without another word, as a process that Ctrl-C kills.
func Run(p *tool.Process, dial client.Dialer, saved Saved) int {
	c := &ctl{Process: p, dial: dial, saved: saved}
	root := c.root()
	tool.Quiet(root, p)
	command, err := root.ExecuteContextC(p.Ctx)
	code := c.finish(command, err)
	c.moved(command)
	p.ReportMisuse(command, err)
	return code
}

// moved says what the real one keeps to itself: that since 3.6 another tool has
// the commands that older guides type. It is the lab's own line.
func (c *ctl) moved(command *cobra.Command) {
	if command.Name() != "snapshot" || c.Ctx.Err() != nil {
		return
	}
	for _, gone := range []string{"restore", "status"} {
		if slices.Contains(c.Args, gone) {
			fmt.Fprintf(c.Stderr, "lab: in etcd 3.6, this command is replaced by: etcdutl snapshot %s\n", gone)
		}
	}
}

// ctl is one invocation.
type ctl struct {
	*tool.Process
	dial    client.Dialer
	saved   Saved
	printer printer

	name, password string // of the user whose calls these are

	logging sync.Mutex // log lines of calls that run side by side
	caught  bool       // Ctrl-C does not end the command: it ends itself then
}

// finish turns how a command ended into an exit code and prints what the real
// one prints then.
func (c *ctl) finish(command *cobra.Command, err error) int {
	if c.caught && !wasKilled(c.Ctx) {
		return c.caughtExit(err)
	}
	if c.Ctx.Err() != nil {
		return tool.ExitSignal
	}
	if err == nil {
		return tool.ExitSuccess
	}
	if exit, ok := tool.AsExit(err); ok {
		return c.Code(exit)
	}
	fmt.Fprintln(c.Stderr, "Error:", err)
	var misuse *tool.Misuse
	if errors.As(err, &misuse) {
		usage(c.Process, misuse.Command)
		fmt.Fprintln(c.Stderr)
		return tool.ExitError
	}
	if strings.HasPrefix(err.Error(), "unknown command ") {
		fmt.Fprintf(c.Stderr, "Run '%s --help' for usage.\n", command.CommandPath())
		return tool.ExitError
	}
	usage(c.Process, command)
	fmt.Fprintln(c.Stderr)
	return tool.ExitError
}

// timeout gives a call the time that --command-timeout allows.
func (c *ctl) timeout(command *cobra.Command) (context.Context, context.CancelFunc) {
	d, _ := command.Flags().GetDuration("command-timeout")
	return context.WithTimeout(c.Ctx, d)
}

// failed ends a command whose call failed: the real client shows a server's own
// text, or the context's, or the whole status.
func failed(ctx context.Context, err error) error {
	if _, ended := tool.AsExit(err); ended || err == nil {
		return err
	}
	return &tool.Exit{Code: tool.ExitError, Err: reason(ctx, err)}
}

// refusedWith tells whether a server refused with this text.
func refusedWith(err error, text string) bool {
	var status *client.Error
	return errors.As(err, &status) && status.Desc == text
}

func reason(ctx context.Context, err error) error {
	var status *client.Error
	if !errors.As(err, &status) {
		return err
	}
	switch {
	case strings.HasPrefix(status.Desc, "etcdserver: "), strings.HasPrefix(status.Desc, "etcdclient: "):
		return errors.New(status.Desc)
	case status.Code == client.DeadlineExceeded || status.Code == client.Canceled:
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return err
}
