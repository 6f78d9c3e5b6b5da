package explain

import (
	"crypto/tls"
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/network/secure"
)

// This file examines the API servers and their way to etcd. kubernetes.go examines the way to them.

// apiServer is Environment.APIServer, which reads certificates, at most once for each survey.
func (s *survey) apiServer(name string) *APIServer {
	a, known := s.servers[name]
	if !known {
		a = s.APIServer(name)
		s.servers[name] = a
	}
	return a
}

// apiServers returns those that should run. A node that kubeadm has reset has neither a manifest nor certificates.
func (s *survey) apiServers() (all []*APIServer) {
	for _, m := range s.Fleet.All() {
		a := s.apiServer(m.Name())
		if a != nil && (m.Runs("kube-apiserver") || exists(m, "/etc/kubernetes/pki/apiserver.crt")) && !s.isRetired(a) {
			all = append(all, a)
		}
	}
	return all
}

// isRetired reports whether a machine is off for good: its API server used only its own member, which was removed.
func (s *survey) isRetired(a *APIServer) bool {
	return !a.Powered() && s.reference != nil && s.seat(a.Name()) == nil && len(a.Endpoints) == 1 &&
		slices.Contains([]string{"127.0.0.1", "localhost"}, parseAddress(a.Endpoints[0]).host)
}

// apiIsDown reports whether an API server has worked before, and none does now.
func (s *survey) apiIsDown(servers []*APIServer) bool {
	return len(s.apiUp) > 0 && !slices.ContainsFunc(servers, func(a *APIServer) bool { return s.apiUp[a.Name()] })
}

func (a *APIServer) title() string { return "the API server on " + a.Name() }

func (s *survey) asEtcdClient(a *APIServer) etcdClient {
	return etcdClient{
		party: party{
			machine: a.Name(), config: a.EtcdTLS, name: a.title(), owns: "The etcd client certificate of " + a.title(),
			unloadable: a.EtcdTLSErr,
		},
		endpoints: a.Endpoints, configured: s.originOfFlag(a.Machine, "kube-apiserver", "etcd-servers"),
	}
}

// stillHasEndpoint reports whether a cause blames an endpoint that its API server has kept. If such a cause has ended,
// the endpoint was right, and its member had not started yet.
func (s *survey) stillHasEndpoint(c cause) bool {
	return c.kind == "endpoint" && slices.ContainsFunc(s.apiServers(), func(a *APIServer) bool {
		return a.Name() == c.evidence.member && slices.Contains(a.Endpoints, c.subject)
	})
}

// whyAPIServerFails explains why an API server does not serve a request that reaches its machine.
func (s *survey) whyAPIServerFails(c *chain, a *APIServer, r request) {
	if !a.Powered() {
		c.blame(s.poweredOff(a.Name()))
		return
	}
	running := a.Runs("kube-apiserver")
	if causes := s.unsupervised(a.Machine, "kube-apiserver"); !running && causes != nil {
		c.blame(causes...)
		return
	}
	client, storage := s.asEtcdClient(a), &chain{}
	// The certificates of one that was told to stop explain nothing, and kubeadm may be replacing them.
	client.connected = running && s.apiUp[a.Name()] || !running && a.Failure == ""
	s.whyEtcdFails(storage, client, "", r)
	lacksEtcd := a.Cause == event.CauseTimeout
	switch {
	case !running && a.Failure != "" && !lacksEtcd:
		failed := cause{
			kind: "config", lesson: onAPIStart, evidence: evidence{member: a.Name()},
			lead:   exitSentence(capitalized(a.title()), a.Failure),
			clause: capitalized(a.title()) + " {is} unable to start because of {that} error",
			origin: s.originOfFlag(a.Machine, "kube-apiserver", a.Failure),
		}
		if failed.at == 0 { // no flag has changed, so a file that one names may have
			failed.origin = s.originOfMention(failed)
		}
		c.blame(s.orUnmounted(failed, a.Machine, "kube-apiserver", a.Failure))
		if _, mismatched := errors.AsType[*secure.PairError](a.EtcdTLSErr); mismatched {
			c.blame(s.unusable(client.party, a.EtcdTLSErr))
		}
	case len(storage.causes) == 1 && storage.causes[0].kind == "cluster-id": // its member may answer, from other data
		c.blame(storage.causes...)
	case len(storage.causes) > 0:
		if c.lacksAny(storage.causes) {
			c.link(onAPIPath, a.Name(), "%s cannot work without etcd, which holds all of its data.", capitalized(a.title()))
			s.whyEtcdFails(c, client, "", r)
		}
	case !running && lacksEtcd:
		c.blame(cause{
			kind: "restarting", lesson: onAPIStart, evidence: evidence{member: a.Name()},
			lead:   capitalized(a.title()) + " exited while it could not use etcd.",
			clause: capitalized(a.title()) + " {is} waiting to be restarted",
		})
	case !running:
		stopped := s.exited(a.Name(), "kube-apiserver", capitalized(a.title()), "stopped")
		stopped.lesson = onAPIStart
		c.blame(stopped)
	}
	if r.took > 0 && !r.answered {
		s.blameDeadConnections(c, a)
	}
	c.blame(slices.Concat(s.emptiedCluster(), s.staleCache(a))...)
}

// isFromEtcd reports whether an API server's error passes on a member's reply.
func isFromEtcd(failure string) bool { return strings.Contains(failure, "etcdserver: ") }

// blameDeadConnections adds the members that have gone silent without closing an API server's connection.
func (s *survey) blameDeadConnections(c *chain, a *APIServer) {
	client := s.asEtcdClient(a)
	client.connected = true
	for _, endpoint := range a.Connected {
		if n, causes, _ := s.connect(client, endpoint); n != nil && c.lacksAny(causes) {
			c.link(onSilentEndpoints, n.Name(), "%s still sends some of its requests to %s. It gets no answer, and takes up "+
				"to 40 s to give up that connection.", capitalized(a.title()), n.Name())
			c.blame(causes...)
		}
	}
}

// markStalling sets stalled on the causes that keep an API server waiting for a member now.
func (s *survey) markStalling(causes []cause) []cause {
	stalling := &chain{}
	for _, a := range s.apiServers() {
		s.blameDeadConnections(stalling, a)
	}
	for i := range causes {
		causes[i].stalled = slices.ContainsFunc(stalling.causes, causes[i].same)
	}
	return causes
}

// blameLostConnection adds the member that a working API server lost last. It sent no requests to those lost earlier.
func (s *survey) blameLostConnection(c *chain) {
	var name string
	var latest []cause
	for _, a := range s.apiServers() {
		for _, endpoint := range a.Endpoints {
			if len(a.Connected) == 0 || slices.Contains(a.Connected, endpoint) {
				continue
			}
			n, causes, _ := s.connect(s.asEtcdClient(a), endpoint)
			if n != nil && len(causes) > 0 && (latest == nil || causes[0].at > latest[0].at) {
				name, latest = n.Name(), causes
			}
		}
	}
	if latest != nil {
		c.link(onSilentEndpoints, name, "An API server has lost its connection to %s. A write that is waiting on "+
			"such a connection gets an error, but it may have been committed, so check before you repeat it. "+
			"Later requests go to the other members.", name)
		c.blame(latest...)
	}
}

// concludeAPI is conclude for a request to the API server, whose error is failure. A stalled connection outlasts its
// cause until the next retransmission.
func (s *survey) concludeAPI(c *chain, began int64, failure string) {
	for _, one := range s.past {
		if len(c.causes) == 0 && one.stalled && began-one.ended < recoveryTime {
			c.link(onSilentEndpoints, one.evidence.member, "An API server was still waiting for an etcd member that had "+
				"stopped answering.")
			c.blame(one)
		}
	}
	if len(c.causes) == 0 && strings.Contains(failure, "error reading from server") { // from its etcd client
		s.blameLostConnection(c)
	}
	s.conclude(c, began)
}

// lacksPermission returns the causes of etcd's refusal to serve the API servers that present a certificate.
func (s *survey) lacksPermission() (causes []cause) {
	for _, a := range s.apiServers() {
		if a.EtcdTLS == nil || a.EtcdTLS.GetClientCertificate == nil {
			continue
		}
		if own, err := a.EtcdTLS.GetClientCertificate(&tls.CertificateRequestInfo{}); err == nil {
			causes = append(causes, cause{
				kind: "auth", lesson: onTLS, evidence: evidence{member: a.Name()},
				lead:   "etcd's authentication is enabled, so the common name of an API server's certificate is its etcd user.",
				clause: "The etcd user " + code(own.Leaf.Subject.CommonName) + " {is} missing, or lacks a role for that key",
			})
		}
	}
	return causes
}

// cacheContradicts reports whether an API server's cache has what a running member does not.
func (a *APIServer) cacheContradicts(n *Node) bool {
	store := n.Process
	revision, stored := store.Inspect().Store().Rev(), map[string]int64{}
	for _, kv := range read(store, "\x00", "\x00", true) {
		stored[string(kv.Key)] = kv.ModRevision
	}
	differs, ahead := false, false
	cached := a.Cached(func(key string, written int64) {
		differs = differs || stored[key] != written
		ahead = ahead || stored[key] != 0 && stored[key] < written
	})
	return cached > revision || ahead || differs && cached == revision
}

// staleCache reports an API server whose cache has what etcd no longer has. Only a restore can cause that.
func (s *survey) staleCache(a *APIServer) []cause {
	if !s.wasRestored() || a.Cached == nil || s.leader() == nil || !a.cacheContradicts(s.leader().node) {
		return nil
	}
	// After a wrong restore, the members that fill the cache can differ from the leader.
	if !slices.ContainsFunc(a.Endpoints, func(endpoint string) bool {
		n := s.node(s.trace(a.Name(), parseAddress(endpoint)).Machine)
		return n != nil && n.Process != nil && a.cacheContradicts(n)
	}) {
		return nil
	}
	replaced := fmt.Sprintf("etcd went back from revision %d to %d", s.restored.from, s.restored.to)
	if s.restored.to == 0 {
		replaced = "etcd was started with other data"
	}
	return []cause{{
		kind: "stale-cache", lesson: onAPICache, evidence: evidence{member: a.Name()}, delayed: true,
		origin: origin{s.restored.at, s.authorOfData(s.leader().node)},
		lead:   replaced + ", but an API server keeps its cache until it restarts.",
		clause: "The cache of " + a.title() + " {is} out of step with etcd",
	}}
}
