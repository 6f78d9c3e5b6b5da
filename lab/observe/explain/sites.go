package explain

import (
	"cmp"
	"fmt"
	"slices"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
)

// This file makes one cause of a fault that hits a whole site.

const kindSitePower = "site-power"

// machines returns the names of the machines that exist. Without a topology, those are the members' machines.
func (s *survey) machines() []string {
	all := s.Fleet.Names()
	for _, n := range s.nodes {
		all = append(all, n.Name())
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func (s *survey) machinesIn(site string) []string {
	return slices.DeleteFunc(s.machines(), func(name string) bool { return s.Fleet.Sites.Of(name) != site })
}

func (s *survey) votersIn(site string) (n int) {
	for _, one := range s.seats {
		if !one.learner && s.Fleet.Sites.Of(one.name) == site {
			n++
		}
	}
	return n
}

// runningOutside counts the voters that would be running without a site.
func (s *survey) runningOutside(site string) (n int) {
	for _, one := range s.runningVoters() {
		if s.Fleet.Sites.Of(one.name) != site {
			n++
		}
	}
	return n
}

// sayVitalSites names the sites that a working cluster cannot do without.
func (s *survey) sayVitalSites(c *chain) {
	for _, site := range s.Fleet.Sites.Names() {
		if left := s.runningOutside(site); left < s.quorum() {
			c.say(roleFact, onFailureDomains, evidence{}, "The loss of site %s would stop writes, because it would leave %d "+
				"of the %d members that a quorum needs.", site, left, s.quorum())
		}
	}
}

// isOff reports whether a node's machine has no power.
func (s *survey) isOff(n *Node) bool {
	return !n.Powered() || s.Fleet.Sites.Off(s.Fleet.Sites.Of(n.Name()))
}

// withMachines names a site that has machines.
func (s *survey) withMachines(site string) string {
	return site + " (" + readable.List(s.machinesIn(site)) + ")"
}

// lostSite describes a site that has machines, and that the rest of the cluster must do without.
func (s *survey) lostSite(site, kind, state string, o origin) cause {
	c := cause{
		kind: kind, lesson: onFailureDomains, origin: o, evidence: evidence{member: s.machinesIn(site)[0]},
		clause: "Site " + s.withMachines(site) + " {is} " + state, tail: "It has no voting member.",
	}
	left := s.runningOutside(site)
	if inside := s.votersIn(site); inside > 0 {
		c.tail = fmt.Sprintf("It has %d of %s, which leaves %d running elsewhere.",
			inside, readable.Count(s.voters, "voting member"), left)
	}
	if left < s.quorum() {
		c.lesson = onSiteLoss
	}
	return c
}

func (s *survey) siteWithoutPower(site string) cause {
	var o origin
	for _, name := range s.machinesIn(site) {
		o = later(o, s.originOf(name, event.ChangedPower))
	}
	return s.lostSite(site, kindSitePower, "without power", o)
}

// separated reports whether all links between two sites are cut, and which change cut the last of them. An empty b
// stands for every machine outside a.
func (s *survey) separated(a, b string) (last origin, is bool) {
	for _, from := range s.machinesIn(a) {
		for _, to := range s.machines() {
			if other := s.Fleet.Sites.Of(to); other == a || b != "" && other != b {
				continue
			}
			if !s.Fleet.Net.LinkState(from, to).Cut || !s.Fleet.Net.LinkState(to, from).Cut {
				return origin{}, false
			}
			is, last = true, later(last, s.originOf(from, event.ChangedNetwork, "cut", to))
		}
	}
	return last, is
}

// siteCut returns the cause that separates two sites entirely, or nil. An empty name stands for the machines in no site.
func (s *survey) siteCut(a, b string) []cause {
	a, b = max(a, b), min(a, b) // only b can be empty
	causes, known := s.siteCuts[[2]string{a, b}]
	if known || a == b || len(s.machinesIn(a)) == 0 || len(s.machinesIn(b)) == 0 {
		return causes
	}
	sinceA, isolatedA := s.separated(a, "")
	sinceB, isolatedB := s.separated(cmp.Or(b, a), "")
	// If each is cut off from everything, the one that was first is the cause. A tie leaves only the link to blame.
	switch since, cut := s.separated(a, b); {
	case isolatedA && (b == "" || !isolatedB || sinceA.at < sinceB.at):
		causes = []cause{s.lostSite(a, "site-cut", "cut off", sinceA)}
	case isolatedB && (!isolatedA || sinceB.at < sinceA.at):
		causes = []cause{s.lostSite(b, "site-cut", "cut off", sinceB)}
	case cut:
		causes = []cause{{
			kind: "site-link", lesson: onPartitions, origin: since, evidence: evidence{member: s.machinesIn(b)[0]},
			clause: fmt.Sprintf("The link between the sites %s and %s {is} cut", s.withMachines(b), s.withMachines(a)),
			tail: fmt.Sprintf("Site %s has %d of %s, and site %s has %d.", b, s.votersIn(b),
				readable.Count(s.voters, "voting member"), a, s.votersIn(a)),
		}}
	}
	// A partition that also runs through a site is better described by its groups.
	causes = slices.DeleteFunc(causes, func(c cause) bool {
		return slices.ContainsFunc(s.linksWith("cut", c.origin), func(l [2]string) bool {
			return s.Fleet.Sites.Of(l[0]) != "" && s.Fleet.Sites.Of(l[0]) == s.Fleet.Sites.Of(l[1])
		})
	})
	s.siteCuts[[2]string{a, b}] = causes
	return causes
}

// siteFaults returns the faults of all sites, including those without a member.
func (s *survey) siteFaults() (all []cause) {
	names := s.Fleet.Sites.Names()
	for _, site := range names {
		if s.Fleet.Sites.Off(site) && len(s.machinesIn(site)) > 0 {
			all = append(all, s.siteWithoutPower(site))
		}
		for _, other := range append(names, "") {
			all = append(all, s.siteCut(site, other)...)
		}
	}
	return all
}
