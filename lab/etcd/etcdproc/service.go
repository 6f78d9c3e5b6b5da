package etcdproc

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/network/secure"
)

// service is the configuration of one start of a member, completed with the defaults of its machine.
type service struct {
	*etcdconfig.Config
	node   *Node
	behind bool // the cluster may remember more of this member than its data directory has

	followsOldLeader bool // see member.Config

	// The supervisor sets these.
	locate               func(name string) string          // finds a configured path in the simulation's filesystem
	read                 func(name string) ([]byte, error) // reads a file that the configuration names
	peerPort, clientPort int                               // the only ports on which it may listen; 0 allows any
	quickStop            bool                              // see member.Config
	awaitsCorruptCheck   bool                              // the start fails if the initial corruption check does

	clientTLS, peerTLS *secure.Files // nil for plain text
	dialTLS            *tls.Config   // for connections to peers
}

// onceFlags apply to one `lab start` only. The machine keeps all other flags.
var onceFlags = []string{
	"force-new-cluster", "initial-cluster", "initial-cluster-state", "initial-cluster-token", "initial-advertise-peer-urls",
}

// newService completes and validates a configuration, which it takes over.
func (rt *Runtime) newService(n *Node, process *etcdProcess, c *etcdconfig.Config) (*service, error) {
	s := &service{Config: c, node: n}
	if err := rt.configure(s, process); err != nil {
		return nil, err
	}
	if count := rt.config.SnapshotCount; count != etcdconfig.Default().SnapshotCount {
		if !s.IsSet("snapshot-count") {
			s.SnapshotCount = count
		}
		if !s.IsSet("snapshot-catchup-entries") {
			s.CatchUpEntries = min(s.CatchUpEntries, max(count/2, 1))
		}
	}
	if err := s.Validate(); err != nil {
		return nil, err
	}
	urls := s.listenURLs()
	return s, cmp.Or(n.canListen(urls.Peers, s.peerPort), n.canListen(urls.Clients, s.clientPort), n.canListen(urls.Metrics, 0))
}

func (s *service) orDefault(flag string, field *string, value string) {
	if !s.IsSet(flag) {
		*field = value
	}
}

// foundingText is the --initial-cluster of the cluster that the simulation starts with.
func (rt *Runtime) foundingText() string {
	var parts []string
	for _, n := range rt.Founders() {
		parts = append(parts, n.name+"="+n.peerURL())
	}
	return strings.Join(parts, ",")
}

func (s *service) listenURLs() *member.ListenURLs {
	return &member.ListenURLs{
		Clients: etcdconfig.Split(s.ListenClientURLs),
		Peers:   etcdconfig.Split(s.ListenPeerURLs),
		Metrics: etcdconfig.Split(s.ListenMetricsURLs),
	}
}

// canListen requires addresses of this machine, and the standard port unless that is 0.
func (n *Node) canListen(urls []string, standard int) error {
	for _, url := range urls {
		switch ip, port := member.BindAddress(url); {
		case !slices.Contains(append(n.host.Addresses(), "0.0.0.0", "127.0.0.1"), ip):
			return event.CauseAddress.Wrap(fmt.Errorf("listen tcp %s:%d: bind: cannot assign requested address", ip, port))
		case port < 1 || port > math.MaxUint16:
			return fmt.Errorf("listen tcp: address %d: invalid port", port)
		case standard != 0 && port != standard:
			return fmt.Errorf("%s: in the lab, a member must listen on port %d", url, standard)
		}
	}
	return nil
}

// walPath returns the located --wal-dir, or "" for the default location.
func (s *service) walPath() string {
	if s.WALDir == "" {
		return ""
	}
	return separateWAL(s.locate(s.DataDir), s.locate(s.WALDir))
}

// keptFlags returns the flags that apply to later starts as well.
func (s *service) keptFlags() map[string]string {
	kept := maps.Clone(s.Given)
	maps.DeleteFunc(kept, func(name, _ string) bool { return slices.Contains(onceFlags, name) })
	return kept
}
