// Package etcdproc runs etcd as a process on a machine: its configuration, data directory, start and exit.
package etcdproc

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/disk"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
	"quorumlab/lab/recording"
)

// Home is the learner's home directory. Members on machines without an operating system start in it.
const Home = "/home/learner"

const (
	clientPort = recording.ClientPort
	peerPort   = recording.PeerPort
	tick       = recording.TickMicros * time.Microsecond
	// workstationLatency is the one-way latency between the workstation and a member.
	workstationLatency = time.Millisecond
)

// Environment is what a Runtime needs from the simulation.
type Environment struct {
	Fleet *machine.Fleet
	Emit  func(event.Event)
	// Ready reports whether the learner has a prompt.
	Ready func() bool
	// RunClient calls run with the dialer for a process, and returns its exit code.
	RunClient func(p *shell.Process, run func(client.Dialer) int) int
	// Mistaken is told of a tool that fails before it sends a request.
	Mistaken func(shell.Author, *tool.Mistake)
	// Changed, if set, is called once for each committed change of a key.
	Changed func(key, value []byte, deleted bool)
	// Replaced, if set, is called when the key space is replaced with the contents of a data directory.
	Replaced func(*disk.Dir)
}

// Runtime tracks the etcd processes and data directories of a simulation. It is safe for concurrent use.
type Runtime struct {
	Environment
	supervisor
	config    *recording.World
	net       *network.Network
	files     *files.FS
	snapshots snapshots
	restores  restores

	known   atomic.Pointer[[]*Node] // ordered by number; replaced, never modified
	growing sync.Mutex              // held while a node is added

	mu        sync.Mutex
	dirs      map[string]*disk.Dir // by absolute path
	histories map[string]*history
	telling   *history            // the one whose changes were emitted last
	foundings map[uint64]Founding // by number
	founded   int
	wipes     int // counts the deletions of members' data
}

// New registers etcd and its tools with the fleet, and creates the nodes of the initial members.
func New(config *recording.World, env Environment) *Runtime {
	rt := &Runtime{
		Environment: env, config: config, net: env.Fleet.Net, files: env.Fleet.Files,
		dirs: map[string]*disk.Dir{}, histories: map[string]*history{}, foundings: map[uint64]Founding{},
	}
	rt.supervisor = labSupervisor{rt}
	if config.HasComputers() {
		rt.supervisor = machineSupervisor{rt}
	}
	env.Fleet.Register("etcd", machine.Program{Start: rt.runEtcd, Command: rt.etcd, Listening: rt.listening})
	env.Fleet.Register("etcdctl", machine.Program{Command: rt.etcdctl})
	env.Fleet.Register("etcdutl", machine.Program{Command: rt.etcdutl})
	for i := 1; i <= config.Members; i++ {
		rt.newNode(i, config.Machine(i))
	}
	rt.makeCertificates()
	return rt
}

// Boot reports the initial state of the nodes, and has the supervisor start the initial members.
func (rt *Runtime) Boot() {
	for _, n := range rt.Nodes() {
		rt.emitDisk(n, false)
	}
	for _, n := range rt.Nodes() {
		if rt.preinstalled(n) {
			rt.startFounder(n)
		} else {
			rt.emitState(n, "down", "not installed")
		}
	}
}

// Version returns the release of the members and tools that no binary or image selects.
func (rt *Runtime) Version() etcdversion.Version {
	version, _ := etcdversion.Choose(rt.config.Etcd) // the world has been checked
	return version
}

// timeoutFlags returns the flags for the timeouts that the world sets.
func (rt *Runtime) timeoutFlags() map[string]string {
	flags := map[string]string{}
	if millis := rt.config.HeartbeatMillis; millis != 0 {
		flags["heartbeat-interval"] = strconv.Itoa(millis)
	}
	if millis := rt.config.ElectionMillis; millis != 0 {
		flags["election-timeout"] = strconv.Itoa(millis)
	}
	return flags
}

// preinstalled reports whether a node belongs to the cluster that the simulation starts with.
func (rt *Runtime) preinstalled(n *Node) bool {
	return n.number <= rt.config.Members && rt.config.Topology != recording.Bare
}

// Nodes returns the nodes, starting with the initial members. The caller must not modify the slice.
func (rt *Runtime) Nodes() []*Node {
	if all := rt.known.Load(); all != nil {
		return *all
	}
	return nil
}

func (rt *Runtime) newNode(number int, urls recording.Machine) *Node {
	n := &Node{number: number, name: urls.Name, ip: urls.IP(), urls: urls, supervisor: rt.supervisor}
	rt.place(n)
	n.dataDir, n.flags = path.Join(Home, n.name+".etcd"), rt.timeoutFlags()
	n.id = api.MemberID([]string{n.peerURL()}, rt.config.Token)
	for _, pair := range [][2]string{{recording.Workstation, n.name}, {n.name, recording.Workstation}} {
		rt.net.SetLink(pair[0], pair[1], func(l *network.LinkState) { l.Latency = workstationLatency })
	}
	all := append(slices.Clone(rt.Nodes()), n)
	slices.SortFunc(all, func(a, b *Node) int { return cmp.Compare(a.number, b.number) })
	rt.known.Store(&all)
	return n
}

// ensureNode returns the node of a machine. It creates and announces the node on first use.
func (rt *Runtime) ensureNode(number int, urls recording.Machine) *Node {
	rt.growing.Lock()
	defer rt.growing.Unlock()
	n := rt.Node(urls.Name)
	if n == nil {
		n = rt.newNode(number, urls)
		rt.emitState(n, "down", "new")
		rt.emitDisk(n, false)
		rt.connect(n)
	}
	return n
}

// nodeOn returns the node for an etcd process that starts on a provisioned machine.
func (rt *Runtime) nodeOn(m *machine.Machine) *Node {
	url := func(port int) string { return fmt.Sprintf("https://%s:%d", m.Address(), port) }
	number := rt.config.Members + 1 + slices.Index(rt.Fleet.All(), m)
	return rt.ensureNode(number, recording.Machine{Name: m.Name(), Client: url(clientPort), Peer: url(peerPort)})
}

// Spare returns the names of the machines that `lab start` can add.
func (rt *Runtime) Spare() (names []string) {
	for i := 1; i <= rt.capacity(); i++ {
		if name := rt.config.Machine(i).Name; rt.Node(name) == nil {
			names = append(names, name)
		}
	}
	return names
}

// State is a snapshot of a node.
type State struct {
	ID              uint64
	Process         *member.Member // nil if etcd is not running
	LastProcess     *member.Member // retained after it exits
	Paused, Corrupt bool
	Why             string // the reason for the last change
	Failure         string // why the latest process exited before it had a member, or ""
	Stopping        bool
	Command         string
	ListenURLs      string // for clients and peers, separated by commas
	Dir             *disk.Dir
}

// State returns the current state of a node.
func (rt *Runtime) State(n *Node) State {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	return State{
		ID: n.id, Process: n.proc, LastProcess: n.lastProc, Paused: n.paused, Corrupt: n.corrupt, Why: n.why,
		Command: n.command, Dir: rt.dirs[n.dataDir], Failure: n.failure, Stopping: n.stopping,
		ListenURLs: n.flags["listen-client-urls"] + "," + n.flags["listen-peer-urls"],
	}
}
