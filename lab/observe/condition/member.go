package condition

import (
	"slices"
	"strings"

	"quorumlab/lab/event"
)

// member is what is known of one member. What stands on its disk (term, log,
// revision) is kept while it is down, and gone when the disk is wiped.
type member struct {
	name, address  string
	voter, learner bool // what it is in the cluster; neither: it does not belong

	state string // up, down, paused or starting
	why   string // how it got there
	role  string // empty unless it is up or paused
	takes string // whom it takes for leader

	term, index, commit, applied uint64
	votedFor                     string
	rev                          int64
	hash                         string

	fsyncMicros         int64
	full, corrupt       bool
	electionMicros      int64
	heartbeatMicros     int64
	flags, firstFlags   string               // etcd's, that it was started with last, and when the prompt appeared
	dataDir             string               // where its data lies, on a machine with files of its own
	empty               bool                 // the disk was wiped and nothing has been written to it since
	wipes               int                  // since ready
	lostDatabase        bool                 // it has started without its database file since ready
	restored            *restored            // nil unless the data directory that it uses came from a snapshot
	restoredDirs        map[uint64]*restored // by the number of the directory, because it may return to an earlier one
	defragmented        int                  // times its database file was made anew, since ready and since its last compaction
	defragmenting       bool
	defragmentedLeading bool  // it led when that happened last
	compacted           int64 // revision up to which its history is thrown away
	ledMicros           int64 // when it ceased to lead
	led                 int   // times it became leader since ready
	starts              int   // times its process was started since ready
	startedMicros       int64 // when its process was last started
	upMicros            int64 // when it last came up, after a start or a pause
	truncated           int   // times entries were taken off the end of its log since ready
	installed           int   // raft snapshots it got from a leader since ready
	promoted            bool  // it was a learner, and got its vote since ready

	peerPortClosed, clientPortClosed bool

	electedMicros              int64 // most recently
	wipedMicros, changedMicros int64 // for the first time since ready; see noteChange
	change                     string
}

// restored says which snapshot a data directory was made from.
type restored struct {
	dir      uint64 // the number that events give the directory
	rev      int64
	atMicros int64
	members  int
	peerURL  string
}

func (mb *member) up() bool { return mb.state == "up" }

// belongs tells whether the cluster counts the member as its own, voter or
// learner; a machine on which nothing was started yet does not belong, nor one
// whose member was removed.
func (mb *member) belongs() bool { return mb.voter || mb.learner }

// members are those of the cluster, in order.
func (m *Model) members() []*member { return m.which((*member).belongs) }

// voters are the members that a quorum is made of.
func (m *Model) voters() []*member { return m.which(func(mb *member) bool { return mb.voter }) }

// survivors are the voters that have been up throughout the outage of the fallen leader. There are none once it has
// come back, even if it is down again, because a later election was not caused by that outage.
func (m *Model) survivors() []*member {
	if m.fallen == nil || m.fallen.up() || m.fallen.upMicros > m.fallenMicros {
		return nil
	}
	return m.which(func(mb *member) bool { return mb.voter && mb.up() && mb.upMicros <= m.fallenMicros })
}

func (m *Model) which(is func(*member) bool) (all []*member) {
	for _, mb := range m.machines {
		if is(mb) {
			all = append(all, mb)
		}
	}
	return all
}

// member finds a member by its name, and makes it known if it is new.
func (m *Model) member(name string) *member {
	if known := m.byName[name]; known != nil {
		return known
	}
	if m.byName == nil {
		m.byName = map[string]*member{}
	}
	mb := &member{name: name, state: "down", restoredDirs: map[uint64]*restored{}}
	m.byName[name] = mb
	at, _ := slices.BinarySearchFunc(m.machines, name, func(mb *member, name string) int { return strings.Compare(mb.name, name) })
	m.machines = slices.Insert(m.machines, at, mb)
	m.leaderStale = true
	return mb
}

// numberedMember finds m1 to m9 where the machines have names of their own, too.
func (m *Model) numberedMember(name string) *member {
	if known := m.byName[name]; known != nil {
		return known
	}
	if i := int(name[1] - '1'); i < len(m.numbered) {
		return m.byName[m.numbered[i]]
	}
	return nil
}

// handOverMicros is how long before its end a leader that is stopped may hand
// over: it led when it was told to stop.
const handOverMicros = 2_000_000

// These apply to a process until a timeouts event says otherwise.
const (
	defaultElectionMicros  = 1_000_000
	defaultHeartbeatMicros = 100_000
)

func (m *Model) observeTimeouts(e *event.Event) {
	mb := m.member(e.Member)
	mb.electionMicros = e.TimeoutMicros
	if e.HeartbeatMicros != 0 {
		mb.heartbeatMicros = e.HeartbeatMicros
	}
}

func (m *Model) observeMember(e *event.Event) {
	mb := m.member(e.Member)
	if e.Why == "started" && mb.state != e.State && (mb.state == "down" || mb.state == "") {
		mb.starts++
		mb.startedMicros = e.T
		m.noteChange(mb, "started")
	}
	if e.State == "starting" && e.Why == "started" {
		mb.flags, mb.electionMicros = e.What, defaultElectionMicros
		mb.heartbeatMicros = defaultHeartbeatMicros
		mb.restored = mb.restoredDirs[e.ID]
	}
	handedOver := e.Why == "stopped" && mb.ledMicros > 0 && e.T-mb.ledMicros < handOverMicros
	if m.ready && e.State != "up" && mb.state == "up" && (mb == m.leader() || handedOver) {
		m.fallen, m.fallenMicros = mb, e.T
	}
	if e.State == "up" && !mb.up() {
		mb.upMicros = e.T
	}
	mb.state, mb.why = e.State, e.Why
	if e.Path != "" {
		mb.dataDir = e.Path
	}
	if address := e.Addresses[e.Member]; address != "" {
		mb.address = address
	}
	if mb.state == "down" {
		mb.role, mb.takes, mb.defragmenting = "", "", false
	}
	m.leaderStale = true
	m.adoptStandby()
}

func (m *Model) observeRole(e *event.Event) {
	mb := m.member(e.Member)
	m.noteCandidacy(e)
	if e.Role == "leader" && mb.role != "leader" {
		mb.led++
		mb.electedMicros = e.T
		m.elections++
	}
	if mb.role == "leader" && e.Role != "leader" {
		mb.ledMicros = e.T
	}
	mb.role = e.Role
	if e.Role != "pre-candidate" {
		mb.term = max(mb.term, e.Term)
	}
	m.leaderStale = true
	m.adoptStandby()
}

func (m *Model) observeTerm(e *event.Event) {
	m.member(e.Member).term = e.Term
	m.leaderStale = true
}

func (m *Model) observeVote(e *event.Event) { m.member(e.Member).votedFor = e.Peer }

func (m *Model) observeLeader(e *event.Event) { m.member(e.Member).takes = e.Peer }

func (m *Model) observeAppend(e *event.Event) {
	mb := m.member(e.Member)
	mb.index, mb.empty = e.Index, false
}

func (m *Model) observeTruncate(e *event.Event) {
	mb := m.member(e.Member)
	mb.truncated++
	if e.First > 0 {
		mb.index = e.First - 1
	}
}

func (m *Model) observeCommit(e *event.Event) { m.member(e.Member).commit = e.Index }

func (m *Model) observeApply(e *event.Event) {
	mb := m.member(e.Member)
	mb.applied, mb.rev, mb.hash = e.Index, e.Rev, e.Hash
}

func (m *Model) observeDisk(e *event.Event) {
	mb := m.member(e.Member)
	mb.fsyncMicros, mb.full, mb.corrupt = e.FsyncMicros, e.Full, e.Corrupt
	if e.Wiped {
		m.wipe(mb)
	}
	if e.What == "refilled" {
		mb.empty = false
	}
}

// wipe forgets what stood on a disk; when the last copy goes, so does all that
// was committed.
func (m *Model) wipe(mb *member) {
	mb.term, mb.index, mb.commit, mb.applied, mb.rev = 0, 0, 0, 0, 0
	if mb.restored != nil {
		delete(mb.restoredDirs, mb.restored.dir)
	}
	mb.votedFor, mb.hash, mb.restored = "", "", nil
	mb.empty = true
	mb.wipes++
	if m.ready && mb.wipedMicros == 0 {
		mb.wipedMicros = m.nowMicros
	}
	m.noteChange(mb, "wiped")
	if m.every(func(mb *member) bool { return mb.empty }) {
		m.keys.clear()
	}
}

func (m *Model) observeDB(e *event.Event) {
	mb := m.member(e.Member)
	switch e.What {
	case "compacted":
		if e.Rev > mb.compacted { // else it starts, and applies its log again
			mb.compacted, mb.defragmented = e.Rev, 0
		}
	case "missing":
		mb.lostDatabase = mb.lostDatabase || m.ready && !mb.empty
	case "defragmenting":
		mb.defragmenting = true
	case "defragmented":
		mb.defragmenting = false
		mb.defragmented++
		mb.defragmentedLeading = mb == m.leader()
	}
}

func (m *Model) observeSnapshot(e *event.Event) {
	mb := m.member(e.Member)
	switch e.What {
	case "installed":
		mb.installed++
		mb.index, mb.commit, mb.applied = max(mb.index, e.Index), max(mb.commit, e.Index), max(mb.applied, e.Index)
		mb.rev, mb.empty = max(mb.rev, e.Rev), false
	case "restored":
		mb.index, mb.rev = e.Index, e.Rev
		mb.empty = false
		mb.restored = &restored{dir: e.ID, rev: e.Rev, atMicros: e.T, members: e.N, peerURL: e.Text}
		mb.restoredDirs[e.ID] = mb.restored
		m.noteChange(mb, "restored")
	}
}

func (m *Model) observeFirewall(e *event.Event) {
	mb := m.member(e.Member)
	switch e.Port {
	case 2379:
		mb.clientPortClosed = e.State == "drop"
	case 2380:
		mb.peerPortClosed = e.State == "drop"
	}
	m.leaderStale = true
}

func (m *Model) observeLink(e *event.Event) {
	if m.cut == nil {
		m.cut, m.latencyMicros = map[[2]string]bool{}, map[[2]string]int64{}
		m.lossPermille = map[[2]string]int64{}
	}
	link := [2]string{e.From, e.To}
	m.latencyMicros[link], m.lossPermille[link] = e.LatencyMicros, e.LossPermille
	if r, known := m.routes[[2]string{m.siteOf(e.From), m.siteOf(e.To)}]; known && e.LatencyMicros == r.roundTripMicros/2 {
		delete(m.latencyMicros, link) // distance is not a latency that was set
	}
	if e.State == "cut" || e.LossPermille >= 1000 {
		m.cut[link] = true
	} else {
		delete(m.cut, link)
	}
	m.leaderStale = true
}

func (m *Model) every(is func(*member) bool) bool {
	for _, mb := range m.members() {
		if !is(mb) {
			return false
		}
	}
	return len(m.members()) > 0
}

// term is the highest term on any disk.
func (m *Model) term() uint64 {
	var highest uint64
	for _, mb := range m.members() {
		highest = max(highest, mb.term)
	}
	return highest
}
