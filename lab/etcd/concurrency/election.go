package concurrency

import (
	"context"
	"errors"

	"quorumlab/lab/etcd/api"
)

// Election is an office that whoever shares its name runs for.
type Election struct {
	s      *Session
	prefix string
	key    string
	rev    int64 // at which key was created
	header api.Header
}

// How an election can be without an answer.
var (
	ErrNotLeader = errors.New("election: not leader")
	ErrNoLeader  = errors.New("election: no leader")
)

// NewElection makes an election of a name for a session.
func NewElection(s *Session, name string) *Election {
	return &Election{s: s, prefix: name + "/", key: s.key(name + "/")}
}

// ResumeElection makes one of what is known of somebody who was elected.
func ResumeElection(s *Session, name, key string, rev int64) *Election {
	return &Election{s: s, prefix: name + "/", key: key, rev: rev}
}

// Key is the session's own key.
func (e *Election) Key() string { return e.key }

// Rev is the revision at which Key was created.
func (e *Election) Rev() int64 { return e.rev }

// Header is that of the last answer about the office.
func (e *Election) Header() api.Header { return e.header }

// Campaign waits until the session is elected, with a value that all can see. If
// ctx ends first it resigns, for which cleanup may take its time.
func (e *Election) Campaign(ctx, cleanup context.Context, value string) error {
	resp, err := e.s.Client.Txn(ctx, &api.TxnRequest{
		Compare: []*api.Compare{created(e.key, 0)},
		Success: []*api.RequestOp{put(e.key, value, e.s.Lease)},
		Failure: []*api.RequestOp{get(e.key)},
	})
	if err != nil {
		return err
	}
	e.rev = resp.Header.Revision
	if !resp.Succeeded { // it runs already, or the answer to an earlier attempt was lost
		old := resp.Responses[0].Range.Kvs[0]
		e.rev = old.CreateRevision
		if string(old.Value) != value {
			if err := e.Proclaim(ctx, value); err != nil {
				_ = e.Resign(ctx) // the lease ends anyway
				return err
			}
		}
	}
	if err := waitDeletes(ctx, e.s.Client, e.prefix, e.rev-1); err != nil {
		if ctx.Err() != nil {
			_ = e.Resign(cleanup) // the lease ends anyway
		}
		return err
	}
	e.header = resp.Header
	return nil
}

// Proclaim changes the value of whoever is elected.
func (e *Election) Proclaim(ctx context.Context, value string) error {
	resp, err := e.whileMine(ctx, put(e.key, value, e.s.Lease))
	if err == nil && !resp.Succeeded {
		err = ErrNotLeader
	}
	return err
}

// Resign gives the office up, if it is held.
func (e *Election) Resign(ctx context.Context) error {
	_, err := e.whileMine(ctx, &api.RequestOp{DeleteRange: &api.DeleteRangeRequest{Key: []byte(e.key)}})
	return err
}

// whileMine does something if the key is still the one that was made.
func (e *Election) whileMine(ctx context.Context, op *api.RequestOp) (*api.TxnResponse, error) {
	resp, err := e.s.Client.Txn(ctx, &api.TxnRequest{Compare: []*api.Compare{created(e.key, e.rev)}, Success: []*api.RequestOp{op}})
	if err == nil {
		e.header = resp.Header
	}
	return resp, err
}

// Leader tells who is elected: ErrNoLeader if nobody is.
func (e *Election) Leader(ctx context.Context) (*api.RangeResponse, error) {
	resp, err := e.oldest(ctx)
	if err == nil && len(resp.Kvs) == 0 {
		err = ErrNoLeader
	}
	return resp, err
}

func (e *Election) oldest(ctx context.Context) (*api.RangeResponse, error) {
	from, end := below(e.prefix)
	return e.s.Client.Range(ctx, &api.RangeRequest{
		Key: from, RangeEnd: end, Limit: 1, SortTarget: api.SortByCreate, SortOrder: api.SortAscend,
	})
}

// Observe tells who is elected, and each who is after that, and what they
// proclaim, until ctx ends or it cannot go on.
func (e *Election) Observe(ctx context.Context, each func(*api.RangeResponse)) error {
	for {
		resp, err := e.leader(ctx)
		if err != nil {
			return err
		}
		each(resp)
		if err := e.reign(ctx, resp, each); err != nil {
			return err
		}
	}
}

// leader waits for somebody who is elected.
func (e *Election) leader(ctx context.Context) (*api.RangeResponse, error) {
	resp, err := e.oldest(ctx)
	if err != nil || len(resp.Kvs) > 0 {
		return resp, err
	}
	from, end := below(e.prefix)
	request := &api.WatchCreateRequest{Key: from, RangeEnd: end, StartRevision: resp.Header.Revision}
	err = e.s.Client.Watch(ctx, request, func(w *api.WatchResponse) error {
		for _, ev := range w.Events {
			if ev.Type == api.EventPut {
				resp = &api.RangeResponse{Header: w.Header, Kvs: []*api.KeyValue{ev.Kv}}
				resp.Header.Revision = ev.Kv.ModRevision
				return errStop
			}
		}
		return nil
	})
	switch err {
	case errStop:
		return resp, nil
	case nil:
		err = errWatchEnded
	}
	return nil, err
}

// reign tells what the one who is elected proclaims, until the key is deleted.
func (e *Election) reign(ctx context.Context, elected *api.RangeResponse, each func(*api.RangeResponse)) error {
	return watchUntilDeleted(ctx, e.s.Client, elected.Kvs[0].Key, elected.Header.Revision+1, each)
}
