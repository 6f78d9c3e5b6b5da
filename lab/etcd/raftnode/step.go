package raftnode

import (
	"fmt"
	"math"

	"github.com/hashicorp/raft"

	"quorumlab/lab/etcd/raftnet"
)

// etcdNames are the names of messages in etcd's log.
var etcdNames = [...]string{
	raftnet.Append: "MsgApp", raftnet.AppendReply: "MsgAppResp",
	raftnet.Heartbeat: "MsgHeartbeat", raftnet.HeartbeatReply: "MsgHeartbeatResp",
	raftnet.PreVote: "MsgPreVote", raftnet.PreVoteReply: "MsgPreVoteResp",
	raftnet.Vote: "MsgVote", raftnet.VoteReply: "MsgVoteResp",
	raftnet.Snapshot: "MsgSnap", raftnet.SnapshotReply: "MsgAppResp",
	raftnet.ReadIndex: "MsgReadIndex", raftnet.ReadIndexReply: "MsgReadIndexResp",
	raftnet.TimeoutNow: "MsgTimeoutNow", raftnet.Forward: "MsgProp",
}

// wholeLog is the index of a rejection that takes back everything that a follower has acknowledged.
const wholeLog = math.MaxUint64

// Step handles a message from a peer. It follows raft.Step.
func (n *Node) Step(m *raftnet.Message) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.ctx.Err() != nil || m.Kind != raftnet.Forward && m.Kind != raftnet.ReadIndex && !n.checkTerm(m) {
		return
	}
	switch m.Kind {
	case raftnet.PreVote, raftnet.Vote:
		n.handleVote(m)
	case raftnet.PreVoteReply, raftnet.VoteReply:
		n.handleVoteReply(m)
	case raftnet.TimeoutNow:
		n.handleTimeoutNow(m)
	case raftnet.Heartbeat:
		n.handleHeartbeat(m)
	case raftnet.Append:
		n.handleAppend(m)
	case raftnet.Snapshot:
		n.handleSnapshot(m)
	case raftnet.HeartbeatReply, raftnet.AppendReply, raftnet.SnapshotReply:
		n.handleReply(m)
	case raftnet.Forward:
		n.handleForward(m.Data)
	case raftnet.ReadIndex:
		n.handleRead(m.From, m.Context)
	case raftnet.ReadIndexReply:
		n.publish() // as in a Ready, the news of a leader comes first, and fails the read
		n.send(raftnet.Message{Kind: m.Kind, To: n.cfg.ID, Context: m.Context, Index: m.Index})
	}
}

// checkTerm adopts a message's term and leader where it must, and reports whether the message still matters.
func (n *Node) checkTerm(m *raftnet.Message) bool {
	var leader uint64
	if m.Kind == raftnet.Heartbeat || m.Kind == raftnet.Append || m.Kind == raftnet.Snapshot {
		leader = m.From
	}
	switch {
	case m.Term > n.term && (m.Kind == raftnet.Vote || m.Kind == raftnet.PreVote) && !m.Transfer && n.inLease():
		n.logVote("raft.go:1101", n.vote, "ignored %s from", m,
			fmt.Sprintf(": lease is not expired (remaining ticks: %d)", n.electionTicks()-n.elapsed))
		return false
	case m.Kind == raftnet.PreVote, m.Kind == raftnet.PreVoteReply && !m.Reject:
		return true // their term has not begun
	case m.Term > n.term:
		n.logf("raft.go:1116", "[term: %d] received a %s message with higher term from %x [term: %d]",
			n.term, etcdNames[m.Kind], m.From, m.Term)
		n.follow(m.Term, leader)
	case m.Term < n.term && leader != 0: // the reply's term deposes the old leader
		n.send(raftnet.Message{Kind: raftnet.AppendReply, To: m.From, Term: n.term, Reject: true})
	case leader != 0 && n.role == Leader: // two clusters have the same ID
		return false
	case leader != 0:
		n.follow(m.Term, leader)
	}
	return m.Term == n.term
}

// handleHeartbeat does not wait for the library, which may be busy with a snapshot. The next one repeats the commit index.
func (n *Node) handleHeartbeat(m *raftnet.Message) {
	switch last := n.Raft.LastIndex(); {
	case m.Commit > last && !n.cfg.Observer.LogLost(m.Commit, last):
		return
	case m.Commit > last:
		n.send(raftnet.Message{Kind: raftnet.AppendReply, To: m.From, Term: n.term, Reject: true, Index: wholeLog})
	case m.Commit > n.committed():
		request := &raft.AppendEntriesRequest{RPCHeader: header(m.From), Term: m.Term, LeaderCommitIndex: m.Commit}
		select {
		case n.rpcs <- raft.RPC{Command: request, RespChan: make(chan raft.RPCResponse, 1)}:
			n.schedule()
		default:
		}
	}
	n.send(raftnet.Message{Kind: raftnet.HeartbeatReply, To: m.From, Term: n.term, Context: m.Context})
}

// handleAppend follows raft.handleAppendEntries, which trusts committed entries to match without comparing them.
func (n *Node) handleAppend(m *raftnet.Message) {
	reply := raftnet.Message{Kind: raftnet.AppendReply, To: m.From, Term: m.Term, Index: n.committed()}
	if m.Index < reply.Index {
		n.send(reply)
		return
	}
	reply.Index = m.Index + uint64(len(m.Entries))
	request := &raft.AppendEntriesRequest{
		RPCHeader: header(m.From), Term: m.Term, PrevLogEntry: m.Index, PrevLogTerm: m.LogTerm, Entries: m.Entries,
		LeaderCommitIndex: min(m.Commit, reply.Index), // the library would also commit unchecked entries after these
	}
	if term, inSnapshot := n.wal.Term(m.Index); inSnapshot && term == m.LogTerm {
		request.PrevLogEntry = 0 // the library would look for it in the log
	}
	response, _ := n.callUnlocked(request).(*raft.AppendEntriesResponse)
	if response == nil || response.Term != m.Term {
		return
	}
	if !response.Success {
		reply.Reject, reply.Index, reply.Hint = true, m.Index, response.LastLog
		if m.Index <= response.LastLog {
			reply.Hint = n.committed()
		}
	}
	n.send(reply)
	n.publish()
}
