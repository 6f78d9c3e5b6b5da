package raftnode

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/etcd/raftnet"
)

// The library sends entries in two ways, which correspond to the states of a follower in etcd-io/raft. It calls
// AppendEntries and waits until it has found where the logs match (StateProbe), and then opens a pipeline
// (StateReplicate). Neither fails if a message is lost, because the library would back off for up to ten seconds. As in
// etcd, the next response to a heartbeat repairs the loss.

// maxInflight bounds the entries that a follower has been sent, but has not acknowledged.
const maxInflight = 1024

// progress is what a leader knows about a follower. It is guarded by Node.mu.
type progress struct {
	id      uint64
	changed sync.Cond // wakes the library's sender
	ended   bool      // the term is over, or the follower was removed

	active        bool   // it has responded since the last check of the quorum
	heard         uint64 // the latest round of heartbeats that it has responded to
	lastHeartbeat time.Time

	match          uint64
	rejected, hint uint64 // from its latest rejection

	// The last entry and the commit index of the latest append, and the round of heartbeats before it.
	sent, sentTerm, sentCommit, sentRound uint64

	pipeline *pipeline // nil while probing
}

func (p *progress) end() {
	p.ended = true
	p.probe()
}

// probe makes the library leave its pipeline.
func (p *progress) probe() {
	if p.pipeline != nil {
		p.pipeline.deliver(0)
		p.pipeline = nil
	}
	p.changed.Broadcast()
}

// accept records an acknowledgment, and reports whether it is news.
func (p *progress) accept(index uint64) bool {
	if index <= p.match {
		return false
	}
	if p.pipeline == nil || p.full() {
		p.changed.Broadcast()
	}
	p.match = index
	if p.pipeline != nil {
		p.pipeline.deliver(index)
	}
	return true
}

func (p *progress) reject(index, hint uint64) {
	if index == wholeLog {
		p.match = 0
	}
	if index > p.match {
		p.rejected, p.hint = index, hint
		p.probe()
	}
}

func (p *progress) full() bool { return p.sent >= p.match+maxInflight }

// overtaken reports whether the follower has responded to a heartbeat that was sent after the latest append.
func (p *progress) overtaken() bool { return p.heard > p.sentRound }

// follower returns the progress that a call of the library is about, or nil if the call is obsolete.
func (n *Node) follower(id raft.ServerID, term uint64) *progress {
	if n.leading == nil || term != n.term {
		return nil
	}
	return n.progressOf(parseID(id))
}

func (n *Node) sendAppend(p *progress, after, afterTerm uint64, entries []*raft.Log) {
	p.sent, p.sentTerm, p.sentRound = after, afterTerm, n.leading.round
	if len(entries) > 0 {
		last := entries[len(entries)-1]
		p.sent, p.sentTerm = last.Index, last.Term
	}
	p.sentCommit = min(n.commit.Load(), p.sent)
	n.send(raftnet.Message{
		Kind: raftnet.Append, To: p.id, Term: n.term, Index: after, LogTerm: afterTerm, Entries: entries,
		Commit: n.commit.Load(),
	})
}

// announceCommit sends the commit index to the followers that can use it, unless new entries are about to carry it.
func (n *Node) announceCommit() {
	for _, p := range n.leading.followers {
		if p.pipeline != nil && p.sentCommit < min(n.commit.Load(), p.sent) && len(n.leading.proposals) == 0 {
			n.sendAppend(p, p.sent, p.sentTerm, nil)
		}
	}
}

// repairLoss repeats a probe, or sends an empty append, which the follower rejects if an earlier one was lost.
func (n *Node) repairLoss(p *progress) {
	switch {
	case !p.overtaken():
	case p.pipeline == nil:
		p.changed.Broadcast()
	case p.match < p.sent:
		n.sendAppend(p, p.sent, p.sentTerm, nil)
	}
}

func (a rpcAdapter) AppendEntries(
	id raft.ServerID, _ raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) error {
	resp.Success, resp.NoRetryBackoff = true, true
	after := req.PrevLogEntry
	if after == 0 && len(req.Entries) == 0 {
		return nil // the library's heartbeat only renews its lease
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	p := a.follower(id, req.Term)
	for sent := false; p != nil && !p.ended; {
		switch {
		case p.match > after || p.match == after && len(req.Entries) == 0:
			req.Entries = upTo(p.match)
			return nil
		case sent && p.rejected == after && after > 0:
			resp.Success, resp.LastLog = false, p.hint
			return nil
		case sent && !p.overtaken():
			p.changed.Wait()
		case a.compactPast(after):
			return raft.ErrLogNotFound
		case !p.ended:
			sent, p.rejected = true, 0
			a.sendAppend(p, after, req.PrevLogTerm, req.Entries)
		}
	}
	return errObsolete
}

// upTo tells the library how far a follower's log matches. It takes that from the last entry of its own request.
func upTo(index uint64) []*raft.Log { return []*raft.Log{{Index: index}} }

func (a rpcAdapter) AppendEntriesPipeline(id raft.ServerID, _ raft.ServerAddress) (raft.AppendPipeline, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	p := a.follower(id, a.term)
	if p == nil || p.ended || p.match == 0 {
		return nil, errObsolete
	}
	p.pipeline = &pipeline{n: a.Node, to: p, results: make(chan raft.AppendFuture, 1)}
	p.pipeline.deliver(p.match) // it may have advanced since the probe
	p.sent = p.match
	p.sentTerm, _ = a.wal.Term(p.match)
	a.announceCommit()
	return p.pipeline, nil
}

// pipeline implements raft.AppendPipeline.
type pipeline struct {
	n       *Node
	to      *progress
	results chan raft.AppendFuture
}

// AppendEntries holds up the library's sender while there is nothing to send, which saves it from polling.
func (l *pipeline) AppendEntries(req *raft.AppendEntriesRequest, _ *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	n, p := l.n, l.to
	n.mu.Lock()
	defer n.mu.Unlock()
	for p.pipeline == l && (n.last <= req.PrevLogEntry || p.full()) {
		p.changed.Wait()
	}
	if p.pipeline != l || req.Term != n.term || n.farBehind(req.PrevLogEntry) {
		return nil, errObsolete
	}
	if len(req.Entries) > 0 {
		n.sendAppend(p, req.PrevLogEntry, req.PrevLogTerm, req.Entries)
	}
	return nil, nil // the library reads results only from Consumer
}

func (l *pipeline) Consumer() <-chan raft.AppendFuture { return l.results }

func (l *pipeline) Close() error {
	l.n.mu.Lock()
	defer l.n.mu.Unlock()
	if l.to.pipeline == l {
		l.to.probe()
	}
	return nil
}

// deliver replaces any result that the library has not read yet. An index of 0 is a failure.
func (l *pipeline) deliver(index uint64) {
	select {
	case <-l.results:
	default:
	}
	l.results <- acknowledged(index)
}

// acknowledged implements raft.AppendFuture.
type acknowledged uint64

func (acknowledged) Error() error     { return nil }
func (acknowledged) Start() time.Time { return time.Time{} }

func (a acknowledged) Request() *raft.AppendEntriesRequest {
	return &raft.AppendEntriesRequest{Entries: upTo(uint64(a))}
}

func (a acknowledged) Response() *raft.AppendEntriesResponse {
	return &raft.AppendEntriesResponse{Success: a > 0}
}
