package member

import (
	"context"
	"time"

	"quorumlab/lab/etcd/api"
)

func (m *Member) moveLeader(ctx context.Context, r *api.MoveLeaderRequest) (any, error) {
	if !m.leads() {
		return nil, errNotLeader
	}
	return &api.MoveLeaderResponse{}, m.transferLeadership(ctx, r.TargetID)
}

// transferLeadership waits until another member leads, also after Raft has given up. It follows EtcdServer.MoveLeader.
func (m *Member) transferLeadership(ctx context.Context, to uint64) error {
	if target := m.machine.roster.get(to); target == nil || target.IsLearner {
		return errBadTransferee
	}
	began := time.Now()
	m.line("info", "", "", "leadership transfer starting", field("local-member-id", m.id()),
		field("current-leader-member-id", m.id()), field("transferee-member-id", FormatID(to)))
	m.node.Transfer(to)
	for m.leaderID() != to {
		select {
		case <-time.After(m.heartbeatInterval()):
		case <-ctx.Done():
			return errTransferTimeout
		}
	}
	m.line("info", "", "etcdserver/server.go:1274", "leadership transfer finished", field("local-member-id", m.id()),
		field("old-leader-member-id", m.id()), field("new-leader-member-id", FormatID(to)), field("took", time.Since(began)))
	return nil
}

// handOver picks the voter that has been connected longest, whether or not it still responds. It follows
// EtcdServer.TryTransferLeadershipOnShutdown.
func (m *Member) handOver() error {
	voters := m.machine.roster.voters()
	if !m.leads() {
		m.line("info", "", "etcdserver/server.go:1288", "skipped leadership transfer; local server is not leader",
			field("local-member-id", m.id()), field("current-leader-member-id", FormatID(m.leaderID())))
		return nil
	}
	if len(voters) < 2 {
		return nil
	}
	var successor uint64
	var oldest time.Time
	for _, voter := range voters {
		since := m.transport.Peer(voter.ID).ActiveSince
		if !since.IsZero() && (successor == 0 || since.Before(oldest)) {
			successor, oldest = voter.ID, since
		}
	}
	if successor == 0 {
		return errUnhealthy
	}
	ctx, cancel := context.WithTimeout(m.ctx, m.requestTimeout())
	defer cancel()
	return m.transferLeadership(ctx, successor)
}
