// Package inspect examines a simulated cluster for the grader. It runs an exercise's check scripts, and compares the
// cluster with a baseline for the default rules.
//
// Everything happens between two ticks, in zero virtual time, through read-only function calls. A check therefore
// sees one instant, and cannot affect the cluster or appear in its events.
package inspect

import (
	"crypto/tls"
	"time"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/shell"
)

// Cluster is what an Inspector needs from the simulation.
type Cluster interface {
	// Members returns every machine on which etcd has run.
	Members() []Member
	// Machines returns the machines of a topology, and nothing in other simulations.
	Machines() []Machine
	// Login returns the files and home directory of a host.
	Login(host string) shell.Login
	// Clock returns the wall clock of a host.
	Clock(host string) time.Time
	// Resolve returns the IP address that a name has on a host, or the name if it has none.
	Resolve(host, name string) string
	// Accepts reports whether a connection from a machine to an address and port would be accepted.
	Accepts(from, address string, port int) bool
	// Tools returns the commands that the learner has, in addition to the shell's own.
	Tools() map[string]shell.Command
	// EtcdVersion returns the release that the whole simulation runs.
	EtcdVersion() etcdversion.Version
	// Decrypt returns a stored value as an API server reads it, or unchanged if none can.
	Decrypt(key, value []byte) []byte
	// Writer returns the systemd unit that changed a file last, or "".
	Writer(host, file string) string
	// Generation changes whenever a file changes, or a process or machine starts or stops.
	Generation() uint64
	// Outdated, ForcesNewCluster and RivalManifests are described in grader.StartupInspector.
	Outdated(machine, service string) string
	ForcesNewCluster(machine string) bool
	RivalManifests(machine, service string) []string
}

// Member is the most recent etcd process of a machine.
type Member struct {
	*member.Member
	Name, IP, ClientURL string
	Running             bool // neither exited nor paused
	// ListenURLs are the values of --listen-client-urls and --listen-peer-urls.
	ListenURLs string
	// Bootstrapped is when its data began as that of an empty cluster. It is zero if the data is from a snapshot file.
	Bootstrapped time.Time
}

// Machine is a machine of a topology.
type Machine struct {
	Name, IP     string
	On           bool
	LoadBalancer bool // it runs the load balancer for the API servers
	Files        *files.FS
	API          APIServer // nil unless one is serving
}

// APIServer is a running kube-apiserver.
type APIServer interface {
	Flags() map[string]string
	// EtcdTLS returns the TLS settings that its flags give its etcd clients, or nil if they give none.
	EtcdTLS() (*tls.Config, error)
	// StoredPrefix returns the prefix of the values that it writes to an etcd key now, and after a restart.
	StoredPrefix(key string) (now, restarted string, err error)
	// Connect authenticates a client that dialed the given host name. Nil credentials get administrator access.
	Connect(credentials *kubeconfig.Context, host string) (rest.Server, error)
}

// Inspector examines one cluster. It is not safe for concurrent use.
type Inspector struct {
	// Trace, if set, gets a script event for each run of a check, and for each violation of the rule about data.
	Trace func(event.Event)

	cluster  Cluster
	host     string // where checks start
	baseline baseline
}

// New returns an Inspector whose checks start on the given host.
func New(cluster Cluster, host string) *Inspector { return &Inspector{cluster: cluster, host: host} }

// Outdated implements grader.StartupInspector.
func (i *Inspector) Outdated(machine, service string) string {
	return i.cluster.Outdated(machine, service)
}

// ForcesNewCluster implements grader.StartupInspector.
func (i *Inspector) ForcesNewCluster(machine string) bool { return i.cluster.ForcesNewCluster(machine) }

// leaderOf returns the running leader that a member follows, or nil.
func leaderOf(m Member, members []Member) *member.Member {
	if m.Leads() {
		return m.Member
	}
	id := m.Status().LeaderID
	for _, other := range members {
		if other.Running && other.ID() == id && other.Leads() {
			return other.Member
		}
	}
	return nil
}

// RivalManifests implements grader.StartupInspector.
func (i *Inspector) RivalManifests(machine, service string) []string {
	return i.cluster.RivalManifests(machine, service)
}
