package condition

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/lab/event"
)

// cluster is what is known of a Kubernetes cluster: its objects as etcd has them, and which API
// servers can do what they are asked.
type cluster struct {
	objects    map[string]seen // by kind and name
	up         map[string]bool
	downMicros int64 // since ready, without any of them
}

// choices are the words that an argument may be.
var choices = map[argument][]string{
	aKind: {"nodes", "pods", "deployments", "replicasets", "daemonsets", "statefulsets", "leases"}, // of the objects that events tell of
	aVerb: event.Faults,
}

// seen is what events tell of an object.
type seen struct {
	state, node             string
	ready, wanted, restarts int
}

func (c *cluster) answers() bool { return len(c.up) > 0 }

func (m *Model) observeObject(e *event.Event) {
	id := e.What + " " + e.Key
	if e.State == "gone" {
		delete(m.cluster.objects, id)
		return
	}
	if m.cluster.objects == nil {
		m.cluster.objects = map[string]seen{}
	}
	m.cluster.objects[id] = seen{e.State, e.Member, e.N, e.Of, e.Code}
}

func (m *Model) observeAPI(e *event.Event) {
	if e.State != "up" {
		delete(m.cluster.up, e.Member)
		return
	}
	if m.cluster.up == nil {
		m.cluster.up = map[string]bool{}
	}
	m.cluster.up[e.Member] = true
}

func (s seen) record(name string, there bool) record {
	return record{kind: "object", subject: name, fields: starlark.StringDict{
		"name": starlark.String(name), "there": starlark.Bool(there), "state": starlark.String(s.state), "node": starlark.String(s.node),
		"ready": number(s.ready), "wanted": number(s.wanted), "restarts": number(s.restarts),
	}}
}

// objectOf is object(kind, name); one that is not there has no state and nothing ready.
func objectOf(m *Model, a arguments) starlark.Value {
	s, there := m.cluster.objects[a.text(0)+" "+a.text(1)]
	object := s.record(a.text(1), there)
	if !there {
		object.summary = "does not exist"
	} else if a.text(0) == "leases" {
		object.subject, object.summary = cmp.Or(s.state, "nobody"), "holds the lease "+a.text(1)
	}
	return object
}

// podsOf is pods(prefix): those whose namespace and name begin so, in order.
func podsOf(m *Model, a arguments) starlark.Value {
	var all []starlark.Value
	for _, id := range slices.Sorted(maps.Keys(m.cluster.objects)) {
		if name, ok := strings.CutPrefix(id, "pods "); ok && strings.HasPrefix(name, a.text(0)) {
			all = append(all, m.cluster.objects[id].record(name, true))
		}
	}
	return starlark.NewList(all)
}
