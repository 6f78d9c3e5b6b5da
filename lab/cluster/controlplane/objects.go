package controlplane

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/encryption"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/registry"
	"quorumlab/lab/kube/table"
)

// objects tells of the objects of the cluster that people look at, as etcd has them: once in the
// world, and only when there is something new to see of one.
type objects struct {
	mu   sync.Mutex
	seen map[string]table.Seen // by kind and name
}

// looked are the folders below /registry whose objects are told of, and what kubectl calls them.
// Of leases it is those by which one of several programs works.
var looked = map[string]string{
	"pods/": "pods", "minions/": "nodes", "deployments/": "deployments", "replicasets/": "replicasets",
	"daemonsets/": "daemonsets", "statefulsets/": "statefulsets", "leases/kube-system/kube-": "leases",
}

// kindOf gives the kind of the object at a key, and its name with its namespace.
func kindOf(key string) (kind, name string) {
	rest, ok := strings.CutPrefix(key, registry.Prefix)
	if !ok {
		return "", ""
	}
	for folder, kind := range looked {
		if strings.HasPrefix(rest, folder) {
			return kind, rest[strings.IndexByte(rest, '/')+1:]
		}
	}
	return "", ""
}

// Observe emits an object event for a change to a Kubernetes key.
func (rt *Runtime) Observe(key, value []byte, gone bool) {
	kind, name := kindOf(string(key))
	if kind == "" {
		return
	}
	o := object.Object(nil)
	if !gone {
		var err error
		if o, err = object.Parse(rt.Decrypt(key, value)); err != nil {
			return // somebody has put a text there
		}
	}
	rt.objects.mu.Lock()
	defer rt.objects.mu.Unlock()
	rt.tellObject(kind, name, o)
}

// Decrypt is a value as an API server reads it, if one can.
func (rt *Runtime) Decrypt(key, value []byte) []byte {
	if encryption.Is(value) {
		for _, c := range rt.nodes {
			if a := c.api.Load(); a != nil {
				if plain, _, err := a.server.Encryption.Open(string(key), value); err == nil {
					return plain
				}
			}
		}
	}
	return value
}

// ObserveAll emits the object events for a key space that replaces the previous one.
func (rt *Runtime) ObserveAll(dir *disk.Dir) {
	rt.objects.mu.Lock()
	defer rt.objects.mu.Unlock()
	left := maps.Clone(rt.objects.seen)
	each := func(key, value []byte) {
		kind, name := kindOf(string(key))
		if kind == "" {
			return
		}
		if o, err := object.Parse(rt.Decrypt(key, value)); err == nil {
			delete(left, kind+" "+name)
			rt.tellObject(kind, name, o)
		}
	}
	if s := dir.LatestSnapshot(); s != nil {
		member.Each(s.State, each)
	}
	for _, id := range slices.Sorted(maps.Keys(left)) {
		kind, name, _ := strings.Cut(id, " ")
		rt.tellObject(kind, name, nil)
	}
}

// tellObject tells of an object if it looks otherwise than before; mu is held.
func (rt *Runtime) tellObject(kind, name string, o object.Object) {
	id := kind + " " + name
	was, known := rt.objects.seen[id]
	e := event.ObjectEvent{Resource: kind, Name: name}
	if o == nil {
		if !known {
			return
		}
		delete(rt.objects.seen, id)
		e.Status = "gone"
		rt.Emit(e.Flat())
		return
	}
	is := table.Glance(o)
	if known && was == is {
		return
	}
	if rt.objects.seen == nil {
		rt.objects.seen = map[string]table.Seen{}
	}
	rt.objects.seen[id] = is
	e.Status, e.Node, e.Ready, e.Wanted, e.Restarts = is.State, is.Node, is.Ready, is.Wanted, is.Restarts
	rt.Emit(e.Flat())
}
