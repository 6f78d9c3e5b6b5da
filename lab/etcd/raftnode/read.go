package raftnode

import "quorumlab/lab/etcd/raftnet"

// read is a request for the commit index, as in section 6.4 of Ongaro's dissertation. The leader may reveal the index
// once a quorum has responded to a heartbeat that it sent after the request, because no later leader existed then.
type read struct {
	from, id uint64
	index    uint64
	round    uint64 // of that heartbeat; 0 until it is sent
}

// ReadIndex asks the leader for its commit index, which goes to Observer.ReadConfirmed. The request may be lost.
func (n *Node) ReadIndex(id uint64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.handleRead(n.cfg.ID, id)
}

func (n *Node) handleRead(from, id uint64) {
	switch {
	case n.leading != nil:
		n.leading.reads = append(n.leading.reads, read{from: from, id: id})
		n.startReads()
	case n.lead.Load() != 0:
		n.send(raftnet.Message{Kind: raftnet.ReadIndex, From: from, To: n.lead.Load(), Context: id})
	case n.role == Follower:
		n.logf("raft.go:1761", "no leader at term %d; dropping index reading msg", n.term)
	}
}

// startReads waits for a commit in the leader's own term. Before that, its commit index may lack acknowledged writes.
func (n *Node) startReads() {
	l := n.leading
	if len(l.reads) == 0 || l.reads[len(l.reads)-1].round != 0 || n.commitTerm.Load() != n.term {
		return
	}
	n.sendHeartbeats()
	for i := len(l.reads) - 1; i >= 0 && l.reads[i].round == 0; i-- {
		l.reads[i].index, l.reads[i].round = n.commit.Load(), l.round
	}
	n.confirmReads()
}

func (n *Node) confirmReads() {
	for l := n.leading; len(l.reads) > 0; l.reads = l.reads[1:] {
		r := l.reads[0]
		if r.round == 0 || !n.hasQuorum(func(p *progress) bool { return p.heard >= r.round }) {
			return
		}
		n.send(raftnet.Message{Kind: raftnet.ReadIndexReply, To: r.from, Term: n.term, Index: r.index, Context: r.id})
	}
}
