package explain

import (
	"slices"
	"time"

	"quorumlab/internal/readable"
)

// proposingMethods go through the log, so a member hands them to its leader once.
var proposingMethods = slices.Concat(writeMethods, []string{
	"LeaseRevoke", "Compact", "Alarm", "MemberAdd", "MemberRemove", "MemberUpdate",
})

// whyLost explains a request that timed out because it went to a leader that has since been replaced. It adds nothing
// for any other request. It reports whether the request may still be on its way.
func (s *survey) whyLost(c *chain, one *call) (pending bool) {
	asked, leader := s.seat(one.reply.Member), s.leader()
	if asked == nil || asked.absent != nil || leader == nil || !slices.Contains(proposingMethods, one.reply.Method) {
		return false
	}
	to := asked.node.Process.Inspect().ProposedTo(time.Now().Add(-micros(s.now - one.began)))
	// Once a new leader has committed, an entry that it lacks can never be applied.
	settled := micros(s.now-s.elected) > time.Second && s.slowEverywhere() == nil
	if to == asked.name && asked != leader {
		c.say(roleLink, onFailover, evidence{member: to, at: one.began},
			"%s was the leader when the %s arrived, but has been replaced by %s.", to, one.noun(), leader.name)
		one.decided = settled
	}
	if to == "" || to == asked.name {
		return false
	}
	former := s.seat(to)
	if former != nil && former.node != nil {
		_, stalled := asked.node.Process.Inspect().Stream(former.node.ID)
		pending = former.node.Paused || stalled && former.absent == nil
		one.decided = settled && former.node.Process == nil
	}
	if to == leader.name || s.between(leader, asked) != nil {
		return pending
	}
	c.say(roleLink, onFailover, evidence{member: asked.name, at: one.began},
		"%s forwarded the %s to %s, which it still considered the leader.", asked.name, one.noun(), to)
	switch {
	case former == nil:
		c.blame(s.removed(to))
	case s.between(asked, former) != nil:
		c.blame(s.between(asked, former)...)
	default:
		s.whyLeaderLost(c, former)
	}
	if len(c.causes) == 0 && s.transferring(one.began) {
		c.blame(s.transfer(to))
	}
	c.say(roleFact, onFailover, evidence{member: leader.name, at: s.elected},
		"%s became the leader at %s, but etcd forwards a %s only once, so %s did not send it again.",
		leader.name, readable.Clock(s.elected), one.noun(), asked.name)
	return pending
}
