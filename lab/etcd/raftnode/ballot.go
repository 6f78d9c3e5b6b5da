package raftnode

import (
	"sync"

	"github.com/hashicorp/raft"

	"quorumlab/lab/etcd/raftnet"
)

// ballot holds the replies in one round of an election, for the library's calls that wait for them.
type ballot struct {
	kind    raftnet.Kind // PreVote or Vote
	term    uint64       // that the node wants to lead
	granted map[uint64]bool
	won     bool // later replies are ignored while the library takes note
	changed sync.Cond
}

func (n *Node) beginBallot() {
	b := &ballot{kind: raftnet.Vote, term: n.term, granted: map[uint64]bool{}}
	if n.role == PreCandidate {
		b.kind, b.term = raftnet.PreVote, n.term+1
	}
	b.changed.L = &n.mu
	n.ballot = b
	index := n.Raft.LastIndex()
	term, _ := n.wal.Term(index)
	for _, id := range n.voters() {
		if id != n.cfg.ID {
			n.logf("raft.go:1064", "[logterm: %d, index: %d] sent %s request to %x at term %d",
				term, index, etcdNames[b.kind], id, n.term)
		}
	}
	n.count(n.cfg.ID, true)
}

func (n *Node) endBallot() {
	if n.ballot != nil {
		n.ballot.changed.Broadcast()
		n.ballot = nil
	}
}

// count records a reply, and returns the number of rejections. It follows raft.poll.
func (n *Node) count(from uint64, granted bool) (rejections int) {
	b := n.ballot
	if _, again := b.granted[from]; !again {
		b.granted[from] = granted
		b.changed.Broadcast()
	}
	for _, granted := range b.granted {
		if !granted {
			rejections++
		}
	}
	reply := etcdNames[b.kind+1]
	if granted {
		n.logf("raft.go:1077", "received %s from %x at term %d", reply, from, n.term)
	} else {
		n.logf("raft.go:1079", "received %s rejection from %x at term %d", reply, from, n.term)
	}
	n.logf("raft.go:1693", "has received %d %s votes and %d vote rejections", len(b.granted)-rejections, reply, rejections)
	return rejections
}

func (n *Node) handleVoteReply(m *raftnet.Message) {
	if b := n.ballot; b == nil || b.won || m.Kind != b.kind+1 || !m.Reject && m.Term != b.term {
		return
	}
	voters, rejections := len(n.voters()), n.count(m.From, !m.Reject)
	n.ballot.won = len(n.ballot.granted)-rejections > voters/2
	if voters-rejections <= voters/2 {
		n.follow(n.term, 0)
	}
}

// ask sends a request once, and waits for its reply or the end of the round.
func (n *Node) ask(m raftnet.Message) (granted bool, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.Raft.State() == raft.Candidate {
		n.setTimeouts(never, never) // see campaign
		if m.Kind == raftnet.PreVote && m.Term > n.term && n.role != PreCandidate {
			n.become(PreCandidate)
		}
	}
	b := n.ballot
	if b == nil || b.kind != m.Kind || b.term != m.Term {
		return false, errObsolete
	}
	n.send(m)
	for n.ballot == b && n.ctx.Err() == nil {
		if granted, replied := b.granted[m.To]; replied {
			return granted, nil
		}
		b.changed.Wait()
	}
	return false, errObsolete
}

func (a rpcAdapter) RequestVote(
	id raft.ServerID, _ raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse,
) (err error) {
	resp.Granted, err = a.ask(raftnet.Message{
		Kind: raftnet.Vote, To: parseID(id), Term: req.Term, Index: req.LastLogIndex, LogTerm: req.LastLogTerm,
		Transfer: req.LeadershipTransfer,
	})
	return err
}

func (a rpcAdapter) RequestPreVote(
	id raft.ServerID, _ raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse,
) (err error) {
	resp.Granted, err = a.ask(raftnet.Message{
		Kind: raftnet.PreVote, To: parseID(id), Term: req.Term, Index: req.LastLogIndex, LogTerm: req.LastLogTerm,
	})
	return err
}
