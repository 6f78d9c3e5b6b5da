package layout

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/internal/readable"
)

// Kind is a kind of failure.
type Kind string

// The kinds, in the order of a report's rows.
const (
	None        Kind = "none"
	MemberLoss  Kind = "member"
	SiteLoss    Kind = "site"
	LinkLoss    Kind = "link"
	Maintenance Kind = "maintenance" // a site loss while a member of another site is stopped
)

// failure is what one row tests. Its quorum arithmetic decides only how many seeds a case gets, and what to suggest.
// Every result comes from the simulation.
type failure struct {
	Layout
	kind   Kind
	sites  []int // the lost site, or the ends of the link
	member int   // the lost or stopped member, or -1
}

func (l Layout) healthy() failure { return failure{l, None, nil, -1} }

// failures returns every row. The members of a site are interchangeable, so only its last one is put in maintenance.
func (l Layout) failures() (all []failure) {
	for m := range l.size() {
		all = append(all, failure{l, MemberLoss, nil, m})
	}
	for site := range l.Sites {
		all = append(all, failure{l, SiteLoss, []int{site}, -1})
	}
	for _, pair := range l.pairs() {
		all = append(all, failure{l, LinkLoss, pair, -1})
	}
	for site := range l.Sites {
		for other := range l.Sites {
			if other != site {
				all = append(all, failure{l, Maintenance, []int{site}, slices.Max(l.membersOf(other))})
			}
		}
	}
	return all
}

func (f failure) siteNames() []string {
	if f.sites == nil {
		return []string{}
	}
	return f.names(f.sites...)
}

// name returns the row's `failure`, which scripts read.
func (f failure) name() string {
	switch f.kind {
	case None:
		return "none"
	case MemberLoss:
		return "member " + memberName(f.member)
	case Maintenance:
		return "site " + f.siteNames()[0] + " during maintenance of " + memberName(f.member)
	}
	return string(f.kind) + " " + strings.Join(f.siteNames(), ",")
}

// phrase returns the failure as the object of "losing".
func (f failure) phrase() string {
	if f.kind == LinkLoss {
		return "the link between " + readable.List(f.siteNames())
	}
	if f.kind == Maintenance {
		return f.name() + " in " + f.Sites[f.siteOf(f.member)].Name
	}
	return f.name()
}

// takes reports whether a member is down after the failure.
func (f failure) takes(member int) bool {
	return member == f.member || f.kind != LinkLoss && slices.Contains(f.sites, f.siteOf(member))
}

// reach counts the running members that a member can reach after the failure, including itself.
func (f failure) reach(from int) (members int) {
	for to := range f.size() {
		a, b := f.siteOf(from), f.siteOf(to)
		cut := f.kind == LinkLoss && slices.Equal(f.sites, []int{min(a, b), max(a, b)})
		if !cut && !f.takes(from) && !f.takes(to) {
			members++
		}
	}
	return members
}

// remaining returns the most members that any leader could reach after the failure.
func (f failure) remaining() (members int) {
	for m := range f.size() {
		members = max(members, f.reach(m))
	}
	return members
}

func (f failure) keepsQuorum() bool { return f.remaining() >= f.quorum() }

// leaders returns the members to make the leader before the failure: a lost member, and one more in each site.
func (f failure) leaders() (leaders []int) {
	if f.kind == MemberLoss {
		leaders = append(leaders, f.member)
	}
	for site := range f.Sites {
		if others := slices.DeleteFunc(f.membersOf(site), func(m int) bool { return m == f.member }); len(others) > 0 {
			leaders = append(leaders, others[0])
		}
	}
	if f.kind == None || len(f.Sites) <= manySites {
		return leaders
	}
	involved := func(m int) bool { return m == f.member || slices.Contains(f.sites, f.siteOf(m)) }
	distances := f.distances()
	byDistance := func(a, b int) int { return cmp.Compare(distances[f.siteOf(a)], distances[f.siteOf(b)]) }
	others := slices.SortedStableFunc(slices.Values(slices.DeleteFunc(slices.Clone(leaders), involved)), byDistance)
	return slices.DeleteFunc(leaders, func(m int) bool { return slices.Contains(others[1:len(others)-1], m) })
}

// With more than manySites, the number of trials would grow with the cube of the sites. Of those that a failure does
// not involve, only the most central and the most remote one then get the leader.
const manySites = 5

// distances returns the sum of each site's round trips to the others, in microseconds.
func (l Layout) distances() []int64 {
	w, sums := l.world(), make([]int64, len(l.Sites))
	for _, pair := range l.pairs() {
		trip := w.RoundTrip(l.Sites[pair[0]].Name, l.Sites[pair[1]].Name).Microseconds()
		sums[pair[0]] += trip
		sums[pair[1]] += trip
	}
	return sums
}
