package etcdproc

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"

	"quorumlab/lab/etcd/member"
	"quorumlab/lab/machine/shell"
)

// Rehearse takes the steps of a start that change nothing, and returns why a running member would not come back as
// itself. nextStart tells how a provisioned machine would start it.
func (rt *Runtime) Rehearse(n *Node, nextStart func() (shell.ProgramStart, error)) error {
	running := rt.Process(n)
	if running == nil {
		return nil
	}
	process := &etcdProcess{rt: rt, node: n}
	config, err := rt.nextConfig(process, nextStart)
	if err != nil || config == nil {
		return err
	}
	s, err := rt.newService(n, process, config)
	if err != nil {
		return err
	}
	if s.ForceNewCluster && len(running.Members()) > 1 {
		return errors.New("--force-new-cluster would remove all other members")
	}
	if err := rt.rehearseData(s); err != nil {
		return err
	}
	if s.Client.Auto || s.Peer.Auto { // loading would create the certificates
		return nil
	}
	if err := rt.rehearseTLS(s); err != nil {
		return err
	}
	return cmp.Or(keepsListening(s, running), rt.rehearseJoin(s, running))
}

func (rt *Runtime) rehearseData(s *service) error {
	at := s.locate(s.DataDir)
	rt.mu.Lock()
	inUse := s.node.starting
	rt.mu.Unlock()
	if at != inUse || rt.Past(s.node).Replaced {
		return fmt.Errorf("the data in %s is not what it runs with", s.DataDir)
	}
	if dir := rt.dirAt(at); dir != nil && !dir.Empty() {
		return dir.Check()
	}
	// A directory in which a file was changed consists of plain files.
	log, err := rt.files.ReadFile(path.Join(cmp.Or(s.walPath(), path.Join(at, defaultWAL)), walFile))
	if err != nil {
		return fmt.Errorf("its write-ahead log is missing from %s", s.DataDir)
	}
	_, _, err = decodeLog(log)
	return err
}

func (rt *Runtime) rehearseTLS(s *service) error {
	if err := rt.loadTLS(s); err != nil {
		return err
	}
	var clientErr, peerErr error
	if s.clientTLS != nil {
		_, clientErr = member.ListenConfig(s.clientTLS, s.Client, s.Config)
	}
	if s.peerTLS != nil {
		_, peerErr = member.ListenConfig(s.peerTLS, s.Peer, s.Config)
	}
	return cmp.Or(peerErr, clientErr)
}

// keepsListening requires the ports and schemes on which a member listens now, because its peers and clients use those.
func keepsListening(s *service, running *member.Member) error {
	now, next := running.Inspect(), s.listenURLs()
	for _, url := range slices.Concat(now.PeerURLs(), now.ClientURLs()) {
		ip, port := member.BindAddress(url)
		if ip != "0.0.0.0" && !s.node.Machine.HasAddress(ip) { // nobody can be using it
			continue
		}
		replaces := func(other string) bool {
			otherIP, otherPort := member.BindAddress(other)
			sameAddress := otherIP == ip || otherIP == "0.0.0.0" || ip == "0.0.0.0" && otherIP == s.node.Machine.Address()
			return sameAddress && otherPort == port && isHTTPS(other) == isHTTPS(url)
		}
		if !slices.ContainsFunc(slices.Concat(next.Peers, next.Clients), replaces) {
			return fmt.Errorf("it would no longer listen on %s", url)
		}
	}
	return nil
}

// rehearseJoin shakes hands with each running peer. That is slow, so it is skipped unless the start would differ from
// the last one. Certificates are read for every connection, so the running process shows a fault in those.
func (rt *Runtime) rehearseJoin(s *service, running *member.Member) error {
	n := s.node
	dialer := running.Inspect().PeerDialer("", 0)
	sameAuthority := dialer == nil || s.dialTLS.RootCAs.Equal(dialer.RootCAs)
	sameFiles := true
	if p := n.Machine.Service("etcd"); p != nil {
		sameFiles = n.Machine.ChangedSinceStart(p) == ""
	}
	if sameAuthority && sameFiles {
		return nil
	}
	for _, m := range running.Members() {
		for _, url := range m.PeerURLs {
			peer := rt.peerAt(n, url)
			if peer == nil || !isHTTPS(url) {
				continue
			}
			if err := peer.proc.AdmitsPeer(s.dialTLS, n.Machine.Address(), hostOf([]string{url})); err != nil {
				return fmt.Errorf("its TLS handshake with %s would fail: %w", peer.name, err)
			}
		}
	}
	return nil
}
