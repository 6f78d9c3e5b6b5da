package runner

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"quorumlab/lab/recording"
)

// siteMap applies sites to the network, as lab/network/sites does. It is safe for concurrent use.
type siteMap struct {
	network *network

	mu    sync.Mutex
	world recording.World // with the present Sites and RoundTrips, whose slices are replaced and never modified
	off   map[string]bool

	isolated sync.Map // the names of the sites that were cut off as a whole
}

// sitePair is two sites in alphabetical order. The empty name stands for the machines that are in no site.
type sitePair [2]string

func between(a, b string) sitePair { return sitePair{min(a, b), max(a, b)} }

func newSiteMap(network *network, world recording.World) *siteMap {
	s := &siteMap{network: network, world: world, off: map[string]bool{}}
	s.applyDistances(func(_, _ string) bool { return true })
	return s
}

func (s *siteMap) now() *recording.World {
	s.mu.Lock()
	defer s.mu.Unlock()
	return new(s.world)
}

func (s *siteMap) update(change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change()
}

func (s *siteMap) names() (names []string) {
	for _, site := range s.now().Sites {
		names = append(names, site.Name)
	}
	return names
}

// machines returns nil if there is no such site.
func (s *siteMap) machines(name string) []string {
	for _, site := range s.now().Sites {
		if site.Name == name {
			return site.Machines
		}
	}
	return nil
}

// of returns the site of a machine, or "".
func (s *siteMap) of(machine string) string {
	for _, site := range s.now().Sites {
		if slices.Contains(site.Machines, machine) {
			return site.Name
		}
	}
	return ""
}

func (s *siteMap) isOff(site string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.off[site]
}

func (s *siteMap) setOff(site string, off bool) { s.update(func() { s.off[site] = off }) }

func (s *siteMap) requirePower(machine string) error {
	if site := s.of(machine); s.isOff(site) {
		return fmt.Errorf("%s is in site %s, which has no power; restore it with: lab site %[2]s on", machine, site)
	}
	return nil
}

// applyDistances sets the latency of the selected links, if both ends are in a site.
func (s *siteMap) applyDistances(selected func(from, to string) bool) {
	s.network.eachLink(func(from, to string, l *link) {
		if a, b := s.of(from), s.of(to); a != "" && b != "" && selected(from, to) {
			l.latency, l.jitter = s.now().RoundTrip(a, b)/2, 0
		}
	})
}

// setRoundTrip sets the round trip between two sites. Empty names select every pair that has none of its own.
func (s *siteMap) setRoundTrip(a, b string, d time.Duration) {
	trip := recording.RoundTrip{Micros: d.Microseconds()}
	if a != "" {
		trip.Between = []string{a, b}
	}
	s.update(func() {
		others := slices.DeleteFunc(slices.Clone(s.world.RoundTrips), func(r recording.RoundTrip) bool { return r.Covers(a, b) })
		s.world.RoundTrips = append(others, trip)
	})
	s.applyDistances(func(from, to string) bool { return a == "" || trip.Covers(s.of(from), s.of(to)) })
}

// setCut cuts or heals the links between two sites or, without b, all links that leave a.
func (s *siteMap) setCut(a, b string, cut bool) {
	for pair, isCut := range s.cuts() {
		if !isCut && pair[0] != "" && pair[0] != pair[1] {
			s.isolated.Delete(pair[0])
			s.isolated.Delete(pair[1])
		}
	}
	selects := func(x, y string) bool {
		_, staysCut := s.isolated.Load(y)
		return x == a && y != a && (y == b || b == "" && !staysCut)
	}
	s.network.eachLink(func(from, to string, l *link) {
		if x, y := s.of(from), s.of(to); selects(x, y) || selects(y, x) {
			l.cut = cut
		}
	})
	if b == "" && cut {
		s.isolated.Store(a, true)
	} else if b == "" {
		s.isolated.Delete(a)
	}
}

// cuts returns the pairs of sites whose links are all cut. Spare machines count only if a pair has no other link.
func (s *siteMap) cuts() map[sitePair]bool {
	all, used := map[sitePair]bool{}, map[sitePair]bool{}
	s.network.eachLink(func(from, to string, l *link) {
		pair := between(s.of(from), s.of(to))
		note := func(cuts map[sitePair]bool) {
			cut, seen := cuts[pair]
			cuts[pair] = (cut || !seen) && l.cut && pair[0] != pair[1]
		}
		if note(all); l.queue != nil {
			note(used)
		}
	})
	for pair, cut := range used {
		all[pair] = cut
	}
	return all
}

// place moves machines to a site, which it creates if needed. A site that becomes empty is removed.
func (s *siteMap) place(site string, machines []string) {
	moved := func(name string) bool { return slices.Contains(machines, name) }
	cuts := s.cuts()
	setCuts := func(cut bool) {
		s.network.eachLink(func(from, to string, l *link) {
			if (moved(from) || moved(to)) && cuts[between(s.of(from), s.of(to))] {
				l.cut = cut
			}
		})
	}
	setCuts(false) // a machine leaves the cuts of its old site behind
	world := s.now()
	list, trips := slices.Clone(world.Sites), slices.Clone(world.RoundTrips)
	if s.machines(site) == nil {
		list = append(list, recording.Site{Name: site})
	}
	for i, other := range list {
		list[i].Machines = slices.DeleteFunc(slices.Clone(other.Machines), moved)
		if other.Name == site {
			list[i].Machines = append(list[i].Machines, machines...)
		} else if len(list[i].Machines) == 0 {
			trips = slices.DeleteFunc(trips, func(r recording.RoundTrip) bool { return slices.Contains(r.Between, other.Name) })
		}
	}
	list = slices.DeleteFunc(list, func(site recording.Site) bool { return len(site.Machines) == 0 })
	s.update(func() { s.world.Sites, s.world.RoundTrips = list, trips })
	setCuts(true)
	s.applyDistances(func(from, to string) bool { return moved(from) || moved(to) })
}

// faults returns the lines of `lab status` about sites.
func (s *siteMap) faults() (lines []string) {
	names, cuts := s.names(), s.cuts()
	for i, a := range names {
		if s.isOff(a) {
			lines = append(lines, "site "+a+": no power")
		}
		for _, b := range names[i+1:] {
			if cuts[between(a, b)] {
				lines = append(lines, "sites "+routeName(a, b)+": cut")
			}
		}
	}
	return lines
}

func routeName(a, b string) string {
	if a == b {
		return "within " + a
	}
	return a + " <-> " + b
}
