package tunnel

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
)

// This file has the faults of `lab clients`. Its exported methods may be called from any goroutine.

var errNotExposed = errors.New("this cluster has no real clients; run one with `quorumlab up`")

// trap waits for one request.
type trap struct {
	prefix   []byte      // empty for any request of the KV service, including reads
	response bool        // it catches the request after the member has handled it
	caught   chan string // receives the member's name
}

// call is a request that has reached a member.
type call struct {
	asked   *event.RequestEvent
	at      int64 // when, in microseconds
	conn    *connection
	node    *etcdproc.Node
	process *member.Member
}

// change applies a fault, with t.mu held.
func (t *Tunnel) change(apply func()) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.basePort == 0 {
		return errNotExposed
	}
	apply()
	return nil
}

// Hold waits for the next write to a key with a prefix, or without a prefix for the next read or write, and returns the
// member that received it. The request, or its response, then waits for [Tunnel.Resume].
func (t *Tunnel) Hold(ctx context.Context, prefix string, response bool) (member string, err error) {
	own := &trap{prefix: []byte(prefix), response: response, caught: make(chan string, 1)}
	if err := t.change(func() { t.traps = append(t.traps, own) }); err != nil {
		return "", err
	}
	select {
	case member = <-own.caught:
		return member, nil
	case <-ctx.Done():
		_ = t.change(func() { t.traps = slices.DeleteFunc(t.traps, func(other *trap) bool { return other == own }) })
		return "", ctx.Err()
	}
}

// Traffic returns the number of open connections, and of all requests that have reached a member.
func (t *Tunnel) Traffic() (connections, requests int, err error) {
	err = t.change(func() {
		for _, c := range t.conns {
			if !c.closed && !c.hungUp {
				connections++
			}
		}
		requests = t.requests
	})
	return connections, requests, err
}

// Pause stops all bytes between the clients and the members, on new connections too.
func (t *Tunnel) Pause() error { return t.change(func() { t.paused = true }) }

// Paused reports whether [Tunnel.Pause] is in effect.
func (t *Tunnel) Paused() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.paused
}

// Resume ends a pause, and releases the writes that are held.
func (t *Tunnel) Resume() error {
	return t.change(func() {
		t.paused = false
		close(t.released)
		t.released = make(chan struct{})
		for _, c := range t.sorted() {
			c.wake.Signal()
		}
	})
}

// Disconnect resets every connection. During a pause, the clients notice it only afterwards.
func (t *Tunnel) Disconnect() error {
	return t.change(func() {
		for _, c := range t.sorted() {
			t.resetLocked(c)
		}
	})
}

// spring blocks a call that a trap is waiting for, and reports whether it did. A nil response means that the member
// has not handled the request yet.
func (t *Tunnel) spring(ctx context.Context, c *call, request, response any) bool {
	t.mu.Lock()
	what := "response"
	if response == nil {
		what = "request"
		t.requests++
	}
	i := slices.IndexFunc(t.traps, func(candidate *trap) bool { return candidate.catches(request, response) })
	if i < 0 {
		t.mu.Unlock()
		return false
	}
	t.traps[i].caught <- c.node.Name()
	t.traps = slices.Delete(t.traps, i, i+1)
	released := t.released
	t.mu.Unlock()
	if t.tellHeld {
		t.follow(ctx, c, what, released)
	}
	<-released
	return true
}

// follow emits held events until a call is released, or its client can no longer get a response. The call's reply event
// cannot tell that: it precedes the hold of a response, and follows the release of a request.
func (t *Tunnel) follow(ctx context.Context, c *call, what string, released <-chan struct{}) {
	e := event.HeldEvent{
		ID: c.asked.ID, State: "waiting", Part: what,
		Member: c.asked.Member, Method: c.asked.Method, Key: c.asked.Key, At: c.at,
	}
	t.env.Emit(e.Flat())
	select {
	case <-released:
	case <-ctx.Done():
	}
	t.mu.Lock()
	reset := c.conn.closed && !c.conn.hungUp
	t.mu.Unlock()
	err := ctx.Err()
	if reset || t.env.Etcd.Process(c.node) != c.process {
		err = io.EOF
	}
	if e.State = "released"; err != nil {
		failure := client.ReplyEvent(c.asked, nil, err)
		e.State, e.Error, e.Cause = "lost", failure.Error, failure.Cause
	}
	t.env.Emit(e.Flat())
}

func (t *trap) catches(request, response any) bool {
	if t.response != (response != nil) {
		return false
	}
	switch request.(type) {
	case *api.RangeRequest, *api.PutRequest, *api.DeleteRangeRequest, *api.TxnRequest:
		return len(t.prefix) == 0 || writes(request, response, t.prefix)
	}
	return false
}

// writes reports whether a request puts, or may delete, a key with a prefix. Of a transaction that has a response, only
// the branch that was taken counts.
func writes(request, response any, prefix []byte) bool {
	switch r := request.(type) {
	case *api.PutRequest:
		return r != nil && bytes.HasPrefix(r.Key, prefix)
	case *api.DeleteRangeRequest:
		return r != nil && (bytes.HasPrefix(r.Key, prefix) || bytes.Compare(r.Key, prefix) < 0 &&
			(string(r.RangeEnd) == "\x00" || bytes.Compare(prefix, r.RangeEnd) < 0))
	case *api.TxnRequest:
		if r == nil {
			return false
		}
		ops := slices.Concat(r.Success, r.Failure)
		if result, ok := response.(*api.TxnResponse); ok && result.Succeeded {
			ops = r.Success
		} else if ok {
			ops = r.Failure
		}
		return slices.ContainsFunc(ops, func(op *api.RequestOp) bool {
			return writes(op.Put, nil, prefix) || writes(op.DeleteRange, nil, prefix) || writes(op.Txn, nil, prefix)
		})
	}
	return false
}
