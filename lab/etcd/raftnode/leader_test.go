package raftnode

import (
	"testing"

	"quorumlab/lab/etcd/raftnet"
)

// Two processes with one member ID can lead the same term, and get each other's replies. If a leader believed in a
// round that it has not reached, every append would look lost, and it would repeat them without letting time pass.
func TestAReplyToAnotherLeadersHeartbeatConfirmsNothing(t *testing.T) {
	follower := &progress{id: 2, sentRound: 3}
	n := &Node{leading: &leadership{round: 3, followers: []*progress{follower}}}
	n.handleReply(&raftnet.Message{Kind: raftnet.HeartbeatReply, From: 2, Context: 9})
	if follower.overtaken() {
		t.Errorf("the follower has confirmed round %d of 3", follower.heard)
	}
}
