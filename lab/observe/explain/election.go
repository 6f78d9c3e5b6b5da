package explain

import (
	"quorumlab/internal/readable"
	"quorumlab/lab/etcd/member"
)

// election explains the latest election.
func (s *survey) election() *chain {
	c, winner := &chain{}, s.history.leader
	won := evidence{member: winner, at: s.elected}
	if message := s.lastLogMessage(winner, "became leader"); message != "" {
		won.what, won.key = "log", message
	}
	c.say(roleSymptom, onFailover, won, "%s won the election for term %d.", winner, s.term)
	var voters []string
	for _, one := range s.seats {
		if vote := s.votes[one.name]; vote.Term == s.term && vote.Peer == winner {
			voters = append(voters, one.name)
		}
	}
	if len(voters) >= s.quorum() && s.voters > 1 {
		c.link(onQuorum, winner, "It needed %d of %d votes, and %s voted for it.", s.quorum(), s.voters, readable.List(voters))
	}
	former, now := s.seat(s.formerLeader), s.seat(winner)
	switch {
	case s.formerLeader == "":
		c.say(roleFact, onFailover, won, "It is the first leader of this cluster.")
	case former == nil:
		c.link(onTransfer, s.formerLeader, "The previous leader, %s, is no longer a member.", s.formerLeader)
	case former.node != nil && former.node.Stopping:
		c.link(onTransfer, former.name, "The previous leader, %s, handed the leadership over before it shut down.", former.name)
		stopped := s.exited(former.name, "etcd", etcdOn(former.node), "stopped")
		stopped.origin = s.signaled(change{former.name, "etcd"}, s.now)
		c.blame(stopped)
	case former.absent == nil && s.transferAsked != 0 && s.elected-s.transferAsked < member.ElectionTimeout.Microseconds():
		c.link(onTransfer, former.name, "%s handed the leadership over, because a client asked it to.", former.name)
	default:
		s.whyElection(c, former, now)
	}
	return c
}

// sayStalledLeader connects the latest election to a disk that was slow by then, and still is.
func (s *survey) sayStalledLeader(c *chain, leader *seat) {
	former := s.runningSeat(s.formerLeader)
	if former == nil || former == leader {
		return
	}
	for _, slow := range atLeast(s.slowDisk(former.node), leader.electionTimeout()) {
		if slow.at < s.elected && slow.at > max(s.transferAsked, s.Explainer.running[change{former.name, "etcd"}]) {
			c.say(roleFact, onTuning, evidence{member: leader.name, at: s.elected}, "%s lost the leadership at %s. A leader "+
				"sends no heartbeats while it waits for its disk, and the election timeout of %s is %s.", former.name,
				readable.Clock(s.elected), leader.name, duration(leader.electionTimeout()))
		}
	}
}

func (s *survey) whyElection(c *chain, former, winner *seat) {
	s.whyLeaderLost(c, former)
	if len(c.causes) == 0 && winner != nil && winner.absent == nil && s.between(winner, former) != nil {
		c.link(onFailover, winner.name, "%s no longer hears the previous leader, %s.", winner.name, former.name)
		c.blame(s.between(winner, former)...)
	}
	if len(c.causes) == 0 {
		s.blameRecentOutage(c, s.elected-lookGap)
	}
	if len(c.causes) == 0 {
		if slow := atLeast(s.slowEverywhere(), s.disruptiveDelay()); len(slow) > 0 {
			c.link(onTimeouts, former.name, "Heartbeats and their replies can arrive too late.")
			c.blame(slow...)
		}
	}
	if len(c.causes) == 0 {
		s.admitIgnorance(c)
	}
}
