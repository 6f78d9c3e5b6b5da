package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/lab"
	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// This file finds running members that do not form one cluster, and the starts and restores that lead to that.

// together reports whether two running members belong to one cluster. Equal cluster IDs are not enough: restores with
// default flags and --force-new-cluster both make separate clusters that share one.
func together(a, b *Node) bool {
	x, y := a.Process.Identity(), b.Process.Identity()
	return x.ClusterID == y.ClusterID && x.MemberID != y.MemberID && (x.History == y.History || !a.Forced && !b.Forced)
}

// clustersOf groups the running members, the largest cluster first.
func clustersOf(nodes []*Node) (groups [][]*Node) {
	for _, n := range workingTwinsFirst(nodes) {
		if n.Process == nil {
			continue
		}
		i := slices.IndexFunc(groups, func(g []*Node) bool {
			return !slices.ContainsFunc(g, func(other *Node) bool { return !together(n, other) })
		})
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], n)
	}
	lab.SortStable(groups, func(a, b []*Node) int { return len(b) - len(a) })
	return groups
}

// workingTwinsFirst reorders the running nodes that have one member ID, so that the one that takes part in the cluster is
// grouped with the other members.
func workingTwinsFirst(nodes []*Node) []*Node {
	nodes = slices.Clone(nodes)
	for i := range nodes {
		for j := i + 1; j < len(nodes); j++ {
			a, b := nodes[i], nodes[j]
			if a.Process == nil || b.Process == nil || !isSameMember(a, b) {
				continue
			}
			joinedAlone := b.Process.Joined() && !a.Process.Joined()
			leadsAlone := b.Process.Leads() && !a.Process.Leads()
			if joinedAlone || leadsAlone {
				nodes[i], nodes[j] = b, a
			}
		}
	}
	return nodes
}

// isSameMember reports whether two nodes last ran as the same member of a cluster of several.
func isSameMember(a, b *Node) bool {
	if a == b || a.Last == nil || b.Last == nil || a.ID != b.ID {
		return false
	}
	id := a.Last.Identity()
	return id.ClusterID == b.Last.Identity().ClusterID && len(id.Members) > 1
}

// belongsToOtherCluster reports whether a node, which may be down, is on the member list of a running cluster other than
// the reference's.
func (s *survey) belongsToOtherCluster(n *Node) bool {
	return n.Exit != member.ReasonRemoved && slices.ContainsFunc(s.nodes, func(other *Node) bool {
		return s.isOutsider(other) && other.Process.Inspect().HasMember(n.ID)
	})
}

func nodeNames(nodes []*Node) (all []string) {
	for _, n := range nodes {
		all = append(all, n.Name())
	}
	return all
}

// tellClusters emits the grouping for the diagram if it has changed.
func (s *survey) tellClusters() {
	var groups []string
	for _, g := range s.clusters {
		groups = append(groups, strings.Join(nodeNames(g), ","))
	}
	if len(groups) < 2 {
		groups = nil
	}
	if slices.Sort(groups); !slices.Equal(groups, s.toldClusters) {
		s.toldClusters = groups
		s.Emit([]event.Event{event.ClustersEvent{Clusters: groups}.Flat()})
	}
}

// separateClusters returns one cause for all of the clusters, or nil if there is only one.
func (s *survey) separateClusters() []cause {
	if len(s.clusters) < 2 {
		return nil
	}
	var described []string
	var odd []*Node // those outside a cluster that is clearly the main one
	for i, g := range s.clusters {
		described = append(described, "("+readable.List(nodeNames(g))+")")
		if i > 0 || len(g) == len(s.clusters[1]) {
			odd = append(odd, g...)
		}
	}
	c := cause{
		kind: "cluster-id", lesson: onRestores, evidence: evidence{member: odd[0].Name()}, lead: s.whySeparate(odd),
		clause: fmt.Sprintf("The running members {are} in %d separate clusters: %s{,}",
			len(described), strings.Join(described, ", ")),
		delayed: true,
	}
	if a, b := s.twins(); a != nil {
		c.lead = a.Name() + " and " + b.Name() + " have data directories of the same member. Peers cannot tell them " +
			"apart, so requests to any member can fail."
		c.clause = a.Name() + " and " + b.Name() + " {are} running with one member ID"
	}
	var started int64
	for _, n := range odd {
		c.origin = later(c.origin, later(s.known(n.Restored), s.known(n.Founded)))
		if n.Restored.At == 0 {
			c.origin = later(c.origin, s.originOfText(n.Machine, "etcd", "--initial-cluster="))
		}
		started = max(started, s.Explainer.running[change{n.Name(), "etcd"}])
	}
	if restored, _ := s.splitByRestore(); restored != nil {
		for _, n := range restored {
			c.origin = later(c.origin, s.known(n.Restored))
		}
	} else if odd[0].Restored.At == 0 && !s.predatesRestore() {
		c.lesson = onStartErrors
	} else if odd[0].FilesHost == odd[0].Name() && len(odd[0].Process.Identity().Members) == 1 {
		c.lesson = onSeparateRestores
	}
	if forced := find(slices.Concat(s.clusters...), func(n *Node) bool { return n.Forced }); forced != nil {
		c.origin, c.lesson = later(c.origin, s.forced.origin), onForcedStarts
	}
	c.at = max(c.at, started)
	s.blameReturnOfPower(&c)
	if fenced := s.fenced(); fenced != nil {
		c.lead, c.lesson = oldClusterRuns(fenced)+" Until then, the firewall on port 2379 keeps clients away from it.", onSiteLoss
	}
	c.evidence.at = min(c.at+lookGap, s.now) // when the diagram shows them
	return []cause{c}
}

// blameReturnOfPower corrects the origin of a split if one of its clusters started only when a site's power returned.
func (s *survey) blameReturnOfPower(c *cause) {
	for _, g := range s.clusters {
		site := s.Fleet.Sites.Of(g[0].Name())
		back := s.powered[site]
		if back > 0 && c.at-back < recoveryTime && !slices.ContainsFunc(g, func(n *Node) bool {
			started := s.Explainer.running[change{n.Name(), "etcd"}]
			return started < back || started-back > recoveryTime || s.originOf(n.Name(), event.ChangedStart, "etcd").at > back
		}) {
			c.origin, c.lesson = origin{at: max(c.at, back)}, onSiteLoss
			c.tail = readable.List(nodeNames(g)) + " started when the power returned to site " + site + "."
			if s.isOld(g) {
				c.lead = oldClusterRuns(g)
			}
		}
	}
}

// predatesRestore reports whether the second cluster existed before the restore that made the largest one.
func (s *survey) predatesRestore() bool { return predates(s.clusters[1], s.clusters[0]) }

// predates reports whether a cluster existed before the restore that made another.
func predates(old, other []*Node) bool {
	restored := find(other, func(n *Node) bool { return n.Restored.At != 0 })
	return restored != nil && !slices.ContainsFunc(old, func(n *Node) bool {
		return n.Restored.At != 0 || n.Founding > restored.Founding
	})
}

func (s *survey) isOld(g []*Node) bool {
	return slices.ContainsFunc(s.clusters, func(other []*Node) bool { return predates(g, other) })
}

// fenced returns the cluster from before a restore if clients cannot connect to any of its members, or nil.
func (s *survey) fenced() []*Node {
	for _, g := range s.clusters {
		if s.isOld(g) && !slices.ContainsFunc(g, func(n *Node) bool { return !n.Host.Blocked(recording.ClientPort) }) {
			return g
		}
	}
	return nil
}

func oldClusterRuns(old []*Node) string {
	return "The cluster from before the restore is still running on " + readable.List(nodeNames(old)) + ". An old member must be " +
		"stopped, and can join the restored cluster only as a new member, with an empty data directory."
}

// twins returns two running members that claim one place in a cluster of several, or nil.
func (s *survey) twins() (a, b *Node) {
	b = s.clusters[1][0]
	id := b.Process.Identity()
	return find(s.clusters[0], func(n *Node) bool {
		return n.ID == b.ID && n.Process.Identity().ClusterID == id.ClusterID && len(id.Members) > 1
	}), b
}

// whySeparate compares what the members were founded with.
func (s *survey) whySeparate(odd []*Node) string {
	a, b := s.clusters[0][0], s.clusters[1][0]
	if a.Restored.At == 0 && b.Restored.At != 0 && a.Founding > b.Founding { // b must be the one that failed to join
		a, b = b, a
	}
	x, y := a.Process.Identity(), b.Process.Identity()
	alone := slices.DeleteFunc(slices.Clone(odd), func(n *Node) bool {
		return len(n.Process.Identity().Members) != 1 || len(n.Process.Members()) > 1
	})
	switch {
	case x.ClusterID == y.ClusterID && (a.Forced || b.Forced):
		forced := slices.DeleteFunc(slices.Concat(s.clusters...), func(n *Node) bool { return !n.Process.Inspect().Forced() })
		return "Each start with `--force-new-cluster` makes a cluster of one, without telling the other members. That " +
			"happened on " + cmp.Or(readable.List(nodeNames(forced)), s.forced.member) + "."
	case len(alone) > 0 && alone[0].Restored.At != 0:
		return "The snapshot was restored for " + readable.List(nodeNames(alone)) + " without an `--initial-cluster` that lists " +
			"all members. Each such restore makes a new cluster of one."
	case len(alone) > 0 && exists(alone[0].Machine, manifestOf("kube-apiserver")) && !slices.Contains(alone, a) &&
		!slices.ContainsFunc(s.clusters[0], func(n *Node) bool { return exists(n.Machine, manifestOf("kube-apiserver")) }):
		return readable.List(nodeNames(alone)) + " started a new cluster of one beside the external etcd. `kubeadm init` " +
			"creates such a local member unless it gets a `--config` that sets `etcd.external`."
	case len(alone) > 0 && exists(alone[0].Machine, manifestOf("etcd")):
		return readable.List(nodeNames(alone)) + " started without data, from a manifest that lists no other member. kubeadm " +
			"writes that for the first node of a new cluster. Further nodes must join instead."
	case len(alone) > 0:
		return readable.List(nodeNames(alone)) + " started without data, and with no other member in `--initial-cluster`. Each " +
			"such start makes a new cluster of one."
	case (a.Restored.At == 0) != (b.Restored.At == 0) && s.partialRestore() != nil:
		return s.partialRestore()[0].lead
	case s.predatesRestore():
		return oldClusterRuns(s.clusters[1])
	case a.Token != b.Token && a.Token != "" && b.Token != "" && (a.Restored.At == 0 || b.Restored.At != 0):
		return fmt.Sprintf("The `--initial-cluster-token` was %s for %s and %s for %s. Different tokens give different "+
			"cluster IDs, so the members ignore each other.", code(a.Token), a.Name(), code(b.Token), b.Name())
	case a.Token != "" && b.Token != "" && !slices.Equal(peerURLs(x), peerURLs(y)) && b.Restored.At != 0:
		return a.Name() + " and " + b.Name() + " were given different lists in `--initial-cluster`. Those give different " +
			"cluster IDs, so the members ignore each other."
	case b.Token != "" && b.Restored.At == 0 && a.Process.Joined() && s.wasWipedAfter(b, a):
		return b.Name() + " founded a new cluster instead of joining that of " + a.Name() + ", because it started " +
			"without data. A member that has lost its data must be removed and added again, and then start with an " +
			"empty data directory, `--initial-cluster-state=existing` and the `--initial-cluster` that `member add` prints."
	case b.Token != "" && b.Restored.At == 0:
		return b.Name() + " founded a new cluster instead of joining that of " + a.Name() + ". Founding members need " +
			"the same `--initial-cluster`, and a later one needs `--initial-cluster-state=existing`. Correcting those " +
			"flags has no effect until the data directory is empty."
	}
	return fmt.Sprintf("The cluster ID is %x on %s and %x on %s, so the members ignore each other.",
		x.ClusterID, a.Name(), y.ClusterID, b.Name())
}

func peerURLs(id disk.Identity) (urls []string) {
	for _, m := range id.Members {
		urls = append(urls, m.PeerURLs...)
	}
	slices.Sort(urls)
	return urls
}

// isLateToJoin reports whether a member has not joined although it has had a leader for longer than that takes.
func (s *survey) isLateToJoin(n *Node) bool {
	const joinTime = 1_000_000
	return !n.Process.Joined() && s.now-max(s.elected, s.Explainer.running[change{n.Name(), "etcd"}]) > joinTime
}
