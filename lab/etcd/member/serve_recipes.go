package member

import (
	"context"
	"errors"
	"sync"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/concurrency"
	"quorumlab/lab/network"
	"quorumlab/lab/network/rpc"
)

// recipes are etcd's lock and election services: the member follows the client's
// recipes itself, on behalf of a caller
// (server/etcdserver/api/v3lock, server/etcdserver/api/v3election).
var recipes = sync.OnceValue(func() map[string]service {
	return map[string]service{
		"/v3lockpb.Lock/Lock":             unary((*Member).lock),
		"/v3lockpb.Lock/Unlock":           unary((*Member).unlock),
		"/v3electionpb.Election/Campaign": unary((*Member).campaign),
		"/v3electionpb.Election/Proclaim": unary((*Member).proclaim),
		"/v3electionpb.Election/Leader":   unary((*Member).elected),
		"/v3electionpb.Election/Observe":  serveObserve,
		"/v3electionpb.Election/Resign":   unary((*Member).resign),
	}
})

var errMissingLeaderKey = errors.New(`"leader" field must be provided`)

// itself is the member as its own client.
type itself struct{ m *Member }

// answered gives an answer its type. What etcd's client makes of a refusal has
// lost its code.
func answered[R any](resp any, err error) (*R, error) {
	if err != nil {
		return nil, &rpc.Failure{Code: "Unknown", Text: asFailure(failure(err)).Text}
	}
	return resp.(*R), nil
}

func (i itself) Range(ctx context.Context, r *api.RangeRequest) (*api.RangeResponse, error) {
	return answered[api.RangeResponse](i.m.rangeKeys(ctx, r))
}

func (i itself) DeleteRange(ctx context.Context, r *api.DeleteRangeRequest) (*api.DeleteRangeResponse, error) {
	return answered[api.DeleteRangeResponse](i.m.deleteRange(ctx, r))
}

func (i itself) Txn(ctx context.Context, r *api.TxnRequest) (*api.TxnResponse, error) {
	return answered[api.TxnResponse](i.m.txn(ctx, r))
}

func (i itself) Watch(ctx context.Context, r *api.WatchCreateRequest, each func(*api.WatchResponse) error) error {
	return i.m.watch(ctx, &api.WatchRequest{Create: r}, func(body []byte, _ network.Label) error {
		var resp api.WatchResponse
		if err := api.Unmarshal(body, &resp); err != nil {
			return err
		}
		return each(&resp)
	})
}

// under is a session with the caller's lease, or with one that is granted now
// and ends by itself.
func (m *Member) under(ctx context.Context, lease int64) (*concurrency.Session, error) {
	if lease == 0 {
		granted, err := answered[api.LeaseGrantResponse](m.leaseGrant(ctx, &api.LeaseGrantRequest{TTL: concurrency.TTL}))
		if err != nil {
			return nil, err
		}
		lease = granted.ID
	}
	return concurrency.Under(itself{m}, lease), nil
}

func (m *Member) lock(ctx context.Context, r *api.LockRequest) (any, error) {
	s, err := m.under(ctx, r.Lease)
	if err != nil {
		return nil, err
	}
	mutex := concurrency.NewMutex(s, string(r.Name))
	if err := mutex.Lock(ctx, m.ctx); err != nil {
		return nil, err
	}
	return &api.LockResponse{Header: mutex.Header(), Key: []byte(mutex.Key())}, nil
}

func (m *Member) unlock(ctx context.Context, r *api.UnlockRequest) (any, error) {
	resp, err := itself{m}.DeleteRange(ctx, &api.DeleteRangeRequest{Key: r.Key})
	if err != nil {
		return nil, err
	}
	return &api.HeaderResponse{Header: resp.Header}, nil
}

func (m *Member) campaign(ctx context.Context, r *api.CampaignRequest) (any, error) {
	s, err := m.under(ctx, r.Lease)
	if err != nil {
		return nil, err
	}
	e := concurrency.NewElection(s, string(r.Name))
	if err := e.Campaign(ctx, m.ctx, string(r.Value)); err != nil {
		return nil, err
	}
	return &api.CampaignResponse{
		Header: e.Header(), Leader: &api.LeaderKey{Name: r.Name, Key: []byte(e.Key()), Rev: e.Rev(), Lease: s.Lease},
	}, nil
}

// held does something for whoever holds an office.
func (m *Member) held(ctx context.Context, l *api.LeaderKey, do func(*concurrency.Election) error) (any, error) {
	if l == nil {
		return nil, errMissingLeaderKey
	}
	s, err := m.under(ctx, l.Lease)
	if err != nil {
		return nil, err
	}
	e := concurrency.ResumeElection(s, string(l.Name), string(l.Key), l.Rev)
	if err := do(e); err != nil {
		return nil, err
	}
	return &api.HeaderResponse{Header: e.Header()}, nil
}

func (m *Member) proclaim(ctx context.Context, r *api.ProclaimRequest) (any, error) {
	return m.held(ctx, r.Leader, func(e *concurrency.Election) error { return e.Proclaim(ctx, string(r.Value)) })
}

func (m *Member) resign(ctx context.Context, r *api.ResignRequest) (any, error) {
	return m.held(ctx, r.Leader, func(e *concurrency.Election) error { return e.Resign(ctx) })
}

func (m *Member) election(name []byte) *concurrency.Election {
	return concurrency.NewElection(concurrency.Under(itself{m}, 0), string(name))
}

func (m *Member) elected(ctx context.Context, r *api.LeaderRequest) (any, error) {
	resp, err := m.election(r.Name).Leader(ctx)
	if err != nil {
		return nil, err
	}
	return &api.LeaderResponse{Header: resp.Header, Kv: resp.Kvs[0]}, nil
}

func serveObserve(m *Member, ctx context.Context, body []byte, send sender) (any, error) {
	return serve(body, func(r *api.LeaderRequest) (any, error) {
		ctx, stop := context.WithCancelCause(ctx)
		defer stop(nil)
		err := m.election(r.Name).Observe(ctx, func(resp *api.RangeResponse) {
			one := &api.LeaderResponse{Header: resp.Header, Kv: resp.Kvs[0]}
			if err := send(api.Marshal(one), network.Label{Msg: "reply", Method: "Observe", OK: true}); err != nil {
				stop(err)
			}
		})
		return nil, err
	})
}
