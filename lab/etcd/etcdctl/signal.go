package etcdctl

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/tool"
)

// farewell bounds what a command does after Ctrl-C.
const farewell = 5 * time.Second

// catch makes Ctrl-C the command's own matter: it is told by the process's
// context, and has farewell to end. The context that it gives lasts as long.
func (c *ctl) catch() (last context.Context, done func()) {
	c.caught = true
	last, cancel := context.WithCancel(context.WithoutCancel(c.Ctx))
	stop := context.AfterFunc(c.Ctx, func() { time.AfterFunc(farewell, cancel) })
	return last, func() {
		stop()
		cancel()
	}
}

// signalOf returns the signal that another process has sent, such as "TERM", or "" if there was none.
func signalOf(process context.Context) string {
	var by interface{ Signal() string }
	if errors.As(context.Cause(process), &by) {
		return by.Signal()
	}
	return ""
}

// wasKilled reports whether a signal that etcdctl does not catch has ended the process.
func wasKilled(process context.Context) bool {
	return slices.Contains([]string{"KILL", "HUP", "QUIT"}, signalOf(process))
}

// killableClient does not unlock or resign once its process is killed, so the key stays until its lease expires.
type killableClient struct {
	client.Client
	process context.Context
}

func (k killableClient) DeleteRange(ctx context.Context, r *api.DeleteRangeRequest) (*api.DeleteRangeResponse, error) {
	if wasKilled(k.process) {
		return nil, context.Canceled
	}
	return k.Client.DeleteRange(ctx, r)
}

func (k killableClient) Txn(ctx context.Context, r *api.TxnRequest) (*api.TxnResponse, error) {
	if wasKilled(k.process) {
		return nil, context.Canceled
	}
	return k.Client.Txn(ctx, r)
}

// caughtReason is why a command ended that catches signals, of which every one
// cancels what it does.
func (c *ctl) caughtReason(err error) error {
	if c.Ctx.Err() != nil {
		return context.Canceled
	}
	return reason(c.Ctx, err)
}

// caughtExit is the exit code of a command that catches Ctrl-C.
func (c *ctl) caughtExit(err error) int {
	if err == nil {
		return tool.ExitSuccess
	}
	exit, ok := tool.AsExit(err)
	if !ok {
		exit = &tool.Exit{Code: tool.ExitError, Err: err}
	}
	if exit.Err != nil {
		fmt.Fprintln(c.Stderr, "Error:", exit.Err)
	}
	return exit.Code
}
