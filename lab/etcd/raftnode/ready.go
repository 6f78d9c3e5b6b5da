package raftnode

import (
	"math/rand/v2"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/etcd/raftnet"
)

// This file follows raftNode.start in etcd. Raft changes its state in memory immediately. One loop then takes the
// changes in batches: it tells the server, syncs the log and sends the messages. During an fsync, the node therefore
// neither ticks nor sends. A leader sends before it syncs, so its followers can commit an entry that its disk still lacks.

// settle lets the library's goroutines finish, because virtual time passes only when all of them are blocked.
const settle = time.Microsecond

// ready is the part of a node's state that the next batch takes.
type ready struct {
	scheduled      bool
	dirty, syncing bool // there are writes that wait for an fsync, and writes whose fsync has begun
	outbox         []raftnet.Message
	last, synced   uint64    // the latest entry that this process has written, and synced
	published      sync.Cond // the commit index has been published, or may be now
}

func (n *Node) loop() {
	ticks := time.NewTimer(1 + rand.N(n.cfg.Tick)) // processes do not start in step
	defer ticks.Stop()
	for {
		select {
		case at := <-ticks.C:
			n.cfg.Pause()
			ticks.Reset(n.cfg.Tick - time.Since(at)%n.cfg.Tick) // missed ticks are not made up for
			n.Tick(1)
		case <-n.due.C:
			n.cfg.Pause()
			n.appendProposals()
			n.handleBatch()
		case <-n.ctx.Done():
			return
		}
	}
}

// schedule makes the loop take a batch.
func (n *Node) schedule() {
	if !n.scheduled && !n.syncing {
		n.due.Reset(settle)
	}
	n.scheduled = true
}

func (n *Node) markDirty() {
	n.dirty = true
	n.schedule()
}

func (n *Node) handleBatch() {
	n.mu.Lock()
	n.scheduled = false
	n.publish()
	messages, last := n.outbox, n.last
	n.outbox = nil
	if n.role == Leader || !n.dirty {
		n.transmit(messages...)
		messages = nil
	}
	if n.dirty {
		n.dirty, n.syncing = false, true
		sync := n.wal.Flush()
		n.mu.Unlock()
		sync()
		n.mu.Lock()
		n.syncing, n.synced = false, last
		n.transmit(messages...)
	}
	if n.scheduled || n.committed() > n.commit.Load() || n.hasProposals() {
		n.scheduled = true
		n.due.Reset(settle)
	}
	n.mu.Unlock()
}

// send sends a message once the writes before it are durable. Without that wait, a crash could undo a vote or an
// acknowledgment on which another member relies.
func (n *Node) send(m raftnet.Message) {
	if m.From == 0 {
		m.From = n.cfg.ID
	}
	if n.dirty || n.syncing || len(n.outbox) > 0 {
		n.outbox = append(n.outbox, m)
		n.schedule()
	} else {
		n.transmit(m)
	}
}

func (n *Node) transmit(messages ...raftnet.Message) {
	for i := range messages {
		m := &messages[i]
		switch {
		case n.ctx.Err() != nil:
		case m.To != n.cfg.ID:
			n.checkPunctuality(m)
			n.cfg.Transport.Send(m)
		case m.Kind == raftnet.ReadIndexReply:
			n.cfg.Observer.ReadConfirmed(m.Context, m.Index)
		}
	}
}

// publish tells the server of the leader and the commit index, or has the next batch do so.
func (n *Node) publish() {
	if n.syncing {
		n.schedule()
		return
	}
	if leader := n.lead.Load(); n.publishedLead.Swap(leader) != leader {
		n.cfg.Observer.LeaderPublished(leader)
	}
	commit := n.committed()
	if n.role == Leader {
		commit = min(commit, n.synced) // the library counts the leader's own copy as soon as it is written
	}
	if commit <= n.commit.Load() {
		return
	}
	n.commit.Store(commit)
	n.published.Broadcast()
	if term, _ := n.wal.Term(commit); term > n.commitTerm.Load() {
		n.commitTerm.Store(term)
		n.cfg.Observer.FirstCommitInTerm()
	}
	if n.leading != nil {
		n.announceCommit()
		n.startReads()
	}
}

// gatedMachine applies entries only after their commit has been published.
type gatedMachine struct {
	raft.BatchingFSM
	n *Node
}

func (g gatedMachine) ApplyBatch(logs []*raft.Log) []any {
	n, last := g.n, logs[len(logs)-1].Index
	n.mu.Lock()
	n.publish()
	for last > n.commit.Load() && n.ctx.Err() == nil {
		n.published.Wait()
	}
	n.mu.Unlock()
	if last > n.commit.Load() {
		return make([]any, len(logs))
	}
	return g.BatchingFSM.ApplyBatch(logs)
}
