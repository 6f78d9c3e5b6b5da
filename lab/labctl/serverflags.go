package labctl

import (
	"maps"
	"time"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/internal/etcdconfig"
)

// ServerFlags are etcd's own flags, as `lab start` was given them. Only those
// in Given mean anything (https://etcd.io/docs/v3.6/op-guide/configuration/).
type ServerFlags struct {
	Given map[string]string // by name, as text

	Name                string
	DataDir             string
	SnapshotCount       uint64
	CatchUpEntries      uint64
	HeartbeatInterval   time.Duration
	ElectionTimeout     time.Duration
	QuotaBackendBytes   int64
	StrictReconfigCheck bool

	ListenPeerURLs, ListenClientURLs string
	AdvertiseClientURLs              string

	InitialAdvertisePeerURLs string
	InitialCluster           string
	InitialClusterState      string
	InitialClusterToken      string
	ForceNewCluster          bool

	CertFile, KeyFile, TrustedCAFile             string
	PeerCertFile, PeerKeyFile, PeerTrustedCAFile string
	ClientCertAuth, PeerClientCertAuth           bool
}

// ReadServerFlags parses etcd's flags and environment variables.
func ReadServerFlags(words, environ []string) (ServerFlags, error) {
	c, err := etcdconfig.Load(etcdconfig.Source{Version: etcdversion.Default, Args: words, Environ: environ})
	if err != nil {
		return ServerFlags{}, err
	}
	return ServerFlags{}.With(ServerFlags{Given: c.Given}), nil
}

// Founding are the flags of a member of a cluster that begins with these members.
func Founding(cluster string) ServerFlags {
	s := ServerFlags{Given: map[string]string{"initial-cluster": cluster, "initial-cluster-state": "new"}}
	s.read()
	return s
}

// With gives these flags with others on top.
func (s ServerFlags) With(over ServerFlags) ServerFlags {
	var merged ServerFlags
	merged.Given = map[string]string{}
	maps.Copy(merged.Given, s.Given)
	maps.Copy(merged.Given, over.Given)
	merged.read()
	return merged
}

// String gives the flags as they could be typed, in the order of their names.
func (s ServerFlags) String() string { return etcdconfig.Format(s.Given) }

// Without leaves flags out.
func (s ServerFlags) Without(names ...string) ServerFlags {
	kept := ServerFlags{Given: maps.Clone(s.Given)}
	for _, name := range names {
		delete(kept.Given, name)
	}
	kept.read()
	return kept
}

// read sets the fields to what Given says.
func (s *ServerFlags) read() {
	c, _ := etcdconfig.New(etcdversion.Default, s.Given) // starting a member reports invalid values
	*s = ServerFlags{
		Given: s.Given, Name: c.Name, DataDir: c.DataDir, SnapshotCount: c.SnapshotCount, CatchUpEntries: c.CatchUpEntries,
		QuotaBackendBytes: c.QuotaBackendBytes, StrictReconfigCheck: c.StrictReconfigCheck,

		ListenPeerURLs: s.Given["listen-peer-urls"], ListenClientURLs: s.Given["listen-client-urls"],
		AdvertiseClientURLs: s.Given["advertise-client-urls"],

		InitialAdvertisePeerURLs: s.Given["initial-advertise-peer-urls"], InitialCluster: c.InitialCluster,
		InitialClusterState: c.InitialClusterState, InitialClusterToken: c.InitialClusterToken,
		ForceNewCluster: c.ForceNewCluster,

		CertFile: c.Client.CertFile, KeyFile: c.Client.KeyFile, TrustedCAFile: c.Client.TrustedCAFile,
		PeerCertFile: c.Peer.CertFile, PeerKeyFile: c.Peer.KeyFile, PeerTrustedCAFile: c.Peer.TrustedCAFile,
		ClientCertAuth: c.Client.ClientCertAuth, PeerClientCertAuth: c.Peer.ClientCertAuth,
	}
	if c.IsSet("heartbeat-interval") {
		s.HeartbeatInterval = c.HeartbeatInterval
	}
	if c.IsSet("election-timeout") {
		s.ElectionTimeout = c.ElectionTimeout
	}
}
