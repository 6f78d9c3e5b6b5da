package inspect

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/member"
)

// ClusterViolations describes the running members that do not form one cluster with the others.
func (i *Inspector) ClusterViolations() (violations []string) {
	running := slices.DeleteFunc(i.cluster.Members(), func(m Member) bool { return !m.Running })
	for n, b := range running {
		if urls := unservedPeerURLs(b); urls != nil {
			violations = append(violations, fmt.Sprintf("The peer URL of %s is %s, but it listens for peers on %s.",
				b.Name, strings.Join(urls, ","), strings.Join(b.Inspect().PeerURLs(), ",")))
		}
		for _, a := range running[:n] {
			if reason := conflict(a, b); reason != "" {
				violations = append(violations, fmt.Sprintf("%s and %s do not form one cluster: %s.", a.Name, b.Name, reason))
				break
			}
		}
	}
	return violations
}

// unservedPeerURLs returns a member's entry in the member list if none of its URLs has a scheme and port on which the
// member listens. Such a member looks healthy, because it dials its peers, but none of them can dial it.
func unservedPeerURLs(m Member) []string {
	members := m.Members()
	if len(members) == 1 { // no peer needs it, and a restore without flags leaves http://localhost:2380
		return nil
	}
	isServed := func(url string) bool {
		_, port := member.BindAddress(url)
		return slices.ContainsFunc(m.Inspect().PeerURLs(), func(listen string) bool {
			_, open := member.BindAddress(listen)
			return open == port && strings.HasPrefix(listen, "https:") == strings.HasPrefix(url, "https:")
		})
	}
	for _, listed := range members {
		if listed.ID == m.ID() && !slices.ContainsFunc(listed.PeerURLs, isServed) {
			return listed.PeerURLs
		}
	}
	return nil
}

// conflict explains why two members cannot belong to one cluster. Equal cluster IDs are not enough: restores with
// default flags and --force-new-cluster both produce separate clusters that share one.
func conflict(a, b Member) string {
	x, y := a.Inspect(), b.Inspect()
	switch {
	case a.Status().ClusterID != b.Status().ClusterID:
		return "their cluster IDs differ"
	case a.ID() == b.ID():
		return "they have the same member ID"
	case a.Leads() && !x.HasMember(b.ID()):
		return fmt.Sprintf("the member list of %s does not include %s", a.Name, b.Name)
	case b.Leads() && !y.HasMember(a.ID()):
		return fmt.Sprintf("the member list of %s does not include %s", b.Name, a.Name)
	case a.Joined() && b.Joined() && x.Applied() == y.Applied() && x.Store().Rev() != y.Store().Rev():
		return fmt.Sprintf("the same log index gives them revisions %d and %d", x.Store().Rev(), y.Store().Rev())
	}
	return ""
}
