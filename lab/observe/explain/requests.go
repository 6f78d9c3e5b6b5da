package explain

import (
	"crypto/tls"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/network/secure"
	"quorumlab/lab/recording"
)

// request describes what a client wanted from etcd.
type request struct {
	local bool          // one member can answer it alone
	grows bool          // it makes the database grow
	took  time.Duration // until it ended; 0 if delays are of no interest
	// answered is set if its error is a reply from an etcd member.
	answered bool
	// unsent is set if it never got a connection.
	unsent bool
}

// etcdClient is a process that connects to etcd.
type etcdClient struct {
	party
	endpoints []string
	// configured is the origin of the endpoints.
	configured origin
	// connected is set if it has open connections, which outlive their certificates.
	connected bool
}

const peerPortLead = "Port 2380 is the peer port, which members use to talk to each other. Clients use port 2379."

// connect returns the node behind an endpoint, or why a client cannot connect to it.
func (s *survey) connect(client etcdClient, endpoint string) (n *Node, obstacles, slow []cause) {
	at := parseAddress(endpoint)
	r := s.trace(client.machine, at)
	wrong := cause{
		kind: "endpoint", lesson: onAPIEndpoints, origin: client.configured, evidence: evidence{member: client.machine},
		subject: endpoint, lead: fmt.Sprintf("No etcd member listens at %s.", at),
		clause: fmt.Sprintf("%s {is} configured with the endpoint %s", capitalized(client.name), at),
	}
	switch at.port {
	case 0:
		wrong.lead = "An endpoint needs a host and a port, such as 2379."
		wrong.clause = fmt.Sprintf("%s {is} configured with the endpoint %s", capitalized(client.name), code(endpoint))
	case recording.PeerPort:
		wrong.lead, wrong.lesson = peerPortLead, onPorts
	}
	if one := find(s.seats, func(one *seat) bool { return one.clientURL == at }); one != nil && r.Machine != one.name &&
		one.absent == nil {
		wrong.clause = fmt.Sprintf("That address {is} what %s advertises to clients, with `--advertise-client-urls`", one.name)
		wrong.lesson, wrong.evidence = onPorts, evidence{member: one.name}
		wrong.origin = s.originOfFlag(one.node.Machine, "etcd", "advertise-client-urls")
	}
	if n = s.node(r.Machine); n == nil {
		return nil, []cause{wrong}, nil
	}
	if down := s.whyDown(n); down != nil {
		if one := s.seat(n.Name()); one != nil {
			down = one.absent
		} else if s.belongsToOtherCluster(n) {
			down = slices.Concat(down, s.separateClusters())
		} else if former := s.removed(n.Name()); s.wasOusted(n) || former.at != 0 {
			// The removal may have been intended, and the member may have been stopped before it heard of it.
			former.lead = fmt.Sprintf("%s still has the endpoint %s of a former member. %s", capitalized(client.name), at,
				former.lead)
			down = append([]cause{former}, down...)
		}
		return n, slices.Concat(down, r.obstacles()), nil
	}
	scheme := n.Process.Inspect().ClientScheme(r.Legs[0].Packet.Destination.IP, at.port)
	if scheme == "" {
		urls := code(strings.Join(n.Process.Inspect().ClientURLs(), ","))
		wrong.lead += fmt.Sprintf(" The `--listen-client-urls` of %s are %s.", n.Name(), urls)
		if moved := s.originOfFlag(n.Machine, "etcd", "listen-client-urls"); moved.at > wrong.at && at.port == recording.ClientPort {
			wrong.clause, wrong.origin = etcdOn(n)+" {is} configured to listen there", moved
		}
		return n, []cause{wrong}, nil
	}
	if client.connected {
		return n, r.obstacles(), r.slow
	}
	server := s.etcdServer(n)
	if scheme == "https" {
		server.config, _ = n.Process.Inspect().Listeners()
	}
	client.config = forScheme(client.config, at.scheme)
	refused, _ := s.handshake(client.party, server, at.host)
	return n, slices.Concat(r.obstacles(), refused), r.slow
}

// forScheme applies the rule of etcd's client: a scheme decides whether to use TLS, and without one, config does.
func forScheme(config *tls.Config, scheme string) *tls.Config {
	switch {
	case scheme == "http":
		return nil
	case scheme == "https" && config == nil:
		return secure.Stranger()
	}
	return config
}

// whyEtcdFails explains why a client's request can fail. The client uses the endpoints that it can connect to, so the
// others matter only if there is none. If the member that got the request is known, only that one matters.
func (s *survey) whyEtcdFails(c *chain, client etcdClient, asked string, r request) {
	var addressed, reached []*Node
	var obstacles, slow []cause
	for _, endpoint := range client.endpoints {
		n, causes, delays := s.connect(client, endpoint)
		if n != nil {
			addressed = append(addressed, n)
		}
		if obstacles = append(obstacles, causes...); causes == nil {
			reached, slow = append(reached, n), append(slow, delays...)
		}
	}
	if n := find(reached, func(n *Node) bool { return n.Name() == asked }); n != nil {
		reached = []*Node{n}
	}
	if len(reached) == 0 && len(obstacles) > 0 {
		target := "any of its etcd endpoints"
		if len(client.endpoints) == 1 && parseAddress(client.endpoints[0]).port != 0 {
			target = "etcd at " + parseAddress(client.endpoints[0]).String()
		}
		c.link(onPorts, client.machine, "%s gets no answer from %s.", capitalized(client.name), target)
		c.blame(obstacles...)
		c.narrow = client.name == "etcdctl" && c.namesCommands() && len(client.endpoints) < s.voters && s.leader() != nil
		s.whatWouldRemain(c, r, addressed)
	}
	if delays := atLeast(slow, r.took/roundTrips); r.unsent && r.took > 0 && len(delays) > 0 {
		c.blame(delays...)
		return
	}
	for _, n := range reached {
		s.whyMemberFails(c, n, r)
	}
	if r.took > 0 {
		c.blame(atLeast(slow, r.took/roundTrips)...)
	}
}

// roundTrips bounds how often one delay can hit one request, with its connection setup.
const roundTrips = 8

// whatWouldRemain adds what would stop a request even if the client could connect to the addressed members.
func (s *survey) whatWouldRemain(c *chain, r request, addressed []*Node) {
	if !r.local && s.reference != nil && s.leader() == nil {
		rest := &chain{}
		s.whyNoLeader(rest)
		if c.lacksAny(rest.causes) {
			c.link(onQuorum, "", "The cluster also has no working leader.")
			s.whyNoLeader(c)
		}
	}
	if leader := s.leader(); !r.local && leader != nil {
		for _, n := range addressed {
			one := s.seat(n.Name())
			if one == nil {
				continue
			}
			causes := s.between(leader, one)[len(one.absent):] // without why the member itself is absent
			if c.lacksAny(causes) {
				c.link(onPartitions, one.name, "%s also has no working connection to the leader, %s.", one.name, leader.name)
				c.blame(causes...)
			}
		}
	}
	s.blameAlarms(c, r)
}

func (s *survey) blameAlarms(c *chain, r request) {
	noSpace, corrupt := s.alarms()
	if r.grows {
		c.blame(noSpace...)
	}
	if !r.local {
		c.blame(corrupt...)
	}
}

// whyMemberFails explains why a running member that got a request does not serve it.
func (s *survey) whyMemberFails(c *chain, n *Node, r request) {
	one := s.seat(n.Name())
	switch {
	case s.isOutsider(n):
		c.blame(s.separateClusters()...)
		if own := s.seenBy(n); own.leading == nil && n.Process.Joined() { // its own cluster has worked, and has failed
			own.whyMemberFails(c, n, r)
		}
		return
	case one == nil:
		c.blame(s.removed(n.Name()))
		return
	case one.absent != nil:
		c.blame(one.absent...)
		return
	case one.status.Defragmenting:
		c.blame(cause{
			kind: "defragmenting", lesson: onNoSpace, evidence: evidence{member: one.name},
			clause: one.name + " {is} defragmenting its database, which blocks its requests",
		})
	}
	if s.isAheadOfLeader(n) {
		c.link(onRestores, one.name, "%s has not joined the cluster, and has revisions that its leader lacks.", one.name)
		c.blame(s.partialRestore()...)
	}
	if r.local && n.Process.Joined() {
		return
	}
	s.whyNoQuorum(c, one)
	s.blameAlarms(c, r)
	if slow := atLeast(s.slowPath(one), r.took/roundTrips); r.took > 0 && c.lacksAny(slow) {
		if leader := s.leader(); leader != nil && len(atLeast(s.slowQuorum(leader), r.took/roundTrips)) == 0 {
			c.link(onReplication, one.name, "The other members commit quickly, but %s must catch up before it answers.", one.name)
		} else {
			c.link(onReplication, one.name, "Each write must reach the disks of a quorum, and that is slow.")
		}
		c.blame(slow...)
	}
	if r.took > 0 && len(c.causes) == 0 {
		c.blame(s.notServing(one)...)
	}
}

// capitalized starts a sentence with a noun phrase. Names of programs and machines keep their case.
func capitalized(phrase string) string {
	if rest, found := strings.CutPrefix(phrase, "the "); found {
		return "The " + rest
	}
	return phrase
}
