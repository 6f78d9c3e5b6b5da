package raftnode

import (
	"github.com/hashicorp/raft"

	"quorumlab/lab/disk"
)

// The library's keys in its stable store.
const (
	keyTerm     = "CurrentTerm"
	keyVoteTerm = "LastVoteTerm"
	keyVote     = "LastVoteCand"
)

// storage tells the node of each write before the library can act on it. The library believes that a write is durable
// when it returns, so the node must hold back all effects until that is true; see ready.go.
type storage struct {
	*disk.WAL
	n *Node
}

// load reads the node's state. The only error of these methods is a missing key, for which zero is right.
func (s storage) load() {
	s.n.term, _ = s.GetUint64([]byte(keyTerm))
	if term, _ := s.GetUint64([]byte(keyVoteTerm)); term == s.n.term {
		candidate, _ := s.Get([]byte(keyVote))
		s.n.vote = parseID(candidate)
	}
}

func (s storage) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

func (s storage) StoreLogs(logs []*raft.Log) error {
	n := s.n
	n.mu.Lock()
	defer n.mu.Unlock()
	n.markDirty()
	n.last = logs[len(logs)-1].Index
	if n.leading != nil {
		for _, p := range n.leading.followers {
			p.changed.Broadcast()
		}
	}
	return s.WAL.StoreLogs(logs)
}

func (s storage) DeleteRange(low, high uint64) error {
	s.n.mu.Lock()
	defer s.n.mu.Unlock()
	s.n.markDirty()
	return s.WAL.DeleteRange(low, high)
}

func (s storage) SetUint64(key []byte, value uint64) error {
	n := s.n
	n.mu.Lock()
	defer n.mu.Unlock()
	err := s.WAL.SetUint64(key, value)
	if string(key) == keyTerm && value != n.term {
		n.markDirty()
		n.term, n.vote, n.nominated = value, 0, false
		n.cfg.Observer.TermChanged(value)
		if n.Raft.State() == raft.Candidate {
			n.become(Candidate)
		} else {
			n.become(Follower)
		}
	}
	return err
}

// Set is called only for a vote.
func (s storage) Set(key, candidate []byte) error {
	n := s.n
	n.mu.Lock()
	defer n.mu.Unlock()
	err := s.WAL.Set(key, candidate)
	n.markDirty()
	n.vote, n.elapsed = parseID(candidate), 0
	n.cfg.Observer.Voted(n.vote, n.term)
	return err
}
