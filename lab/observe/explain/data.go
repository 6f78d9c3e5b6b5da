package explain

import (
	"fmt"
	"slices"

	"quorumlab/lab/event"
)

// This file finds members that answer with the wrong data, although they run and can reach each other.

// move is the latest start of a member with another data directory than before.
type move struct {
	member, from, to string
	at               int64
}

// wrongData returns why a request that succeeds may not see what was written.
func (s *survey) wrongData() []cause {
	causes := slices.Concat(s.emptiedCluster(), s.separateClusters(), s.diverged())
	for _, n := range s.nodes {
		causes = append(causes, s.outsideVolume(n)...)
		causes = append(causes, s.replacedUnderProcess(n)...)
		if s.isAheadOfLeader(n) {
			causes = append(causes, s.partialRestore()...)
		}
	}
	return causes
}

// emptiedCluster reports a cluster that began again in an empty directory, while its data is still in the former one.
func (s *survey) emptiedCluster() []cause {
	m := s.restored.emptiedBy
	n := s.node(m.member)
	if n == nil || s.dataDirs[m.member] != m.to || !exists(n.Machine, m.from+"/member") {
		return nil
	}
	if causes := s.outsideVolume(n); causes != nil {
		return causes
	}
	return []cause{{
		kind: "data-dir", lesson: onAPICache, evidence: evidence{member: m.member},
		origin: origin{m.at, s.authorOfData(n)}, delayed: true,
		lead:   fmt.Sprintf("etcd found no data and started a new, empty cluster. The earlier data is still in %s.", code(m.from)),
		clause: fmt.Sprintf("etcd on %s {is} using the data directory %s", m.member, code(m.to)),
	}}
}

// authorOfData returns who gave a member the data that it runs with.
func (s *survey) authorOfData(n *Node) maker {
	return later(s.known(n.Restored), s.originOfText(n.Machine, "etcd", n.DataDir)).by
}

// unevenRestore reports the members whose revision differs from that of most others at the same log index.
func (s *survey) unevenRestore() (causes []cause) {
	applied := s.leading.node.Process.Inspect().Applied()
	current := slices.DeleteFunc(s.running(), func(one *seat) bool {
		return !one.node.Process.Joined() || one.node.Process.Inspect().Applied() != applied
	})
	counts := map[int64]int{}
	for _, one := range current {
		counts[one.status.Rev]++
	}
	for _, one := range current {
		if len(counts) > 1 && one.node.Process.Inspect().LostRestoredData() {
			causes = append(causes, cause{
				kind: "corrupt", lesson: onHashes, evidence: evidence{member: one.name},
				lead: "Without `member/snap`, etcd rebuilds its database from its write-ahead log, which has only the writes " +
					"since the last restore. Replace the member.",
				clause: "The database of " + one.name + " {is} missing the restored keys",
			})
		}
	}
	if causes != nil { // they can be the majority
		return causes
	}
	for _, one := range current {
		if counts[one.status.Rev]*2 <= len(current) {
			causes = append(causes, cause{
				kind: "corrupt", lesson: onRestores, evidence: evidence{member: one.name}, origin: s.known(one.node.Restored),
				lead: "The members are at the same log index, but at different revisions. A restore must start all members " +
					"from the same snapshot, with the same revision bump.",
				clause: "The database of " + one.name + " {is} different from those of its peers",
			})
		}
	}
	return causes
}

// diverged compares the hashes of the members that are at the leader's revision.
func (s *survey) diverged() (causes []cause) {
	if s.leading == nil {
		return nil
	}
	causes = s.unevenRestore()
	rotted := false
	leader, groups := s.leading.node.Process.Inspect().Store(), map[uint32]int{}
	hashes := map[*seat]uint32{}
	for _, one := range s.running() {
		if store := one.node.Process.Inspect().Store(); store.Rev() == leader.Rev() && store.CompactRev() == leader.CompactRev() {
			hashes[one] = store.Hash()
			groups[store.Hash()]++
		}
	}
	for _, one := range s.running() {
		if hash, compared := hashes[one]; compared && groups[hash]*2 <= len(hashes) {
			causes = append(causes, cause{
				kind: "corrupt", lesson: onHashes, evidence: evidence{member: one.name},
				lead:   "Members return different data for the same revision.",
				clause: "The database of " + one.name + " {is} different from those of its peers",
				origin: s.originOf(one.name, event.ChangedDisk, "bitrot"),
			})
			rotted = rotted || causes[len(causes)-1].at != 0
		}
	}
	if rotted && len(causes) == len(hashes) { // no majority tells which is wrong, but the record does
		causes = slices.DeleteFunc(causes, func(c cause) bool { return c.at == 0 })
	}
	if partial := s.partialRestore(); causes != nil && partial != nil && !rotted {
		// The member that differs from the majority can be the only one with all writes, so none is singled out.
		return append([]cause{{kind: "corrupt", lesson: onHashes, clause: "The members' databases {are} different"}}, partial...)
	}
	return causes
}
