package explain

import (
	"fmt"
	"path"
	"slices"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// This file finds restores that failed or left some members out.

// splitByRestore returns the members with a restored data directory, and those that were left out of that restore. Both
// are nil unless there are some of each. A stopped member is not left out, because its turn may still come.
func (s *survey) splitByRestore() (restored, leftOut []*Node) {
	inUse := func(n *Node) bool { return n.Dir != nil && !n.Dir.Empty() && (n.Process != nil || !s.wasOusted(n)) }
	for _, n := range s.nodes {
		if n.Restored.At != 0 && inUse(n) {
			restored = append(restored, n)
		}
	}
	for _, n := range s.nodes {
		missed := slices.ContainsFunc(restored, func(r *Node) bool { return s.missedRestore(n, r) })
		if missed && n.Restored.At == 0 && inUse(n) && (n.Process != nil || n.lostLog()) {
			leftOut = append(leftOut, n)
		}
	}
	if leftOut == nil {
		return nil, nil
	}
	return restored, leftOut
}

// missedRestore is false for a member that was added after a restore, or wiped while the restored member was running.
func (s *survey) missedRestore(n, restored *Node) bool {
	return n.Founding < restored.Founding || !n.Added && !s.wasWipedAfter(n, restored)
}

// wasWipedAfter reports whether a member's data was deleted after another member's latest start.
func (s *survey) wasWipedAfter(n, other *Node) bool {
	return s.originOf(n.Name(), event.ChangedData, "deleted").at > s.Explainer.running[change{other.Name(), "etcd"}]
}

func (n *Node) lostLog() bool { return n.hasFailed() && n.Cause == event.CauseLogLost }

// partialRestore returns a cause for each member that was restored without the others. Ask only when there is a
// symptom: a snapshot from the leader may have replaced the restored data since.
func (s *survey) partialRestore() (causes []cause) {
	restored, leftOut := s.splitByRestore()
	for _, n := range restored {
		causes = append(causes, cause{
			kind: "corrupt", lesson: onRestores, evidence: evidence{member: n.Name()}, origin: s.known(n.Restored),
			lead: "The data comes from a restore on " + readable.List(nodeNames(restored)) + ", but not on " + readable.List(nodeNames(leftOut)) +
				". A restore must include all members, and discards the writes after the snapshot. While a cluster " +
				"still has its data and a quorum, replace a broken member instead.",
		}.about(n.Name(), "%s {is} holding restored data", "%s {are} holding restored data"))
	}
	return causes
}

// pendingRestore reports a partial restore whose member is stopped, and would not be repaired by starting it.
func (s *survey) pendingRestore() []cause {
	restored, leftOut := s.splitByRestore()
	for _, n := range restored {
		unused := n.Last == nil || n.Last.Identity().Founding != n.Founding
		if n.Process == nil && (unused || n.Dir.Identity().ClusterID != leftOut[0].Dir.Identity().ClusterID) {
			return s.partialRestore()
		}
	}
	return nil
}

// replacedUnderProcess reports a member that kept running while other data was put in the place of its own.
func (s *survey) replacedUnderProcess(n *Node) []cause {
	if !n.Replaced || n.Stopping {
		return nil
	}
	c := cause{
		kind: "data-dir", lesson: onRestores, evidence: evidence{member: n.Name()}, delayed: true,
		origin: s.originOf(n.FilesHost, event.ChangedRestore, n.DataDir),
		lead: "The data directory was replaced while etcd was running. etcd keeps the files that it has opened, and reads " +
			"the new ones only when it starts.",
	}
	return []cause{c.aboutEtcd(n, "ignoring the new data")}
}

// isAheadOfLeader reports a member that cannot join, and has revisions that its leader lacks.
func (s *survey) isAheadOfLeader(n *Node) bool {
	return s.leading != nil && n.Process != nil && together(n, s.leading.node) && s.isLateToJoin(n) &&
		n.Process.Status().Rev > s.leading.status.Rev
}

// failedRestore reports the learner's latest restore if it failed, because the error may have gone unnoticed.
func (s *survey) failedRestore() []cause {
	f := s.Fleet.Record.LatestFailure(event.ChangedRestore)
	if f.By.Line == "" || s.now-f.At >= 10*remembered {
		return nil
	}
	restored := s.originOf(f.Host, event.ChangedRestore, f.Key).at
	for _, n := range s.nodes {
		if n.DataDir == f.Key && n.FilesHost == f.Host {
			restored = max(restored, n.Restored.At)
		}
	}
	if restored != 0 && f.At-restored < remembered { // it only repeated one that had succeeded
		return nil
	}
	where := ""
	if f.Host != recording.Workstation {
		where = " on " + f.Host
	}
	return []cause{{
		lesson: onRestores, origin: origin{by: maker{f.By}}, evidence: evidence{what: "terminal", at: f.At},
		lead:   fmt.Sprintf("At %s, your latest restore failed with %s.", readable.Clock(f.At), code(f.Err.Error())),
		clause: "That attempt restored nothing into " + code(f.Key) + where,
	}}
}

// restoredData reports that the leader's data comes from the learner's recent restore, which can explain a missing key.
func (s *survey) restoredData() []cause {
	if s.leading == nil || s.leading.node.Restored.By.Line == "" || s.now-s.leading.node.Restored.At >= 10*remembered {
		return nil
	}
	n := s.leading.node
	return append([]cause{{
		lesson: onRestores, evidence: evidence{member: n.Name()}, origin: origin{by: maker{n.Restored.By}}, delayed: true,
		lead:   "One possible reason is that it did not exist when the snapshot was saved.",
		clause: etcdOn(n) + " is using restored data",
	}}, s.nestedData(n)...)
}

// nestedData reports a data directory that has been moved or copied into the one that a member uses.
func (s *survey) nestedData(n *Node) (all []cause) {
	if n.DataDir == "" {
		return nil
	}
	for _, inner := range n.Files().Glob(n.DataDir + "/*/member") {
		if s.originOf(n.FilesHost, event.ChangedRestore, path.Dir(inner)).at != 0 {
			continue // unusedRestores reports it
		}
		all = append(all, cause{
			lesson: onRestores, evidence: evidence{member: n.Name()},
			lead:   "If the target of `mv` or `cp -r` is an existing directory, the source goes inside it.",
			clause: fmt.Sprintf("%s ignores the data in %s", etcdOn(n), code(path.Dir(inner))),
		})
	}
	return all
}
