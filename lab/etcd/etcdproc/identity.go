package etcdproc

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
)

// identityFor says which cluster a member starts in, and whether that runs
// already: that of its data directory, whatever the flags say; or one it is
// told to join; or one that it founds with others.
func (rt *Runtime) identityFor(n *Node, s *service, dir *disk.Dir) (id disk.Identity, join bool, err error) {
	switch {
	case dir.Identity() != nil:
		id, err = rt.identityIn(n, s, dir)
		return id, false, err
	case s.InitialClusterState == "existing":
		id, err = rt.identityJoining(n, s)
		return id, true, err
	}
	id, err = rt.identityFounding(n, s)
	return id, false, err
}

// identityIn is that of a directory with data in it.
func (rt *Runtime) identityIn(n *Node, s *service, dir *disk.Dir) (disk.Identity, error) {
	id := *dir.Identity()
	before := id.History
	if s.ForceNewCluster {
		s.followsOldLeader = rt.hearsOldLeader(n, &id)
		rt.founded++
		if err := member.ForceNew(dir, fmt.Sprintf("%x forced %d", id.ClusterID, rt.founded)); err != nil {
			return id, err
		}
		id = *dir.Identity()
		rt.histories[id.History] = &history{forced: true, parent: rt.histories[before]}
		return id, nil
	}
	if rt.replacedLastEntry(n, dir) {
		member.DoubtLastCommit(dir)
	}
	id.History = rt.lifeIn(n, &id)
	s.behind = id.History != before || slices.ContainsFunc(rt.leadersBeside(n, &id), func(leader *member.Member) bool {
		return rt.forcedApart(&id, leader)
	})
	dir.SetIdentity(id)
	return id, nil
}

// hearsOldLeader decides a race in a forced start of etcd. While the member replays its log, it connects to its former
// peers, and their leader may reach it before it has applied their removal. On etcd 3.6 and 3.7, that happens in about
// a third of the starts.
func (rt *Runtime) hearsOldLeader(n *Node, id *disk.Identity) bool {
	for _, leader := range rt.leadersBeside(n, id) {
		for _, m := range leader.KnownMembers() {
			isLeader := m.ID == leader.Identity().MemberID
			if isLeader && leader.Inspect().HasMember(id.MemberID) && rt.peerAt(n, m.PeerURLs[0]) != nil {
				return rand.IntN(3) == 0
			}
		}
	}
	return false
}

// runsElsewhere reports whether a process on another node is the same member, as after a copy of its data directory.
func (rt *Runtime) runsElsewhere(n *Node, id disk.Identity) bool {
	return slices.ContainsFunc(rt.Nodes(), func(other *Node) bool {
		return other != n && other.proc != nil && other.id == id.MemberID && other.proc.Identity().ClusterID == id.ClusterID
	})
}

// peerStartup returns how long a starting member leaves its peers' connections waiting. etcd opens its peer port before
// its database, and so meets all peers at once, with the leader's heartbeat among their first messages. The lab
// normally skips that time, because the member's own calls reach every peer. They do not reach the second of two
// processes with one ID, so the first would get a head start.
func (rt *Runtime) peerStartup(n *Node, id disk.Identity) time.Duration {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	for _, other := range rt.Nodes() {
		isPeer := other != n && other.proc != nil && other.proc.Identity().ClusterID == id.ClusterID
		if isPeer && rt.runsElsewhere(other, other.proc.Identity()) {
			return 100 * time.Millisecond
		}
	}
	return 0
}

// replacedLastEntry reports whether a running leader has committed another entry in place of a directory's last one.
// That takes a lost disk.
func (rt *Runtime) replacedLastEntry(n *Node, dir *disk.Dir) bool {
	return slices.ContainsFunc(rt.leadersBeside(n, dir.Identity()), func(leader *member.Member) bool {
		theirs := leader.Inspect().CommittedTerm(dir.Last())
		return theirs != 0 && theirs != dir.LastTerm() && !rt.forcedApart(dir.Identity(), leader)
	})
}

// lifeIn names the life of its cluster that a data directory goes on with: that of
// a leader that runs; or its own; or a new one, if it is a copy from a time that
// the cluster has left behind everywhere.
func (rt *Runtime) lifeIn(n *Node, id *disk.Identity) string {
	for _, leader := range rt.leadersBeside(n, id) {
		if !rt.forcedApart(id, leader) {
			return leader.Identity().History
		}
	}
	name := id.History
	for rt.histories[name] != nil && rt.histories[name].next != "" {
		name = rt.histories[name].next
	}
	h := rt.histories[name]
	if h == nil {
		h = &history{}
		rt.histories[name] = h
	}
	if !h.told || rt.reaches(n, id, h.share.Told()) {
		return name
	}
	rt.founded++
	h.next = fmt.Sprintf("%x again %d", id.ClusterID, rt.founded)
	rt.histories[h.next] = &history{parent: h}
	return h.next
}

// leadersBeside returns the leaders on other nodes that have the cluster ID of a data directory.
func (rt *Runtime) leadersBeside(n *Node, id *disk.Identity) (leaders []*member.Member) {
	for _, other := range rt.Nodes() {
		if other != n && other.proc != nil && other.proc.Leads() && other.proc.Identity().ClusterID == id.ClusterID {
			leaders = append(leaders, other.proc)
		}
	}
	return leaders
}

// forcedApart reports whether --force-new-cluster has put a data directory and a leader into separate clusters, which
// keep one cluster ID. The side that was forced has removed the other.
func (rt *Runtime) forcedApart(id *disk.Identity, leader *member.Member) bool {
	own, theirs := rt.histories[id.History], rt.histories[leader.Identity().History]
	if own == theirs {
		return false
	}
	if own != nil && own.forced && !theirs.continues(own) {
		return true
	}
	return theirs != nil && theirs.forced && !leader.Inspect().HasMember(id.MemberID)
}

// reaches tells whether a member of a cluster, be it down, has its log up to an
// index.
func (rt *Runtime) reaches(n *Node, id *disk.Identity, index uint64) bool {
	for _, other := range rt.Nodes() {
		d := rt.dirs[other.dataDir]
		if other == n {
			d = rt.dirs[n.starting]
		}
		if d != nil && !d.Empty() && d.Identity().ClusterID == id.ClusterID && d.Last() >= index {
			return true
		}
	}
	return false
}

// identityJoining asks a member that runs who belongs to the cluster, as a
// joining etcd does, and finds itself among them.
func (rt *Runtime) identityJoining(n *Node, s *service) (disk.Identity, error) {
	told, err := initialCluster(n, s)
	if err != nil {
		return disk.Identity{}, err
	}
	peers := rt.respondingPeers(n, s, told)
	if len(peers) == 0 {
		err = fmt.Errorf("cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs")
		return disk.Identity{}, event.CauseNoPeers.Wrap(err)
	}
	its, members := peers[0].Identity(), peers[0].KnownMembers()
	if why := matching(told.Members, members); why != "" {
		err = fmt.Errorf("error validating peerURLs %s: %s", clusterInfo(its.ClusterID, members), why)
		return disk.Identity{}, event.CauseNotListed.Wrap(err)
	}
	if !isCompatible(s.Version, peers) {
		err = errors.New("incompatible with current running cluster")
		return disk.Identity{}, event.CauseVersion.Wrap(err)
	}
	id := disk.Identity{ClusterID: its.ClusterID, History: its.History, Founding: rt.addFounding(Founding{Joined: true})}
	for _, m := range members {
		info := disk.MemberInfo{ID: m.ID, Name: withURLsOf(told.Members, m).Name, PeerURLs: m.PeerURLs}
		id.Members = append(id.Members, info)
		if info.Name != s.Name {
			continue
		}
		id.MemberID = m.ID
		s.behind = m.Name != ""
	}
	return id, nil
}

// clusterInfo is how etcd prints a cluster in that error.
func clusterInfo(id uint64, members []*api.Member) string {
	var all []string
	for _, m := range members {
		all = append(all, fmt.Sprintf("&{ID:%x RaftAttributes:{PeerURLs:%v IsLearner:%t} Attributes:{Name:%s ClientURLs:%v}}",
			m.ID, m.PeerURLs, m.IsLearner, m.Name, m.ClientURLs))
	}
	return fmt.Sprintf("{ClusterID:%x Members:[%s] RemovedMemberIDs:[]}", id, strings.Join(all, " "))
}

// identityFounding is that of a member of a cluster that is founded. A member
// that the running cluster knows already is refused: its disk was lost.
func (rt *Runtime) identityFounding(n *Node, s *service) (disk.Identity, error) {
	told, err := initialCluster(n, s)
	if err != nil {
		return disk.Identity{}, err
	}
	id := disk.Identity{ClusterID: told.ID, MemberID: told.Local}
	for _, m := range told.Members {
		id.Members = append(id.Members, disk.MemberInfo{ID: m.ID, Name: m.Name, PeerURLs: m.PeerURLs})
	}
	if peers := rt.respondingPeers(n, s, told); len(peers) > 0 {
		for _, m := range peers[0].KnownMembers() {
			if m.ID == told.Local && len(m.ClientURLs) > 0 {
				err = fmt.Errorf("member %s has already been bootstrapped", member.FormatID(m.ID))
				return id, event.CauseBootstrapped.Wrap(err)
			}
		}
	}
	id.Founding = rt.addFounding(Founding{
		Token: s.InitialClusterToken, Started: rt.Fleet.Record.Latest(n.name, event.ChangedStart, "etcd"),
	})
	id.History = rt.historyOf(n, id.ClusterID)
	return id, nil
}

// historyOf is the life of the cluster that other members' disks tell of, or members that begin
// at the same time; or a new one.
func (rt *Runtime) historyOf(n *Node, cluster uint64) (name string) {
	for _, other := range rt.Nodes() {
		d := rt.dirs[other.dataDir]
		switch {
		case other == n:
		case d != nil && !d.Empty() && d.Identity().ClusterID == cluster:
			name = d.Identity().History
		case other.begins != nil && other.begins.ClusterID == cluster:
			name = other.begins.History
		}
	}
	if name == "" {
		rt.founded++
		name = fmt.Sprintf("%x founded %d", cluster, rt.founded)
		rt.histories[name] = &history{bootstrapped: time.Now()}
	}
	if rt.histories[name] == nil {
		rt.histories[name] = &history{}
	}
	return name
}

// Bootstrapped returns when the data of a process began as that of a new, empty cluster. It is zero if the data comes
// from a snapshot file.
func (rt *Runtime) Bootstrapped(process *member.Member) time.Time {
	id := process.Identity()
	rt.mu.Lock()
	defer rt.mu.Unlock()
	h := rt.histories[id.History]
	// A restored member takes the history of a leader with the same cluster ID, but keeps its own data.
	if h == nil || rt.foundings[id.Founding].Restored.At > 0 {
		return time.Time{}
	}
	for h.parent != nil {
		h = h.parent
	}
	return h.bootstrapped
}

// tellMembership tells, with the first content of a history, who belongs to it.
func (rt *Runtime) tellMembership(n *Node, h *history, members []*api.Member, index, term uint64) {
	e := event.MembershipEvent{Action: "restored", Index: index, Term: term}
	if h.forced {
		e.Reason = "forced"
	}
	for _, m := range members {
		name := rt.nameFrom(n, hostOf(m.PeerURLs))
		if h.forced && len(members) == 1 { // its peer URL may be that of a machine that it has left
			name = n.name
		}
		if m.IsLearner {
			e.Learners = append(e.Learners, name)
		} else {
			e.Voters = append(e.Voters, name)
		}
	}
	slices.Sort(e.Voters)
	rt.Emit(e.Flat())
}

// hostOf is the address in the first of some URLs.
func hostOf(urls []string) string {
	if len(urls) == 0 {
		return ""
	}
	_, at, _ := strings.Cut(urls[0], "://")
	host, _, _ := strings.Cut(at, ":")
	return host
}
