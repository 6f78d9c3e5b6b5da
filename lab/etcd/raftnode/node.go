// Package raftnode drives hashicorp/raft in the way that etcd 3.6.16 drives etcd-io/raft 3.6.0.
//
// The library decides everything that the log's safety depends on: terms, votes, matching entries, commitment and
// configurations. This package decides when: it owns the clock, the heartbeats and the order of fsyncs and messages,
// and turns the library's calls into one-way messages. It also adds what the library lacks, which is forwarding and
// ReadIndex. It uses only the library's public API.
package raftnode

import (
	"context"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/raftnet"
)

// Role is a node's part in its term, as events name it.
type Role string

// The roles.
const (
	Follower     Role = "follower"
	PreCandidate Role = "pre-candidate"
	Candidate    Role = "candidate"
	Leader       Role = "leader"
)

// Config has the settings and the surroundings of a Node.
type Config struct {
	ID              uint64
	Tick            time.Duration // the heartbeat interval
	ElectionTimeout time.Duration
	PreVote         bool
	SnapshotCount   uint64
	CatchUpEntries  uint64 // a follower that has missed more gets a snapshot
	Committed       uint64 // according to an earlier process

	Disk      *disk.Handle
	Machine   raft.BatchingFSM
	Transport *raftnet.Transport
	Observer  Observer
	// Configures reports whether a command changes the membership. It may be nil.
	Configures func(command []byte) bool
	// Pause returns when the process is not paused.
	Pause func()
}

// Observer learns what a Node does. It is called with the node locked, so it may call only [Node.Status].
type Observer interface {
	// These report the state in memory, which is ahead of the disk.
	RoleChanged(role Role, term uint64)
	TermChanged(term uint64)
	Voted(candidate, term uint64)
	LeaderChanged(leader, term uint64)
	Logf(level, caller, format string, args ...any)

	// These wait for the fsync that is in progress, like everything else that etcd's server hears from Raft.
	LeaderPublished(leader uint64)
	FirstCommitInTerm()
	ReadConfirmed(id, index uint64)
	HeartbeatLate(to uint64, interval time.Duration)

	// LogLost is called when the leader knows this node to have had entries that it lacks. It reports whether the node
	// may fetch them again.
	LogLost(commit, last uint64) bool
}

// Node is one member's Raft. It is safe for concurrent use.
type Node struct {
	// Raft is for reading the library's state and changing its configuration. All else must go through the node.
	Raft *raft.Raft

	cfg  Config
	ctx  context.Context
	wal  *disk.WAL
	rpcs chan raft.RPC
	due  *time.Timer // see schedule

	// See Status. They change only while mu is held.
	lead, publishedLead, commit, commitTerm atomic.Uint64
	electionTimeout                         atomic.Int64

	// mu is never held while waiting for the library or for time, because the library's goroutines take it too.
	mu         sync.Mutex
	role       Role
	term, vote uint64
	election
	ready
	leading   *leadership   // nil unless role is Leader
	elected   chan struct{} // closed when a leader becomes known; nil if no proposal is waiting for that
	forwarded [][]byte      // proposals from peers that have not been routed yet
}

// New opens a node, which exists until ctx ends.
func New(ctx context.Context, cfg Config) (*Node, error) {
	n := &Node{cfg: cfg, ctx: ctx, wal: &disk.WAL{Handle: cfg.Disk}, rpcs: make(chan raft.RPC), due: time.NewTimer(never)}
	n.published.L = &n.mu
	n.electionTimeout.Store(int64(cfg.ElectionTimeout))
	store := storage{n.wal, n}
	store.load()
	var err error
	n.Raft, err = raft.NewRaft(n.libraryConfig(), gatedMachine{cfg.Machine, n}, store, store, cfg.Disk, rpcAdapter{n})
	if err != nil {
		return nil, err
	}
	n.Raft.RegisterObserver(raft.NewObserver(nil, false, n.observe))
	context.AfterFunc(ctx, n.stop)
	return n, nil
}

// Run applies the entries that are known to be committed, and starts the clock. The observer hears nothing before this
// call, and Step must not precede it.
func (n *Node) Run() {
	n.mu.Lock()
	n.become(Follower)
	replay := &raft.AppendEntriesRequest{RPCHeader: header(0), Term: n.term, LeaderCommitIndex: n.cfg.Committed}
	n.schedule()
	n.mu.Unlock()
	if replay.LeaderCommitIndex > n.committed() {
		n.call(raft.RPC{Command: replay})
	}
	go n.loop()
}

func (n *Node) stop() {
	n.Raft.Shutdown()
	n.mu.Lock()
	defer n.mu.Unlock()
	n.endBallot()
	n.endLeadership()
	n.published.Broadcast()
}

// Status is what a node knows beyond the library's state.
type Status struct {
	Leader uint64 // or 0
	// The server's view, which stands still during an fsync.
	PublishedLeader, Commit, CommitTerm uint64
	ElectionTimeout                     time.Duration
}

// Status takes no lock.
func (n *Node) Status() Status {
	return Status{
		Leader: n.lead.Load(), PublishedLeader: n.publishedLead.Load(), Commit: n.commit.Load(),
		CommitTerm: n.commitTerm.Load(), ElectionTimeout: time.Duration(n.electionTimeout.Load()),
	}
}

// become records the role that the library has taken. It follows raft.becomeFollower and its siblings.
func (n *Node) become(role Role) {
	n.endBallot()
	n.endLeadership()
	n.role = role
	if role != PreCandidate {
		n.resetElectionTimer()
	}
	n.cfg.Observer.RoleChanged(role, n.term)
	n.logf(becameAt[role], "became %s at term %d", role, n.term)
	switch role {
	case Leader:
		n.beginLeadership()
		n.setLeader(n.cfg.ID)
	case Follower:
		if n.successor == 0 {
			n.setLeader(0)
		}
	default:
		n.setLeader(0)
		n.beginBallot()
	}
}

var becameAt = map[Role]string{
	Follower: "raft.go:897", Candidate: "raft.go:912", PreCandidate: "raft.go:930", Leader: "raft.go:970",
}

func (n *Node) setLeader(leader uint64) {
	before, o := n.lead.Swap(leader), n.cfg.Observer
	switch {
	case before == leader:
		return
	case leader == 0:
		o.Logf("info", "node.go:376", "raft.node: %x lost leader %x at term %d", n.cfg.ID, before, n.term)
	case before == 0:
		o.Logf("info", "node.go:370", "raft.node: %x elected leader %x at term %d", n.cfg.ID, leader, n.term)
	default:
		o.Logf("info", "node.go:372", "raft.node: %x changed leader from %x to %x at term %d",
			n.cfg.ID, before, leader, n.term)
	}
	o.LeaderChanged(leader, n.term)
	if leader != 0 && n.elected != nil {
		close(n.elected)
		n.elected = nil
	}
	n.schedule()
}

// logf writes one of etcd-io/raft's lines, which start with the node's ID.
func (n *Node) logf(caller, format string, args ...any) {
	n.cfg.Observer.Logf("info", caller, string(serverID(n.cfg.ID))+" "+format, args...)
}

// committed returns the library's commit index, or the index of a snapshot that is ahead of it.
func (n *Node) committed() uint64 { return max(n.Raft.CommitIndex(), n.Raft.AppliedIndex()) }

func (n *Node) voters() (ids []uint64) {
	for _, s := range n.Raft.GetConfiguration().Configuration().Servers {
		if s.Suffrage == raft.Voter {
			ids = append(ids, parseID(s.ID))
		}
	}
	return ids
}

func serverID(id uint64) raft.ServerID { return raft.ServerID(strconv.FormatUint(id, 16)) }

func parseID[T ~string | ~[]byte](text T) uint64 {
	id, _ := strconv.ParseUint(string(text), 16, 64) // none is 0
	return id
}
