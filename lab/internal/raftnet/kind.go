package raftnet

import (
	"github.com/hashicorp/raft"

	"quorumlab/lab/network"
)

// kind is the first byte of a frame. A response has the kind of its request.
type kind byte

const (
	kindAppend kind = iota
	kindHeartbeat
	kindVote
	kindPreVote
	kindSnapshot
	kindTimeoutNow
)

// kinds holds the names that events use for each kind, and a constructor for its request.
var kinds = [...]struct {
	request, response string
	newRequest        func() any
}{
	kindAppend:     {"append", "append-reply", func() any { return new(raft.AppendEntriesRequest) }},
	kindHeartbeat:  {"heartbeat", "heartbeat-reply", func() any { return new(raft.AppendEntriesRequest) }},
	kindVote:       {"vote", "vote-reply", func() any { return new(raft.RequestVoteRequest) }},
	kindPreVote:    {"pre-vote", "pre-vote-reply", func() any { return new(raft.RequestPreVoteRequest) }},
	kindSnapshot:   {"snapshot", "snapshot-reply", func() any { return new(raft.InstallSnapshotRequest) }},
	kindTimeoutNow: {"timeout-now", "timeout-now-reply", func() any { return new(raft.TimeoutNowRequest) }},
}

// IsHeartbeat reports whether a request carries neither entries nor a log position.
func IsHeartbeat(a *raft.AppendEntriesRequest) bool {
	return a.PrevLogEntry == 0 && a.PrevLogTerm == 0 && len(a.Entries) == 0 && a.LeaderCommitIndex == 0
}

func appendKind(a *raft.AppendEntriesRequest) kind {
	if IsHeartbeat(a) {
		return kindHeartbeat
	}
	return kindAppend
}

// requestLabel describes a request for the network's send event.
func requestLabel(k kind, request any) network.Label {
	l := network.Label{Msg: kinds[k].request}
	switch m := request.(type) {
	case *raft.AppendEntriesRequest:
		l.Term, l.Index, l.LogTerm = m.Term, m.PrevLogEntry, m.PrevLogTerm
		l.Entries, l.Commit = len(m.Entries), m.LeaderCommitIndex
	case *raft.RequestVoteRequest:
		l.Term, l.Index, l.LogTerm = m.Term, m.LastLogIndex, m.LastLogTerm
	case *raft.RequestPreVoteRequest:
		l.Term, l.Index, l.LogTerm = m.Term, m.LastLogIndex, m.LastLogTerm
	case *raft.InstallSnapshotRequest:
		l.Term, l.Index, l.LogTerm, l.Bytes = m.Term, m.LastLogIndex, m.LastLogTerm, m.Size
	}
	return l
}

// responseLabel describes a response for the network's send event.
func responseLabel(k kind, response raft.RPCResponse) network.Label {
	l := network.Label{Msg: kinds[k].response, OK: response.Error == nil}
	switch m := response.Response.(type) {
	case *raft.AppendEntriesResponse:
		l.Term, l.Index, l.OK = m.Term, m.LastLog, l.OK && m.Success
	case *raft.RequestVoteResponse:
		l.Term, l.Granted = m.Term, m.Granted
	case *raft.RequestPreVoteResponse:
		l.Term, l.Granted = m.Term, m.Granted
	case *raft.InstallSnapshotResponse:
		l.Term, l.OK = m.Term, l.OK && m.Success
	}
	return l
}
