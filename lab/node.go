package lab

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/event"
	"quorumlab/lab/labctl"
	"quorumlab/lab/member"
	"quorumlab/lab/network"
	"quorumlab/lab/program"
	"quorumlab/lab/recording"
)

// node is one member's machine: it stays while processes come and go.
type node struct {
	number   int
	name, ip string
	machine  recording.Machine
	id       uint64
	flags    labctl.ServerFlags // of the last start, as far as they stay
	told     bool               // an event has told that it is there
	begins   *disk.Identity     // of its process, while that starts
	host     *network.Host
	disk     *disk.Disk
	dataDir  string    // absolute path of the directory it is started with
	starting string    // that of the start that is under way
	restored *disk.Dir // the last of which an event told that it was made from a snapshot
	proc     *member.Member
	lastProc *member.Member // proc, retained after it exits, for the grader
	command  string         // line that started the process
	paused   bool
	stopping bool
	corrupt  bool
	why      string       // of the last change of its state
	log      []string     // the latest lines; guarded by World.emitting
	on       *computer    // the machine of a topology that it is; nil in other worlds
	kept     *etcdProcess // by its supervisor; nil in other worlds
}

// history is one life of a cluster: from its founding, or from a restored
// snapshot, on.
type history struct {
	share member.Share
	told  bool   // its first content was told
	next  string // the life that began anew from an older copy of its data
}

func (n *node) peerURL() string   { return n.machine.Peer }
func (n *node) clientURL() string { return n.machine.Client }

// founders are the machines whose members make up the cluster at boot.
func (w *World) founders() []*node { return w.machines()[:w.config.Members] }

func (w *World) names() []string {
	names := make([]string, len(w.machines()))
	for i, n := range w.machines() {
		names[i] = n.name
	}
	return names
}

func (w *World) node(name string) *node {
	for _, n := range w.machines() {
		if n.name == name {
			return n
		}
	}
	return nil
}

func (w *World) nodeAt(ip string) *node {
	for _, n := range w.machines() {
		if n.ip == ip {
			return n
		}
	}
	return nil
}

// nameAt is the name of the machine at an address, be it there or not yet, or
// the address.
func (w *World) nameAt(ip string) string {
	if n := w.nodeAt(ip); n != nil {
		return n.name
	}
	for i := w.config.Members + 1; i <= recording.MaxMembers; i++ {
		if m := w.config.Machine(i); m.IP() == ip {
			return m.Name
		}
	}
	return ip
}

// nameFrom is nameAt as a machine sees it: localhost is itself.
func (w *World) nameFrom(n *node, ip string) string {
	if ip == "localhost" || ip == "127.0.0.1" && w.nodeAt(ip) == nil {
		return n.name
	}
	return w.nameAt(ip)
}

func (w *World) process(n *node) *member.Member {
	w.mu.Lock()
	defer w.mu.Unlock()
	return n.proc
}

// start starts a member's process with etcd's flags. The error is what the real
// one prints before it exits. The caller has made sure that none runs.
func (w *World) start(n *node, flags labctl.ServerFlags) error {
	s, err := w.service(n, flags)
	if err != nil {
		return w.failed(n, err)
	}
	at := s.dataDirOf(n)
	dir, err := w.dirFor(n, at)
	if err != nil {
		return w.failed(n, err)
	}
	w.mu.Lock()
	n.starting = at
	identity, join, err := w.identityFor(n, s, dir)
	if err != nil {
		w.mu.Unlock()
		return w.failed(n, err)
	}
	h := w.histories[identity.History]
	n.paused, n.id, n.dataDir = false, identity.MemberID, at
	n.flags, n.begins = s.flags.Without(onceFlags...), &identity
	w.mu.Unlock()
	w.tellRestored(n, dir)
	err = w.run(n, s, dir, identity, join, h)
	w.mu.Lock()
	n.begins = nil
	w.mu.Unlock()
	if err != nil {
		return w.failed(n, err)
	}
	if s.behind {
		return w.survives(n)
	}
	return nil
}

// survives waits until a process has joined, or has ended by itself; one that does
// neither has started, too.
func (w *World) survives(n *node) error {
	for range survival / Tick {
		w.mu.Lock()
		p, why := n.proc, n.why
		w.mu.Unlock()
		if p == nil {
			return fmt.Errorf("%s: %s", n.name, why)
		}
		if p.Joined() {
			return nil
		}
		time.Sleep(Tick)
	}
	return nil
}

// survival is how long a leader takes at most to find a member that it lost.
const survival = time.Second

// failed tells that a process ended before it ran.
func (w *World) failed(n *node, err error) error {
	w.emitState(n, "down", err.Error())
	return fmt.Errorf("%s: %w", n.name, err)
}

// run runs a member's process.
func (w *World) run(n *node, s *service, dir *disk.Dir, identity disk.Identity, join bool, h *history) error {
	w.emitState(n, "starting", "started")
	if given := s.flags.ElectionTimeout; given != 0 && given != member.ElectionTimeout {
		w.emitTimeout(n, given)
	}
	w.tellContent(n, h, dir)
	count := w.config.SnapshotCount
	kept := min(member.TrailingEntries, max(count/2, 1))
	if s.flags.Given["snapshot-count"] != "" {
		count = s.flags.SnapshotCount
	}
	if s.flags.Given["snapshot-catchup-entries"] != "" {
		kept = s.flags.CatchUpEntries
	}
	clients, err := w.clientFiles(s, n)
	if err != nil {
		return err
	}
	peers, err := w.peerFiles(s, n)
	if err != nil {
		return err
	}
	changed := w.see
	if len(w.computers) == 0 {
		changed = nil
	}
	p, err := member.Start(member.Config{
		Changed: changed,
		Name:    n.name, Host: n.host, Disk: n.disk, Dir: dir, Identity: identity, Join: join,
		NameOf: func(ip string) string { return w.nameFrom(n, ip) }, PublishedName: s.name, AdvertiseClients: s.clientURLs,
		ClientPort: clientPort, PeerPort: peerPort, MetricsPort: n.metricsPort(), ElectionTimeout: s.flags.ElectionTimeout, HeartbeatInterval: s.flags.HeartbeatInterval,
		QuotaBytes: s.flags.QuotaBackendBytes, LaxReconfig: !s.flags.StrictReconfigCheck,
		ClientTLS: clients, PeerTLS: peers,
		SnapshotCount: count, CatchUpEntries: kept, Share: &h.share, Emit: w.Emit,
		Joined: func() { w.joined(n) },
		Exited: func(reason string) { w.exited(n, reason) },
	})
	if err != nil {
		return err
	}
	w.mu.Lock()
	n.proc, n.lastProc, n.command = p, p, n.commandLine(s, clients, peers)
	w.mu.Unlock()
	return nil
}

func (w *World) clientURL(name string) string {
	if n := w.node(name); n != nil {
		return n.clientURL()
	}
	return ""
}

// contentShown bounds how many keys the first content of a history tells.
const contentShown = 10_000

// tellContent tells what a history begins with, nothing or what a snapshot brought back:
// the first time, and when one goes back to it after another was told of.
func (w *World) tellContent(n *node, h *history, dir *disk.Dir) {
	w.mu.Lock()
	told, back := h.told, h.told && w.telling != h && !w.lives(h)
	if !told || back {
		w.telling = h
	}
	h.told = true
	w.mu.Unlock()
	if told && !back {
		return
	}
	if back {
		h.share.Begin(0)
	}
	rev, ops := int64(1), []event.Op(nil)
	if s := dir.LatestSnapshot(); s != nil {
		rev, ops = member.Content(s.State, contentShown)
		h.share.Begin(s.Meta.Index)
	}
	member.TellOps(w.Emit, event.Event{Type: event.KV, What: "state", Rev: rev}, ops)
	if len(w.computers) > 0 {
		w.seeAll(dir)
	}
	if s := dir.LatestSnapshot(); s != nil {
		w.tellMembership(n, member.MembersOf(s.State), s.Meta.Index, s.Meta.Term)
	}
}

// lives tells whether a member runs in a history; mu is held.
func (w *World) lives(h *history) bool {
	return slices.ContainsFunc(w.machines(), func(n *node) bool { return n.proc != nil && w.histories[n.proc.Identity().History] == h })
}

func (w *World) joined(n *node) {
	w.mu.Lock()
	paused := n.paused
	w.mu.Unlock()
	if !paused {
		w.emitState(n, "up", "started")
	}
}

// exited notes that a process ended by itself.
func (w *World) exited(n *node, reason string) {
	w.mu.Lock()
	n.proc = nil
	w.mu.Unlock()
	w.emitState(n, "down", reason)
	if n.kept != nil {
		n.kept.Log("panic: " + reason)
	}
	n.over(program.ExitFailed)
}

func (w *World) allJoined() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, n := range w.founders() {
		if n.proc == nil || !n.proc.Joined() {
			return false
		}
	}
	return true
}

// leaderName is the member that leads with a quorum behind it, or "".
func (w *World) leaderName() string {
	for _, n := range w.machines() {
		if p := w.process(n); p != nil && !n.paused && p.Leads() {
			return n.name
		}
	}
	return ""
}

// emitState tells a member's state and remembers why.
func (w *World) emitState(n *node, state, why string) {
	w.mu.Lock()
	n.why = why
	e := event.Event{Type: event.Member, Member: n.name, State: state, Why: why, Text: member.FormatID(n.id)}
	if state == "starting" {
		e.What = n.flags.String()
	}
	if n.on != nil && state != "down" {
		e.Path = strings.TrimPrefix(n.dataDir, n.on.disk.Global("/"))
	}
	if n.number > w.config.Members && !n.told {
		n.told = true
		e.Addresses = map[string]string{n.name: n.ip}
	}
	w.mu.Unlock()
	w.Emit(e)
}
