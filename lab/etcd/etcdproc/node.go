package etcdproc

import (
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
	"quorumlab/lab/recording"
)

// Node is the etcd state of one machine. It outlives the processes that run there.
type Node struct {
	Machine *machine.Machine
	Terms   Terms

	supervisor supervisor
	root       string // of its machine in the simulation's filesystem; "" if it shares the workstation's files

	number   int
	name, ip string // ip is the address at boot; Machine.Address is the current one
	urls     recording.Machine
	id       uint64
	flags    map[string]string                 // of the last start, as far as they stay
	listen   atomic.Pointer[member.ListenURLs] // of the last start
	told     bool                              // an event has told that it is there
	begins   *disk.Identity                    // of its process, while that starts
	host     *network.Host
	dataDir  string    // absolute path of the directory it is started with
	starting string    // that of the start that is under way
	restored *disk.Dir // the last of which an event told that it was made from a snapshot
	founding uint64    // disk.Identity.Founding of the directory it is started with
	proc     *member.Member
	lastProc *member.Member // proc, retained after it exits, for the grader
	command  string         // line that started the process
	paused   bool
	stopping bool
	corrupt  bool
	emptied  atomic.Bool // an event has called its data directory empty
	why      string      // of the last change of its state
	cause    event.Cause // of the latest exit with an error
	startErr error       // of the latest start that failed, until a process exits
	failure  string      // why a process exited before it had a member, until the next change of state
	log      []string    // the latest lines; guarded by logMu
	logMu    sync.Mutex
	kept     *etcdProcess // the latest process that its machine has run; nil under a labSupervisor

	interrupted bool // its process was running when SetPower switched the machine off
}

// history is one life of a cluster: from its founding, or from a restored
// snapshot, on.
type history struct {
	share    member.Share
	told     bool   // its first content was told
	outvoted bool   // it came back, but events still describe another life
	forced   bool   // it began with --force-new-cluster
	next     string // the life that began anew from an older copy of its data

	parent       *history  // the history whose data it began with, or nil
	bootstrapped time.Time // zero unless it began without data
}

// continues reports whether h is earlier, or began with data that descends from it. h may be nil.
func (h *history) continues(earlier *history) bool {
	for ; h != nil; h = h.parent {
		if h == earlier {
			return true
		}
	}
	return false
}

func (n *Node) peerURL() string { return n.urls.Peer }

// ClientURL returns the URL at which the lab's own clients reach the member.
func (n *Node) ClientURL() string { return n.supervisor.clientURL(n) }

// ClientURLs returns the [Node.ClientURL] of each node.
func ClientURLs(nodes []*Node) (urls []string) {
	for _, n := range nodes {
		urls = append(urls, n.ClientURL())
	}
	return urls
}

// Name returns the name of the node's machine.
func (n *Node) Name() string { return n.name }

// Founders are the machines whose members make up the cluster at boot.
func (rt *Runtime) Founders() []*Node { return rt.Nodes()[:rt.config.Members] }

// Names returns the names of the nodes.
func (rt *Runtime) Names() []string {
	names := make([]string, len(rt.Nodes()))
	for i, n := range rt.Nodes() {
		names[i] = n.name
	}
	return names
}

// Node returns the node of a machine, or nil.
func (rt *Runtime) Node(name string) *Node {
	for _, n := range rt.Nodes() {
		if n.name == name {
			return n
		}
	}
	return nil
}

func (rt *Runtime) nodeAt(ip string) *Node {
	for _, n := range rt.Nodes() {
		if n.Machine.Address() == ip {
			return n
		}
	}
	return nil
}

// NameAt is the name of the machine at an address, be it there or not yet, or
// the address.
func (rt *Runtime) NameAt(ip string) string {
	if n := rt.nodeAt(ip); n != nil {
		return n.name
	}
	if m := rt.Fleet.At(ip); m != nil {
		return m.Name()
	}
	for i := rt.config.Members + 1; i <= recording.MaxMembers; i++ {
		if m := rt.config.Machine(i); m.IP() == ip {
			return m.Name
		}
	}
	return ip
}

// nameFrom is NameAt as a machine sees it: localhost is itself.
func (rt *Runtime) nameFrom(n *Node, ip string) string {
	if ip == "localhost" || ip == "127.0.0.1" && rt.nodeAt(ip) == nil {
		return n.name
	}
	if address, ok := n.Machine.Resolve(ip); ok {
		ip = address
	}
	return rt.NameAt(ip)
}

// nameOrFormerName is nameFrom for events and logs, in which a peer URL still stands for a machine that has left it.
func (rt *Runtime) nameOrFormerName(n *Node, host string) string {
	name := rt.nameFrom(n, host)
	for _, other := range rt.Nodes() {
		if other.ip == name {
			return other.name
		}
	}
	return name
}

// Process returns the running member of a node, or nil.
func (rt *Runtime) Process(n *Node) *member.Member {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	return n.proc
}

// contentShown bounds how many keys the first content of a history tells.
const contentShown = 10_000

// tellContent tells what a history begins with, nothing or what a snapshot brought back:
// the first time, and when one goes back to it after another was told of.
func (rt *Runtime) tellContent(n *Node, h *history, dir *disk.Dir) {
	rt.mu.Lock()
	told, back := h.told, h.told && rt.telling != h && (rt.processesOf(h) == 0 || h.outvoted)
	if back { // a single member on its old data, or a removed one that is restarted, does not speak for the cluster
		others := rt.processesOf(rt.telling)
		h.outvoted = others > rt.processesOf(h)+1 || others > 0 && rt.telling.forced
		back = !h.outvoted
	}
	if !told || back {
		rt.telling = h
	}
	h.told = true
	rt.mu.Unlock()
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
	_, last := dir.Extent()
	member.TellOps(rt.Emit, event.KVEvent{Kind: "state", Rev: rev, ReplayTo: last}, ops)
	rt.tellAlarmsLost(dir)
	if rt.Replaced != nil {
		rt.Replaced(dir)
	}
	if s := dir.LatestSnapshot(); s != nil {
		rt.tellMembership(n, h, member.MembersOf(s.State), s.Meta.Index, s.Meta.Term)
	}
}

// tellAlarmsLost reports the alarms that end because the cluster begins again from a directory without them.
func (rt *Runtime) tellAlarmsLost(dir *disk.Dir) {
	var exited, running []*member.Member
	for _, n := range rt.Nodes() {
		if state := rt.State(n); state.Process != nil {
			running = append(running, state.Process)
		} else if state.LastProcess != nil {
			exited = append(exited, state.LastProcess)
		}
	}
	for _, e := range member.LostAlarms(exited, running, dir) {
		rt.Emit(e)
	}
}

// processesOf counts the running members of a life of the cluster. rt.mu is held.
func (rt *Runtime) processesOf(h *history) (count int) {
	for _, n := range rt.Nodes() {
		if n.proc != nil && rt.histories[n.proc.Identity().History] == h {
			count++
		}
	}
	return count
}

func (rt *Runtime) joined(n *Node) {
	rt.mu.Lock()
	paused := n.paused
	rt.mu.Unlock()
	if !paused {
		rt.emitState(n, "up", "started")
	}
}

// exited notes that a process ended by itself.
func (rt *Runtime) exited(n *Node, reason string) {
	rt.mu.Lock()
	if n.lastProc != nil {
		n.cause, n.startErr = n.lastProc.Inspect().ExitCause(), nil
	}
	n.proc = nil
	rt.mu.Unlock()
	rt.emitState(n, "down", reason)
	if reason == member.ReasonRemoved { // etcd shuts down normally, so Restart=on-failure does not apply
		n.over(0)
		return
	}
	if n.kept != nil {
		n.kept.Log("panic: " + reason)
	}
	n.over(shell.ExitFailed)
}

// AllJoined reports whether every member of the initial cluster is serving.
func (rt *Runtime) AllJoined() bool {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	for _, n := range rt.Founders() {
		if rt.preinstalled(n) && (n.proc == nil || !n.proc.Joined()) {
			return false
		}
	}
	return true
}

// LeaderName is the member that leads with a quorum behind it, or "".
func (rt *Runtime) LeaderName() string {
	for _, n := range rt.Nodes() {
		if p := rt.Process(n); p != nil && !n.paused && p.Leads() {
			return n.name
		}
	}
	return ""
}

// emitState tells a member's state and remembers why.
func (rt *Runtime) emitState(n *Node, state, why string) {
	rt.mu.Lock()
	n.why, n.failure = why, ""
	e := event.MemberEvent{Member: n.name, State: state, Reason: why, MemberID: member.FormatID(n.id)}
	if state == "starting" {
		e.Flags = etcdconfig.Format(n.flags)
		if n.restored != nil {
			e.DataDirNumber = n.founding
		}
	}
	if n.root != "" && state != "down" {
		e.DataDir = strings.TrimPrefix(n.dataDir, n.root)
	}
	if n.number > rt.config.Members && !n.told {
		n.told = true
		e.Addresses = map[string]string{n.name: n.Machine.Address()}
	}
	rt.mu.Unlock()
	rt.Emit(e.Flat())
}
