package etcdconfig

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
)

const maxElectionMillis = 50_000

// Validate performs the checks that etcd makes before it opens any file or port.
func (c *Config) Validate() error {
	_, retentionErr := c.Retention()
	return cmp.Or(c.validateLogLevel(), c.validateLogOutput(), c.validateListeners(), c.validateAdvertised(),
		c.validateDiscovery(), c.validateTimes(), retentionErr, c.RestrictTLS(&tls.Config{}), c.validateUnsimulated())
}

var logLevels = []string{"debug", "info", "warn", "error", "dpanic", "panic", "fatal"}

// Logs reports whether --log-level includes a level.
func (c *Config) Logs(level string) bool {
	return slices.Index(logLevels, level) >= slices.Index(logLevels, strings.ToLower(c.LogLevel))
}

func (c *Config) validateLogLevel() error {
	if c.LogLevel != "" && !slices.Contains(logLevels, strings.ToLower(c.LogLevel)) {
		return fmt.Errorf("unrecognized level: %q", c.LogLevel)
	}
	return nil
}

func (c *Config) validateListeners() error {
	for _, text := range Split(c.ListenPeerURLs + "," + c.ListenClientURLs + "," + c.ListenMetricsURLs) {
		switch u, err := url.Parse(text); {
		case err != nil:
			return err
		case strings.HasPrefix(u.Scheme, "unix"):
			return fmt.Errorf("the lab does not simulate Unix sockets (%s)", text)
		case u.Hostname() != "localhost" && net.ParseIP(u.Hostname()) == nil:
			return fmt.Errorf("expected IP in URL for binding (%s)", text)
		}
	}
	return nil
}

func (c *Config) validateAdvertised() error {
	for _, f := range [][2]string{
		{"initial-advertise-peer-urls", c.AdvertisePeerURLs}, {"advertise-client-urls", c.AdvertiseClientURLs},
	} {
		for _, text := range Split(f[1]) {
			if u, err := url.Parse(text); err == nil && u.Hostname() == "" {
				return fmt.Errorf(`--%s %q must be "host:port" (unexpected empty host (%s))`, f[0], f[1], text)
			}
		}
	}
	return nil
}

func (c *Config) validateTimes() error {
	switch heartbeat, election := c.HeartbeatInterval.Milliseconds(), c.ElectionTimeout.Milliseconds(); {
	case heartbeat == 0:
		return errors.New("--heartbeat-interval must be >0 (set to 0ms)")
	case election == 0:
		return errors.New("--election-timeout must be >0 (set to 0ms)")
	case 5*heartbeat > election:
		return fmt.Errorf("--election-timeout[%dms] should be at least as 5 times as --heartbeat-interval[%dms]",
			election, heartbeat)
	case election > maxElectionMillis:
		return fmt.Errorf("--election-timeout[%dms] is too long, and should be set less than %dms",
			election, maxElectionMillis)
	case c.CompactHashCheckTime <= 0:
		return fmt.Errorf("--compact-hash-check-time must be >0 (set to %v)", c.CompactHashCheckTime)
	case c.CorruptCheckTime < 0:
		return fmt.Errorf("--corrupt-check-time must not be negative (set to %v)", c.CorruptCheckTime)
	}
	return nil
}

// Retention is how much history auto-compaction keeps. At most one field is set; the zero value keeps everything.
type Retention struct {
	Period    time.Duration
	Revisions int64
}

// Retention evaluates the auto-compaction options. In periodic mode, a plain number means hours.
func (c *Config) Retention() (Retention, error) {
	text := cmp.Or(c.CompactionRetention, "0")
	unit := "h"
	if c.CompactionMode == "revision" {
		unit = "ns" // etcd stores the count as a duration, so it reads "1s" as a billion revisions
	} else if c.CompactionMode == "" && c.Version.Minor > 5 {
		return Retention{}, errors.New("undefined auto-compaction-mode")
	} else if cmp.Or(c.CompactionMode, "periodic") != "periodic" {
		return Retention{}, fmt.Errorf("unknown auto-compaction-mode %q", c.CompactionMode)
	}
	if _, err := strconv.ParseUint(text, 10, 63); err == nil {
		text += unit
	}
	amount, err := time.ParseDuration(text)
	switch {
	case err != nil:
		return Retention{}, fmt.Errorf("error parsing CompactionRetention: %w", err)
	case c.CompactionMode == "revision":
		return Retention{Revisions: int64(amount)}, nil
	}
	return Retention{Period: amount}, nil
}

var tlsVersions = map[string]uint16{"": 0, "TLS1.2": tls.VersionTLS12, "TLS1.3": tls.VersionTLS13}

// RestrictTLS applies the protocol version and cipher suite options.
func (c *Config) RestrictTLS(config *tls.Config) error {
	for _, name := range []string{c.MinTLSVersion, c.MaxTLSVersion} {
		if _, ok := tlsVersions[name]; !ok {
			return fmt.Errorf("unexpected TLS version %q (must be one of: TLS1.2, TLS1.3)", name)
		}
	}
	config.MinVersion, config.MaxVersion = tlsVersions[c.MinTLSVersion], tlsVersions[c.MaxTLSVersion]
	switch {
	case config.MaxVersion != 0 && config.MinVersion > config.MaxVersion:
		return fmt.Errorf("min version (%s) is greater than max version (%s)", c.MinTLSVersion, c.MaxTLSVersion)
	case config.MinVersion == tls.VersionTLS13 && c.CipherSuites != "":
		return errors.New("cipher suites cannot be configured when only TLS1.3 is enabled")
	}
	for _, name := range Split(c.CipherSuites) {
		if strings.HasSuffix(name, "_POLY1305") { // a legacy spelling
			name += "_SHA256"
		}
		suites := append(tls.CipherSuites(), tls.InsecureCipherSuites()...)
		i := slices.IndexFunc(suites, func(s *tls.CipherSuite) bool { return s.Name == name })
		if i < 0 {
			return fmt.Errorf("unexpected TLS cipher suite %q", name)
		}
		config.CipherSuites = append(config.CipherSuites, suites[i].ID)
	}
	return nil
}
