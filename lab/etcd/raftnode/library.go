package raftnode

import (
	"errors"
	"math"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// This file has the means by which a node controls the library.

// never disables one of the library's timers. They cannot stand still while the process is paused or waits for its
// disk, and a follower's takes up to three timeouts to expire.
const never = 365 * 24 * time.Hour

// errObsolete ends a call of the library whose election or term is over.
var errObsolete = errors.New("the request is obsolete")

func (n *Node) libraryConfig() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = serverID(n.cfg.ID)
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = never, never, n.lease()
	c.CommitTimeout = 5 * time.Millisecond // the pause between batches for a follower that is catching up
	c.MaxAppendEntries = maxBatch
	c.BatchApplyCh = true
	c.SnapshotInterval = 10 * time.Second
	c.SnapshotThreshold, c.TrailingLogs = n.cfg.SnapshotCount, n.cfg.CatchUpEntries
	c.Logger, c.NoLegacyTelemetry = hclog.NewNullLogger(), true
	c.PreVoteDisabled = !n.cfg.PreVote
	c.ShutdownOnRemove = false
	return c
}

// lease is the library's leader lease, which the node always renews because it checks the quorum itself. It is also the
// shortest timeout that the library accepts, and so must be shorter than any wait for a leader.
func (n *Node) lease() time.Duration {
	return min(max(n.cfg.ElectionTimeout*2/5, 5*time.Millisecond), 400*time.Millisecond)
}

// setTimeouts changes the library's timeouts. If the first becomes shorter, the library checks it immediately.
func (n *Node) setTimeouts(heartbeat, election time.Duration) {
	c := n.Raft.ReloadableConfig()
	c.HeartbeatTimeout, c.ElectionTimeout = heartbeat, election
	if err := n.Raft.ReloadConfig(c); err != nil {
		panic(err) // every caller passes lease <= heartbeat <= election
	}
}

// header identifies the sender of a request to the library. A member's ID also serves as its address there.
func header(from uint64) raft.RPCHeader {
	h := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}
	if from != 0 {
		h.ID = []byte(serverID(from))
		h.Addr = h.ID
	}
	return h
}

// call hands a request to the library, and returns its response, or nil if the node has stopped. The caller must not
// hold mu.
func (n *Node) call(rpc raft.RPC) any {
	responses := make(chan raft.RPCResponse, 1)
	rpc.RespChan = responses
	select {
	case n.rpcs <- rpc:
		return (<-responses).Response // the library responds even if a dead disk ends its goroutine
	case <-n.ctx.Done():
		return nil
	}
}

// callUnlocked is call for a holder of mu. Any state may have changed when it returns.
func (n *Node) callUnlocked(request any) any {
	n.mu.Unlock()
	defer n.mu.Lock()
	return n.call(raft.RPC{Command: request})
}

// demote makes the library a follower that knows no leader, unless it is past the term. An anonymous append does that,
// and one that cannot match has no other effect. The caller must record the role, unless the term has changed.
func (n *Node) demote(term uint64) {
	n.demoting++
	n.callUnlocked(&raft.AppendEntriesRequest{RPCHeader: header(0), Term: term, PrevLogEntry: math.MaxUint64})
	n.demoting--
}

// follow makes the node a follower in a term, unless it is past that term. The leader may be 0. It releases mu meanwhile.
func (n *Node) follow(term, leader uint64) {
	if term > n.term || n.role != Follower {
		n.successor = leader
		n.demote(term)
		if term == n.term && n.role != Follower {
			n.become(Follower)
		}
		n.successor = 0
	}
	if term == n.term && leader != 0 {
		if n.role == Follower && n.Raft.ReloadableConfig().HeartbeatTimeout != never {
			n.setTimeouts(never, never) // the leader's message has overtaken a campaign
		}
		n.elapsed = 0
		n.setLeader(leader)
	}
}

// observe runs on the library's main goroutine, before that arms the timers of a new state.
func (n *Node) observe(o *raft.Observation) bool {
	if n.ctx.Err() != nil {
		return false
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	switch data := o.Data.(type) {
	case raft.RaftState:
		n.observeState(data)
	case raft.PeerObservation:
		if n.leading != nil && data.Removed {
			n.progressOf(parseID(data.Peer.ID)).end()
		}
	}
	return false
}

func (n *Node) observeState(state raft.RaftState) {
	if state == raft.Leader {
		n.setTimeouts(4*n.lease(), never) // the library renews its lease within a fifth of this
		n.become(Leader)
		return
	}
	n.setTimeouts(never, never)
	switch {
	case state == raft.Follower && n.demoting == 0: // a leader has removed itself
		n.become(Follower)
	case state == raft.Candidate && n.cfg.PreVote && !n.nominated: // otherwise the new term makes it a candidate
		n.become(PreCandidate)
	}
}

// rpcAdapter is the library's transport. Its methods that send are in ballot.go, replicate.go and snapshot.go.
type rpcAdapter struct{ *Node }

func (a rpcAdapter) Consumer() <-chan raft.RPC { return a.rpcs }

func (a rpcAdapter) LocalAddr() raft.ServerAddress { return raft.ServerAddress(serverID(a.cfg.ID)) }

func (rpcAdapter) EncodePeer(_ raft.ServerID, at raft.ServerAddress) []byte { return []byte(at) }

func (rpcAdapter) DecodePeer(at []byte) raft.ServerAddress { return raft.ServerAddress(at) }

func (rpcAdapter) SetHeartbeatHandler(func(raft.RPC)) {}

// TimeoutNow belongs to the library's leadership transfer, which [Node.Transfer] replaces.
func (rpcAdapter) TimeoutNow(raft.ServerID, raft.ServerAddress, *raft.TimeoutNowRequest, *raft.TimeoutNowResponse) error {
	return errors.ErrUnsupported
}
