package tunnel

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"quorumlab/lab/api"
	"quorumlab/lab/internal/etcdproc"
)

// This file has the faults of `lab clients`. Its exported methods may be called from any goroutine.

var errNotExposed = errors.New("this cluster has no real clients; run one with `quorumlab up`")

// trap waits for one request.
type trap struct {
	prefix   []byte      // empty for any request of the KV service, including reads
	response bool        // it catches the request after the member has handled it
	caught   chan string // receives the member's name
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

// Pause stops all bytes between the clients and the members, on new connections too.
func (t *Tunnel) Pause() error { return t.change(func() { t.paused = true }) }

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
func (t *Tunnel) spring(node *etcdproc.Node, request, response any) bool {
	t.mu.Lock()
	i := slices.IndexFunc(t.traps, func(candidate *trap) bool { return candidate.catches(request, response) })
	if i < 0 {
		t.mu.Unlock()
		return false
	}
	t.traps[i].caught <- node.Name()
	t.traps = slices.Delete(t.traps, i, i+1)
	released := t.released
	t.mu.Unlock()
	<-released
	return true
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
