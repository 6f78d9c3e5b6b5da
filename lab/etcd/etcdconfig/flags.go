package etcdconfig

import (
	"slices"
	"strings"
	"time"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab"
)

// Flag describes one flag of the etcd server.
type Flag struct {
	Name         string
	Since, Until int // the first and last minor version that has it
	Default      string
	Simulated    bool
	Successor    string // replaces an experimental flag

	target any // a flag.Value, or a pointer to a basic type
}

// In reports whether a version has the flag.
func (f Flag) In(v etcdversion.Version) bool { return f.Since <= v.Minor && v.Minor <= f.Until }

// Flags lists the flags of all modelled versions, sorted by name.
func Flags() []Flag { return (&Config{Version: etcdversion.Default}).table() }

const experimental = "experimental-"

// Differences between versions. Any other flag exists in all of them.
var (
	// These have the experimental prefix in 3.5, both names in 3.6, and no prefix in 3.7.
	graduated = strings.Fields(`bootstrap-defrag-threshold-megabytes compact-hash-check-time compaction-batch-limit
		compaction-sleep-interval corrupt-check-time distributed-tracing-address distributed-tracing-instance-id
		distributed-tracing-sampling-rate distributed-tracing-service-name downgrade-check-time
		enable-distributed-tracing memory-mlock peer-skip-client-san-verification snapshot-catchup-entries
		warning-apply-duration warning-unary-request-duration watch-progress-notify-interval`)
	addedIn36 = strings.Fields(`discovery-cacert discovery-cert discovery-dial-timeout discovery-endpoints
		discovery-insecure-skip-tls-verify discovery-insecure-transport discovery-keepalive-time
		discovery-keepalive-timeout discovery-key discovery-password discovery-request-timeout discovery-token
		discovery-user feature-gates log-format max-learners warning-unary-request-duration`)
	removedIn36 = strings.Fields(`enable-v2 experimental-enable-v2v3 proxy proxy-dial-timeout proxy-failure-wait
		proxy-read-timeout proxy-refresh-interval proxy-write-timeout`)
	removedIn37 = strings.Fields(`discovery discovery-proxy`)
)

// table returns every flag, bound to the fields of c and sorted by name.
func (c *Config) table() []Flag {
	var table []Flag
	for _, f := range append(c.simulatedFlags(), unsimulatedFlags()...) {
		f.Since, f.Until = etcdversion.Oldest.Minor, etcdversion.Newest.Minor
		switch {
		case slices.Contains(addedIn36, f.Name):
			f.Since = 6
		case slices.Contains(removedIn36, f.Name):
			f.Until = 5
		case slices.Contains(removedIn37, f.Name):
			f.Until = 6
		}
		if slices.Contains(graduated, f.Name) {
			old := f
			old.Name, old.Until, old.Successor = experimental+f.Name, 6, f.Name
			table, f.Since = append(table, old), 6
		}
		table = append(table, f)
	}
	table = append(table, c.gateFlags()...)
	lab.SortFunc(table, func(a, b Flag) int { return strings.Compare(a.Name, b.Name) })
	return table
}

func (c *Config) simulatedFlags() (flags []Flag) {
	add := func(name string, target any, value string) {
		flags = append(flags, Flag{Name: name, Default: value, Simulated: true, target: target})
	}
	add("config-file", &c.configFile, "")
	add("version", &c.printVersion, "false")
	add("feature-gates", (*list)(&c.featureGates), "")
	add("name", &c.Name, "default")
	add("data-dir", &c.DataDir, "")
	add("wal-dir", &c.WALDir, "")

	add("listen-peer-urls", (*urls)(&c.ListenPeerURLs), "http://localhost:2380")
	add("listen-client-urls", (*urls)(&c.ListenClientURLs), "http://localhost:2379")
	add("listen-metrics-urls", (*urls)(&c.ListenMetricsURLs), "")
	add("initial-advertise-peer-urls", (*urls)(&c.AdvertisePeerURLs), "http://localhost:2380")
	add("advertise-client-urls", (*urls)(&c.AdvertiseClientURLs), "http://localhost:2379")

	add("initial-cluster", &c.InitialCluster, "")
	add("initial-cluster-state", (*clusterState)(&c.InitialClusterState), "new")
	add("initial-cluster-token", &c.InitialClusterToken, "etcd-cluster")
	add("force-new-cluster", &c.ForceNewCluster, "false")
	add("strict-reconfig-check", &c.StrictReconfigCheck, "true")
	add("max-learners", &c.MaxLearners, "1")
	add("pre-vote", &c.PreVote, "true")
	add("heartbeat-interval", (*milliseconds)(&c.HeartbeatInterval), "100")
	add("election-timeout", (*milliseconds)(&c.ElectionTimeout), "1000")
	snapshotCount := "10000"
	if c.Version.Minor == 5 {
		snapshotCount = "100000"
	}
	add("snapshot-count", &c.SnapshotCount, snapshotCount)
	add("snapshot-catchup-entries", &c.CatchUpEntries, "5000")

	add("quota-backend-bytes", &c.QuotaBackendBytes, "0")
	add("max-request-bytes", &c.MaxRequestBytes, "1572864")
	add("max-txn-ops", &c.MaxTxnOps, "128")
	add("auto-compaction-mode", &c.CompactionMode, "periodic")
	add("auto-compaction-retention", &c.CompactionRetention, "0")
	add("watch-progress-notify-interval", &c.ProgressNotifyInterval, "10m")
	add("auth-token-ttl", &c.AuthTokenSeconds, "300")
	add("enable-grpc-gateway", &c.Gateway, "true")
	add("grpc-keepalive-min-time", &c.Keepalive.MinTime, "5s")
	add("grpc-keepalive-interval", &c.Keepalive.Interval, "2h")
	add("grpc-keepalive-timeout", &c.Keepalive.Timeout, "20s")
	add("corrupt-check-time", &c.CorruptCheckTime, "0s")
	add("compact-hash-check-time", &c.CompactHashCheckTime, "1m")

	addTLS := func(prefix string, port *TLS) {
		add(prefix+"cert-file", &port.CertFile, "")
		add(prefix+"key-file", &port.KeyFile, "")
		add(prefix+"client-cert-file", &port.ClientCertFile, "")
		add(prefix+"client-key-file", &port.ClientKeyFile, "")
		add(prefix+"trusted-ca-file", &port.TrustedCAFile, "")
		add(prefix+"client-cert-auth", &port.ClientCertAuth, "false")
		add(prefix+"auto-tls", &port.Auto, "false")
	}
	addTLS("", &c.Client)
	addTLS("peer-", &c.Peer)
	add("client-cert-allowed-hostname", &c.Client.AllowedHostnames, "")
	add("peer-cert-allowed-hostname", &c.Peer.AllowedHostnames, "")
	add("peer-cert-allowed-cn", &c.Peer.AllowedCNs, "")
	add("peer-skip-client-san-verification", &c.Peer.SkipSAN, "false")
	add("self-signed-cert-validity", &c.SelfSignedYears, "1")
	add("tls-min-version", &c.MinTLSVersion, "TLS1.2")
	add("tls-max-version", &c.MaxTLSVersion, "")
	add("cipher-suites", &c.CipherSuites, "")

	add("log-level", &c.LogLevel, "info")
	add("metrics", &c.Metrics, "basic")
	add("warning-apply-duration", &c.SlowApply, "100ms")
	add("warning-unary-request-duration", &c.SlowRequest, "300ms")
	return flags
}

// unsimulatedFlags are accepted, type-checked and reported.
func unsimulatedFlags() []Flag {
	return slices.Concat(
		flagsOf[bool](`discovery-insecure-skip-tls-verify discovery-insecure-transport enable-distributed-tracing
			enable-log-rotation enable-pprof enable-v2 initial-election-tick-advance memory-mlock socket-reuse-address
			socket-reuse-port unsafe-no-fsync`),
		flagsOf[int](`backend-batch-limit compaction-batch-limit distributed-tracing-sampling-rate`),
		flagsOf[uint](`bcrypt-cost bootstrap-defrag-threshold-megabytes max-concurrent-streams max-snapshots max-wals
			proxy-dial-timeout proxy-failure-wait proxy-read-timeout proxy-refresh-interval proxy-write-timeout`),
		flagsOf[time.Duration](`backend-batch-interval compaction-sleep-interval discovery-dial-timeout
			discovery-keepalive-time discovery-keepalive-timeout discovery-request-timeout downgrade-check-time
			raft-read-timeout raft-write-timeout`),
		flagsOf[string](`auth-token backend-bbolt-freelist-type client-crl-file cors
			discovery discovery-cacert discovery-cert discovery-endpoints discovery-fallback discovery-key
			discovery-password discovery-proxy discovery-srv discovery-srv-name discovery-token discovery-user
			distributed-tracing-address distributed-tracing-instance-id distributed-tracing-service-name
			experimental-enable-v2v3 host-whitelist listen-client-http-urls log-format log-outputs
			log-rotation-config-json logger peer-crl-file proxy v2-deprecation`),
	)
}

func flagsOf[T any](names string) (flags []Flag) {
	for name := range strings.FieldsSeq(names) {
		flags = append(flags, Flag{Name: name, target: new(T)})
	}
	return flags
}
