package member

import (
	"sync"
	"time"
)

// maxHandoffs exceeds the number of leaders that one request can outlast.
const maxHandoffs = 16

// handoffs remembers which leaders got this member's latest proposals, to explain those that were lost.
type handoffs struct {
	mu   sync.Mutex
	runs []handoff
}

// handoff is a run of proposals to one leader.
type handoff struct {
	leader  uint64
	machine string
	latest  time.Time
}

func (m *Member) noteHandoff(leader uint64) {
	h := &m.handoffs
	h.mu.Lock()
	defer h.mu.Unlock()
	if n := len(h.runs); n == 0 || h.runs[n-1].leader != leader {
		h.runs = append(h.runs[max(0, n-maxHandoffs):], handoff{leader: leader, machine: m.machineOf(leader)})
	}
	h.runs[len(h.runs)-1].latest = time.Now()
}

// ProposedTo names the leader that got the member's first proposal since a time, or returns "" if there was none.
func (i Inspection) ProposedTo(since time.Time) (machine string) {
	h := &i.m.handoffs
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, run := range h.runs {
		if run.latest.After(since) {
			return run.machine
		}
	}
	return ""
}
