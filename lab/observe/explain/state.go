package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// outage explains why there is no leader or no working API server. It returns nil if there is no outage.
func (s *survey) outage() *chain {
	c := &chain{}
	servers := s.apiServers()
	noLeader, noAPI := s.history.leader != "" && s.leader() == nil, len(servers) > 0 && s.apiIsDown(servers)
	if noAPI {
		c.say(roleSymptom, onAPIPath, evidence{}, "No API server is working, so `kubectl` fails.")
	}
	if noLeader {
		c.say(roleSymptom, onQuorum, evidence{}, "etcd has no working leader, so it cannot accept writes.")
		if !slices.ContainsFunc(s.running(), func(one *seat) bool { return len(s.reach(one)) >= s.quorum() }) {
			c.sentences[len(c.sentences)-1].Kind = "quorum-lost"
		}
		s.whyNoLeader(c)
	} else if !noAPI {
		return nil
	}
	for _, a := range servers {
		if noAPI {
			s.whyAPIServerFails(c, a, request{})
		}
	}
	if len(c.causes) == 0 && !noLeader {
		c.sentences[0].Text = "etcd is working, but no API server has passed its readiness check yet."
	}
	if len(c.causes) == 0 {
		s.blameRecentOutage(c, s.now)
	}
	if len(c.causes) == 0 {
		s.admitIgnorance(c)
	}
	return c
}

// state explains everything that is wrong now, or says what it checked. broken describes the exercise's broken rules.
func (s *survey) state(broken []string) *chain {
	c := s.outage()
	if c != nil {
		s.whatElseIsWrong(c)
		if s.leading != nil && s.leader() == nil && slices.ContainsFunc(c.causes, isFirewall) {
			c.say(roleFact, onFailover, evidence{member: s.leading.name}, "%s has not stepped down yet. A firewall "+
				"takes a moment to stall a connection, so a write may still have succeeded.", s.leading.name)
		}
		c.note(slices.Concat(s.latent(), s.remarks())...)
		return c
	}
	wrong := &chain{}
	s.whatElseIsWrong(wrong)
	wrong.note(s.latent()...)
	c = &chain{causes: wrong.causes, mentioned: wrong.mentioned}
	leader := s.leader()
	switch {
	case len(s.clusters) > 1:
		c.say(roleSymptom, onRestores, evidence{}, "The running members do not form one cluster, so a write to one of "+
			"them does not reach all the others.")
	case leader == nil && len(wrong.causes) > 0:
		c.say(roleSymptom, onStartErrors, evidence{}, "The cluster has not formed yet.")
	case leader == nil:
		c.say(roleFact, onStartErrors, evidence{}, "No etcd cluster is running yet.")
	case len(wrong.causes) == 0 && s.lostWritesRecently() && s.restored.to == 1:
		c.say(roleSymptom, onRestores, evidence{member: leader.name}, "etcd has a leader, %s, but it started without "+
			"data, as a new and empty cluster.", leader.name)
		c.blame(cause{
			kind: "data-lost", lesson: onRestores, evidence: evidence{member: leader.name}, delayed: true,
			clause: "The cluster {is} running without its earlier data",
			origin: origin{s.restored.at, s.originOf(leader.name, event.ChangedData, "deleted").by},
		})
	case len(wrong.causes) == 0 && len(broken) > 0:
		c.say(roleSymptom, "", evidence{member: leader.name}, "etcd has a leader, %s, but a rule for the final state of "+
			"this exercise is not met. %s", leader.name, strings.Join(broken, " "))
	case len(wrong.sentences) == 0:
		c.say(roleHealthy, onHealth, evidence{member: leader.name}, "%s is the leader, and %s.", leader.name,
			s.attendance(leader))
		s.sayChecked(c)
	case len(wrong.causes) == 0:
		c.say(roleHealthy, onHealth, evidence{member: leader.name}, "The cluster is working despite a fault: %s is the "+
			"leader, and %s.", leader.name, s.attendance(leader))
	case len(s.reach(leader)) < max(s.voters, min(3, s.Founders)):
		c.say(roleSymptom, onHealth, evidence{member: leader.name}, "etcd has lost redundancy, but not its quorum: %s is "+
			"the leader, and %s.", leader.name, s.attendance(leader))
		s.sayTolerance(c, leader)
	default:
		c.say(roleSymptom, onHealth, evidence{member: leader.name}, "There is a problem, but it is not the quorum: %s is "+
			"the leader, and %s.", leader.name, s.attendance(leader))
	}
	if c.sentences[0].Role == roleHealthy {
		s.sayTolerance(c, leader)
	}
	c.sentences = append(c.sentences, wrong.sentences...)
	if leader != nil && len(s.clusters) < 2 {
		s.sayStalledLeader(c, leader)
		s.sayDistance(c, leader)
	}
	if r := s.restored; s.lostWritesRecently() && s.emptiedCluster() == nil {
		c.say(roleFact, onRestores, evidence{at: r.at}, "At %s, etcd went back from revision %d to %d, so the writes in "+
			"between are lost to this cluster.", readable.Clock(r.at), r.from, r.to)
	}
	if c.note(s.remarks()...); len(c.mentioned) == 0 {
		c.note(s.recentPast()...)
	}
	return c
}

func (s *survey) sayChecked(c *chain) {
	checked := []string{"processes", "connections", "disks", "alarms", "copies of the data"}
	if client, _ := s.reference.Inspect().TLS(); client != nil {
		checked = append(checked, "certificates")
	}
	rest := "It did not check what the keys contain, or who can access them."
	if len(s.apiServers()) > 0 {
		rest = "It also checked the API servers and the way to them, but not nodes, controllers, workloads or who " +
			"else can access etcd."
	}
	c.say(roleHealthy, onHealth, evidence{}, "The lab found no fault in the members' %s. %s", readable.List(checked), rest)
}

// lostWritesRecently leaves out the cluster that an exercise tore down so that the learner can build one.
func (s *survey) lostWritesRecently() bool {
	r := s.restored
	return s.wasRestored() && r.to > 0 && s.now-r.at < 10*remembered && (!s.bare || r.to > 1) &&
		len(s.clusters) < 2 && s.diverged() == nil && s.partialRestore() == nil // otherwise some members may still have them
}

func isFirewall(c cause) bool { return c.kind == "firewall" }

func (s *survey) attendance(leader *seat) string {
	switch reached := len(s.reach(leader)); {
	case s.voters == 1:
		return "it is the only voting member"
	case reached == 2 && s.voters == 2:
		return "it can reach the other member"
	case reached == s.voters:
		return "it can reach all " + readable.Count(s.voters, "member")
	default:
		return fmt.Sprintf("it can reach %d of %d members, counting itself", reached, s.voters)
	}
}

func (s *survey) sayTolerance(c *chain, leader *seat) {
	if spare := s.tolerance(leader); spare > 0 {
		c.say(roleHealthy, onQuorum, evidence{}, "A quorum is %d, so the cluster can lose %s and keep working.",
			s.quorum(), readable.Count(spare, "more member"))
		s.sayVitalSites(c)
	} else if s.voters == 1 {
		c.say(roleFact, onQuorum, evidence{}, "The cluster cannot tolerate any failure: it stops if that member does.")
	} else if len(s.runningVoters()) > s.quorum() {
		c.say(roleFact, onQuorum, evidence{}, "A quorum is %d, but some members cannot reach each other, so the cluster "+
			"can stop accepting writes if one more member fails.", s.quorum())
	} else {
		c.say(roleFact, onQuorum, evidence{}, "A quorum is %d, so the cluster will stop accepting writes if one more "+
			"member fails.", s.quorum())
	}
}

// whatElseIsWrong adds the problems that need not amount to an outage.
func (s *survey) whatElseIsWrong(c *chain) {
	leader := s.leader()
	for _, one := range s.seats {
		c.blame(one.absent...)
		if one.absent != nil && one.learner {
			c.say(roleFact, onLearners, evidence{member: one.name}, "%s is a learner, so this does not affect the quorum.", one.name)
		}
		if leader != nil && c.lacksAny(s.between(leader, one)) {
			if one.absent == nil {
				s.sayLeaderLost(c, one, leader)
			}
			c.blame(s.between(leader, one)...)
		}
		if one.absent != nil {
			continue
		}
		for _, full := range s.fullDisk(one.node) {
			full.lead = etcdOn(one.node) + " will exit at its next write."
			c.blame(full)
		}
	}
	for _, n := range s.nodes {
		switch c.blame(s.forgottenFlag(n)...); {
		case s.seat(n.Name()) != nil:
		case s.wasOusted(n) && s.voters < min(3, s.Founders): // otherwise the cluster shrank as planned
			c.blame(s.removed(n.Name()))
		case !s.wasOusted(n) && (n.hasFailed() || notExecuted(n) != nil):
			c.blame(s.whyDown(n)...)
		case n.Process != nil && n.Process.Joined() && !s.isOutsider(n) && leader != nil: // it has not heard of its removal
			c.blame(s.removed(n.Name()))
		}
	}
	noSpace, corrupt := s.alarms()
	c.blame(slices.Concat(noSpace, corrupt, s.wrongData())...)
	for _, one := range s.running() {
		c.blame(s.badServerCertificate(one)...)
		c.blame(s.crowdedDatabase(one.node)...)
	}
	s.whatIsWrongWithKubernetes(c)
	if leader != nil {
		s.whyClientsAreShutOut(c)
		if slow := s.slowPath(leader); c.lacksAny(slow) {
			c.link(onReplication, leader.name, "Writes are slow, because each one must travel to a quorum and reach its disks.")
			c.blame(slow...)
		}
	}
}

// whyClientsAreShutOut blames `lab firewall` on a client port, which no member notices.
func (s *survey) whyClientsAreShutOut(c *chain) {
	for _, one := range s.running() {
		if one.node.Host.Blocked(recording.ClientPort) && !slices.Contains(s.fenced(), one.node) {
			c.link(onPorts, one.name, "Clients cannot connect to %s.", one.name)
			c.blame(s.firewall(one.name, recording.ClientPort))
		}
	}
}

// latent returns the faults between running members, and on their machines, whether or not they do harm now.
func (s *survey) latent() []cause {
	var all []cause
	for _, from := range s.running() {
		for _, to := range s.running() {
			if from != to {
				all = slices.Concat(all, s.wire(from, to).obstacles, s.dial(from, to))
			}
		}
		all = append(all, s.notServing(from)...)
		if from.node.Host.ClockOffset().Abs() > time.Second {
			all = append(all, s.wrongClock(from.name))
		}
	}
	for _, a := range s.apiServers() {
		if !a.Runs("kube-apiserver") { // its next start may have other flags
			continue
		}
		for _, endpoint := range a.Endpoints {
			if n, obstacles, _ := s.connect(s.asEtcdClient(a), endpoint); n == nil || n.Process != nil {
				all = append(all, obstacles...)
			}
		}
	}
	return slices.Concat(all, s.slowEverywhere(), s.siteFaults())
}

// notServing reports a running member that is late to join, although nothing separates it from the leader.
func (s *survey) notServing(one *seat) []cause {
	leader := s.leader()
	if leader == nil || !s.isLateToJoin(one.node) || s.between(leader, one) != nil {
		return nil
	}
	c := cause{
		kind: "starting", lesson: onNewMembers, evidence: evidence{member: one.name},
		clause: etcdOn(one.node) + " {is} running, but not yet serving clients",
	}
	if t := s.trip(one.name, leader.name); t.Duration >= s.disruptiveDelay() {
		c.lesson, c.tail = onDistance, fmt.Sprintf("It must first register with the leader, and that round trip is %v.", t)
	}
	return []cause{c}
}

// everythingWrong returns every present cause.
func (s *survey) everythingWrong() []cause {
	c := &chain{}
	s.whatElseIsWrong(c)
	c.note(s.latent()...)
	return c.mentioned
}

// recovery explains the causes that have ended recently, for an alert that outlasts them.
func (s *survey) recovery() *chain {
	c := &chain{}
	c.say(roleSymptom, onHealth, evidence{}, "The cluster had a problem, and has recovered.")
	c.blame(s.past...)
	return c
}

// recoveryTime is how long an outage may outlast its causes and still be blamed on them, in microseconds.
const recoveryTime = 15_000_000

// blameRecentOutage adds the causes of an outage that lasted past an instant, if they have ended.
func (s *survey) blameRecentOutage(c *chain, since int64) {
	o := s.Explainer.outage
	if o.began == 0 || o.ended != 0 && o.ended < since {
		return
	}
	for _, one := range o.causes {
		if i := slices.IndexFunc(s.past, one.same); i >= 0 && since-s.past[i].ended < recoveryTime {
			c.link(onFailover, "", "This follows from an outage that began at %s.", readable.Clock(o.began))
			c.blame(s.past[i])
		}
	}
	for _, one := range o.causes { // one repair can end an outage that took several faults
		if len(c.causes) > 0 && slices.ContainsFunc(s.current, one.same) {
			c.blame(one)
		}
	}
}

// admitIgnorance says that the cause is unknown, and adds the facts.
func (s *survey) admitIgnorance(c *chain) {
	c.say(roleFact, onHealth, evidence{}, "The lab cannot tell what caused this.")
	if leader := s.leader(); leader != nil {
		c.say(roleFact, onHealth, evidence{member: leader.name}, "%s is the leader now, and %s.", leader.name, s.attendance(leader))
		s.sayDistance(c, leader)
	} else if running := s.running(); len(running) > 0 {
		c.say(roleFact, onHealth, evidence{}, "The running members are %s.", readable.List(names(running)))
	}
	c.note(s.everythingWrong()...)
	c.note(s.recentPast()...)
}

// recentPast returns the last few causes that have ended, and the others that the same commands made.
func (s *survey) recentPast() []cause {
	last := s.past[max(0, len(s.past)-3):]
	return slices.DeleteFunc(slices.Clone(s.past), func(c cause) bool {
		if c.at != 0 && c.at <= s.replacedAt {
			return true // it concerned the cluster that was replaced
		}
		return !slices.ContainsFunc(last, func(l cause) bool { return c.same(l) || c.by.Line != "" && c.by == l.by })
	})
}
