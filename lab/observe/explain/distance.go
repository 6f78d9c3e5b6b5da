package explain

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"quorumlab/internal/readable"
	"quorumlab/lab/etcd/member"
)

// This file relates the distance between sites to timeouts. Distance is never a cause, but a timeout that is too short
// for it is.

// trip is the round trip between the sites of two machines. It is zero if either is in no site.
type trip struct {
	time.Duration
	from, to string // sites
}

func (t trip) String() string {
	took := duration(t.Duration)
	if t.Duration < 10*time.Millisecond {
		took = fmt.Sprintf("%g ms", float64(t.Microseconds())/1000)
	}
	if t.from == t.to {
		return took + " within " + t.from
	}
	return fmt.Sprintf("%s between %s and %s", took, min(t.from, t.to), max(t.from, t.to))
}

func (s *survey) trip(from, to string) trip {
	oneWay, _ := s.Fleet.Sites.Latency(from, to)
	return trip{2 * oneWay, s.Fleet.Sites.Of(from), s.Fleet.Sites.Of(to)}
}

// healthyLatency returns the one-way latency of a link without faults.
func (s *survey) healthyLatency(from, to string) time.Duration {
	if distance, known := s.Fleet.Sites.Latency(from, to); known {
		return distance
	}
	return s.Latency
}

// quorumTrip returns the round trip from a running member to the farthest voter of its nearest quorum. It is zero if the
// member has no quorum, or reaches a voter at an unknown distance.
func (s *survey) quorumTrip(from *seat) trip {
	if len(s.Fleet.Sites.Names()) == 0 {
		return trip{}
	}
	reached := s.reach(from)
	slices.SortStableFunc(reached, func(a, b *seat) int {
		return cmp.Compare(s.trip(from.name, a.name).Duration, s.trip(from.name, b.name).Duration)
	})
	// Only the member itself may be at a distance of zero.
	if len(reached) < max(2, s.quorum()) || s.trip(from.name, reached[1].name).Duration == 0 {
		return trip{}
	}
	return s.trip(from.name, reached[s.quorum()-1].name)
}

func (one *seat) electionTimeout() time.Duration { return one.node.Process.Inspect().ElectionTimeout() }

// disruptiveDelay is the delay from which a link or a disk can explain an election.
func (s *survey) disruptiveDelay() time.Duration {
	var shortest time.Duration
	for _, one := range s.runningVoters() {
		shortest = min(cmp.Or(shortest, one.electionTimeout()), one.electionTimeout())
	}
	return max(shortest, member.ElectionTimeout) / 4
}

// timeouts describes the election timeouts of running members, with one cause for each value.
func timeouts(seats []*seat, remark string) (all []cause) {
	for _, one := range seats {
		same := slices.DeleteFunc(slices.Clone(seats), func(o *seat) bool { return o.electionTimeout() != one.electionTimeout() })
		all = append(all, cause{
			kind: "timeout", lesson: onTuning, evidence: evidence{member: same[0].name},
			clause: fmt.Sprintf("The election timeout of %s {is} %s%s", readable.List(names(same)), duration(one.electionTimeout()), remark),
		})
	}
	return all
}

// blameShortTimeouts adds the election timeouts that can expire during an election, whose pre-vote and vote each take a
// round trip. It goes by the member that is nearest to a quorum, and reports whether it found any.
func (s *survey) blameShortTimeouts(c *chain) bool {
	var best trip
	for _, one := range s.runningVoters() {
		if t := s.quorumTrip(one); best.Duration == 0 || t.Duration > 0 && t.Duration < best.Duration {
			best = t
		}
	}
	short := slices.DeleteFunc(s.runningVoters(), func(one *seat) bool { return one.electionTimeout() > 2*best.Duration })
	if len(short) > 0 {
		c.link(onDistance, "", "An election takes two round trips to a quorum, each at least %v.", best)
		c.blame(timeouts(short, ", which is too short for that distance")...)
	}
	return len(short) > 0
}

// blameShortDeadline adds a client's deadline if the distance took up most of the time that it waited.
func (s *survey) blameShortDeadline(c *chain, client string, asked *seat, r request) {
	leader := s.leader()
	if asked == nil || leader == nil {
		return
	}
	needed := s.trip(client, asked.name).Duration
	if !r.local {
		needed += s.trip(asked.name, leader.name).Duration + s.quorumTrip(leader).Duration
	}
	if 2*needed > r.took {
		c.link(onDistance, asked.name, "It waited %s, and through %s the round trips alone take at least %s.",
			duration(r.took), asked.name, duration(needed))
		c.blame(cause{
			kind: "deadline", lesson: onDistance, evidence: evidence{member: asked.name, what: "terminal"},
			clause: "The request's timeout {is} too short for that distance",
		})
	}
}

// sayDistance states what a write waits for, and whether an election timeout is below the advice of etcd's tuning guide.
func (s *survey) sayDistance(c *chain, leader *seat) {
	if t := s.quorumTrip(leader); t.Duration > 0 {
		c.say(roleFact, onDistance, evidence{member: leader.name}, "Each write waits for the round trip from the leader "+
			"to its nearest quorum: %v. A write through a follower also waits for that member's round trip to the leader.", t)
	}
	var longest trip
	voters := s.runningVoters()
	for _, from := range voters {
		for _, to := range voters {
			if t := s.trip(from.name, to.name); t.Duration > longest.Duration {
				longest = t
			}
		}
	}
	if slices.ContainsFunc(voters, func(one *seat) bool { return one.electionTimeout() < 10*longest.Duration }) {
		c.say(roleFact, onTuning, evidence{}, "The longest round trip is %v. etcd's tuning guide asks for an election "+
			"timeout of ten times that on every member. With less, a failover can take several elections.", longest)
	}
}
