// Package monitor scrapes the members' metrics and evaluates the alerts of etcd's monitoring mixin.
//
// Each alert is a Go function. static/public/etcd-lab.rules.yml has the same rules in PromQL, and a test checks
// with promtool that the two agree.
package monitor

import (
	"slices"
	"sync"
	"time"

	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
)

// Interval is the time between scrapes. Rules are evaluated after each one.
const Interval = 2 * time.Second

// Scrape is the result of scraping one member.
type Scrape struct {
	Member  string
	ID      string // the member ID by which its peers label it
	Samples map[member.Series]member.Sample
	Error   string // empty if the scrape succeeded
}

// Monitor stores recent samples and the state of alerts. It is safe for concurrent use.
type Monitor struct {
	emit func(event.Event)

	mu      sync.Mutex
	now     time.Duration
	targets []*target
	alerts  []Alert
}

// New returns a Monitor that reports scrape and alert events to emit, which must not call the Monitor.
func New(emit func(event.Event)) *Monitor { return &Monitor{emit: emit} }

// Record stores one round of scrapes and evaluates the rules. It must be called once per Interval.
// A member that is not in scrapes is no longer monitored.
func (m *Monitor) Record(scrapes []Scrape) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.now += Interval
	targets := make([]*target, len(scrapes))
	for i, s := range scrapes {
		t := &target{name: s.Member, index: map[member.Series]*series{}}
		if known := slices.IndexFunc(m.targets, func(t *target) bool { return t.name == s.Member }); known >= 0 {
			t = m.targets[known]
		}
		t.store(m.now, s)
		reading := t.read(s.Error)
		t.readings = append(t.readings[max(0, len(t.readings)+1-retainedReadings):], reading)
		m.emit(event.ScrapeEvent{Member: t.name, OK: t.up, Error: s.Error, Values: reading.encode()}.Flat())
		targets[i] = t
	}
	m.targets = targets
	m.evaluate()
}

// nameOf returns the name of the member with an ID, or the ID if no target has it.
func (m *Monitor) nameOf(id string) string {
	for _, t := range m.targets {
		if id != "" && t.id == id {
			return t.name
		}
	}
	return id
}
