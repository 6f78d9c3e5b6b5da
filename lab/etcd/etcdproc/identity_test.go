package etcdproc

import (
	"testing"

	"quorumlab/lab/disk"
)

// Members that found a cluster at the same instant share one history, so that changes are emitted once.
func TestFoundersShareTheirHistory(t *testing.T) {
	nodes := []*Node{{begins: &disk.Identity{ClusterID: 7, History: "first"}}, {}}
	rt := &Runtime{histories: map[string]*history{}}
	rt.known.Store(&nodes)
	if got := rt.historyOf(nodes[1], 7); got != "first" {
		t.Errorf("history %q", got)
	}
}
