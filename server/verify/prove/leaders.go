package prove

import "quorumlab/lab/event"

// leaders follows which members consider themselves the leader. The zero value is ready to use.
type leaders struct {
	latest    string // the last member to become leader
	elections []election
	claims    map[string]uint64 // the term of each member that has not stepped down
	states    map[string]string // of all members, as last reported
}

// election is the start of a leader's term.
type election struct {
	term   uint64
	micros int64
}

// see takes in one event, in order.
func (l *leaders) see(e *event.Event) {
	if l.claims == nil {
		l.claims, l.states = map[string]uint64{}, map[string]string{}
	}
	switch {
	case e.Type == event.Role && e.Role == "leader":
		l.latest = e.Member
		l.claims[e.Member] = e.Term
		l.elections = append(l.elections, election{e.Term, e.T})
	case e.Type == event.Role:
		delete(l.claims, e.Member)
	case e.Type == event.Member:
		l.states[e.Member] = e.State
		if e.State == "down" {
			delete(l.claims, e.Member)
		}
	}
}

// deposedSince returns the earliest time, in microseconds, at which a running member that still considers itself the
// leader got a successor. It returns 0 if there is no such member.
func (l *leaders) deposedSince() int64 {
	for _, next := range l.elections {
		for member, term := range l.claims {
			if term < next.term && l.states[member] != "paused" {
				return next.micros
			}
		}
	}
	return 0
}
