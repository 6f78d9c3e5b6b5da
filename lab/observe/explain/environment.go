package explain

import (
	"crypto/tls"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/network"
)

// Environment is what an Explainer needs from the simulation.
type Environment struct {
	Fleet *machine.Fleet
	// Emit emits events with no other event between them.
	Emit func([]event.Event)
	// Micros returns the time since boot.
	Micros func() int64
	// Latency and Fsync are those of a healthy link and disk.
	Latency, Fsync time.Duration
	// Founders is the size of the cluster at boot.
	Founders int
	Nodes    func() []Node
	// Process returns the etcd that runs on a machine, or nil.
	Process func(name string) *member.Member
	// EtcdConfigFiles returns where etcd's flags usually are, or nil if they come from the command that starts it.
	EtcdConfigFiles func(*machine.Machine) []string
	// Host returns the network interface of a machine or of the workstation.
	Host func(name string) *network.Host
	// NameAt returns the name that events use for an address, even if its machine does not exist yet.
	NameAt func(ip string) string
	// Monitored reports whether the charts have data.
	Monitored func() bool
	// Logs returns a member's latest log lines.
	Logs func(name string) ([]string, error)
	// APIServer returns nil if none has been started on a machine.
	APIServer func(machine string) *APIServer
	// ProbeRefusal returns the message of a static Pod's latest probe, if it found nothing listening.
	ProbeRefusal func(machine, container string) string
	// StartProblem returns why the kubelet cannot create a static Pod's container, or "".
	StartProblem func(machine, container string) string
	// Backends returns where a machine's load balancer forwards a port, if it is configured for that port.
	Backends func(machine string, port int) (addresses []string, ok bool)
	// BalancerConfig returns the text that a machine's load balancer has loaded last.
	BalancerConfig func(machine string) string
}

// Node is the state of etcd on one machine.
type Node struct {
	*machine.Machine
	ID               uint64
	Process          *member.Member // nil if etcd is not running
	Last             *member.Member // retained after it exits
	Dir              *disk.Dir      // nil if it is gone
	Paused, Stopping bool
	Exit             string      // if etcd is not running: "stopped", "killed", or the error that it exited with
	Cause            event.Cause // of that error, if it has a known one
	StartErr         error       // that error, if it occurred while starting

	Prefix, FilesHost, FlagsNote string // see etcdproc.Terms

	// These describe its latest start. If it is not running, its identity is that in its data directory.
	DataDir  string
	Token    string         // "" if it joined an existing cluster
	Restored changes.Origin // zero unless its identity came from a restore
	Founded  changes.Origin // of the start without data that gave it its identity, if any
	Founding uint64         // higher for an identity that was made later
	Added    bool           // it got its identity by joining an existing cluster
	Forced   bool           // its cluster continues from a start with --force-new-cluster
	Replaced bool           // it is running, and other data has been put in DataDir
}

// APIServer is the latest kube-apiserver process of a machine.
type APIServer struct {
	*machine.Machine
	Failure    string      // the error that it exited with
	Cause      event.Cause // CauseTimeout if it gave up waiting for etcd
	Endpoints  []string
	EtcdTLS    *tls.Config
	EtcdTLSErr error // why its files cannot be loaded now; then EtcdTLS is nil

	// These are nil unless it is serving. Cached is apiserver.Server.Cached.
	Connected []string // the endpoints to which it sends requests
	Listener  *tls.Config
	Cached    func(each func(key string, revision int64)) int64
}

// Rules restrict explanations in an exercise.
type Rules struct {
	Refused      bool // nobody can ask, and automatic explanations are review events
	Hint         bool // every explanation is a hint
	HintIfBroken bool // Hint applies if something is wrong when the learner gets the prompt
}
