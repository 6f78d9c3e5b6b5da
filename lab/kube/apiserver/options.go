package apiserver

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"net/netip"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/etcd/client"
	"quorumlab/lab/kube/resource"
)

// Options are the settings that kube-apiserver's flags select.
type Options struct {
	// Port is --secure-port.
	Port int
	// Overrides are the resources that another etcd cluster stores.
	Overrides []Override

	authorizers                            []string
	anonymous, privileged, nodeRestriction bool
	tokens                                 map[string]User

	prefix                      string // ends in a slash
	compactionInterval          time.Duration
	healthTimeout, readyTimeout time.Duration
	requestTimeout              time.Duration
	eventTTL, leaseReuse        time.Duration

	serviceRange                netip.Prefix
	firstNodePort, lastNodePort int64
	tolerationSeconds           map[string]int64 // by taint
}

// Override is an entry of --etcd-servers-overrides.
type Override struct {
	Servers []string
	// Client must be connected to Servers before New is called.
	Client client.Client

	prefix string
}

// kubeadmOptions apply to a server that is given none.
func kubeadmOptions() *Options {
	o, _ := ReadOptions(map[string]string{ // these flags are valid
		"authorization-mode": "Node,RBAC", "enable-admission-plugins": "NodeRestriction",
		"allow-privileged": "true", "service-cluster-ip-range": "10.96.0.0/12",
	}, nil)
	return o
}

// ReadOptions validates flags and applies their defaults. read returns a file that a flag names.
func ReadOptions(flags map[string]string, read func(name string) ([]byte, error)) (*Options, error) {
	f := &flagReader{flags: flags}
	o := &Options{
		Port:               int(parseFlag(f, "secure-port", "6443", parseCount)),
		Overrides:          parseFlag(f, "etcd-servers-overrides", "", parseOverrides),
		authorizers:        strings.Split(cmp.Or(flags["authorization-mode"], "AlwaysAllow"), ","),
		anonymous:          parseFlag(f, "anonymous-auth", "true", parseSwitch),
		privileged:         parseFlag(f, "allow-privileged", "false", parseSwitch),
		nodeRestriction:    slices.Contains(strings.Split(flags["enable-admission-plugins"], ","), "NodeRestriction"),
		prefix:             strings.TrimSuffix(path.Join("/", cmp.Or(flags["etcd-prefix"], registry)), "/") + "/",
		compactionInterval: parseFlag(f, "etcd-compaction-interval", "5m", time.ParseDuration),
		healthTimeout:      cmp.Or(parseFlag(f, "etcd-healthcheck-timeout", "0", time.ParseDuration), healthPatience),
		readyTimeout:       cmp.Or(parseFlag(f, "etcd-readycheck-timeout", "0", time.ParseDuration), healthPatience),
		requestTimeout:     cmp.Or(parseFlag(f, "request-timeout", "0", time.ParseDuration), readPatience),
		eventTTL:           parseFlag(f, "event-ttl", "1h", time.ParseDuration),
		leaseReuse:         time.Duration(parseFlag(f, "lease-reuse-duration-seconds", "60", parseCount)) * time.Second,
		serviceRange:       parseFlag(f, "service-cluster-ip-range", "10.0.0.0/24", parseServiceRange),
		tolerationSeconds: map[string]int64{
			"node.kubernetes.io/not-ready":   parseFlag(f, "default-not-ready-toleration-seconds", "300", parseCount),
			"node.kubernetes.io/unreachable": parseFlag(f, "default-unreachable-toleration-seconds", "300", parseCount),
		},
	}
	ports := parseFlag(f, "service-node-port-range", "30000-32767", parsePortRange)
	o.firstNodePort, o.lastNodePort = ports[0], ports[1]
	parseFlag(f, "advertise-address", "0.0.0.0", netip.ParseAddr)
	parseFlag(f, "bind-address", "0.0.0.0", netip.ParseAddr)
	// As in kube-apiserver, AlwaysAllow turns anonymous access off.
	o.anonymous = o.anonymous && !slices.Contains(o.authorizers, "AlwaysAllow")
	switch {
	case f.err != nil:
		return nil, f.err
	case o.Port < 1 || o.Port > 65535:
		return nil, fmt.Errorf("--secure-port %d must be between 1 and 65535, inclusive", o.Port)
	case cmp.Or(flags["storage-backend"], "etcd3") != "etcd3":
		return nil, errors.New("--storage-backend invalid, allowed values: etcd3")
	case flags["token-auth-file"] == "":
		return o, nil
	}
	text, err := read(flags["token-auth-file"])
	if err == nil {
		o.tokens, err = parseTokens(text)
	}
	return o, err
}

// flagReader keeps the first error of several flags.
type flagReader struct {
	flags map[string]string
	err   error
}

func parseFlag[T any](f *flagReader, name, fallback string, parse func(string) (T, error)) T {
	text, given := f.flags[name]
	if !given {
		text = fallback
	}
	value, err := parse(text)
	if err != nil && f.err == nil {
		f.err = fmt.Errorf("invalid argument %q for %q flag: %w", text, "--"+name, err)
	}
	return value
}

func parseSwitch(text string) (bool, error) { return strconv.ParseBool(cmp.Or(text, "true")) }

func parseCount(text string) (int64, error) {
	n, err := strconv.ParseUint(text, 10, 31)
	return int64(n), err
}

func parsePortRange(text string) (ports [2]int64, err error) {
	if _, err := fmt.Sscanf(text, "%d-%d", &ports[0], &ports[1]); err != nil || ports[0] < 1 || ports[0] > ports[1] || ports[1] > 65535 {
		return ports, errors.New("unable to parse port range")
	}
	return ports, nil
}

// parseServiceRange returns the IPv4 range of a list.
func parseServiceRange(text string) (netip.Prefix, error) {
	for one := range strings.SplitSeq(text, ",") {
		switch prefix, err := netip.ParsePrefix(one); {
		case err != nil:
			return prefix, err
		case prefix.Addr().Is4() && prefix.Bits() > 29:
			return prefix, errors.New("the service cluster IP range must be at least 8 IP addresses")
		case prefix.Addr().Is4():
			return prefix.Masked(), nil
		}
	}
	return netip.Prefix{}, errors.New("the lab does not simulate IPv6")
}

// parseOverrides reads GROUP/RESOURCE#URL;URL,... Like kube-apiserver, it skips resources that are not built in.
func parseOverrides(text string) (all []Override, err error) {
	for entry := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ',' }) {
		name, servers, _ := strings.Cut(entry, "#")
		group, plural, qualified := strings.Cut(name, "/")
		if servers == "" || !qualified {
			return nil, errors.New("must be of format: group/resource#servers, where servers are URLs, semicolon separated")
		}
		if t := resource.Of(group, plural); t != nil {
			all = append(all, Override{Servers: strings.Split(servers, ";"), prefix: t.Key("", "")})
		}
	}
	return all, nil
}

// parseTokens reads lines of the form TOKEN,USER,UID[,"GROUP,GROUP"].
func parseTokens(text []byte) (map[string]User, error) {
	reader := csv.NewReader(bytes.NewReader(text))
	reader.FieldsPerRecord = -1
	rows, err := reader.ReadAll()
	tokens := map[string]User{}
	for _, row := range rows {
		if len(row) < 3 {
			return nil, fmt.Errorf("token file must have at least 3 columns (token, user name, user uid), found %d", len(row))
		}
		var groups []string
		if len(row) > 3 {
			groups = strings.Split(row[3], ",")
		}
		tokens[row[0]] = User{Name: row[1], UID: row[2], Groups: append(groups, "system:authenticated")}
	}
	return tokens, err
}
