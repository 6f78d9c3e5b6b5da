package condition

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
)

// geography is what the site and route events say.
type geography struct {
	sites  []site              // in the order of their declaration
	routes map[[2]string]route // in both directions
}

type site struct {
	name     string
	machines []string
	off      bool
}

type route struct {
	roundTripMicros int64
	cut             bool
}

// shadowable are the names that a condition may also use for its own variables, because conditions that were released
// before these names existed may do so.
var shadowable = []string{"site", "sites", "sites_changed", "round_trip", "survives", "write_ms", "slowest_write_ms"}

func (g *geography) index(name string) int {
	return slices.IndexFunc(g.sites, func(s site) bool { return s.name == name })
}

func (m *Model) observeSite(e *event.Event) {
	g, now := &m.geography, site{e.What, slices.Sorted(slices.Values(e.Members)), e.State == "off"}
	switch i := g.index(e.What); {
	case len(e.Members) == 0:
		g.sites = slices.DeleteFunc(g.sites, func(s site) bool { return s.name == e.What })
		maps.DeleteFunc(g.routes, func(ends [2]string, _ route) bool { return slices.Contains(ends[:], e.What) })
	case i < 0:
		g.sites = append(g.sites, now)
	default:
		g.sites[i] = now
	}
}

func (m *Model) observeRoute(e *event.Event) {
	if m.routes == nil {
		m.routes = map[[2]string]route{}
	}
	r := route{e.LatencyMicros, e.State == "cut"}
	m.routes[[2]string{e.From, e.To}], m.routes[[2]string{e.To, e.From}] = r, r
}

func (g *geography) siteNames() (all []string) {
	for _, s := range g.sites {
		all = append(all, s.name)
	}
	return all
}

// siteOf returns the site of a machine, or "".
func (g *geography) siteOf(machine string) string {
	for _, s := range g.sites {
		if slices.Contains(s.machines, machine) {
			return s.name
		}
	}
	return ""
}

// layout is equal for two geographies if their machines and round trips are, whatever is off or cut.
func (g *geography) layout() (text string) {
	names := slices.Sorted(slices.Values(g.siteNames()))
	for _, a := range names {
		text += fmt.Sprint(a, g.sites[g.index(a)].machines)
		for _, b := range names {
			text += fmt.Sprintln(g.routes[[2]string{a, b}].roundTripMicros)
		}
	}
	return text
}

// roundTrip is in milliseconds. It is infinite for an unknown site, so that a mistyped name meets no limit.
func (g *geography) roundTrip(a, b string) float64 {
	if r, known := g.routes[[2]string{a, b}]; known {
		return float64(r.roundTripMicros) / 1e3
	}
	return math.Inf(1)
}

func (m *Model) votersOutside(site string) []*member {
	return m.which(func(mb *member) bool { return mb.voter && m.siteOf(mb.name) != site })
}

// writeMillis is the network time of a write from a site: a round trip to the leader, and one from the leader to the
// farthest of the nearest voters that complete its quorum.
func (m *Model) writeMillis(from string, leader *member, voters []*member) float64 {
	if len(voters) < m.quorum() || !slices.Contains(voters, leader) {
		return math.Inf(1)
	}
	at, trips := m.siteOf(leader.name), []float64{0}
	for _, mb := range voters {
		if mb != leader {
			trips = append(trips, m.roundTrip(at, m.siteOf(mb.name)))
		}
	}
	slices.Sort(trips)
	return m.roundTrip(from, at) + trips[m.quorum()-1]
}

// slowestWrite finds the worst pair of a client's site and a leader after a site is lost. The leader is nil if no
// quorum remains.
func (m *Model) slowestWrite(lost string) (millis float64, from string, leader *member) {
	if !m.survives(lost) {
		return math.Inf(1), "", nil
	}
	voters := m.votersOutside(lost)
	for _, elected := range voters {
		for _, client := range voters {
			if took := m.writeMillis(m.siteOf(client.name), elected, voters); took >= millis {
				millis, from, leader = took, m.siteOf(client.name), elected
			}
		}
	}
	return millis, from, leader
}

func (m *Model) survives(lost string) bool {
	return m.index(lost) >= 0 && len(m.votersOutside(lost)) >= m.quorum()
}

// siteRecord is site(name). One that does not exist has no power, so that a condition need not ask first.
func siteRecord(m *Model, a arguments) starlark.Value {
	name := a.text(0)
	i, r := m.index(name), record{kind: "site", subject: "site " + name}
	cut := slices.DeleteFunc(m.siteNames(), func(other string) bool { return !m.routes[[2]string{name, other}].cut })
	r.fields = starlark.StringDict{
		"on": starlark.Bool(i >= 0 && !m.sites[i].off), "cut_from": stringList(cut),
		"voters": m.memberList(m.which(func(mb *member) bool { return i >= 0 && mb.voter && m.siteOf(mb.name) == name })),
	}
	if i < 0 {
		r.summary = "does not exist"
	}
	return r
}

func describeSurvival(f *facts, m *Model, a arguments, _ starlark.Value) {
	if m.index(a.text(0)) < 0 {
		f.add("site "+a.text(0), "does not exist")
		return
	}
	f.addf("losing site %s leaves %d of %s, and the quorum is %d", a.text(0), len(m.votersOutside(a.text(0))),
		readable.Count(len(m.voters()), "voting member"), m.quorum())
}

func describeSlowestWrite(f *facts, m *Model, a arguments, v starlark.Value) {
	if millis, from, leader := m.slowestWrite(a.text(0)); leader == nil {
		describeSurvival(f, m, a, v)
	} else {
		f.addf("without site %s, %s", a.text(0), m.writeWords(from, leader, millis))
	}
}

func (m *Model) writeWords(from string, leader *member, millis float64) string {
	if math.IsInf(millis, 1) {
		return "there is no known path from " + from + " to a quorum with " + leader.name + " as the leader"
	}
	return fmt.Sprintf("a write from %s spends %s ms on the network with %s in %s as the leader", from,
		words1(starlark.Float(millis)), leader.name, m.siteOf(leader.name))
}
