package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/api"
)

// This file explains leases, watches and locks that surprise a client without an error.

// expiredLease reports a recent expiry, which produces no error.
func (s *survey) expiredLease() (all []cause) {
	if e := s.expired; e != nil && s.now-e.T < remembered {
		effect := "because no renewal arrived in time, which deleted the keys on it"
		if e.Keys == 0 {
			effect = "with no keys on it, so nothing was deleted"
		}
		all = append(all, cause{
			lesson: onLeases, evidence: evidence{at: e.T},
			clause: fmt.Sprintf("At %s, the lease %s expired %s", clock(e.T), code(e.Text), effect),
		})
	}
	return all
}

// narrowWatch reports a recent watch that was probably meant for a prefix.
func (s *survey) narrowWatch() (all []cause) {
	if e := s.watched; e != nil && s.now-e.T < remembered && e.End == "" && strings.HasSuffix(e.Key, "/") {
		all = append(all, cause{
			lesson: onWatches, evidence: evidence{member: e.Member, at: e.T},
			clause: "The latest watch covers only the exact key " + code(e.Key) + ", because it has no `--prefix`",
		})
	}
	return all
}

// futureWatch reports a recent watch that skips changes, because it starts after the next revision.
func (s *survey) futureWatch() (all []cause) {
	if e := s.watched; e != nil && s.now-e.T < remembered && int64(e.Index) > e.Rev+1 {
		all = append(all, cause{
			lesson: onWatches, evidence: evidence{member: e.Member, at: e.T},
			clause: fmt.Sprintf("The latest watch asked to start at revision %d while the cluster was at revision %d. "+
				"Such a watch skips any changes in between", e.Index, e.Rev),
		})
	}
	return all
}

// heldLock reports the lock behind the latest watch. Each contender has a key that ends in its lease ID, and watches
// the key before its own.
func (s *survey) heldLock() []cause {
	e := s.watched
	if e == nil || e.End != "" || e.Index == 0 || s.reference == nil {
		return nil
	}
	name := e.Key[:max(0, strings.LastIndex(e.Key, "/"))]
	queue := read(s.reference, name+"/", name+"0", true)
	awaited := func(kv *api.KeyValue) bool {
		return string(kv.Key) == e.Key && kv.Lease != 0 && e.Key == fmt.Sprintf("%s/%x", name, kv.Lease)
	}
	if !slices.ContainsFunc(queue, awaited) || len(queue) == 1 && s.now-e.T >= remembered {
		return nil
	}
	holder := slices.MinFunc(queue, func(a, b *api.KeyValue) int {
		return cmp.Compare(a.CreateRevision, b.CreateRevision)
	})
	return []cause{{
		lesson: onLocks, evidence: evidence{member: e.Member, at: e.T},
		lead:   fmt.Sprintf("At %s, a client began to wait for the lock or election %s.", clock(e.T), code(name)),
		clause: "The key " + code(string(holder.Key)) + " holds it until that key is deleted or its lease ends",
	}}
}
