// Package sites keeps the failure domains of a simulation: which machines stand together, how far apart the sites are,
// and which of them have lost power or a link. It applies distances and cuts to the network.
package sites

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/network"
	"quorumlab/lab/recording"
)

// Environment is what a Map needs from the simulation. The Map holds no lock while it calls these functions.
type Environment struct {
	Emit func(event.Event)
	// Present names the machines that are on the network. It omits the workstation and unused spare machines.
	Present func() []string
	Link    func(from, to string) network.LinkState
	SetLink func(from, to string, change func(*network.LinkState))
}

// Map is the sites of one simulation. It is safe for concurrent use, and a nil Map has no sites.
type Map struct {
	env Environment

	mu    sync.Mutex
	world recording.World // with the present Sites and RoundTrips
	off   map[string]bool
	cut   map[pair]bool
	told  map[pair]string // the latest event of each route, and of each site under its name alone

	isolated map[string]bool // the sites that SetCut has cut off as a whole, until one of their links works again
}

// pair is two sites in alphabetical order. The empty name stands for the machines that are in no site.
type pair [2]string

func between(a, b string) pair { return pair{min(a, b), max(a, b)} }

// New returns the sites that a world declares. Call Connect once its machines exist.
func New(world recording.World, env Environment) *Map {
	return &Map{
		env: env, world: world,
		off: map[string]bool{}, cut: map[pair]bool{}, told: map[pair]string{}, isolated: map[string]bool{},
	}
}

// layout returns a copy of the declarations. Its slices are replaced, never modified.
func (m *Map) layout() *recording.World {
	if m == nil {
		return &recording.World{}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return new(m.world)
}

// Names returns the sites in the order of their declaration.
func (m *Map) Names() (names []string) {
	for _, site := range m.layout().Sites {
		names = append(names, site.Name)
	}
	return names
}

// Machines returns the machines of a site, including unused spare ones. The caller must not modify the slice.
func (m *Map) Machines(name string) []string {
	for _, site := range m.layout().Sites {
		if site.Name == name {
			return site.Machines
		}
	}
	return nil
}

// Of returns the site of a machine, or "".
func (m *Map) Of(machine string) string {
	for _, site := range m.layout().Sites {
		if slices.Contains(site.Machines, machine) {
			return site.Name
		}
	}
	return ""
}

// RoundTrip returns the round-trip time between two sites, or within one.
func (m *Map) RoundTrip(a, b string) time.Duration { return m.layout().RoundTrip(a, b) }

// Latency returns the one-way latency that distance causes between two machines, if both are in a site.
func (m *Map) Latency(from, to string) (latency time.Duration, known bool) {
	a, b := m.Of(from), m.Of(to)
	if a == "" || b == "" || from == to {
		return 0, false
	}
	return m.RoundTrip(a, b) / 2, true
}

// Off reports whether a site has no power.
func (m *Map) Off(site string) bool {
	if m == nil {
		return false
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.off[site]
}

// Cut reports whether every link between two sites is cut in both directions, whichever commands did it.
func (m *Map) Cut(a, b string) bool {
	if m == nil {
		return false
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.cut[between(a, b)]
}

// RequirePower returns an error if a machine's site has no power.
func (m *Map) RequirePower(machine string) error {
	if site := m.Of(machine); m.Off(site) {
		return fmt.Errorf("%s is in site %s, which has no power; restore it with: lab site %[2]s on", machine, site)
	}
	return nil
}

// SetOff records the power of a site. The caller switches its machines.
func (m *Map) SetOff(site string, off bool) {
	m.mu.Lock()
	m.off[site] = off
	m.mu.Unlock()
	m.announce()
}

// Place moves machines to a site, which it creates if needed. A site that becomes empty is removed.
func (m *Map) Place(site string, machines []string) error {
	world := m.layout()
	if err := recording.CheckSiteName(site); err != nil {
		return err
	}
	for _, name := range machines {
		if all := world.Placeable(); !slices.Contains(all, name) {
			return fmt.Errorf("there is no machine %.40q; the machines are %s", name, strings.Join(all, ", "))
		} else if err := m.RequirePower(name); err != nil {
			return err
		}
	}
	if m.Off(site) {
		return fmt.Errorf("site %s has no power; restore it with: lab site %[1]s on", site)
	}
	list, moved := slices.Clone(world.Sites), func(name string) bool { return slices.Contains(machines, name) }
	if m.Machines(site) == nil {
		list = append(list, recording.Site{Name: site})
	}
	var emptied []string
	for i, s := range list {
		list[i].Machines = slices.DeleteFunc(slices.Clone(s.Machines), moved)
		if s.Name == site {
			list[i].Machines = append(list[i].Machines, machines...)
		} else if len(list[i].Machines) == 0 {
			emptied = append(emptied, s.Name)
		}
	}
	list = slices.DeleteFunc(list, func(s recording.Site) bool { return len(s.Machines) == 0 })
	if len(list) > recording.MaxSites {
		return fmt.Errorf("a cluster has at most %d sites", recording.MaxSites)
	}
	m.eachLink(func(from, to string) { // a machine leaves the cuts of its old site behind
		if (moved(from) || moved(to)) && m.Cut(m.Of(from), m.Of(to)) {
			m.env.SetLink(from, to, func(l *network.LinkState) { l.Cut = false })
		}
	})
	m.mu.Lock()
	m.world.Sites = list
	m.mu.Unlock()
	for _, name := range emptied {
		m.forget(name)
	}
	m.Connect(machines...)
	return nil
}

// forget removes what is known about a site that no longer exists.
func (m *Map) forget(site string) {
	m.mu.Lock()
	delete(m.isolated, site)
	for key := range m.told {
		if key[0] == site || key[1] == site {
			delete(m.told, key)
			delete(m.cut, key)
		}
	}
	m.world.RoundTrips = slices.DeleteFunc(slices.Clone(m.world.RoundTrips), func(r recording.RoundTrip) bool {
		return slices.Contains(r.Between, site)
	})
	m.mu.Unlock()
	m.env.Emit(event.SiteEvent{Site: site}.Flat())
}

// SetRoundTrip sets the round trip between two sites. Empty names select every pair that has none of its own.
func (m *Map) SetRoundTrip(a, b string, d time.Duration) {
	trip := recording.RoundTrip{Micros: d.Microseconds()}
	if a != "" {
		trip.Between = []string{a, b}
	}
	m.mu.Lock()
	others := slices.DeleteFunc(slices.Clone(m.world.RoundTrips), func(r recording.RoundTrip) bool { return r.Covers(a, b) })
	m.world.RoundTrips = append(others, trip)
	m.mu.Unlock()
	m.announce()
	m.eachLink(func(from, to string) {
		if a == "" || trip.Covers(m.Of(from), m.Of(to)) {
			m.wire(from, to)
		}
	})
}
