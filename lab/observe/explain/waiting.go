package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/event"
)

// This file explains leases, watches, locks and transactions that surprise a client without an error.

// expiredLease reports a recent expiry, which produces no error.
func (s *survey) expiredLease() (all []cause) {
	for _, e := range []*event.Event{s.expired, s.expiredEmpty} {
		if e == nil || s.now-e.T >= remembered {
			continue
		}
		effect := "because no renewal arrived in time, which deleted the keys on it"
		if e.Keys == 0 {
			effect = "with no keys on it, so nothing was deleted"
			if kv := s.detachedFrom(e.Text); kv != nil {
				effect += fmt.Sprintf(". A write without that lease had detached %s from it at revision %d",
					code(string(kv.Key)), kv.ModRevision)
			} else if e == s.expiredEmpty {
				continue
			}
		}
		all = append(all, cause{
			lesson: onLeases, evidence: evidence{at: e.T},
			clause: fmt.Sprintf("At %s, the lease %s expired %s", readable.Clock(e.T), code(e.Text), effect),
		})
	}
	return all
}

// maxLookups bounds the old versions that one explanation reads.
const maxLookups = 1000

// detachedFrom returns the version of an existing key that replaced one with a lease, or nil if it finds none.
func (s *survey) detachedFrom(lease string) *api.KeyValue {
	if s.reference == nil {
		return nil
	}
	lookups := 0
	for _, kv := range read(s.reference, "\x00", "\x00", true) {
		for kv.Version > 1 && lookups < maxLookups {
			lookups++
			old, err := s.reference.Inspect().Store().Range(&api.RangeRequest{Key: kv.Key, Revision: kv.ModRevision - 1})
			if err != nil || len(old.Kvs) == 0 { // compacted
				break
			}
			if fmt.Sprintf("%016x", uint64(old.Kvs[0].Lease)) == lease {
				return kv
			}
			kv = old.Kvs[0]
		}
	}
	return nil
}

// lateWatch reports a recent watch that has had nothing to report, and began right after a change of its keys.
func (s *survey) lateWatch() []cause {
	e := s.watched
	if e == nil || s.now-e.T >= remembered || s.reference == nil || s.revision.Load() != e.Rev ||
		e.Index != 0 && int64(e.Index) != e.Rev+1 {
		return nil
	}
	missed := find(read(s.reference, e.Key, e.End, true), func(kv *api.KeyValue) bool {
		return kv.ModRevision == e.Rev && kv.Lease == 0 // a lock watches a key with a lease
	})
	if missed == nil {
		return nil
	}
	return []cause{{
		lesson: onEarlierRevisions, evidence: evidence{member: e.Member, at: e.T},
		clause: fmt.Sprintf("The latest watch covers only changes after revision %d, at which %s was written. "+
			"With `--rev=%[1]d`, it would include that write", e.Rev, code(string(missed.Key))),
	}}
}

// falseComparison reports the latest `etcdctl txn` if it ran its failure branch, with the keys that it compared.
func (s *survey) falseComparison() []cause {
	const maxKeys = 3
	txn := s.latestTxn.Load()
	if txn == nil || txn.reply.Granted || s.now-txn.ended >= remembered || s.reference == nil {
		return nil
	}
	var facts []string
	for _, op := range txn.request.Ops {
		if op.Op != "compare" {
			continue
		}
		fact := code(op.Key) + " does not exist"
		if kvs := read(s.reference, op.Key, "", false); len(kvs) == 1 {
			fact = fmt.Sprintf("%s has the value %s, mod revision %d, create revision %d and version %d", code(op.Key),
				code(string(kvs[0].Value)), kvs[0].ModRevision, kvs[0].CreateRevision, kvs[0].Version)
		}
		if len(facts) < maxKeys && !slices.Contains(facts, fact) {
			facts = append(facts, fact)
		}
	}
	return []cause{{
		lesson: onComparisons, evidence: evidence{what: "terminal", at: txn.ended},
		lead:   fmt.Sprintf("At %s, a transaction ran its failure branch, because a comparison was false.", readable.Clock(txn.ended)),
		clause: "Now " + strings.Join(facts, "; "),
	}}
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
		lead:   fmt.Sprintf("At %s, a client began to wait for the lock or election %s.", readable.Clock(e.T), code(name)),
		clause: "The key " + code(string(holder.Key)) + " holds it until that key is deleted or its lease ends",
	}}
}
