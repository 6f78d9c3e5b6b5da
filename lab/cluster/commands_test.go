package cluster

import (
	"testing"

	"quorumlab/lab/observe/condition"
)

// Who judges when a tick ends sees what was done between two faults of one line.
func TestATickEndsBeforeTheNextFault(t *testing.T) {
	between, err := condition.Compile(`acked("a") == "1" and count([m.up for m in members]) == 2`, condition.Position{})
	if err != nil {
		t.Fatal(err)
	}
	tell(t, 3, func(s *story) {
		seen := false
		s.AfterTick = func(int64) {
			is, _ := between.Holds(s.Model())
			seen = seen || is
		}
		s.ok("lab kill follower; etcdctl put a 1; lab kill leader")
		if !seen {
			t.Error("no tick ended between the write and the fault behind it")
		}
	})
}
