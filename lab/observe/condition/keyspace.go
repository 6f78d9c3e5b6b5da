package condition

import (
	"maps"
	"slices"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/lab/event"
)

// keyspace is what is committed: the values, when each last changed, and when
// those that are gone were deleted.
type keyspace struct {
	revision int64
	values   map[string]value
	deleted  map[string]int64 // key to the revision of its deletion
	// deletedWrites counts, by key, the writes that version() has forgotten because of a deletion.
	deletedWrites map[string]int64
	// leaseAgeMicros has the age of each lease that expired with keys, by the revision that deleted them.
	leaseAgeMicros map[int64]int64
}

type value struct {
	text  string // cut at 1 KiB by the event
	bytes int64  // its true length then
	mod   int64
	term  uint64 // of the entry that wrote it

	create, version int64
	lease           string // its ID, in hexadecimal; empty for none
}

func (k *keyspace) clear() { *k = keyspace{} }

// observeKV takes in an entry's changes, or what a history begins with: nothing
// for a new cluster, a snapshot's content for a restored one. A history that
// begins beside a cluster that is at work does not count until it replaces that cluster.
func (m *Model) observeKV(e *event.Event) {
	switch {
	case e.What != "state":
		m.keys.applyAll(e)
		if m.standby != nil && e.Rev == m.standby.revision+1 {
			m.standby.applyAll(e)
		}
	case m.leader() != nil:
		if e.First == 0 || m.standby == nil {
			m.standby = &keyspace{}
		}
		m.standby.applyAll(e)
	default:
		if e.First == 0 {
			m.keys.clear()
			m.standby = nil
		}
		m.keys.applyAll(e)
	}
}

// adoptStandby switches to the restored key space once most running members serve it and one of them leads.
// That happens when members are restored one at a time while the old cluster still runs.
func (m *Model) adoptStandby() {
	if m.standby == nil {
		return
	}
	running := m.which(func(mb *member) bool { return mb.state != "down" })
	restored := m.which(func(mb *member) bool { return mb.state != "down" && mb.restored != nil })
	if 2*len(restored) > len(running) && slices.ContainsFunc(restored, func(mb *member) bool { return mb.role == "leader" }) {
		m.keys, m.standby = *m.standby, nil
	}
}

func (k *keyspace) applyAll(e *event.Event) {
	for i := range e.Ops {
		k.apply(&e.Ops[i], e)
	}
	k.revision = e.Rev
}

func (k *keyspace) apply(op *event.Op, e *event.Event) {
	if k.values == nil {
		k.values, k.deleted = map[string]value{}, map[string]int64{}
		k.deletedWrites = map[string]int64{}
		k.leaseAgeMicros = map[int64]int64{}
	}
	if op.Op == "delete" {
		k.deletedWrites[op.Key] += k.values[op.Key].version
		delete(k.values, op.Key)
		k.deleted[op.Key] = e.Rev
		return
	}
	mod := op.Mod
	if mod == 0 {
		mod = e.Rev
	}
	k.values[op.Key] = value{op.Value, op.Bytes, mod, e.Term, op.Create, op.Version, op.Lease}
	delete(k.deleted, op.Key)
}

func (k *keyspace) committed(key string) (string, bool) {
	v, ok := k.values[key]
	return v.text, ok
}

func (k *keyspace) withPrefix(prefix string) []string {
	var keys []string
	for key := range k.values {
		if strings.HasPrefix(key, prefix) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// changedSince tells whether a key's newest change is at revision rev or
// later, be it a put or a deletion.
func (k *keyspace) changedSince(key string, rev int64) bool {
	if v, ok := k.values[key]; ok {
		return v.mod >= rev
	}
	return k.deleted[key] >= rev
}

// NoteBaseline remembers the keys as they are before an exercise's fault.
func (m *Model) NoteBaseline() {
	m.baseline = map[string]value{}
	maps.Copy(m.baseline, m.keys.values)
}

// isIntact compares a key with the baseline. An exercise without one has no fault, so its first prompt counts.
func isIntact(m *Model, a arguments) starlark.Value {
	values := m.baseline
	if values == nil {
		values = m.first.values
	}
	before, existed := values[a.text(0)]
	now, exists := m.keys.values[a.text(0)]
	return starlark.Bool(existed == exists && before.text == now.text && before.bytes == now.bytes)
}
