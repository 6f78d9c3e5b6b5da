package etcdproc

import (
	"errors"
	"fmt"
	"slices"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
)

// A member without data asks its peers about the cluster. This file follows cluster_util.go of etcd 3.6.

// initialCluster reads the cluster that a service's flags describe.
func initialCluster(n *Node, s *service) (etcdconfig.InitialCluster, error) {
	flags := etcdconfig.BootstrapFlags{
		Name: s.Name, Cluster: s.InitialCluster, Token: s.InitialClusterToken, PeerURLs: s.AdvertisePeerURLs,
		Existing: s.InitialClusterState == "existing", Resolve: n.Machine.Resolve,
	}
	told, err := flags.Read()
	if errors.As(err, new(etcdconfig.SyntaxError)) {
		err = fmt.Errorf("error setting up initial cluster: %w", err)
	}
	if err != nil {
		return told, event.CauseConfig.Wrap(err)
	}
	return told, nil
}

// respondingPeers returns the other members that a node reaches, and whose certificates suit its own, sorted by URL.
// etcd believes the first one, which needs no quorum and may be out of date.
func (rt *Runtime) respondingPeers(n *Node, s *service, told etcdconfig.InitialCluster) (peers []*member.Member) {
	var urls []string
	for _, m := range told.Members {
		if m.ID != told.Local {
			urls = append(urls, m.PeerURLs...)
		}
	}
	slices.Sort(urls)
	for _, url := range urls {
		other := rt.peerAt(n, url)
		if other == nil {
			continue
		}
		if !isHTTPS(url) || other.proc.AdmitsPeer(s.dialTLS, n.Machine.Address(), hostOf([]string{url})) == nil {
			peers = append(peers, other.proc)
		}
	}
	return peers
}

// peerAt is the machine whose process answers another at a peer URL, or nil.
func (rt *Runtime) peerAt(n *Node, url string) *Node {
	host, port := member.BindAddress(url)
	other := rt.Node(rt.nameFrom(n, host))
	if other == nil || other == n || other.proc == nil || other.paused {
		return nil
	}
	serves := slices.ContainsFunc(other.listen.Load().Peers, func(listen string) bool {
		_, open := member.BindAddress(listen)
		return open == port && isHTTPS(listen) == isHTTPS(url)
	})
	if _, listening := n.host.Probe(host, port); !listening || !serves {
		return nil
	}
	return other
}

// isCompatible reports whether some peer knows the cluster's version, and none has one that is too new for a server.
func isCompatible(server etcdversion.Version, peers []*member.Member) bool {
	known := false
	for _, peer := range peers {
		if !peer.KnowsClusterVersion() {
			continue
		}
		if cluster, err := etcdversion.Parse(peer.ClusterVersion()); err == nil && cluster.Minor > server.Minor {
			return false
		}
		known = true
	}
	return known
}

// matching says how what a member was told differs from the cluster's own
// membership, or nothing (etcd: ValidateClusterAndAssignIDs).
func matching(told, members []*api.Member) string {
	if len(told) != len(members) {
		return "member count is unequal"
	}
	for _, m := range members {
		if withURLsOf(told, m) == nil {
			return fmt.Sprintf("PeerURLs: no match found for existing member (%s, %v), last resolver error (<nil>)",
				member.FormatID(m.ID), m.PeerURLs)
		}
	}
	return ""
}

// withURLsOf returns the entry that has a member's peer URLs, or nil. That of an unstarted member has no name.
func withURLsOf(told []*api.Member, existing *api.Member) *api.Member {
	for _, m := range told {
		if slices.Equal(m.PeerURLs, existing.PeerURLs) {
			return m
		}
	}
	return nil
}
