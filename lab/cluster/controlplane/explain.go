package controlplane

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/etcd/client"
	"quorumlab/lab/event"
	"quorumlab/lab/observe/explain"
)

// apiAttempt is the latest start of a machine's API server.
type apiAttempt struct {
	server  *apiServer // nil if its flags were refused
	failure string     // why it exited, unless it was told to
	cause   event.Cause
}

// DescribeAPIServer returns the latest API server of a machine, or nil if none has been started there.
func (rt *Runtime) DescribeAPIServer(name string) *explain.APIServer {
	n := rt.Node(name)
	attempt := n.lastAPI.Load()
	if attempt == nil {
		return nil
	}
	d := &explain.APIServer{Machine: n.Machine, Failure: attempt.failure, Cause: attempt.cause}
	a := attempt.server
	if a == nil {
		return d
	}
	if servers := a.flags["etcd-servers"]; servers != "" {
		d.Endpoints = strings.Split(servers, ",")
	}
	d.EtcdTLS, d.EtcdTLSErr = a.EtcdTLS()
	if n.api.Load() == a {
		d.Connected = client.Connected(a.etcd)
		d.Cached, d.Listener = a.server.Cached, a.tls.Clone()
		d.Listener.ClientAuth, d.Listener.ClientCAs = tls.VerifyClientCertIfGiven, a.clients
	}
	return d
}

// ProbeRefusal is kubelet.Kubelet.ProbeRefusal on a machine.
func (rt *Runtime) ProbeRefusal(name, container string) string {
	return rt.Node(name).kubelet.ProbeRefusal(container)
}

// StartProblem is kubelet.Kubelet.StartProblem on a machine.
func (rt *Runtime) StartProblem(name, container string) string {
	return rt.Node(name).kubelet.StartProblem(container)
}

// Backends returns the addresses to which HAProxy on a machine forwards a port. ok is false unless its latest
// configuration has that port.
func (rt *Runtime) Backends(name string, port int) (addresses []string, ok bool) {
	proxies := rt.Node(name).proxies.Load()
	if proxies == nil {
		return nil, false
	}
	for _, p := range *proxies {
		if slices.Contains(p.ports, port) {
			for _, s := range p.backend.servers {
				addresses = append(addresses, fmt.Sprint(s.ip, ":", cmp.Or(s.port, port)))
			}
			return addresses, true
		}
	}
	return nil, false
}

// BalancerConfig returns the text that HAProxy on a machine has loaded last, or "".
func (rt *Runtime) BalancerConfig(name string) string {
	if text := rt.Node(name).balancerText.Load(); text != nil {
		return *text
	}
	return ""
}
