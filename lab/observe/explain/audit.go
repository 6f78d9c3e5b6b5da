package explain

import (
	"cmp"
	"crypto/x509"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/observe/damage"
)

// This file finds what is broken in etcd, for the grader's audit. It shares the survey with `lab why`, so the two never
// disagree. auditmachines.go examines the other programs and the keys, and auditwrites.go tries the writes.

// Startup runs the simulation's own start-up code, without changing anything.
type Startup interface {
	// HasStaticPod reports whether a manifest on a machine runs a program.
	HasStaticPod(machine, program string) bool
	// NextStart returns how a program would be started after a reboot. It has no arguments if they cannot be known.
	NextStart(machine, program string) (shell.ProgramStart, error)
	// Rehearse returns why that start would fail, or else the kubeconfig that the program would use, if any.
	Rehearse(machine, program string, next shell.ProgramStart) (*kubeconfig.Context, error)
	// RehearseEtcd returns why a running member would not come back as itself after a restart.
	RehearseEtcd(machine string) error
	// MisdirectedProbe returns the address of a probe that misses a static Pod which is serving, or "".
	MisdirectedProbe(machine, program string) string
	// Kubeconfig reads a kubeconfig on a machine.
	Kubeconfig(machine, file string) (*kubeconfig.Context, error)
}

// Auditor finds the damage in one simulation. Call its methods between ticks.
type Auditor struct {
	x       *Explainer
	startup Startup
	home    string // the learner's first machine

	// These describe the baseline.
	voters        []string
	programs      []placed
	keys          []privateKey
	hadKubeconfig bool
	sharesCA      bool // each member's server certificate came from the CA of its clients
}

// NewAuditor returns an Auditor for a learner who starts on a machine.
func (x *Explainer) NewAuditor(startup Startup, home string) *Auditor {
	return &Auditor{x: x, startup: startup, home: home}
}

// audit is one examination.
type audit struct {
	*Auditor
	*survey
	found []damage.Finding
	// kinds has the kind under which each cause was found first. A member that is down also stops its API server, and
	// an exercise that allows the one must not have to allow the other.
	kinds    map[string]damage.Kind
	lostKeys map[placed]cause
}

// examine calls a function with a new audit, and returns its findings.
func (a *Auditor) examine(look func(*audit)) []damage.Finding {
	if !a.x.enter() {
		return nil
	}
	defer a.x.mu.Unlock()
	one := &audit{Auditor: a, survey: a.x.survey(), kinds: map[string]damage.Kind{}, lostKeys: map[placed]cause{}}
	look(one)
	return one.found
}

// NoteBaseline records what the cluster consists of, so that [Auditor.Damage] notices what has gone since.
func (a *Auditor) NoteBaseline() {
	a.examine(func(now *audit) {
		a.voters = names(now.runningVoters())
		a.sharesCA = len(a.voters) > 0
		for _, one := range now.running() {
			a.sharesCA = a.sharesCA && now.untrustedServer(one) == nil
		}
		now.noteMachines()
	})
}

// Damage returns everything that is broken now, the most basic first. It takes no virtual time.
func (a *Auditor) Damage() []damage.Finding {
	return a.examine(func(now *audit) {
		now.checkMembers()
		now.checkStorage()
		now.checkPeers()
		now.checkClients()
		now.checkClocks()
		now.checkKeys()
		now.checkPrograms()
		now.checkLeader()
	})
}

// add records a finding with the first of its causes that no other kind accounts for.
func (a *audit) add(kind damage.Kind, subject string, causes []cause, machines ...string) {
	var fresh []cause
	for _, c := range causes {
		first, known := a.kinds[c.clause]
		if c.kind == "cluster-id" || known && first != kind { // separate clusters break a rule of their own
			continue
		}
		a.kinds[c.clause] = kind
		fresh = append(fresh, c)
	}
	if fresh != nil && (kind == damage.Peers || kind == damage.ClientPort) {
		subject += fresh[0].kind // a firewall rule from the start does not excuse a wrong URL
	}
	finding := damage.Finding{Kind: kind, Machines: machines, Subject: subject}
	if fresh == nil || slices.ContainsFunc(a.found, finding.Same) {
		return
	}
	c := fresh[0]
	if c.by.Line == "" {
		c.origin = later(c.origin, a.originOfMention(c))
	}
	finding.Text, finding.ByLearner = c.sentence(false)+" "+a.repairOf(c), c.by.Line != ""
	if strings.Contains(c.clause, "{that}") || c.kind == "endpoint" { // the clause alone does not say what is wrong
		finding.Text = strings.TrimSpace(c.lead + " " + finding.Text)
	}
	a.found = append(a.found, finding)
}

// diskFaults are the kinds of cause that a start cannot overcome.
var diskFaults = []string{"disk-full", "data-lost", "wal-corrupt"}

func (a *audit) checkMembers() {
	downSince := func(one *seat) int64 {
		if one.absent == nil {
			return 0
		}
		return one.absent[0].at
	}
	inOrder := slices.Clone(a.seats)
	lab.SortStable(inOrder, func(first, second *seat) int { return cmp.Compare(downSince(first), downSince(second)) })
	for _, one := range inOrder {
		// A member that may be down must still be able to start.
		onDisk := slices.DeleteFunc(slices.Clone(one.absent), func(c cause) bool { return !slices.Contains(diskFaults, c.kind) })
		a.add(damage.Disk, "data", onDisk, one.name)
		a.add(damage.Member, "", one.absent, one.name)
		if one.absent != nil && one.node != nil && one.node.Last != nil && len(a.seats) > 1 {
			a.add(damage.Peers, "", unservedPeerURL(one), one.name)
		}
	}
	// A voter may be replaced by one on another machine.
	missing := len(a.Auditor.voters) - a.survey.voters
	for _, name := range a.Auditor.voters {
		one := a.seat(name)
		if missing <= 0 || one != nil && !one.learner {
			continue
		}
		missing--
		gone := a.removed(name)
		if one != nil {
			gone.kind, gone.clause = "learner", name+" {is} a learner instead of a voter"
			gone.origin = a.originOf(name, event.ChangedAdded)
		}
		a.add(damage.Removed, "", []cause{gone}, name)
	}
}

// unservedPeerURL reports a member that is down, and that its peers could not dial after a start like its last one.
func unservedPeerURL(one *seat) []cause {
	serves := func(url string) bool {
		listening := parseAddress(url)
		return listening.scheme == one.peerURL.scheme && listening.port == one.peerURL.port
	}
	if slices.ContainsFunc(one.node.Last.Inspect().PeerURLs(), serves) {
		return nil
	}
	return []cause{{
		kind: "peer-url", evidence: evidence{member: one.name},
		clause: fmt.Sprintf("The peer URL of %s {is} %s, where it did not listen when it last ran", one.name, one.peerURL),
	}}
}

func (a *audit) checkStorage() {
	for _, one := range a.running() {
		a.add(damage.Disk, "full", a.fullDisk(one.node), one.name)
		a.add(damage.Slow, "disk", a.slowDisk(one.node), one.name)
	}
	for _, c := range a.diverged() {
		if c.evidence.member != "" {
			a.add(damage.Disk, "data", []cause{c}, c.evidence.member)
		}
	}
	if a.reference == nil {
		return
	}
	noSpace, corrupt := a.reference.Inspect().Alarms()
	for i, alarmed := range [][]uint64{noSpace, corrupt} {
		if name := []string{"NOSPACE", "CORRUPT"}[i]; alarmed != nil {
			c := cause{kind: "alarm", clause: "The " + name + " alarm {is} active", origin: a.changes[change{what: name}]}
			a.add(damage.Alarm, name, []cause{c})
		}
	}
}

// checkPeers requires new connections as well as the open ones, because those outlive a certificate or a peer URL.
func (a *audit) checkPeers() {
	var blocked, slow []link
	running := a.running()
	for i, from := range running {
		for _, to := range running[:i] {
			ends := [2]string{to.name, from.name}
			if causes := slices.Concat(a.between(from, to), a.dial(from, to), a.dial(to, from)); causes != nil {
				blocked = append(blocked, link{ends, causes})
			} else if causes := slices.Concat(a.wire(from, to).slow, a.wire(to, from).slow); causes != nil {
				slow = append(slow, link{ends, causes})
			}
		}
	}
	for _, l := range blocked {
		a.add(damage.Peers, "", l.causes, l.suspects(blocked)...)
	}
	for _, l := range slow {
		a.add(damage.Slow, "link", l.causes, l.suspects(slow)...)
	}
}

// link is a pair of members between which something is wrong.
type link struct {
	ends   [2]string
	causes []cause
}

// suspects returns the end that has more such links, so that an isolated member is one finding. With a tie, it is both.
func (l link) suspects(all []link) []string {
	lead := 0
	for _, other := range all {
		if slices.Contains(other.ends[:], l.ends[0]) {
			lead++
		}
		if slices.Contains(other.ends[:], l.ends[1]) {
			lead--
		}
	}
	switch {
	case lead > 0:
		return l.ends[:1]
	case lead < 0:
		return l.ends[1:]
	}
	return l.ends[:]
}

// checkClients connects to each member from the learner's first machine.
func (a *audit) checkClients() {
	home := a.Fleet.Named(a.home)
	for _, one := range a.running() {
		if !one.node.Process.Joined() {
			starting := cause{kind: "starting", clause: etcdOn(one.node) + " {is} running, but not serving clients"}
			a.add(damage.Member, "", []cause{starting}, one.name)
			continue
		}
		from := a.home
		if home != nil && (!home.Powered() || isLoopback(one.clientURL.host)) {
			from = one.name
		}
		causes := a.wrongClientURL(from, one)
		client := etcdClient{party: party{machine: from, name: "a client"}, connected: true}
		if causes == nil {
			_, causes, _ = a.connect(client, fmt.Sprintf("%s:%d", one.clientURL.host, one.clientURL.port))
		}
		for _, url := range one.node.Process.Inspect().ClientURLs() {
			if local := parseAddress(url); isLoopback(local.host) {
				causes = append(causes, a.trace(one.name, local).obstacles()...)
			}
		}
		causes = append(causes, a.badServerCertificate(one)...)
		if a.sharesCA {
			causes = append(causes, a.untrustedServer(one)...)
		}
		a.add(damage.ClientPort, "", causes, one.name)
	}
}

// wrongClientURL reports an advertised URL at which a client would find another member, or none.
func (a *audit) wrongClientURL(from string, one *seat) []cause {
	route := a.trace(from, one.clientURL)
	if route.Machine == one.name && one.node.Process.Inspect().ClientScheme(route.Legs[0].Packet.Destination.IP, one.clientURL.port) != "" {
		return nil
	}
	started := a.originOf(one.name, event.ChangedStart, "etcd")
	return []cause{{
		kind: "client-url", evidence: evidence{member: one.name},
		clause: fmt.Sprintf("%s {is} advertising %s to clients, where it does not listen{,}", etcdOn(one.node), one.clientURL),
		origin: cmp.Or(a.originOfFlag(one.node.Machine, "etcd", "advertise-client-urls listen-client-urls"), started),
	}}
}

func isLoopback(host string) bool { return host == "localhost" || strings.HasPrefix(host, "127.") }

// untrustedServer returns why a client that has the CA of a member's client port would refuse its certificate.
func (a *audit) untrustedServer(one *seat) []cause {
	config, _ := one.node.Process.Inspect().Listeners()
	if config == nil || config.ClientCAs == nil {
		return nil
	}
	server := a.etcdServer(one.node)
	served, err := config.GetCertificate(nil)
	if err != nil {
		return []cause{a.unusable(server, err)}
	}
	return a.verify(served, server, party{machine: a.home, name: "a client"}, config.ClientCAs, x509.ExtKeyUsageServerAuth)
}

// clockTolerance lets a learner set a clock by hand, from a time in whole seconds.
const clockTolerance = 2 * time.Second

func (a *audit) checkClocks() {
	for _, m := range a.Fleet.All() {
		if m.Powered() && m.Host.ClockOffset().Abs() > clockTolerance {
			a.add(damage.Clock, "", []cause{a.wrongClock(m.Name())}, m.Name())
		}
	}
}

// checkLeader comes last, because any other finding says more about why there is none.
func (a *audit) checkLeader() {
	if a.reference != nil && a.leader() == nil {
		a.add(damage.Writes, "", []cause{{kind: "no-leader", clause: "etcd {is} without a leader that has a quorum"}})
	}
}
