package inspect

// The commands in this file exist only in checks. They try what a configuration does, so that a check need not read it.

import (
	"cmp"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/secure"
)

// finish ends the check with an error, even inside a command substitution or `if`.
func (r *run) finish(err error) int {
	if err != nil {
		r.stop(err)
		return 1
	}
	return 0
}

// anonymousURLs is `anonymous_urls`. It prints each etcd listener that accepts a client without a certificate.
func (r *run) anonymousURLs(p *shell.Process) int {
	for _, m := range r.cluster.Members() {
		if !m.Running {
			continue
		}
		for _, url := range m.Inspect().AnonymousURLs() {
			fmt.Fprintln(p.Stdout, url, "on", m.Name)
		}
	}
	return 0
}

func (r *run) apiServerOn(machine string) (APIServer, error) {
	for _, m := range r.cluster.Machines() {
		if m.Name == machine && m.API != nil {
			return m.API, nil
		}
	}
	r.watch(func() bool { // a process that has started takes a while to serve
		return slices.ContainsFunc(r.cluster.Machines(), func(m Machine) bool { return m.Name == machine && m.API != nil })
	})
	return nil, fmt.Errorf("no API server is serving on %s", machine)
}

// apiServerMembers is `apiserver_members MACHINE`. It connects to every etcd endpoint of that machine's API server as
// the server does, and prints the machines that it reaches on one line. An endpoint that fails ends the check.
func (r *run) apiServerMembers(p *shell.Process) int {
	if len(p.Args) != 2 {
		return r.finish(errors.New("usage: apiserver_members MACHINE"))
	}
	from := p.Args[1]
	api, err := r.apiServerOn(from)
	if err != nil {
		return r.finish(err)
	}
	config, err := api.EtcdTLS()
	if err != nil {
		return r.finish(fmt.Errorf("the API server on %s cannot load its etcd certificates: %w", from, err))
	}
	var names []string
	for endpoint := range strings.SplitSeq(api.Flags()["etcd-servers"], ",") {
		name, err := r.tryEndpoint(from, endpoint, config)
		if err != nil {
			return r.finish(fmt.Errorf("the API server on %s cannot use its endpoint %s: %w", from, endpoint, err))
		}
		names = append(names, name)
	}
	slices.Sort(names)
	fmt.Fprintln(p.Stdout, strings.Join(slices.Compact(names), " "))
	return 0
}

// tryEndpoint returns the machine whose member a client reaches. As in etcd's client, a scheme decides whether to use
// TLS, and without one, config does.
func (r *run) tryEndpoint(from, endpoint string, config *tls.Config) (string, error) {
	if !strings.Contains(endpoint, "://") {
		endpoint = "//" + endpoint
	}
	address, err := url.Parse(endpoint)
	if err != nil {
		return "", errors.New("it is not a valid URL")
	}
	host := address.Hostname()
	port, _ := strconv.Atoi(address.Port())
	switch {
	case address.Scheme == "http":
		config = nil
	case address.Scheme == "https" || config != nil:
		config = cmp.Or(config, secure.Stranger()).Clone()
		config.ServerName = host
	}
	serving := func() (Member, bool) {
		members := r.cluster.Members()
		i := slices.IndexFunc(members, func(m Member) bool { return addresses(r.cluster, host, from, m.Name, m.IP) })
		if i < 0 || !members[i].Running || !members[i].Joined() || !r.cluster.Accepts(from, host, port) {
			return Member{}, false
		}
		return members[i], true
	}
	m, ok := serving()
	r.watch(func() bool { _, now := serving(); return now != ok })
	if !ok {
		return "", errors.New("no etcd member accepts the connection")
	}
	return m.Name, connect(m, host, port, config)
}

// apiServerPrefix is `apiserver_prefix MACHINE KEY`. It prints the encryption prefix that the API server would give a
// new value of an etcd key, or "none". It ends the check if a restart of the server would change that.
func (r *run) apiServerPrefix(p *shell.Process) int {
	if len(p.Args) != 3 {
		return r.finish(errors.New("usage: apiserver_prefix MACHINE KEY"))
	}
	api, err := r.apiServerOn(p.Args[1])
	if err != nil {
		return r.finish(err)
	}
	now, restarted, err := api.StoredPrefix(p.Args[2])
	if err != nil {
		return r.finish(fmt.Errorf("the API server on %s could not restart: %w", p.Args[1], err))
	}
	if now != restarted {
		return r.finish(fmt.Errorf("the API server on %s has not loaded its current encryption configuration", p.Args[1]))
	}
	fmt.Fprintln(p.Stdout, cmp.Or(now, "none"))
	return 0
}

// fromYAML is `from_yaml`. It converts a YAML document on standard input to JSON, for jq.
func (r *run) fromYAML(p *shell.Process) int {
	if len(p.Args) != 1 {
		return r.finish(errors.New("usage: from_yaml < FILE"))
	}
	text, err := io.ReadAll(p.Stdin)
	var document any
	if err == nil {
		document, err = object.ParseYAML(text)
	}
	if err == nil {
		err = json.NewEncoder(p.Stdout).Encode(document)
	}
	if err != nil {
		fmt.Fprintln(p.Stderr, err)
		return 1
	}
	return 0
}
