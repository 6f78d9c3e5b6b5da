package up

import (
	"encoding/json"

	"quorumlab/lab/event"
)

const (
	// maxKeys is MAX_KEYS in static/src/core/state.ts. Like the page, the log ignores a new key while it has that many.
	maxKeys = 2_000
	// keysPerFlush is how many changed keys one flush reports. The others wait, and only their last change is reported.
	keysPerFlush = 20
)

// keys merges kv events, so that the page's keys follow the cluster's at any rate of writes.
type keys struct {
	known   map[string]bool     // true if the page has the key, and false if it will
	changed map[string]event.Op // not yet reported
	rev     int64               // 0 if it has been reported
	leaders map[string]bool
	paused  map[string]bool
}

func newKeys() *keys {
	return &keys{
		known: map[string]bool{}, changed: map[string]event.Op{}, leaders: map[string]bool{}, paused: map[string]bool{},
	}
}

// seeMember takes a member or role event.
func (k *keys) seeMember(e *event.Event) {
	switch {
	case e.Type == event.Role:
		k.leaders[e.Member] = e.Role == "leader"
	case e.State == "up" || e.State == "paused":
		k.paused[e.Member] = e.State == "paused"
	default:
		k.leaders[e.Member] = false
	}
}

func (k *keys) hasLeader() bool {
	for member, leads := range k.leaders {
		if leads && !k.paused[member] {
			return true
		}
	}
	return false
}

// see follows the kv handler of static/src/core/fold/world.ts.
func (k *keys) see(line []byte, keep func([]byte)) {
	var e struct {
		T, Rev, First int64
		What          string
		Ops           []event.Op
	}
	if json.Unmarshal(line, &e) != nil || e.What == "state" && k.hasLeader() {
		return
	}
	if e.What == "state" && e.First == 0 {
		clear(k.known)
		clear(k.changed)
		keep(encodeAt(e.T, event.KVEvent{Kind: e.What}.Flat()))
	}
	k.rev = e.Rev
	for _, op := range e.Ops {
		op.Key = shorten(op.Key, maxKeyBytes)
		reported, known := k.known[op.Key]
		switch {
		case op.Op == "delete" && !reported:
			delete(k.known, op.Key)
			delete(k.changed, op.Key)
		case known || len(k.known) < maxKeys:
			if len(op.Value) > maxValueBytes {
				op.Value, op.Bytes = shorten(op.Value, maxValueBytes), max(op.Bytes, int64(len(op.Value)))
			}
			k.known[op.Key], k.changed[op.Key] = reported, op
		}
	}
}

// flush reports some changed keys, one per event, and then the revision.
func (k *keys) flush(now int64, keep func([]byte)) {
	left := keysPerFlush
	for key, op := range k.changed { // in random order, so that busy keys cannot keep the others waiting
		if left--; left < 0 {
			break
		}
		keep(encodeAt(now, event.KVEvent{Ops: []event.Op{op}}.Flat()))
		delete(k.changed, key)
		k.known[key] = true
		if op.Op == "delete" {
			delete(k.known, key)
		}
	}
	if k.rev != 0 {
		keep(encodeAt(now, event.KVEvent{Rev: k.rev}.Flat()))
		k.rev = 0
	}
}
