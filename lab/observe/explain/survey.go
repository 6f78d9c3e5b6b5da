package explain

import (
	"cmp"
	"fmt"
	"slices"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/member"
)

// survey is the state of the cluster at one instant. It is valid while mu is held.
type survey struct {
	*Explainer
	now      int64
	nodes    []*Node
	clusters [][]*Node
	// reference is the member whose view of the cluster counts. It is nil if etcd has never run.
	reference  *member.Member
	seats      []*seat
	voters     int
	leading    *seat // nil if no running member leads
	partitions map[origin]cause
	siteCuts   map[[2]string][]cause
	wires      map[[2]*seat]wire
	servers    map[string]*APIServer
}

// seat is an entry in the member list.
type seat struct {
	name               string
	peerURL, clientURL address
	learner            bool
	node               *Node   // nil if no machine with etcd has its address
	absent             []cause // why no process takes part in the cluster
	status             member.Status
}

// wire is what hinders one running member's messages to another.
type wire struct{ obstacles, slow []cause }

func (x *Explainer) survey() *survey {
	s := &survey{
		Explainer: x, now: x.Micros(), siteCuts: map[[2]string][]cause{},
		partitions: map[origin]cause{}, wires: map[[2]*seat]wire{}, servers: map[string]*APIServer{},
	}
	for _, n := range x.Nodes() {
		s.nodes = append(s.nodes, &n)
		x.learnForcedStart(&n)
	}
	s.clusters = clustersOf(s.nodes)
	if s.reference = s.chooseReference(); s.reference == nil {
		return s
	}
	x.life = s.reference.Identity().History
	s.fillSeats()
	return s
}

// seenBy returns the survey of the cluster that a running node belongs to, if that is not the reference's.
func (s *survey) seenBy(n *Node) *survey {
	own := *s
	own.reference, own.seats, own.voters, own.leading = n.Process, nil, 0, nil
	own.fillSeats()
	return &own
}

// fillSeats reads the reference's member list, and finds its leader.
func (s *survey) fillSeats() {
	members := s.reference.Members()
	if len(members) == 0 { // it has applied nothing yet
		for _, m := range s.reference.Identity().Members {
			members = append(members, &api.Member{ID: m.ID, PeerURLs: m.PeerURLs})
		}
	}
	for _, m := range members {
		one := s.seatOf(m)
		s.seats = append(s.seats, one)
		if !one.learner {
			s.voters++
		}
		if one.absent == nil && one.node.Process.Leads() && (s.leading == nil || one.status.Term > s.leading.status.Term) {
			s.leading = one
		}
	}
	slices.SortStableFunc(s.seats, func(a, b *seat) int { return cmp.Compare(a.name, b.name) })
	for _, one := range s.seats {
		if one.absent != nil && one.absent[0].kind == kindSitePower { // it counts the voters, which are known only now
			one.absent[0] = s.poweredOff(one.name)
		}
	}
}

// chooseReference prefers a leader, then the cluster with the most members, and then the latest state.
func (s *survey) chooseReference() (best *member.Member) {
	var bestRank []uint64
	for _, n := range s.nodes {
		if n.Last == nil {
			continue
		}
		rank := []uint64{0, 0, 0, n.Last.Inspect().Applied()}
		for _, other := range s.nodes {
			if other.Process != nil && other.Process.Identity().ClusterID == n.Last.Identity().ClusterID {
				rank[0]++
			}
		}
		if n.Process != nil && !n.Paused && n.Process.Leads() {
			rank[1] = n.Process.Status().Term
		}
		if n.Exit != member.ReasonRemoved {
			rank[2] = 1
		}
		if n.Process != nil && (len(s.clusters) > 1 || n.Forced) { // the others may be ahead, but have been dropped
			rank[2] = 2
		}
		if slices.Compare(rank, bestRank) > 0 {
			best, bestRank = n.Last, rank
		}
	}
	return best
}

func (s *survey) seatOf(m *api.Member) *seat {
	one := &seat{learner: m.IsLearner, node: s.nodeWithID(m.ID)}
	if len(m.PeerURLs) > 0 {
		one.peerURL = parseAddress(m.PeerURLs[0])
	}
	if len(m.ClientURLs) > 0 {
		one.clientURL = parseAddress(m.ClientURLs[0])
	}
	one.name = cmp.Or(s.Host(s.nodes[0].Name()).Trace(one.peerURL.host, one.peerURL.port).Machine, s.NameAt(one.peerURL.host))
	if one.node == nil {
		one.node = s.node(one.name)
	}
	n := one.node
	if n == nil {
		one.absent = []cause{s.neverStarted(one.name)}
		return one
	}
	one.name = n.Name()
	switch {
	case s.isOutsider(n):
		one.absent = s.separateClusters()
	case n.ID != m.ID && (n.Process != nil || n.Exit == member.ReasonRemoved || !n.hasFailed() && n.Last != nil &&
		!n.Last.Inspect().HasMember(m.ID) && n.Last.Identity().ClusterID == s.reference.Identity().ClusterID):
		one.absent = []cause{s.neverStarted(one.name)}
	case n.ID != m.ID && (n.Dir != nil && n.Dir.Check() != nil || s.twinOf(n) != nil): // the log of another member
		one.absent = append(s.whyDown(n), s.neverStarted(one.name))
	default:
		one.absent = s.whyDown(n)
	}
	if one.absent == nil {
		one.status = n.Process.Status()
	}
	return one
}

// isOutsider reports whether a node runs a member of another cluster than the reference's.
func (s *survey) isOutsider(n *Node) bool {
	return slices.ContainsFunc(s.clusters, func(g []*Node) bool {
		isReference := func(other *Node) bool { return other.Process == s.reference }
		return n.Process != nil && slices.ContainsFunc(g, isReference) && !slices.Contains(g, n)
	})
}

func (s *survey) node(name string) *Node {
	return find(s.nodes, func(n *Node) bool { return n.Name() == name })
}

// nodeWithID prefers a running process: a copied data directory gives two nodes one ID.
func (s *survey) nodeWithID(id uint64) *Node {
	return cmp.Or(find(s.nodes, func(n *Node) bool { return n.ID == id && n.Process != nil && !s.isOutsider(n) }),
		find(s.nodes, func(n *Node) bool { return n.ID == id }))
}

func (s *survey) seat(name string) *seat {
	return find(s.seats, func(one *seat) bool { return one.name == name })
}

func (s *survey) runningSeat(name string) *seat {
	return find(s.running(), func(one *seat) bool { return one.name == name })
}

func find[T any](all []*T, is func(*T) bool) *T {
	if i := slices.IndexFunc(all, is); i >= 0 {
		return all[i]
	}
	return nil
}

// wasRestored reports whether the cluster has gone back to older data. One member that was restored alone does not count.
func (s *survey) wasRestored() bool { return s.restored.at != 0 && s.restored.replaced != s.life }

func (s *survey) quorum() int { return s.voters/2 + 1 }

// wire examines the way of one running member's messages to another. They use the stream that the receiver has dialed,
// for as long as that is open, and otherwise any connection that either can dial.
func (s *survey) wire(from, to *seat) wire {
	w, known := s.wires[[2]*seat{from, to}]
	if known || from == to {
		return w
	}
	w.slow = s.trace(from.name, to.peerURL).slow
	switch open, stalled := from.node.Process.Inspect().Stream(to.node.ID); {
	case open: // it outlives its certificates and its URL
		w.obstacles = s.trace(to.name, from.peerURL).obstacles()
		if w.obstacles == nil {
			w.obstacles = s.lostAddress(from, to)
		}
		if stalled && w.obstacles == nil {
			w.obstacles = slices.Concat(s.wrongPeerURL(to, from), s.wrongPeerURL(from, to))
		}
	case s.dial(from, to) != nil && s.dial(to, from) != nil:
		w.obstacles = slices.Concat(s.dial(from, to), s.dial(to, from))
	default:
		w.obstacles = s.outdatedPeerURL(from, to)
	}
	s.wires[[2]*seat{from, to}] = w
	return w
}

// dial returns why one running member cannot open a new connection to another.
func (s *survey) dial(from, to *seat) []cause {
	refused := s.wrongPeerURL(from, to)
	if refused == nil {
		refused = s.peerHandshake(from, to)
	}
	return slices.Concat(s.trace(from.name, to.peerURL).obstacles(), refused)
}

func (s *survey) wrongPeerURL(from, to *seat) []cause {
	clause, lesson := "%s {is} not listening at its peer URL, %s", onPorts
	if r := s.Host(from.name).Trace(to.peerURL.host, to.peerURL.port); r.Machine == to.name && r.Listening {
		if to.node.Process.Inspect().ClientScheme(to.node.Address(), to.peerURL.port) == "" {
			return nil
		}
		clause = "The peer URL of %s in the member list {is} %s, which is its client port"
	} else if r.Machine != to.name {
		lesson = onPeerURLs
	}
	return []cause{{
		kind: "peer-url", lesson: lesson, evidence: evidence{member: to.name},
		clause: fmt.Sprintf(clause, to.name, to.peerURL),
	}}
}

// peerObstacles returns what blocks the route between two members' machines. New peers can use a connection that either
// side dials, so a filter must stop both.
func (s *survey) peerObstacles(r route, from, to *seat) []cause {
	if r.filtered != nil && s.trace(to.name, from.peerURL).filtered != nil {
		return r.obstacles()
	}
	return r.severed
}

func (s *survey) peerHandshake(from, to *seat) []cause {
	peer := func(one *seat) party {
		_, files := one.node.Process.Inspect().TLS()
		return party{
			machine: one.name, name: one.name, owns: "The peer certificate of " + one.name,
			files: files,
		}
	}
	client, server := peer(from), peer(to)
	client.config = from.node.Process.Inspect().PeerDialer(to.peerURL.host, to.peerURL.port)
	isCurrent := func(url string) bool { return parseAddress(url).String() == to.peerURL.String() }
	if own := from.node.Process.Inspect(); !own.HasMember(to.node.ID) || !slices.ContainsFunc(own.URLsOf(to.node.ID), isCurrent) {
		// It has no URL of its own for that address yet.
		client.config = forScheme(client.config, to.peerURL.scheme)
	}
	_, server.config = to.node.Process.Inspect().Listeners()
	if (to.peerURL.scheme == "https") != (server.config != nil) && (client.config == nil) != (server.config == nil) {
		return []cause{s.wrongScheme(to)}
	}
	causes, shown := s.handshake(client, server, to.peerURL.host)
	if shown != nil && to.node.Process.Inspect().CheckPeerAddress(shown, from.node.Address()) != nil {
		causes = append(causes, s.wrongName(client, shown, from.node.Address()))
	}
	return causes
}

// between returns why a running member and another cannot work together, starting with other.absent.
func (s *survey) between(running, other *seat) []cause {
	switch {
	case other.absent != nil && (other.node == nil || s.isOff(other.node)):
		return other.absent
	case other.absent != nil: // starting it again may not be enough
		return slices.Concat(other.absent, s.peerObstacles(s.trace(running.name, other.peerURL), running, other))
	}
	return slices.Concat(s.wire(running, other).obstacles, s.wire(other, running).obstacles)
}

// reach returns the voters that a running member can exchange messages with, including itself.
func (s *survey) reach(from *seat) (reached []*seat) {
	for _, to := range s.seats {
		if !to.learner && to.absent == nil && s.between(from, to) == nil {
			reached = append(reached, to)
		}
	}
	return reached
}

// leader returns the member that leads and can reach a quorum, or nil.
func (s *survey) leader() *seat {
	if s.leading != nil && len(s.reach(s.leading)) >= s.quorum() {
		return s.leading
	}
	return nil
}

// running returns the seats with a process that takes part in the cluster.
func (s *survey) running() []*seat {
	return slices.DeleteFunc(slices.Clone(s.seats), func(one *seat) bool { return one.absent != nil })
}

func (s *survey) runningVoters() []*seat {
	return slices.DeleteFunc(s.running(), func(one *seat) bool { return one.learner })
}

func names(seats []*seat) (all []string) {
	for _, one := range seats {
		all = append(all, one.name)
	}
	return all
}
