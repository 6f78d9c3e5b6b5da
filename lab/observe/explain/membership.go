package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// This file explains why a member is off the member list, or on it without taking part.

// forcedStart is a start with --force-new-cluster.
type forcedStart struct {
	member string
	origin
}

// forcingLine returns the line of a machine's configuration that sets --force-new-cluster, or nil.
func (x *Explainer) forcingLine(n *Node) *configLine {
	for _, line := range x.configLines(n.Machine, "etcd") {
		_, rest, found := strings.Cut(strings.ReplaceAll(strings.ToLower(line.text), "_", "-"), "force-new-cluster")
		if found && !strings.HasPrefix(strings.TrimLeft(rest, `="'`), "false") {
			return &line
		}
	}
	return nil
}

// learnForcedStart notes whether a member that has just started forced a new cluster.
func (x *Explainer) learnForcedStart(n *Node) {
	if n.Process == nil || !n.Process.Inspect().Forced() || x.forced.at >= x.running[change{n.Name(), "etcd"}] {
		return
	}
	x.forced = x.forcedStartOf(n, x.running[change{n.Name(), "etcd"}])
}

// learnForcedOut notes that a member was dropped by the forced start of the one that remains.
func (x *Explainer) learnForcedOut(name string, remaining []string, at int64) {
	for _, n := range x.Nodes() {
		if slices.Contains(remaining, n.Name()) {
			x.forcedOut[name] = x.forcedStartOf(&n, at)
		}
	}
}

func (x *Explainer) forcedStartOf(n *Node, at int64) forcedStart {
	by := x.originOf(n.Name(), event.ChangedStart, "etcd").by
	if line := x.forcingLine(n); line != nil && line.file == manifestOf("etcd") {
		by = x.originOfText(n.Machine, "etcd", line.text).by
	}
	return forcedStart{n.Name(), origin{at, by}}
}

// forgottenFlag reports a --force-new-cluster that would apply again at the next start.
func (s *survey) forgottenFlag(n *Node) []cause {
	if n.Last == nil || !n.Last.Inspect().Forced() {
		return nil
	}
	line := s.forcingLine(n)
	if line == nil {
		return nil
	}
	return []cause{{
		kind: "force-new-cluster", lesson: onForcedStarts, evidence: evidence{member: n.Name()},
		lead:   "With `--force-new-cluster`, etcd removes all other members each time it starts.",
		clause: fmt.Sprintf("That flag {is} in %s on %s", code(line.file), n.Name()),
		origin: s.originOfText(n.Machine, "etcd", line.text),
	}}
}

func (s *survey) removed(name string) cause {
	c := cause{
		kind: "removed", lesson: onRemoval, evidence: evidence{member: name},
		lead:   "A member that is removed from the cluster shuts down, and cannot rejoin with its old data.",
		origin: s.originOf(name, event.ChangedRemoved),
	}
	if forced := s.forcedOut[name]; forced.at > c.at {
		c.lead = forced.member + " was started with `--force-new-cluster`, which removed all other members."
		c.origin, c.lesson = forced.origin, onForcedStarts
	}
	return c.about(name, "%s {is} missing from the member list", "%s {are} missing from the member list")
}

func (s *survey) neverStarted(name string) cause {
	c := cause{
		kind: "never-started", lesson: onNewMembers, evidence: evidence{member: name},
		lead:   name + " is on the member list, but its etcd has never joined the cluster.",
		clause: "The cluster {is} waiting for " + name + " to join", origin: s.originOf(name, event.ChangedAdded),
	}
	if n := s.node(name); n != nil && n.Last != nil && !n.lostData() && c.at != 0 {
		c.lead = name + " was added as a new member, but its data directory still belongs to the former one. A new " +
			"member must start without data."
		if n.Founded.At >= c.at {
			c.lead = name + " started without data and without `--initial-cluster-state=existing`, so it took the ID of " +
				"a founding member. Remove it, add it again, and start it with that flag and an empty data directory."
			c.clause, c.origin = "The member ID of "+name+" {is} different from that on the member list", s.known(n.Founded)
			if n.hasFailed() {
				c.lead = exitSentence(etcdOn(n), n.Exit) + " " + c.lead
			}
		}
	}
	c.lead = cmp.Or(s.sharedMachine(name), c.lead)
	if twin := s.twinOf(s.node(name)); twin != nil {
		c.lead = name + " has the member ID of " + twin.Name() + ", as after a copy of its data directory. A copy " +
			"cannot replace a member: remove the member, add it again, and start it with an empty data directory."
		c.clause = "The member that belongs on " + name + " {is} missing"
	}
	return c
}

// twinOf returns another node that last ran as the same member, or nil. n may be nil.
func (s *survey) twinOf(n *Node) *Node {
	return find(s.nodes, func(other *Node) bool { return n != nil && isSameMember(n, other) })
}

// sharedMachine explains a new member whose peer URL leads to the machine of a working one.
func (s *survey) sharedMachine(name string) string {
	if n := s.node(name); n != nil && n.Process != nil && s.reference.Inspect().HasMember(n.ID) {
		return "The member list has a second entry with a peer URL on " + name + ", and no etcd runs for that entry."
	}
	return ""
}

// notListed refines the cause of a failed join. Either side of the comparison may be the wrong one, so it shows the list.
func (s *survey) notListed(c cause, n *Node) cause {
	var urls []string
	for _, m := range s.reference.Members() {
		urls = append(urls, m.PeerURLs...)
	}
	slices.Sort(urls)
	c.lead += " The member list has the peer URLs " + code(strings.Join(urls, ",")) + "."
	if s.listedAt > s.failures[n.Name()].last {
		c.lead += " It has changed since that attempt."
		c.clause, c.origin = etcdOn(n)+" {is} down after a failed attempt to join", origin{at: c.at}
	}
	leadsHere := func(url string) bool { return s.trace(n.Name(), parseAddress(url)).Machine == n.Name() }
	if !slices.ContainsFunc(urls, leadsHere) {
		c.clause = n.Name() + " {is} unable to join, because it must be added to the member list first{,}"
	}
	for _, url := range urls {
		if leadsHere(url) && parseAddress(url).port == recording.ClientPort {
			c.lead += " Peers use port 2380. `etcdctl member update` corrects a peer URL."
			c.clause = fmt.Sprintf("The peer URL of %s in the member list {is} %s, which is its client port{,}",
				n.Name(), code(url))
			c.kind, c.lesson, c.origin = "peer-url", onPorts, s.originOf(n.Name(), event.ChangedAdded)
			if s.listedAt > c.at { // the URL may come from a later update
				c.origin = origin{}
			}
		}
	}
	return c
}

// wasOusted reports whether a member is down because it was removed. If it restarts after another member's forced
// start, its initial corruption check may fail before it hears of that.
func (s *survey) wasOusted(n *Node) bool {
	return n.Exit == member.ReasonRemoved || n.hasFailed() && n.Cause == event.CauseCorrupt &&
		s.forcedOut[n.Name()].at != 0 && !s.reference.Inspect().HasMember(n.ID)
}
