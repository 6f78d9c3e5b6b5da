package inspect

import (
	"bytes"
	"crypto/tls"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/etcdctl"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/recording"
)

// environment points etcdctl at the running members, the leader first.
func (r *run) environment() map[string]string {
	var leaders, others []string
	for _, m := range r.cluster.Members() {
		if m.Running && m.Leads() {
			leaders = append(leaders, m.ClientURL)
		} else if m.Running {
			others = append(others, m.ClientURL)
		}
	}
	return map[string]string{"ETCDCTL_ENDPOINTS": strings.Join(append(leaders, others...), ",")}
}

func (r *run) etcdctl(p *shell.Process) int {
	call := etcdFrom(r.cluster, p.Host)
	t := tool.Of(p)
	t.Chosen = r.cluster.EtcdVersion()
	t.Preset = r.environment()
	t.Ctx = client.WithDirect(p.Ctx, func(to client.DirectTarget, method string, request []byte) ([]byte, error) {
		response, err := call(to, method, request)
		// Handshakes are too slow to repeat in a probe, and they depend only on files, processes and the clock.
		before, beforeErr := response, err
		if to.TLS != nil {
			to.TLS = nil
			before, beforeErr = call(to, method, request)
		}
		r.watch(func() bool {
			now, err := call(to, method, request)
			return (err == nil) != (beforeErr == nil) || !bytes.Equal(withoutHeader(now), withoutHeader(before))
		})
		return response, err
	})
	code := etcdctl.Run(t, client.Unconnected, nil)
	// As with kubectl, an outage ends the check unless the script asks a particular member.
	selected := p.Getenv("ETCDCTL_ENDPOINTS") != t.Preset["ETCDCTL_ENDPOINTS"] ||
		slices.ContainsFunc(p.Args, func(arg string) bool { return strings.HasPrefix(arg, "--endpoints") })
	leads := func(m Member) bool { return m.Running && m.Leads() }
	if code != 0 && !selected && !slices.ContainsFunc(r.cluster.Members(), leads) {
		r.stop(errNoLeader)
	}
	return code
}

// etcdFrom returns the Call with which programs on a host reach etcd members.
func etcdFrom(cluster Cluster, host string) client.DirectCall {
	return func(to client.DirectTarget, method string, request []byte) ([]byte, error) {
		members := cluster.Members()
		for _, m := range members {
			if to.Port != recording.ClientPort || !addresses(cluster, to.Host, host, m.Name, m.IP) {
				continue
			}
			if !m.Running || !m.Joined() {
				return nil, fmt.Errorf("etcd on %s is not serving clients", m.Name)
			}
			if to.TLS != nil {
				if err := connect(m, to.Host, to.Port, to.TLS); err != nil {
					return nil, err
				}
			}
			return m.Inspect().Call(leaderOf(m, members), to.User, to.Password, method, request)
		}
		return nil, fmt.Errorf("no etcd member serves clients at %s:%d", to.Host, to.Port)
	}
}

// connect tries the listener that a client reaches when it dials a name or address of the member.
func connect(m Member, address string, port int, client *tls.Config) error {
	ip := m.IP
	if address == "127.0.0.1" || address == "localhost" {
		ip = "127.0.0.1"
	}
	if err := m.Inspect().Connect(ip, port, client); err != nil {
		reason, _, _ := strings.Cut(err.Error(), "\n")
		return fmt.Errorf("connection to %s: %s", m.Name, reason)
	}
	return nil
}

// addresses reports whether an address, dialed on the host from, means the machine with the given name and IP.
func addresses(cluster Cluster, address, from, name, ip string) bool {
	if from == name && (address == "127.0.0.1" || address == "localhost") {
		return true
	}
	return address == name || cluster.Resolve(from, address) == ip
}

// withoutHeader strips the response header, which is protobuf field 1. Its revision changes with every unrelated write.
func withoutHeader(response []byte) []byte {
	if len(response) < 2 || response[0] != 1<<3|2 {
		return response
	}
	return response[min(len(response), 2+int(response[1])):]
}
