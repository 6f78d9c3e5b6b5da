package explain

import (
	"slices"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/member"
)

// This file explains leadership transfers, and the ways in which `etcdctl move-leader` fails.

// transferring reports whether a transfer of the leadership may have been in progress at a time.
func (s *survey) transferring(at int64) bool {
	return s.transferAsked != 0 && micros(at-s.transferAsked).Abs() < s.reference.Inspect().ElectionTimeout()
}

func (s *survey) transfer(leader string) cause {
	return cause{
		kind: "transfer", lesson: onTransfer, evidence: evidence{member: leader, at: s.transferAsked},
		clause: leader + " was transferring leadership, and a leader drops writes until that succeeds or times out",
	}
}

// memberWithID returns an entry of a process's member list, or nil. id is in hexadecimal, as in a request's event.
func memberWithID(p *member.Member, id string) *api.Member {
	return find(p.Members(), func(m *api.Member) bool { return member.FormatID(m.ID) == id })
}

// whyNotTransferred names what separates the leader from a transferee. Other members do not take part in the handover.
func (s *survey) whyNotTransferred(c *chain, id string) {
	leader := s.leader()
	if leader == nil {
		return
	}
	entry := memberWithID(s.reference, id)
	if entry == nil || entry.IsLearner {
		return
	}
	target := s.seat(s.seatOf(entry).name)
	if target == nil || target == leader {
		return
	}
	if obstacles := s.between(leader, target); obstacles != nil {
		c.link(onTransfer, leader.name, "The request was to transfer leadership to %s, but %s can transfer it only to a "+
			"member that it can reach.", target.name, leader.name)
		c.blame(obstacles...)
	}
}

// badTransferee returns why a leader refused a transferee. It returns false unless the member list still shows that.
func (s *survey) badTransferee(one *call) (cause, bool) {
	asked, id := s.runningSeat(one.reply.Member), one.request.Value
	if asked == nil || id == "" || !strings.Contains(one.reply.Error, "bad leader transferee") {
		return cause{}, false
	}
	refused := cause{kind: "refused", lesson: onTransfer, evidence: evidence{member: asked.name, what: "terminal"}}
	switch entry := memberWithID(asked.node.Process, id); {
	case entry == nil:
		refused.clause = "The cluster has no member with the ID " + code(id)
		refused.tail = "`etcdctl member list` prints the IDs in its first column."
	case entry.IsLearner:
		refused.clause = s.seatOf(entry).name + " is a learner, and only a voting member can become the leader"
		refused.lesson = onLearners
	default:
		return cause{}, false
	}
	return refused, true
}

// noLeaderEndpoint explains a move-leader that gave up after some members had reported that they are not the leader.
func (s *survey) noLeaderEndpoint(asked []string) *chain {
	c, terminal := &chain{}, evidence{member: asked[0], what: "terminal"}
	c.say(roleSymptom, "", terminal, "`etcdctl move-leader` found no leader among its endpoints.")
	report := asked[0] + " reported that it is not the leader"
	if len(asked) > 1 {
		report = readable.List(asked) + " each reported that it is not the leader"
	}
	c.blame(cause{
		kind: "endpoint", lesson: onTransfer, evidence: terminal, clause: report,
		lead: "It sends its request only to the leader, which must be one of its endpoints.",
	})
	first, leader := s.runningSeat(asked[0]), s.leader()
	switch {
	case first == nil: // it belongs to another cluster, or has stopped since
	case leader == nil:
		s.whyMemberFails(c, first.node, request{})
	case !slices.Contains(asked, leader.name):
		c.say(roleFact, onTransfer, evidence{member: leader.name}, "The leader is %s.", leader.name)
	}
	return c
}
