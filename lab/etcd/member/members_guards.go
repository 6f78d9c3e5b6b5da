package member

import (
	"context"
	"time"

	"quorumlab/lab/etcd/api"
)

// healthInterval is etcd's HealthInterval: membership changes want members that
// have been connected for so long without a break.
const healthInterval = 5 * time.Second

// Age makes the member behave as if it had been connected to its cluster for a long time. A simulation starts with a
// cluster that looks days old, and such a cluster accepts membership changes immediately.
func (m *Member) Age() {
	m.transport.Age(healthInterval)
	m.probePeers()
}

// connected reports whether no connection with a member has failed since a time. It asks nobody, so a member that has
// been cut off or paused still counts.
func (m *Member) connected(id uint64, since time.Time) bool {
	active := m.transport.Peer(id).ActiveSince
	return id == m.identity.MemberID || !active.IsZero() && active.Before(since)
}

// countConnected follows etcd's numConnectedSince.
func (m *Member) countConnected(members []*api.Member, since time.Time) (n int) {
	for _, member := range members {
		if m.connected(member.ID, since) {
			n++
		}
	}
	return n
}

// mayAdd wants enough members that run, counting the new one as one that does
// not: by their names, and by their connections.
func (m *Member) mayAdd(learner bool) error {
	if m.cfg.LaxReconfig {
		return nil
	}
	voters := m.machine.roster.voters()
	if !learner && !enoughStarted(voters, 0, 1, 0) {
		return m.refuse("rejecting member add request; not enough healthy members", errNotEnoughStarted)
	}
	if len(voters) == 1 {
		return nil
	}
	if m.countConnected(voters, time.Now().Add(-healthInterval)) < quorum(len(voters)+1) {
		return m.refuse("rejecting member add request; local member has not been connected to majority peers, reconfigure breaks active quorum", errUnhealthy)
	}
	return nil
}

// mayRemove wants a quorum of started and of connected members to stay. One
// that is down takes nothing away from those that are not.
func (m *Member) mayRemove(id uint64) error {
	gone := m.machine.roster.get(id)
	if m.cfg.LaxReconfig || gone == nil || gone.IsLearner {
		return nil
	}
	voters := m.machine.roster.voters()
	if !enoughStarted(voters, id, 0, 0) {
		return m.refuse("rejecting member remove request; not enough healthy members", errNotEnoughStarted)
	}
	if id != m.identity.MemberID && m.transport.Peer(id).ActiveSince.IsZero() {
		return nil
	}
	if m.countConnected(voters, time.Now().Add(-healthInterval))-1 < quorum(len(voters)-1) {
		return m.refuse("rejecting member remove request; local member has not been connected to all peers, reconfigure breaks active quorum", errUnhealthy)
	}
	return nil
}

// enoughStarted tells whether the voters that have published a name, without
// one of them and with some more (started or not), are a quorum (etcd:
// IsReadyToAddVotingMember and its sisters).
func enoughStarted(voters []*api.Member, without uint64, more, startedMore int) bool {
	members, started := more, startedMore
	for _, v := range voters {
		if v.ID == without {
			continue
		}
		members++
		if v.Name != "" {
			started++
		}
	}
	if without == 0 && startedMore == 0 && started == 1 && members == 2 {
		return true // a cluster of one grows
	}
	return started >= quorum(members)
}

func quorum(members int) int { return members/2 + 1 }

func (m *Member) refuse(text string, err error) error {
	m.line("warn", "", "", text, field("local-member-id", m.id()), field("error", err.Error()))
	return err
}

// readyPercent is etcd's readyPercentThreshold: how far a learner must have
// come.
const readyPercent = 90

// mayPromote wants a learner that has acknowledged most of the leader's log, even if it has since died. It follows
// EtcdServer.mayPromoteMember.
func (m *Member) mayPromote(ctx context.Context, id uint64) error {
	if err := m.awaitCommitted(ctx); err != nil {
		return err
	}
	switch match, last, leads := m.node.Match(id); {
	case !leads:
		return errNotLeader
	case m.machine.roster.get(id) == nil:
		return errMemberNotFound
	case match*100 < last*readyPercent:
		return errLearnerNotReady
	}
	if !m.cfg.LaxReconfig && !enoughStarted(m.machine.roster.voters(), 0, 1, 1) {
		return m.refuse("rejecting member promote request; not enough healthy members", errNotEnoughStarted)
	}
	return nil
}
