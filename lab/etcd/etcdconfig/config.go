// Package etcdconfig parses the configuration of an etcd server from flags, environment variables or a file. Every way
// of starting etcd uses it. An option either sets a field of Config or produces a notice that it is not simulated.
package etcdconfig

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"quorumlab/internal/etcdversion"
)

// Config is a parsed configuration. flags.go maps each flag to its field and default.
type Config struct {
	Version etcdversion.Version
	Given   map[string]string // the options that were set explicitly, by flag name
	File    string            // the --config-file that they came from, if any

	Warnings []string // that a real etcd logs, such as deprecations
	Notices  []string // one line for each option that the lab does not simulate

	Name, DataDir, WALDir string

	ListenPeerURLs, ListenClientURLs, ListenMetricsURLs string
	AdvertisePeerURLs, AdvertiseClientURLs              string

	InitialCluster, InitialClusterState, InitialClusterToken string
	ForceNewCluster, StrictReconfigCheck, PreVote            bool
	MaxLearners                                              int
	HeartbeatInterval, ElectionTimeout                       time.Duration
	SnapshotCount, CatchUpEntries                            uint64

	QuotaBackendBytes                   int64
	MaxRequestBytes, MaxTxnOps          uint
	CompactionMode, CompactionRetention string
	ProgressNotifyInterval              time.Duration
	AuthTokenSeconds                    uint
	Gateway                             bool
	Keepalive                           struct{ MinTime, Interval, Timeout time.Duration }

	Client, Peer                               TLS
	MinTLSVersion, MaxTLSVersion, CipherSuites string
	SelfSignedYears                            uint

	InitialCorruptCheck, CompactHashCheck  bool
	CorruptCheckTime, CompactHashCheckTime time.Duration

	LogLevel, Metrics      string
	SlowApply, SlowRequest time.Duration

	featureGates, configFile string
	printVersion             bool
}

// TLS holds the settings of the client port or the peer port. Lists are comma-separated.
type TLS struct {
	CertFile, KeyFile, TrustedCAFile string
	ClientCertFile, ClientKeyFile    string // for outgoing connections
	AllowedCNs, AllowedHostnames     string
	ClientCertAuth, Auto, SkipSAN    bool
}

// Default returns the configuration of the default version without any options.
func Default() *Config { return new(defaults()) }

// defaults is computed once, because building the flag table for every member would enlarge the boot images.
var defaults = sync.OnceValue(func() Config {
	c, _ := New(etcdversion.Default, nil) // only options can be invalid
	return *c
})

// New builds a configuration from option values by flag name. It checks each value; Validate checks their combination.
// The result is usable, though incomplete, even if there is an error.
func New(version etcdversion.Version, given map[string]string) (*Config, error) {
	c := &Config{Version: version, Given: given}
	return c, c.apply()
}

// apply sets the fields from Given.
func (c *Config) apply() error {
	set := c.flagSet()
	for _, name := range slices.Sorted(maps.Keys(c.Given)) {
		if err := set.Set(name, c.Given[name]); err != nil {
			return c.invalid(name, err)
		}
	}
	for _, f := range c.table() {
		if c.Given[f.Name] == "" {
			continue
		}
		if !f.Simulated {
			c.notSimulated("--" + f.Name)
		}
		if f.Successor == "" || c.Version.Minor != f.Until {
			continue
		}
		if _, both := c.Given[f.Successor]; both {
			return fmt.Errorf("cannot set --%s and --%s at the same time, please use --%[2]s only", f.Name, f.Successor)
		}
		c.Warnings = append(c.Warnings, fmt.Sprintf(
			"--%s is deprecated in v3.6 and will be decommissioned in v3.7. Use '--%s' instead.", f.Name, f.Successor))
	}
	if c.LogLevel == "debug" {
		c.notSimulated("--log-level=debug")
	}
	return c.applyGates()
}

// invalid is the error for an option's value, which etcd words differently for a file.
func (c *Config) invalid(name string, cause error) error {
	switch {
	case c.File == "":
		return fmt.Errorf("invalid value %q for flag -%s: %w", c.Given[name], name, cause)
	case name == "initial-cluster-state":
		return fmt.Errorf("unexpected clusterState %q", c.Given[name])
	case name == "advertise-client-urls":
		name = "advertise-peer-urls" // etcd names the wrong key
	case !strings.HasSuffix(name, "-urls"):
		return cause
	}
	return fmt.Errorf("unexpected error setting up %s: %w", name, cause)
}

// IsSet reports whether an option was given explicitly, under its current or its experimental name.
func (c *Config) IsSet(name string) bool {
	return c.Given[name] != "" || c.Given[experimental+name] != ""
}

func (c *Config) notSimulated(option string) {
	c.Notices = append(c.Notices, "etcd: the lab does not simulate "+option+"; it has no effect")
}

// Format returns options as a command line, sorted by name.
func Format(options map[string]string) string {
	var words []string
	for _, name := range slices.Sorted(maps.Keys(options)) {
		words = append(words, "--"+name+"="+options[name])
	}
	return strings.Join(words, " ")
}
