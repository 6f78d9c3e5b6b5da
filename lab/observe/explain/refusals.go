package explain

import (
	"cmp"
	"fmt"

	"quorumlab/lab/event"
)

// whyRefused explains a request that a member understood and rejected.
func (s *survey) whyRefused(c *chain, one *call) {
	asked := one.reply.Member
	refused := cause{
		kind: "refused", evidence: evidence{member: asked, what: "terminal"},
		clause: asked + " received the request and refused it, for the reason in that error",
	}
	var compacted, current int64
	if n := s.node(asked); n != nil && n.Last != nil {
		compacted, current = n.Last.Inspect().Store().CompactRev(), n.Last.Inspect().Store().Rev()
	}
	switch leader, why := s.leader(), one.cause(); {
	case one.reply.What == "too-large":
		refused.kind, refused.evidence.member = "client-limit", ""
		refused.clause = "The client did not send it, because it exceeds the client's own limit"
		refused.tail = "A member's `--max-request-bytes` does not raise that limit."
	case why == event.CauseLearner:
		refused.clause, refused.lesson = asked+" {is} a learner, which does not serve such requests", onLearners
	case why == event.CauseCompacted && compacted > 0:
		refused.kind, refused.lesson = "compacted", onCompaction
		refused.lead = fmt.Sprintf("Compaction discards old revisions for good. The current revision is %d.", current)
		refused.clause = fmt.Sprintf("The history before revision %d {is} compacted", compacted)
		refused.origin = s.originOf("", event.ChangedCompact, fmt.Sprint(compacted))
	case why == event.CauseFuture && current > 0 && one.request.Rev > current:
		refused.clause = fmt.Sprintf("It asked for revision %d, but %s {is} only at revision %d",
			one.request.Rev, asked, current)
	case why == event.CauseNoLease:
		refused.lesson = onLeases
		refused.lead = "No lease has that ID. Either the lease has expired or been revoked, or the value is not the ID " +
			"that its grant printed."
		c.blame(refused)
		c.note(s.expiredLease()...)
	case why == event.CauseAuth && s.reference != nil && s.reference.Inspect().AuthEnabled():
		refused.lead = "Authentication is enabled, so a request needs a valid user (`--user`) whose roles allow it."
	case why == event.CauseUnsafeChange && s.runningSeat(asked) != nil:
		c.link(onUnsafeChanges, asked, "etcd refuses a membership change that could cost it the quorum.")
		if s.blameUnreached(c, cmp.Or(leader, s.runningSeat(asked))); len(c.causes) > 0 {
			return
		}
		refused.clause, refused.lesson = "It requires that the members have been connected for five seconds", onUnsafeChanges
	case one.reply.Method == "MoveLeader":
		if transferee, ok := s.badTransferee(one); ok {
			refused = transferee
		}
	case one.reply.Method == "MemberPromote" && leader != nil:
		c.blame(refused)
		for _, other := range s.seats {
			if other.learner {
				c.note(s.between(leader, other)...)
			}
		}
	}
	c.blame(refused)
}
