package grader

import (
	"fmt"
	"slices"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
)

const (
	// maxPenalty is the most points that unsafe actions cost together.
	maxPenalty = 2
	// An outage costs more than a risk that did no harm.
	outagePenalty, riskPenalty = 2, 1
	// longOutageMicros is longer than an election or the restart of a process interrupts requests.
	longOutageMicros = 10_000_000
	// effectMicros is how long after a change the quorum can still be lost to it, as when a full disk is first written.
	effectMicros = 30_000_000
)

// debriefCluster is the state of etcd, as far as safety depends on it.
type debriefCluster struct {
	Redundant  bool // it has a leader and at least three voting members
	QuorumLost bool
}

// safety finds the learner's unsafe actions. It spares what a repair can require: replacing a member that the incident
// has affected, and rebuilding a cluster that has lost its quorum.
type safety struct {
	hosts, affected []string // the etcd machines at the start, and the machines that the incident affects
	cluster         debriefCluster
	serving         bool
	hadQuorum       bool  // until the learner's first change
	redundantMicros int64 // when the cluster last became redundant
	voters          []string

	acted   bool                // the learner has changed something
	typed   map[int]event.Event // the latest command of each terminal
	change  change              // the learner's latest that can cost the quorum
	touched []string            // healthy members whose removal or deletion has been found
	unsafe  []event.FindingEvent
}

// change is an entry of the lab's record, with the command that started it.
type change struct {
	text                string
	startMicros, micros int64 // of the command, and of the change
}

func (s *safety) observe(e *event.Event) {
	switch {
	case e.Type == event.Why && e.State == "cause" && e.Value == "" && !s.acted:
		s.affected = append(s.affected, e.Member)
	case e.Type == event.Why && e.Why == "quorum-lost": // unlike Cluster, it knows about iptables and certificates
		s.loseQuorum(e.T)
	case e.Type == event.Command:
		s.typed[e.Session] = *e
	case e.Type == event.Change:
		s.observeChange(e)
	case e.Type == event.Membership:
		s.voters = slices.Clone(e.Members)
	}
}

func (s *safety) observeChange(e *event.Event) {
	c := change{text: e.Text, startMicros: e.T, micros: e.T}
	if command, typed := s.typed[e.Session]; typed && command.N == e.N {
		c.startMicros = command.T
	}
	s.acted = true
	disrupts := slices.Contains(s.voters, e.Member)
	switch event.Changed(e.What) {
	case event.ChangedRemoved:
		disrupts = true
		s.risk(c, e.Member, "removed")
	case event.ChangedData:
		if e.Key != "moved" {
			s.risk(c, e.Member, "deleted the data of")
		}
	case event.ChangedStop, event.ChangedPause:
		disrupts = disrupts && e.Key == "etcd"
	case event.ChangedAdded, event.ChangedPower, event.ChangedNetwork, event.ChangedDisk, event.ChangedClock:
	default: // a changed manifest has its own entry if it stops etcd
		disrupts = false
	}
	if disrupts {
		s.change = c
	}
}

// acting reports whether the learner's latest change can explain something that happens now.
func (s *safety) acting(now int64) bool {
	return s.change.text != "" && now-s.change.micros <= effectMicros
}

func (s *safety) risk(c change, member, action string) {
	if !s.hadQuorum || !slices.Contains(s.hosts, member) ||
		slices.Contains(s.affected, member) || slices.Contains(s.touched, member) {
		return
	}
	s.touched = append(s.touched, member)
	s.add(c.startMicros, riskPenalty, fmt.Sprintf("With %s, you %s %s, which had nothing to do with the incident. "+
		"Until it is replaced, the cluster has one fewer copy of its data.", quote(c.text), action, member))
}

// update takes the cluster's state. serving says whether the workload's requests have been succeeding.
func (s *safety) update(now int64, cluster debriefCluster, serving bool) {
	if s.serving = serving; cluster.QuorumLost {
		s.loseQuorum(now)
	}
	if !s.acted {
		s.hadQuorum = !cluster.QuorumLost
	}
	// Redundancy outlasts an election, which has no leader but has not lost the quorum.
	cluster.Redundant = cluster.Redundant || s.cluster.Redundant && !cluster.QuorumLost && len(s.voters) >= 3
	if cluster.Redundant && !s.cluster.Redundant {
		s.redundantMicros = now
	}
	s.cluster = cluster
}

func (s *safety) loseQuorum(now int64) {
	// A failed member can come back by itself while the learner is restarting it.
	fleeting := s.redundantMicros > s.change.startMicros && now-s.redundantMicros < longOutageMicros
	if !s.cluster.QuorumLost && s.cluster.Redundant && s.acting(now) && !fleeting {
		penalty := riskPenalty
		if s.serving {
			penalty = outagePenalty
		}
		s.add(s.change.startMicros, penalty, fmt.Sprintf("With %s, you took the quorum from a cluster that had one. "+
			"Before you stop or add a member, make sure that the others are healthy.", quote(s.change.text)))
	}
	s.cluster.Redundant = false
}

// add records an unsafe action, unless the same command already has a finding that costs as much.
func (s *safety) add(micros int64, penalty int, text string) {
	if !slices.ContainsFunc(s.unsafe, func(f event.FindingEvent) bool { return f.At == micros && f.Amount >= penalty }) {
		f := debriefFinding("unsafe", micros, text)
		f.Amount = penalty
		s.unsafe = append(s.unsafe, f)
	}
}

// findings returns the unsafe actions, including long outages. Amount is what each costs, within maxPenalty.
func (s *safety) findings(outages []outage) []event.FindingEvent {
	for _, out := range outages {
		explained := func(f event.FindingEvent) bool { return f.Amount == outagePenalty && f.At <= out.toMicros }
		if out.command != "" && out.avoidable && out.toMicros-out.fromMicros >= longOutageMicros &&
			!slices.ContainsFunc(s.unsafe, explained) {
			s.add(out.causedMicros, outagePenalty, fmt.Sprintf("With %s, you interrupted requests that were succeeding.",
				quote(out.command)))
		}
	}
	left := maxPenalty
	for i := range s.unsafe {
		f := &s.unsafe[i]
		if f.Amount = min(f.Amount, left); f.Amount > 0 {
			f.Text += " This cost " + readable.Count(f.Amount, "point") + "."
		}
		left -= f.Amount
	}
	return s.unsafe
}
