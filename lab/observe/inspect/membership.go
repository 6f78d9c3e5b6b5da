package inspect

import (
	"fmt"
	"slices"
)

// ClusterViolations describes the running members that do not form one cluster with the others.
func (i *Inspector) ClusterViolations() (violations []string) {
	running := slices.DeleteFunc(i.cluster.Members(), func(m Member) bool { return !m.Running })
	for n, b := range running {
		for _, a := range running[:n] {
			if reason := conflict(a, b); reason != "" {
				violations = append(violations, fmt.Sprintf("%s and %s do not form one cluster: %s.", a.Name, b.Name, reason))
				break
			}
		}
	}
	return violations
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
