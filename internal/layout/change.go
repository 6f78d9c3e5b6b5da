package layout

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/lab/recording"
)

// change is a layout that keeps a quorum through every failure of a kind.
type change struct {
	from, to Layout
	kind     Kind
	survived bool // the result of its check
	healthy  Row  // the new layout without a failure
}

// stop is the simplest failures that stop writes for one reason. They are all of one kind.
type stop struct {
	failures []failure
	first    Row
}

// stops returns at most two, the simpler one first: one for a lost quorum, and one for a quorum that cannot keep a leader.
func stops(r *Report) (all []stop) {
	for i, f := range r.Layout.failures() {
		if r.Rows[i].Writable {
			continue
		}
		same := slices.IndexFunc(all, func(s stop) bool { return s.failures[0].keepsQuorum() == f.keepsQuorum() })
		if same < 0 {
			all = append(all, stop{[]failure{f}, r.Rows[i]})
		} else if all[same].first.Kind == f.kind {
			all[same].failures = append(all[same].failures, f)
		}
	}
	return all
}

// suggest returns the smallest change for the simplest failure that leaves no quorum. It returns nil if there is none, or
// if the cluster cannot write even without a failure.
func suggest(r *Report) *change {
	lost := slices.DeleteFunc(stops(r), func(s stop) bool { return s.failures[0].keepsQuorum() })
	if !r.Healthy.Writable || len(lost) == 0 {
		return nil
	}
	kind := lost[0].first.Kind
	if kind != Maintenance && len(r.Layout.Sites) > 1 { // then some site loss stops writes too, and its fix covers both
		kind = SiteLoss
	}
	return smallestChange(r.Layout, kind)
}

// smallestChange searches all layouts that result from moving and adding members. Five sites with one member each
// survive every kind, and so do larger clusters with enough sites, so there always is one.
func smallestChange(l Layout, kind Kind) *change {
	var best *change
	var search func(sizes []int, total int)
	search = func(sizes []int, total int) {
		if len(sizes) >= len(l.Sites) && total >= l.size() && survives(sizes, total, kind) {
			c := &change{from: l, to: l.resized(sizes), kind: kind}
			if best == nil || slices.Compare(c.cost(), best.cost()) < 0 {
				best = c
			}
		}
		for n := recording.MaxMembers - total; n > 0; n-- {
			search(append(slices.Clone(sizes), n), total+n)
		}
	}
	search(nil, 0)
	best.to = best.to.complete()
	return best
}

// survives reports whether sites of these sizes keep a quorum through the worst failure of a kind.
func survives(sizes []int, total int, kind Kind) bool {
	lost := 1
	if kind == SiteLoss {
		lost = slices.Max(sizes)
	} else if kind == Maintenance {
		lost = slices.Max(sizes) + 1
	}
	return total-lost > total/2
}

// resized returns a complete layout with other numbers of members. A new site is as far away as the farthest one, and
// never closer than the members of a single site are to each other.
func (l Layout) resized(sizes []int) Layout {
	to := l
	to.Sites = slices.Clone(l.Sites)
	if len(l.Sites) > 1 || l.longestTrip() > millis(recording.DefaultRoundTrip.Microseconds()) {
		to.RoundTrips = append(slices.Clone(l.RoundTrips), RoundTrip{Ms: l.longestTrip()})
	}
	for n := len(l.Sites) + 1; len(to.Sites) < len(sizes); n++ {
		if name := "site-" + strconv.Itoa(n); l.site(name) < 0 {
			to.Sites = append(to.Sites, Site{Name: name})
		}
	}
	for i, size := range sizes {
		to.Sites[i].Members = size
	}
	return to
}

func (c *change) newSites() []string { return c.to.names()[len(c.from.Sites):] }

// gain returns how many members a site gains, which is negative if it loses some.
func (c *change) gain(site int) int {
	if site >= len(c.from.Sites) {
		return c.to.Sites[site].Members
	}
	return c.to.Sites[site].Members - c.from.Sites[site].Members
}

// cost orders changes. Each new site and each moved or added member is one step. Ties go to fewer new sites, an odd
// number of members, fewer members, and members that are closer together, in that order.
func (c *change) cost() []float64 {
	steps, distance := len(c.newSites()), 0.0
	for site := range c.to.Sites {
		steps += max(0, c.gain(site))
	}
	for _, pair := range c.from.pairs() {
		distance += c.from.roundTrip(pair[0], pair[1]) * float64(c.to.Sites[pair[0]].Members*c.to.Sites[pair[1]].Members)
	}
	size := c.to.size()
	return []float64{float64(steps), float64(len(c.newSites())), float64(1 - size%2), float64(size), distance}
}

// check returns the failure that verifies the change in the simulation: the one of its kind that leaves the fewest members.
func (c *change) check() failure {
	failures := slices.DeleteFunc(c.to.failures(), func(f failure) bool { return f.kind != c.kind })
	return slices.MinFunc(failures, func(a, b failure) int { return a.remaining() - b.remaining() })
}

// steps returns the change as instructions, such as "move 1 member from east to a new site".
func (c *change) steps() string {
	var sources []string // one entry for each member that leaves a site
	for site, s := range c.from.Sites {
		sources = append(sources, slices.Repeat([]string{s.Name}, max(0, -c.gain(site)))...)
	}
	var steps []step
	for site, s := range c.to.Sites {
		for need := c.gain(site); need > 0; {
			next := step{members: need, to: []string{s.Name}, newSites: site >= len(c.from.Sites) && need == c.gain(site)}
			if len(sources) > 0 {
				next.from, next.members = sources[0], 1
				for next.members < min(need, len(sources)) && sources[next.members] == next.from {
					next.members++
				}
				sources = sources[next.members:]
			}
			need -= next.members
			if last := len(steps) - 1; last >= 0 && steps[last].newSites && next.newSites && steps[last].from == next.from {
				steps[last].members, steps[last].to = steps[last].members+next.members, append(steps[last].to, s.Name)
			} else {
				steps = append(steps, next)
			}
		}
	}
	var texts []string
	for _, s := range steps {
		texts = append(texts, s.String())
	}
	return readable.List(texts)
}

// step moves members, or adds them if from is empty. Only new sites share a step.
type step struct {
	members  int
	from     string
	to       []string
	newSites bool
}

func (s step) String() string {
	target := readable.List(s.to)
	if len(s.to) > 1 {
		target = fmt.Sprintf("%d new sites (%s)", len(s.to), target)
	} else if s.newSites {
		target = "a new site (" + target + ")"
	}
	if s.from == "" {
		return fmt.Sprintf("add %s in %s", readable.Count(s.members, "member"), target)
	}
	return fmt.Sprintf("move %s from %s to %s", readable.Count(s.members, "member"), s.from, target)
}

// shape returns the sizes of the sites, such as 2+2+1.
func (l Layout) shape() string {
	var sizes []string
	for _, s := range l.Sites {
		sizes = append(sizes, strconv.Itoa(s.Members))
	}
	return strings.Join(sizes, "+")
}
