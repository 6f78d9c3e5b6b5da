package explain

import (
	"math/bits"
	"slices"
	"time"

	"quorumlab/internal/readable"
	"quorumlab/lab/etcd/member"
)

// whyNoQuorum explains why a running member cannot get a quorum's consent. It adds nothing if the member can.
func (s *survey) whyNoQuorum(c *chain, one *seat) {
	if leader := s.leader(); leader != nil {
		if causes := s.between(leader, one); causes != nil {
			c.link(onQuorum, one.name, "%s needs the leader for that request.", one.name)
			s.sayLeaderLost(c, one, leader)
			c.blame(causes...)
		}
		return
	}
	reached := len(s.reach(one))
	hasLeader := evidence{member: one.name, what: "chart", key: "has-leader"}
	if one == s.leading {
		c.say(roleLink, onQuorum, hasLeader, "%s is still the leader, but it can reach only %d of %d members, and a quorum is %d.",
			one.name, reached, s.voters, s.quorum())
	} else {
		c.say(roleLink, onFailover, hasLeader, "%s has no working leader.", one.name)
	}
	switch {
	case reached >= s.quorum():
		s.whyNoElection(c)
		for _, other := range s.running() { // any of them may win
			if causes := s.between(one, other); c.lacksAny(causes) {
				c.link(onPartitions, one.name, "%s also has no working connection to %s.", one.name, other.name)
				c.blame(causes...)
			}
		}
		return
	case one != s.leading:
		c.link(onQuorum, one.name, "%s can reach %d of %d members, counting itself, and an election needs %d.",
			one.name, reached, s.voters, s.quorum())
	}
	s.blameUnreached(c, one)
	s.noteRemovals(c)
}

// noteRemovals adds the members that the learner has removed, if the cluster tolerates fewer failures without them.
func (s *survey) noteRemovals(c *chain) {
	for _, n := range s.nodes {
		former := s.removed(n.Name())
		if former.lead = ""; former.by.Line != "" && s.seat(n.Name()) == nil && s.voters < min(3, s.Founders) {
			c.note(former)
		}
	}
}

// sayLeaderLost describes a member that cannot work with the leader.
func (s *survey) sayLeaderLost(c *chain, one, leader *seat) {
	format := "%s has no working connection to the leader, %s."
	if s.wire(leader, one).obstacles == nil {
		format = "%s still follows the leader, %s, but its own messages do not get there."
	}
	c.link(onPartitions, one.name, format, one.name, leader.name)
}

// tolerance returns how many more members can fail, whichever they are, so that one of the rest can still win an
// election. One that gets no entries from the leader cannot, because its log falls behind.
func (s *survey) tolerance(leader *seat) int {
	voters := s.runningVoters()
	reaches := make([]uint, len(voters)) // sets of voters, one bit each
	for i, from := range voters {
		for _, to := range s.reach(from) {
			if s.between(leader, from) == nil {
				reaches[i] |= 1 << slices.Index(voters, to)
			}
		}
	}
	fatal := len(voters)
	for failed := range uint(1) << len(voters) {
		survives := false
		for i, reached := range reaches {
			survives = survives || failed&(1<<i) == 0 && bits.OnesCount(reached&^failed) >= s.quorum()
		}
		if !survives {
			fatal = min(fatal, bits.OnesCount(failed))
		}
	}
	return fatal - 1
}

func (s *survey) blameUnreached(c *chain, from *seat) {
	for _, other := range s.seats {
		if !other.learner {
			c.blame(s.between(from, other)...)
		}
	}
}

// whyNoElection explains why there is no leader although a quorum could elect one.
func (s *survey) whyNoElection(c *chain) {
	if behind := s.unelectable(); behind != nil {
		c.link(onFailover, behind[0].name, "Only %s can reach a quorum, but members do not vote for a candidate whose log "+
			"is behind their own, so no election can succeed.", readable.List(names(behind)))
		for _, one := range s.runningVoters() {
			s.blameUnreached(c, one)
		}
		return
	}
	c.link(onFailover, "", "Enough members can reach each other to elect a leader, but no election has succeeded yet.")
	s.whyLeaderLost(c, s.seat(s.history.leader))
	if !s.blameShortTimeouts(c) {
		isUsual := func(one *seat) bool { return one.electionTimeout() <= 2*member.ElectionTimeout }
		c.blame(timeouts(slices.DeleteFunc(s.running(), isUsual), "")...)
	}
	c.blame(atLeast(s.slowEverywhere(), s.disruptiveDelay())...)
}

// unelectable returns the members that reach a quorum, if none of them has the log to win its votes (Raft, 5.4.1).
func (s *survey) unelectable() (behind []*seat) {
	position := func(one *seat) []uint64 {
		if one.node.Dir == nil {
			return nil
		}
		return []uint64{one.node.Dir.LastTerm(), one.node.Dir.Last()}
	}
	for _, candidate := range s.runningVoters() {
		reached := s.reach(candidate)
		if len(reached) < s.quorum() {
			continue
		}
		isAhead := func(voter *seat) bool { return slices.Compare(position(voter), position(candidate)) > 0 }
		if len(slices.DeleteFunc(reached, isAhead)) >= s.quorum() {
			return nil
		}
		behind = append(behind, candidate)
	}
	return behind
}

// whyLeaderLost explains why a former leader cannot lead. It adds nothing if it could.
func (s *survey) whyLeaderLost(c *chain, former *seat) {
	switch {
	case former == nil:
	case former.absent != nil:
		c.link(onFailover, former.name, "The previous leader, %s, no longer sends heartbeats.", former.name)
		c.blame(former.absent...)
	case len(s.reach(former)) < s.quorum():
		c.link(onQuorum, former.name, "The previous leader, %s, can reach only %d of %d members, counting itself.",
			former.name, len(s.reach(former)), s.voters)
		s.blameUnreached(c, former)
	default:
		if slow := atLeast(s.slowQuorum(former), s.disruptiveDelay()); len(slow) > 0 {
			c.link(onTimeouts, former.name, "The previous leader, %s, cannot reach a quorum quickly enough.", former.name)
			c.blame(slow...)
		}
		s.blameShortTimeouts(c)
	}
}

// whyNoLeader explains why the cluster has no leader with a quorum.
func (s *survey) whyNoLeader(c *chain) {
	running, most := s.running(), 0
	for _, one := range running {
		most = max(most, len(s.reach(one)))
	}
	switch voting := len(s.runningVoters()); {
	case most >= s.quorum():
		s.whyNoElection(c)
		return
	case s.voters == 1:
		c.link(onQuorum, "", "Its only member is not working.")
	case voting == 0:
		c.link(onQuorum, "", "An election needs %d of the %d members, but none can take part.", s.quorum(), s.voters)
	case voting == most:
		c.link(onQuorum, "", "An election needs %d of the %d members, but only %d can take part.", s.quorum(), s.voters, most)
	default:
		c.link(onQuorum, "", "An election needs %d of the %d members, but no member can reach more than %d, counting itself.",
			s.quorum(), s.voters, most)
	}
	for _, one := range s.seats {
		if !one.learner {
			c.blame(one.absent...)
		}
	}
	for _, one := range running {
		s.blameUnreached(c, one)
	}
	s.noteRemovals(c)
	intact := slices.DeleteFunc(slices.Clone(s.seats), func(one *seat) bool {
		isNew := len(one.absent) > 0 && one.absent[0].kind == "never-started" // it needs a start, not data
		return one.learner || one.node != nil && one.node.lostData() && !isNew
	})
	if len(intact) > 0 && len(intact) < s.quorum() && len(running) > 0 {
		c.say(roleFact, onDisasters, evidence{}, "Too few members have their data to form a quorum. If that data is gone, "+
			"restore a snapshot, or start a survivor with `--force-new-cluster`.")
	}
}

// slowPath returns what delays a write through a running member: its way to the leader, and the leader's way to a quorum.
func (s *survey) slowPath(through *seat) []cause {
	leader := s.leader()
	if leader == nil {
		return s.slowEverywhere()
	}
	return slices.Concat(s.slowDisk(through.node), s.wire(leader, through).slow, s.slowQuorum(leader))
}

// slowQuorum returns what delays a leader's commits. Slow followers do not count while the fast ones make a quorum.
func (s *survey) slowQuorum(leader *seat) []cause {
	delays := func(one *seat) []cause { return slices.Concat(s.slowDisk(one.node), s.wire(leader, one).slow) }
	var followers []cause
	fast := 1
	for _, one := range s.reach(leader) {
		if slow := delays(one); one != leader && slow == nil {
			fast++
		} else if one != leader {
			followers = append(followers, slow...)
		}
	}
	if fast >= s.quorum() {
		followers = nil
	}
	return slices.Concat(delays(leader), followers)
}

func (s *survey) slowEverywhere() (all []cause) {
	for _, from := range s.running() {
		all = append(all, s.slowDisk(from.node)...)
		for _, to := range s.running() {
			all = append(all, s.wire(from, to).slow...)
		}
	}
	return all
}

func atLeast(causes []cause, delay time.Duration) []cause {
	return slices.DeleteFunc(slices.Clone(causes), func(c cause) bool { return c.delay < delay })
}
