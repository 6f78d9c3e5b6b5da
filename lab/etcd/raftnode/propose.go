package raftnode

import (
	"context"
	"errors"
	"time"

	"quorumlab/lab/etcd/raftnet"
)

// ErrDropped means that a proposal is in no log, because the leader is transferring its leadership.
var ErrDropped = errors.New("raft proposal dropped")

const (
	maxForwarded = 4096 // etcd's maxPendingProposals
	// maxBatch is the number of entries that the library's queue and one of its appends hold. With more, the loop could
	// wait for the library while the library waits for the loop.
	maxBatch = 256
)

// Propose waits until the node knows a leader, hands it a command once, and returns its ID. That promises nothing: the
// command may be lost, or be committed at any later time. After an error, it is in no log. It follows node.Propose.
func (n *Node) Propose(ctx context.Context, command []byte) (leader uint64, err error) {
	n.mu.Lock()
	for n.lead.Load() == 0 {
		if n.elected == nil {
			n.elected = make(chan struct{})
		}
		elected := n.elected
		n.mu.Unlock()
		select {
		case <-elected:
		case <-ctx.Done():
			return 0, ctx.Err()
		}
		n.mu.Lock()
	}
	defer n.mu.Unlock()
	return n.lead.Load(), n.route(command)
}

// ProposeAsLeader is Propose for a command that must not reach another leader.
func (n *Node) ProposeAsLeader(command []byte) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.leading == nil {
		return ErrDropped
	}
	return n.route(command)
}

func (n *Node) route(command []byte) error {
	switch {
	case n.leading == nil:
		n.send(raftnet.Message{Kind: raftnet.Forward, To: n.lead.Load(), Data: command})
	case n.leading.transferee != 0:
		return ErrDropped
	default:
		n.leading.proposals = append(n.leading.proposals, command)
		n.schedule()
	}
	return nil
}

// handleForward takes a peer's proposal. etcd queues those apart from other messages, which overtake them. A deposed
// leader thus learns of its successor first, and passes a late proposal on to it.
func (n *Node) handleForward(command []byte) {
	if len(n.forwarded) < maxForwarded {
		n.forwarded = append(n.forwarded, command)
	}
	if n.syncing {
		n.routeForwarded()
	}
	n.schedule()
}

func (n *Node) routeForwarded() {
	if n.lead.Load() != 0 {
		for _, command := range n.forwarded {
			_ = n.route(command) // its sender is not told
		}
		n.forwarded = nil
	}
}

func (n *Node) hasProposals() bool {
	return len(n.forwarded) > 0 && n.lead.Load() != 0 || n.leading != nil && len(n.leading.proposals) > 0
}

// admit drops each membership change that overlaps an earlier one, because two at once could leave two majorities with
// no member in common. Its proposer is not told. It follows stepLeader for MsgProp.
func (n *Node) admit(proposals [][]byte) [][]byte {
	admitted := proposals[:0]
	for _, command := range proposals {
		if n.cfg.Configures != nil && n.cfg.Configures(command) {
			if n.leading.pendingConf > n.commit.Load() {
				n.logf("raft.go:1332", "ignoring conf change: possible unapplied conf change at index %d (applied to %d)",
					n.leading.pendingConf, n.commit.Load())
				continue
			}
			n.leading.pendingConf = n.Raft.LastIndex() + uint64(len(admitted)) + 1
		}
		admitted = append(admitted, command)
	}
	return admitted
}

// appendProposals has the library append the proposals since the last batch, and prepare its messages for them.
func (n *Node) appendProposals() {
	var proposals [][]byte
	n.mu.Lock()
	n.routeForwarded()
	n.publish()
	if n.leading != nil {
		count := min(len(n.leading.proposals), maxBatch)
		proposals, n.leading.proposals = n.admit(n.leading.proposals[:count]), n.leading.proposals[count:]
	}
	n.mu.Unlock()
	for _, command := range proposals {
		n.Raft.Apply(command, 0) // the state machine reports the result
	}
	if len(proposals) > 0 {
		time.Sleep(settle)
	}
}
