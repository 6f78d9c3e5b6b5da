package informer

import (
	"testing"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
)

// TestOtherObjectsOfTheSameVersion: after a restore revisions are given a second time, and an
// object may have the version that another one of its name had.
func TestOtherObjectsOfTheSameVersion(t *testing.T) {
	nodes := resource.Of("", "nodes")
	in := New(rest.Client{}, Want{Type: nodes})
	for _, uid := range []string{"before", "after"} {
		node := object.Object{"kind": "Node", "metadata": object.Map{"name": "n", "uid": uid, "resourceVersion": "20"}}
		in.replace(in.kinds[0], []object.Object{node}, "21")
		if got := in.One(nodes, "", "n").UID(); got != uid {
			t.Errorf("the copy is of %s, and it is %s", got, uid)
		}
	}
}
