package raftnode

import (
	"bytes"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/etcd/raftnet"
)

// farBehind reports whether etcd would no longer have the entries after an index in memory.
func (n *Node) farBehind(index uint64) bool { return index+n.cfg.CatchUpEntries < n.commit.Load() }

// compactPast reports whether a follower that has the log up to an index needs a snapshot. The library shortens its log
// only when it takes one, so that happens now if necessary, with mu released.
func (n *Node) compactPast(index uint64) bool {
	if !n.farBehind(index) {
		return false
	}
	n.mu.Unlock()
	defer n.mu.Lock()
	n.Raft.Snapshot() // its future is never completed if the process dies meanwhile
	for pause := time.Millisecond; pause < time.Second && n.ctx.Err() == nil; pause *= 2 {
		time.Sleep(pause)
		if term, _ := n.wal.Term(index + 1); term == 0 {
			return true
		}
	}
	return false // the log still has what the follower needs
}

// InstallSnapshot sends a snapshot whenever the follower has been heard since the last attempt, until it is acknowledged.
func (a rpcAdapter) InstallSnapshot(
	id raft.ServerID, _ raft.ServerAddress,
	req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, state io.Reader,
) error {
	m := &raftnet.Message{
		Kind: raftnet.Snapshot, From: a.cfg.ID, To: parseID(id), Term: req.Term,
		Index: req.LastLogIndex, LogTerm: req.LastLogTerm, Data: req.Configuration, Hint: req.ConfigurationIndex,
		State: make([]byte, req.Size),
	}
	if _, err := io.ReadFull(state, m.State); err != nil {
		return err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	p, leading := a.follower(id, req.Term), a.leading
	for p != nil && !p.ended {
		switch {
		case p.match >= m.Index:
			resp.Success = true
			return nil
		case !p.overtaken():
			p.changed.Wait()
		default:
			a.mu.Unlock()
			a.cfg.Transport.SendSnapshot(m)
			a.mu.Lock()
			p.sentRound = leading.round
		}
	}
	return errObsolete
}

// handleSnapshot follows raft.handleSnapshot.
func (n *Node) handleSnapshot(m *raftnet.Message) {
	if m.Index > n.committed() {
		request := &raft.InstallSnapshotRequest{
			RPCHeader: header(m.From), SnapshotVersion: raft.SnapshotVersionMax, Term: m.Term, Size: int64(len(m.State)),
			LastLogIndex: m.Index, LastLogTerm: m.LogTerm, Configuration: m.Data, ConfigurationIndex: m.Hint,
		}
		n.mu.Unlock()
		n.call(raft.RPC{Command: request, Reader: bytes.NewReader(m.State)})
		n.mu.Lock()
	}
	n.send(raftnet.Message{Kind: raftnet.SnapshotReply, To: m.From, Term: m.Term, Index: n.committed()})
	n.publish()
}
