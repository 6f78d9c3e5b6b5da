package raftnode

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/etcd/raftnet"
)

// election is the part of a node's state that decides when it campaigns and votes.
type election struct {
	elapsed    int // ticks since the leader was heard; on the leader, since it checked its quorum
	randomized int // the value of elapsed at which a campaign starts
	lastTick   time.Time
	ballot     *ballot // nil unless the node is a candidate or a pre-candidate

	nominated bool   // the leader has told this node to campaign
	demoting  int    // calls of demote that are in progress
	successor uint64 // the leader that a call of follow is about to record
}

func (n *Node) electionTicks() int { return max(2, int(n.electionTimeout.Load()/int64(n.cfg.Tick))) }

func (n *Node) resetElectionTimer() {
	n.elapsed, n.randomized = 0, n.electionTicks()+rand.IntN(n.electionTicks())
}

// SetElectionTimeout changes the timeout of a running node, which etcd cannot do.
func (n *Node) SetElectionTimeout(timeout time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.electionTimeout.Store(int64(timeout))
	n.randomized = n.electionTicks() + rand.IntN(n.electionTicks())
}

// Ticking reports whether the node's clock is running. It follows EtcdServer.isActive.
func (n *Node) Ticking() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return time.Since(n.lastTick) < 3*n.cfg.Tick
}

// Tick advances the node's clock, which also runs by itself. It follows raft.tickElection.
func (n *Node) Tick(ticks int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.lastTick = time.Now()
	n.elapsed += ticks
	if n.leading != nil {
		n.tickHeartbeat()
	} else if n.elapsed >= n.randomized && n.promotable() && n.libraryCanCampaign() {
		n.elapsed = 0
		go n.campaign(n.term)
	}
}

// promotable is false for a learner, which therefore never gives up on its leader.
func (n *Node) promotable() bool { return slices.Contains(n.voters(), n.cfg.ID) }

// libraryCanCampaign is false for a moment after an append, such as the one that replays the log at a restart. The
// library would then postpone the election until the next pause between appends, even under a new leader.
func (n *Node) libraryCanCampaign() bool { return time.Since(n.Raft.LastContact()) >= n.lease() }

// campaign makes the library's follower timer expire.
func (n *Node) campaign(term uint64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.term != term || n.role == Leader {
		return
	}
	n.logf("raft.go:988", "is starting a new election at term %d", term)
	if n.role != Follower {
		n.demote(term)
	}
	if n.Raft.State() == raft.Candidate { // a nominated candidate can be restarted only by its own timer
		n.setTimeouts(n.lease(), n.lease())
	} else {
		n.setTimeouts(n.lease(), never)
	}
}

// inLease reports whether the node has heard its leader too recently to consider another one.
func (n *Node) inLease() bool { return n.lead.Load() != 0 && n.elapsed < n.electionTicks() }

// handleVote responds to a request for a vote or a pre-vote.
func (n *Node) handleVote(m *raftnet.Message) {
	previous, granted := n.vote, false
	switch {
	case m.Term < n.term:
	case m.Term == n.term && n.vote != m.From && (n.vote != 0 || n.lead.Load() != 0):
	case m.Kind == raftnet.Vote:
		response, _ := n.callUnlocked(&raft.RequestVoteRequest{
			RPCHeader: header(m.From), Term: m.Term, LastLogIndex: m.Index, LastLogTerm: m.LogTerm,
		}).(*raft.RequestVoteResponse)
		granted = response != nil && response.Granted
	default:
		if n.role == Follower {
			n.demote(n.term) // the library refuses while it knows a leader
		}
		response, _ := n.callUnlocked(&raft.RequestPreVoteRequest{
			RPCHeader: header(m.From), Term: m.Term, LastLogIndex: m.Index, LastLogTerm: m.LogTerm,
		}).(*raft.RequestPreVoteResponse)
		granted = response != nil && response.Granted
	}
	if granted {
		n.logVote("raft.go:1233", previous, "cast %s for", m, "")
		n.send(raftnet.Message{Kind: m.Kind + 1, To: m.From, Term: m.Term})
	} else {
		n.logVote("raft.go:1251", previous, "rejected %s from", m, "")
		n.send(raftnet.Message{Kind: m.Kind + 1, To: m.From, Term: n.term, Reject: true})
	}
}

func (n *Node) logVote(caller string, vote uint64, action string, m *raftnet.Message, reason string) {
	index := n.Raft.LastIndex()
	term, _ := n.wal.Term(index)
	n.logf(caller, "[logterm: %d, index: %d, vote: %x] "+action+" %x [logterm: %d, index: %d] at term %d%s",
		term, index, vote, etcdNames[m.Kind], m.From, m.LogTerm, m.Index, n.term, reason)
}

// handleTimeoutNow starts an election without a pre-vote, which the voters' leases do not hinder.
func (n *Node) handleTimeoutNow(m *raftnet.Message) {
	if n.role == Follower && n.promotable() {
		n.logf("raft.go:1754", "[term %d] received MsgTimeoutNow from %x and starts an election to get leadership.",
			n.term, m.From)
		n.logf("raft.go:988", "is starting a new election at term %d", n.term)
		n.nominated = true
		n.callUnlocked(&raft.TimeoutNowRequest{RPCHeader: header(m.From)})
	}
}
