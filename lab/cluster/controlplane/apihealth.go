package controlplane

import (
	"context"
	"sync/atomic"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/event"
)

// heard is a client of etcd that remembers when it last had an answer.
type heard struct {
	client.Client
	last atomic.Int64 // UnixNano
}

func (h *heard) note(ctx context.Context, err error) {
	if err == nil && client.DirectFrom(ctx) == nil {
		h.last.Store(time.Now().UnixNano())
	}
}

// Range implements client.Client.
func (h *heard) Range(ctx context.Context, r *api.RangeRequest) (*api.RangeResponse, error) {
	resp, err := h.Client.Range(ctx, r)
	h.note(ctx, err)
	return resp, err
}

// Txn implements client.Client.
func (h *heard) Txn(ctx context.Context, r *api.TxnRequest) (*api.TxnResponse, error) {
	resp, err := h.Client.Txn(ctx, r)
	h.note(ctx, err)
	return resp, err
}

// healthEvery is how old the last answer may be before the server asks again.
const healthEvery = 2 * time.Second

// tellHealth tells whether the API server can do what it is asked, when that changes, until ctx
// ends. Others' requests show it most of the time.
func (a *apiServer) tellHealth(ctx context.Context, etcd *heard) {
	up := false
	tell := func(now bool) {
		if now == up {
			return
		}
		up = now
		state := "down"
		if up {
			state = "up"
		}
		a.node.rt.Emit(event.APIEvent{Machine: a.node.Name(), State: state}.Flat())
	}
	defer tell(false)
	for ctx.Err() == nil {
		tell(time.Since(time.Unix(0, etcd.last.Load())) < healthEvery || a.server.Ready(ctx) == nil)
		lab.Sleep(ctx, healthEvery)
	}
}

// markedDownAfter is how long HAProxy 2.6 keeps forwarding to an API server whose etcd does not respond: three checks
// must fail, they are two seconds apart, and each takes two seconds.
const markedDownAfter = 10 * time.Second

// failsOnlyRecently reports whether a server that fails its health check would not be marked as down yet.
func (a *apiServer) failsOnlyRecently(path string, now time.Time) bool {
	for _, etcd := range a.stores {
		if now.Sub(time.Unix(0, etcd.last.Load())) >= markedDownAfter {
			return false
		}
	}
	return path != "/readyz" || a.server.Informed() == nil
}
