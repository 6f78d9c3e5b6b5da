package etcdproc

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"maps"
	"math"
	"path"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/secure"
)

// service is the configuration of one start of a member, completed with the defaults of its machine.
type service struct {
	*etcdconfig.Config
	node   *Node
	place  func(name string) string // where the machine has a file that the process names; nil without an operating system
	behind bool                     // the cluster may remember more of this member than its data directory has

	followsOldLeader bool // see member.Config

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
	if n.Machine.HasOS() {
		s.place = process.Path
		if err := s.useEtcdDefaults(); err != nil {
			return nil, err
		}
	} else {
		rt.useLabDefaults(s)
	}
	if rt.preinstalled(n) || !n.Machine.HasOS() {
		s.orDefault("initial-cluster-token", &s.InitialClusterToken, rt.config.Token)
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
	return s, cmp.Or(n.canListen(urls.Peers, peerPort), n.canListen(urls.Clients, clientPort), n.canListen(urls.Metrics, 0))
}

func (s *service) orDefault(flag string, field *string, value string) {
	if !s.IsSet(flag) {
		*field = value
	}
}

// useEtcdDefaults sets the defaults that etcd derives from other options.
func (s *service) useEtcdDefaults() error {
	if s.IsSet("listen-client-urls") && !s.IsSet("advertise-client-urls") && s.File == "" {
		return errors.New("--advertise-client-urls is required when --listen-client-urls is set explicitly")
	}
	if ip, port := member.BindAddress(s.listenURLs().Peers[0]); ip == "0.0.0.0" {
		s.orDefault("initial-advertise-peer-urls", &s.AdvertisePeerURLs, fmt.Sprintf("http://%s:%d", s.node.Machine.Address(), port))
	}
	s.orDefault("data-dir", &s.DataDir, s.Name+".etcd")
	cluster := s.Name + "=" + strings.ReplaceAll(s.AdvertisePeerURLs, ",", ","+s.Name+"=")
	if defaults := etcdconfig.Default(); s.Name == defaults.Name { // etcd derives it only for a member with another name
		cluster = s.Name + "=" + defaults.AdvertisePeerURLs
	}
	s.orDefault("initial-cluster", &s.InitialCluster, cluster)
	return nil
}

// useLabDefaults supplies what a unit file would, on a machine without an operating system.
func (rt *Runtime) useLabDefaults(s *service) {
	n := s.node
	s.orDefault("name", &s.Name, n.name)
	s.orDefault("data-dir", &s.DataDir, path.Join(Home, n.name+".etcd"))
	listen := n.urls.Client
	if !strings.HasPrefix(n.ip, "127.") { // a terminal on the member presets this endpoint
		listen += "," + strings.Replace(listen, n.ip, "127.0.0.1", 1)
	}
	s.orDefault("listen-client-urls", &s.ListenClientURLs, listen)
	s.orDefault("advertise-client-urls", &s.AdvertiseClientURLs, n.urls.Client)
	s.orDefault("listen-peer-urls", &s.ListenPeerURLs, n.urls.Peer)
	s.orDefault("initial-advertise-peer-urls", &s.AdvertisePeerURLs, n.urls.Peer)
	s.orDefault("initial-cluster", &s.InitialCluster, rt.foundingText())
	if rt.config.Secure() {
		s.useLabCertificate(&s.Client, "", rt.shown().Server)
		s.useLabCertificate(&s.Peer, "peer-", rt.shown().Peer)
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

// canListen requires addresses of this machine. Without an operating system it also requires the standard port, if
// there is one, because `lab firewall` and the preset endpoints know no other.
func (n *Node) canListen(urls []string, standard int) error {
	for _, url := range urls {
		switch ip, port := member.BindAddress(url); {
		case !slices.Contains(append(n.host.Addresses(), "0.0.0.0", "127.0.0.1"), ip):
			return event.CauseAddress.Wrap(fmt.Errorf("listen tcp %s:%d: bind: cannot assign requested address", ip, port))
		case port < 1 || port > math.MaxUint16:
			return fmt.Errorf("listen tcp: address %d: invalid port", port)
		case !n.Machine.HasOS() && standard != 0 && port != standard:
			return fmt.Errorf("%s: in the lab, a member must listen on port %d", url, standard)
		}
	}
	return nil
}

// locate converts a path in the configuration to a path in the simulation's filesystem.
func (s *service) locate(name string) string {
	if n := s.node; n.Machine.HasOS() {
		return n.Machine.Files().Global(n.Machine.Files().Resolve(s.place(name)))
	}
	return shell.ProgramStart{Dir: Home, Place: path.Clean}.Path(name)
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

// commandLine is what ps shows. Without an operating system, it spells out the lab's defaults.
func (s *service) commandLine() string {
	if p := s.node.kept; p != nil {
		return strings.Join(p.Args, " ")
	}
	all := map[string]string{
		"name": s.Name, "data-dir": s.DataDir, "initial-cluster": s.InitialCluster,
		"listen-client-urls": s.ListenClientURLs, "advertise-client-urls": s.AdvertiseClientURLs,
		"listen-peer-urls": s.ListenPeerURLs, "initial-advertise-peer-urls": s.AdvertisePeerURLs,
	}
	for prefix, port := range map[string]etcdconfig.TLS{"": s.Client, "peer-": s.Peer} {
		if port.CertFile != "" {
			all[prefix+"cert-file"], all[prefix+"key-file"] = port.CertFile, port.KeyFile
			all[prefix+"trusted-ca-file"] = port.TrustedCAFile
			all[prefix+"client-cert-auth"] = strconv.FormatBool(port.ClientCertAuth)
		}
	}
	maps.Copy(all, s.Given)
	return "etcd " + etcdconfig.Format(all)
}
