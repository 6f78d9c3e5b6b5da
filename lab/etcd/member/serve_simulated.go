package member

import (
	"context"
	"sync"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/network/rpc"
	"quorumlab/lab/network/secure"
)

// serveCalls serves a simulated client.
func (m *Member) serveCalls(c secure.Wire) {
	open, closed := context.WithCancel(m.withCommonName(c))
	defer closed()
	stream := &renewalStream{member: m, connection: open}
	rpc.Serve(context.WithValue(open, renewalStreamKey{}, stream), c, m.counted(c.RemoteAddr().String()))
}

type renewalStreamKey struct{}

// renewalStream stands for the LeaseKeepAlive stream of one connection. A simulated client renews a lease with separate
// calls, whereas a real one keeps a stream open, which delays a shutdown and requires a leader.
type renewalStream struct {
	member     *Member
	connection context.Context

	mu   sync.Mutex
	ctx  context.Context // nil before the first renewal
	stop context.CancelCauseFunc
}

// renew serves one request. As in etcd, any error ends the stream.
func (s *renewalStream) renew(ctx context.Context, r *api.LeaseKeepAliveRequest) (any, error) {
	stream, stop, err := s.open()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(stream, cancel)()
	resp, err := s.member.renewAtLeader(ctx, r)
	if err != nil {
		stop(err)
		return nil, context.Cause(stream)
	}
	return resp, nil
}

// open returns the current stream, or starts one. A member without a leader refuses a new stream at once, but keeps an
// existing one for a few election timeouts.
func (s *renewalStream) open() (context.Context, context.CancelCauseFunc, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if m := s.member; s.ctx == nil || s.ctx.Err() != nil {
		if m.leaderless() {
			return nil, nil, errNoLeader
		}
		s.ctx, s.stop = context.WithCancelCause(s.connection)
		m.serving.streams.Add(1)
		context.AfterFunc(s.ctx, func() { m.serving.streams.Add(-1) })
		go m.stopWithoutLeader(s.ctx, s.stop)
	}
	return s.ctx, s.stop, nil
}
