package sites

import (
	"fmt"
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/network"
)

// eachLink visits both directions of every link between machines.
func (m *Map) eachLink(visit func(from, to string)) {
	present := m.env.Present()
	for _, from := range present {
		for _, to := range present {
			if from != to {
				visit(from, to)
			}
		}
	}
}

// wire gives a link the latency of its distance, and cuts it if its sites are cut from each other.
func (m *Map) wire(from, to string) {
	latency, known := m.Latency(from, to)
	cut := m.Cut(m.Of(from), m.Of(to))
	m.env.SetLink(from, to, func(l *network.LinkState) {
		if l.Cut = l.Cut || cut; known {
			l.Latency, l.Jitter = latency, 0
		}
	})
}

// Connect applies the sites to the links of machines that have appeared or moved.
func (m *Map) Connect(machines ...string) {
	if len(m.Names()) == 0 {
		return
	}
	m.announce()
	m.eachLink(func(from, to string) {
		if slices.Contains(machines, from) || slices.Contains(machines, to) {
			m.wire(from, to)
		}
	})
}

// SetCut cuts or heals the links between two sites. Without b, it applies to all links that leave a, and without both
// to all links that leave any site. Healing a alone does not reconnect another site that was cut off by its own name.
func (m *Map) SetCut(a, b string, cut bool) {
	names := m.Names()
	if len(names) == 0 {
		return
	}
	selected := map[pair]bool{}
	m.mu.Lock()
	for _, x := range names {
		for _, y := range append(names, "") {
			if x != y && (a == "" || x == a && (y == b || b == "" && !m.isolated[y])) {
				selected[between(x, y)], m.cut[between(x, y)] = true, cut
			}
		}
	}
	if b == "" && a != "" {
		m.isolated[a] = cut
	}
	m.mu.Unlock()
	m.announce()
	m.eachLink(func(from, to string) {
		if selected[between(m.Of(from), m.Of(to))] {
			m.env.SetLink(from, to, func(l *network.LinkState) { l.Cut = cut })
		}
	})
}

// Refresh derives the cuts between sites from their links. Call it after a change to single links.
func (m *Map) Refresh() {
	if len(m.Names()) == 0 {
		return
	}
	open := map[pair]bool{}
	m.eachLink(func(from, to string) {
		key := between(m.Of(from), m.Of(to))
		open[key] = open[key] || key[0] == key[1] || !m.env.Link(from, to).Cut
	})
	m.mu.Lock()
	for key, some := range open {
		m.cut[key] = !some
	}
	m.mu.Unlock()
	m.announce()
}

// announce emits an event for each site and route that has changed since its last one.
func (m *Map) announce() {
	names := m.Names()
	for _, site := range names {
		e := event.SiteEvent{Site: site, Machines: m.Machines(site), State: "on"}
		if m.Off(site) {
			e.State = "off"
		}
		m.emitChanged(between(site, ""), e.Flat())
	}
	for i, a := range names {
		for _, b := range names[i:] {
			e := event.RouteEvent{From: a, To: b, RoundTripMicros: m.RoundTrip(a, b).Microseconds(), State: "up"}
			if m.Cut(a, b) {
				e.State = "cut"
			} else if a != b {
				m.mu.Lock()
				m.isolated[a], m.isolated[b] = false, false
				m.mu.Unlock()
			}
			m.emitChanged(between(a, b), e.Flat())
		}
	}
}

func (m *Map) emitChanged(key pair, e event.Event) {
	text := fmt.Sprint(e.Members, e.State, e.LatencyMicros)
	m.mu.Lock()
	changed := m.told[key] != text
	m.told[key] = text
	m.mu.Unlock()
	if changed {
		m.env.Emit(e)
	}
}
