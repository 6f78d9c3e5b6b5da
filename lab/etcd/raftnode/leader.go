package raftnode

import (
	"time"

	"quorumlab/lab/etcd/raftnet"
)

// leadership is the state of a leader, which ends with its term.
type leadership struct {
	followers  []*progress
	round      uint64 // numbers the heartbeats
	transferee uint64
	proposals  [][]byte // for the next batch
	reads      []read
	// pendingConf is the last index that may hold a membership change. A new leader assumes that of its whole log.
	pendingConf uint64
}

func (n *Node) beginLeadership() {
	n.leading = &leadership{pendingConf: n.Raft.LastIndex()}
	for _, id := range n.voters() {
		if id != n.cfg.ID {
			n.progressOf(id).active = false
		}
	}
}

func (n *Node) endLeadership() {
	if n.leading != nil {
		for _, p := range n.leading.followers {
			p.end()
		}
		n.leading = nil
	}
}

func (l *leadership) find(id uint64) *progress {
	for _, p := range l.followers {
		if p.id == id {
			return p
		}
	}
	return nil
}

// progressOf returns a follower's progress. A new member counts as active until the next check of the quorum.
func (n *Node) progressOf(id uint64) *progress {
	p := n.leading.find(id)
	if p == nil {
		p = &progress{id: id, active: true, ended: n.ctx.Err() != nil}
		p.changed.L = &n.mu
		n.leading.followers = append(n.leading.followers, p)
	}
	return p
}

// hasQuorum reports whether the leader and the followers that meet a condition are a majority of the voters.
func (n *Node) hasQuorum(counts func(*progress) bool) bool {
	voters, count := n.voters(), 0
	for _, id := range voters {
		if id == n.cfg.ID || counts(n.progressOf(id)) {
			count++
		}
	}
	return count > len(voters)/2
}

// tickHeartbeat follows raft.tickHeartbeat.
func (n *Node) tickHeartbeat() {
	if n.elapsed >= n.electionTicks() {
		n.elapsed, n.leading.transferee = 0, 0
		if !n.hasQuorum(func(p *progress) bool { return p.active }) {
			n.cfg.Observer.Logf("warn", "raft.go:1275", "%x stepped down to follower since quorum is not active", n.cfg.ID)
			go n.stepDown(n.term)
			return
		}
		for _, p := range n.leading.followers {
			p.active = false
		}
	}
	n.sendHeartbeats()
}

func (n *Node) stepDown(term uint64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.follow(term, 0)
}

func (n *Node) sendHeartbeats() {
	n.leading.round++
	for _, p := range n.leading.followers {
		if !p.ended {
			commit := min(p.match, n.commit.Load())
			n.send(raftnet.Message{Kind: raftnet.Heartbeat, To: p.id, Term: n.term, Commit: commit, Context: n.leading.round})
		}
	}
}

// checkPunctuality follows the timeout detector in raftNode.processMessages.
func (n *Node) checkPunctuality(m *raftnet.Message) {
	if m.Kind != raftnet.Heartbeat || n.leading == nil {
		return
	}
	p, now := n.progressOf(m.To), time.Now()
	if interval := now.Sub(p.lastHeartbeat); interval > 2*n.cfg.Tick && !p.lastHeartbeat.IsZero() {
		n.cfg.Observer.HeartbeatLate(m.To, interval)
	}
	p.lastHeartbeat = now
}

// handleReply follows the second half of raft.stepLeader.
func (n *Node) handleReply(m *raftnet.Message) {
	if n.leading == nil {
		return
	}
	p := n.leading.find(m.From)
	if p == nil || p.ended {
		return
	}
	p.active = true
	switch {
	case m.Kind == raftnet.HeartbeatReply && m.Context > n.leading.round:
		// It responds to another process with this member's ID, which leads the same term.
	case m.Kind == raftnet.HeartbeatReply:
		p.heard = max(p.heard, m.Context)
		n.repairLoss(p)
		n.confirmReads()
	case m.Reject:
		p.reject(m.Index, m.Hint)
	case p.accept(min(m.Index, n.last)):
		if p.match > n.commit.Load() {
			n.schedule()
		}
		n.nominate(p)
	}
}

// Transfer asks a follower to take over. The leader drops proposals until it has, or for one election timeout.
func (n *Node) Transfer(to uint64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.leading == nil || n.leading.transferee == to {
		return
	}
	n.leading.transferee = 0
	if p := n.leading.find(to); p != nil {
		n.logf("raft.go:1652", "[term %d] starts to transfer leadership to %x", n.term, to)
		n.elapsed, n.leading.transferee = 0, to
		n.nominate(p)
	}
}

func (n *Node) nominate(p *progress) {
	if p.id == n.leading.transferee && p.match == n.last && len(n.leading.proposals) == 0 {
		n.send(raftnet.Message{Kind: raftnet.TimeoutNow, To: p.id, Term: n.term})
	}
}

// Match returns the last entry that a member has acknowledged in this term, and the leader's own last entry. It fails
// if the node is not the leader.
func (n *Node) Match(id uint64) (match, last uint64, ok bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.leading == nil {
		return 0, 0, false
	}
	if p := n.leading.find(id); p != nil {
		match = p.match
	} else if id == n.cfg.ID {
		match = n.synced
	}
	return match, n.synced, true
}
