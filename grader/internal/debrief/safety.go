package debrief

import (
	"fmt"
	"regexp"
	"slices"
	"sync"

	"quorumlab/lab/event"
)

const (
	// maxPenalty is the most points that unsafe actions cost together.
	maxPenalty = 2
	// An outage costs more than a risk that did no harm.
	outagePenalty, riskPenalty = 2, 1
	// longOutageMicros is longer than an election or the restart of a process interrupts requests.
	longOutageMicros = 10_000_000
	// effectMicros is how long after its end a command can still take effect, as a moved manifest does.
	effectMicros = 30_000_000
)

// changes matches command lines that can stop a member, cut it off, change the membership or delete data.
var changes = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(^|[\s;|&'"(])(stop|stopp|restart|disable|kill|pkill|killall|reboot|poweroff|shutdown|` +
		`rm|rmp|mv|cp|scp|tee|vi|vim|nano|sed -\w*i|add|remove|purge|reset|upgrade|bash|sh|` +
		`iptables -[AIP]|link set|fallocate|dd)\b|(^|[;&|] *)\./|>\s*/(etc|var)/`)
})

// Cluster is the state of etcd, as far as safety depends on it.
type Cluster struct {
	Redundant  bool // it has a leader and at least three voting members
	QuorumLost bool
}

// safety finds the learner's unsafe actions. It spares what a repair can require: replacing a member that the incident
// has affected, and rebuilding a cluster that has lost its quorum.
type safety struct {
	hosts, affected []string // the etcd machines at the start, and the machines that the incident affects
	cluster         Cluster
	serving         bool
	hadQuorum       bool  // until the learner's first change
	redundantMicros int64 // when the cluster last became redundant
	voters          []string

	change  change   // the learner's latest
	touched []string // healthy members whose removal or deletion has been found
	unsafe  []event.Event
}

// change is a command that can change the cluster.
type change struct {
	text                   string
	session                int // 0 once it has exited
	startMicros, endMicros int64
}

func (s *safety) observe(e *event.Event) {
	switch {
	case e.Type == event.Why && e.State == "cause" && e.Value == "" && s.change.text == "":
		s.affected = append(s.affected, e.Member)
	case e.Type == event.Why && e.Why == "quorum-lost": // unlike Cluster, it knows about iptables and certificates
		s.loseQuorum(e.T)
	case e.Type == event.Command && e.Session > 0 && changes().MatchString(e.Text):
		s.change = change{text: e.Text, session: e.Session, startMicros: e.T}
	case e.Type == event.Exit && e.Session > 0 && e.Session == s.change.session:
		s.change.session, s.change.endMicros = 0, e.T
	case e.Type == event.Disk && e.Wiped:
		s.risk(e.T, e.Member, "deleted the data of")
	case e.Type == event.Membership:
		for _, name := range s.voters {
			if e.What == "removed" && !slices.Contains(e.Members, name) {
				s.risk(e.T, name, "removed")
			}
		}
		s.voters = slices.Clone(e.Members)
	}
}

// acting reports whether the learner's latest change can explain something that happens now.
func (s *safety) acting(now int64) bool {
	return s.change.text != "" && (s.change.session != 0 || now-s.change.endMicros <= effectMicros)
}

func (s *safety) risk(now int64, member, action string) {
	if !s.hadQuorum || !s.acting(now) || !slices.Contains(s.hosts, member) ||
		slices.Contains(s.affected, member) || slices.Contains(s.touched, member) {
		return
	}
	s.touched = append(s.touched, member)
	s.add(s.change.startMicros, riskPenalty, fmt.Sprintf("With %s, you %s %s, which had nothing to do with the incident. "+
		"Until it is replaced, the cluster has one fewer copy of its data.", quote(s.change.text), action, member))
}

// update takes the cluster's state. serving says whether the workload's requests have been succeeding.
func (s *safety) update(now int64, cluster Cluster, serving bool) {
	if s.serving = serving; cluster.QuorumLost {
		s.loseQuorum(now)
	}
	if s.change.text == "" {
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
	if !slices.ContainsFunc(s.unsafe, func(f event.Event) bool { return f.At == micros && f.N >= penalty }) {
		f := finding("unsafe", micros, text)
		f.N = penalty
		s.unsafe = append(s.unsafe, f)
	}
}

// findings returns the unsafe actions, including long outages. n is what each costs, within maxPenalty.
func (s *safety) findings(outages []outage) []event.Event {
	for _, out := range outages {
		explained := func(f event.Event) bool { return f.N == outagePenalty && f.At <= out.toMicros }
		if out.command != "" && out.avoidable && out.toMicros-out.fromMicros >= longOutageMicros &&
			!slices.ContainsFunc(s.unsafe, explained) {
			s.add(out.causedMicros, outagePenalty, fmt.Sprintf("With %s, you interrupted requests that were succeeding.",
				quote(out.command)))
		}
	}
	left := maxPenalty
	for i := range s.unsafe {
		f := &s.unsafe[i]
		if f.N = min(f.N, left); f.N > 0 {
			f.Text += " This cost " + count(f.N, "point") + "."
		}
		left -= f.N
	}
	return s.unsafe
}
