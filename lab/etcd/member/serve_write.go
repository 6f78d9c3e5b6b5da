package member

import (
	"context"
	"errors"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/raftnode"
)

// write checks and proposes a client's command, and waits until it is applied here.
func (m *Member) write(ctx context.Context, c *Command) (any, error) {
	if err := m.sign(ctx, c); err != nil {
		return nil, err
	}
	if err := m.available(ctx, c); err != nil {
		return nil, err
	}
	resp, err := m.submit(ctx, c)
	if err != nil {
		return nil, err
	}
	m.setHeader(resp)
	return resp, nil
}

// submit proposes a command once, and waits until it is applied here. Nothing tells a member that its proposal was
// lost, so it can only time out. It follows EtcdServer.processInternalRaftRequestOnce, and for changes of the
// membership EtcdServer.configure, which has no timeout of its own and is not told of a dropped proposal.
func (m *Member) submit(ctx context.Context, c *Command) (any, error) {
	c.ID = m.ids.Add(1)
	data := api.Marshal(c)
	if len(data) > m.maxRequestBytes() {
		return nil, errTooLarge
	}
	configures := c.Membership.configures()
	if !configures {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, m.requestTimeout())
		defer cancel()
	}
	applied, began := m.machine.await(c.ID), time.Now()
	defer m.machine.forget(c.ID)
	leader, err := m.node.Propose(ctx, data)
	if dropped := errors.Is(err, raftnode.ErrDropped); err != nil && !(dropped && configures) {
		m.metrics.proposalsFailed.Add(1)
		if dropped {
			return nil, errProposalDropped
		}
		return nil, errNotProposed
	}
	m.noteHandoff(leader)
	m.metrics.proposalsPending.Add(1)
	defer m.metrics.proposalsPending.Add(-1)
	select {
	case o := <-applied:
		return o.resp, o.err
	case <-ctx.Done():
		m.metrics.proposalsFailed.Add(1)
		return nil, m.timeoutError(ctx.Err(), began)
	}
}

// configures reports whether etcd proposes the change, which may be nil, as a change of Raft's configuration.
func (c *membershipChange) configures() bool { return c != nil && c.Kind != changePublish }

// isConfChange decodes only the part of a command that decides [membershipChange.configures].
func isConfChange(command []byte) bool {
	var c struct {
		Membership *membershipChange `pb:"30"`
	}
	return api.Unmarshal(command, &c) == nil && c.Membership.configures()
}

// timeoutError guesses why a proposal was not applied in time. It follows EtcdServer.parseProposeCtxErr.
func (m *Member) timeoutError(err error, began time.Time) error {
	if !errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	leader, members := m.leaderID(), m.Members()
	switch elected := time.Unix(0, m.electedAt.Load()); {
	case began.Before(elected) && elected.Sub(began) < 2*m.electionTimeout():
		return errTimeoutLeaderFailed
	case leader == m.ID() && m.countConnected(members, began) < quorum(len(members)),
		leader != 0 && !m.connected(leader, began):
		return errTimeoutConnectionLost
	}
	return errTimeout
}

// passThroughLog commits an entry that changes nothing. etcd does that for queries of alarms and authentication, so they
// cost an fsync and can be lost like a write.
func (m *Member) passThroughLog(ctx context.Context) error {
	if request := inspectedFrom(ctx); request != nil {
		return request.leaderErr
	}
	_, err := m.submit(ctx, &Command{Alarm: &api.AlarmRequest{Action: alarmGet}})
	return err
}
