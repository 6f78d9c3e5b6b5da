package member

import (
	"slices"

	"quorumlab/lab/etcd/api"
)

// What a member tells a peer that starts without data. It needs no quorum for this.

// KnownMembers returns the membership that this member has applied. Until it has applied one, that is the cluster of
// its flags.
func (m *Member) KnownMembers() []*api.Member {
	members := m.Members()
	if len(members) > 0 {
		return members
	}
	for _, info := range m.identity.Members {
		members = append(members, &api.Member{ID: info.ID, Name: info.Name, PeerURLs: info.PeerURLs})
	}
	return members
}

// KnowsClusterVersion is false until the cluster has had a quorum, which its first members need to publish their URLs.
func (m *Member) KnowsClusterVersion() bool {
	published := func(peer *api.Member) bool { return len(peer.ClientURLs) > 0 }
	return m.machine.version.snapshot().Cluster != "" || slices.ContainsFunc(m.Members(), published)
}
