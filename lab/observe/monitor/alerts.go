package monitor

import (
	"slices"
	"time"

	"quorumlab/lab/event"
)

// Labels distinguish the alerts of one rule. All are empty for an alert about the whole cluster.
type Labels struct {
	Member string
	To     string // a peer's member ID
	Method string
}

// Alert is a rule whose condition currently holds for one set of labels.
type Alert struct {
	*Rule
	Labels
	Description string
	Active      time.Duration // how long the condition has held

	peer string // the name for To, fixed when the alert begins so that all of its events match
}

// State returns "pending" or "firing".
func (a Alert) State() string {
	if a.Active < a.For {
		return "pending"
	}
	return "firing"
}

func (a Alert) same(b Alert) bool { return a.Rule == b.Rule && a.Labels == b.Labels }

// Alerts returns the pending and firing alerts, in the order of Rules.
func (m *Monitor) Alerts() []Alert {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.alerts)
}

func (m *Monitor) evaluate() {
	var active []Alert
	for _, rule := range Rules {
		rule.check(m, func(labels Labels, description string) {
			a, before := Alert{Rule: rule, Labels: labels, Description: description, peer: m.nameOf(labels.To)}, ""
			if i := slices.IndexFunc(m.alerts, a.same); i >= 0 {
				a.Active, a.peer, before = m.alerts[i].Active+Interval, m.alerts[i].peer, m.alerts[i].State()
			}
			if a.State() != before {
				m.announce(a, a.State())
			}
			active = append(active, a)
		})
	}
	for _, a := range m.alerts {
		if !slices.ContainsFunc(active, a.same) {
			m.announce(a, "resolved")
		}
	}
	m.alerts = active
}

func (m *Monitor) announce(a Alert, state string) {
	m.emit(event.AlertEvent{
		Name: a.Name, State: state, Severity: a.Severity, Description: a.Description,
		Member: a.Member, Peer: a.peer, Method: a.Method,
	}.Flat())
}
