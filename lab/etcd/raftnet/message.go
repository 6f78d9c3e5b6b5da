package raftnet

import (
	"github.com/hashicorp/raft"

	"quorumlab/lab/network"
)

// Kind is the type of a message.
type Kind uint8

// The kinds of messages. The kind of a reply is that of its request plus one.
const (
	linkHeartbeat Kind = iota // keeps an idle stream in use, and never leaves the transport
	Append
	AppendReply
	Heartbeat
	HeartbeatReply
	PreVote
	PreVoteReply
	Vote
	VoteReply
	Snapshot
	SnapshotReply
	ReadIndex
	ReadIndexReply
	TimeoutNow
	Forward
)

// kindNames are the names that events use.
var kindNames = [...]string{
	Append: "append", AppendReply: "append-reply", Heartbeat: "heartbeat", HeartbeatReply: "heartbeat-reply",
	PreVote: "pre-vote", PreVoteReply: "pre-vote-reply", Vote: "vote", VoteReply: "vote-reply",
	Snapshot: "snapshot", SnapshotReply: "snapshot-reply", ReadIndex: "read-index", ReadIndexReply: "read-index-reply",
	TimeoutNow: "timeout-now", Forward: "forward",
}

// Message follows raftpb.Message of etcd-io/raft. A reply is a message like any other, and nothing waits for it.
type Message struct {
	Kind     Kind
	From, To uint64
	Term     uint64 // 0 in a Forward and a ReadIndex, which are valid in any term
	// Index and LogTerm identify the entry before Entries, the last entry of a candidate or a snapshot, or the entry
	// that a reply confirms or rejects.
	Index, LogTerm uint64
	Commit         uint64
	Hint           uint64 // the last entry that may match after a rejection; the index of a snapshot's configuration
	Context        uint64 // the number of a heartbeat or a read, which its reply repeats; the length of State
	Reject         bool
	Transfer       bool // the leader has asked for this election
	Entries        []*raft.Log
	Data           []byte // a proposal, or a snapshot's configuration
	State          []byte // a snapshot's state machine
}

// Label describes the message for the network's send event.
func (m *Message) Label() network.Label {
	l := network.Label{Msg: kindNames[m.Kind], Term: m.Term, Index: m.Index, LogTerm: m.LogTerm}
	switch m.Kind {
	case Append:
		l.Entries, l.Commit = len(m.Entries), m.Commit
	case AppendReply, HeartbeatReply, SnapshotReply, ReadIndexReply:
		l.OK = !m.Reject
		if m.Reject {
			l.Index = m.Hint
		}
	case PreVoteReply, VoteReply:
		l.OK, l.Granted = true, !m.Reject
	case Snapshot:
		l.Bytes = int64(len(m.State))
	case ReadIndex:
		l.Method = "Range"
	}
	return l
}
