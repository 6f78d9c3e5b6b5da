package systemd

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// stampDir holds the time of the last trigger of each timer with Persistent=true.
const stampDir = "/var/lib/systemd/timers"

// triggers returns the name of the unit that a timer starts.
func (u *unit) triggers() string {
	return named(cmp.Or(u.get("Unit"), strings.TrimSuffix(u.name, ".timer")))
}

// runTimer starts the timer's service whenever it is due, until the timer is stopped.
// A timer elapses at the start of its AccuracySec= window.
func (m *Manager) runTimer(u *unit, j *job) {
	service := m.unit(u.triggers())
	if u.result = ""; service == nil || service.invalid {
		m.report(u, priorityError, "%s: Refusing to start, unit %s to trigger not loaded.", u.name, u.triggers())
		m.settle(j, "unloaded")
		return
	}
	u.activatedAt = time.Now()
	if stamp, err := m.machine.Files().Stat(u.stampFile()); err == nil && u.flag("Persistent") {
		u.lastTrigger = stamp.Time
	} else {
		u.lastTrigger = time.Time{}
		m.touchStamp(u)
	}
	m.report(u, priorityInfo, "Started %s.", u.label())
	m.setState(u, "active", "waiting")
	m.settle(j, "")
	for fired := (time.Time{}); m.awaitElapse(u, j, service, fired); {
		fired, u.lastTrigger = time.Now(), m.now()
		m.touchStamp(u)
		if err := m.startNamed(u.triggers(), j.by); err != nil {
			m.report(u, priorityError, "%s: Failed to queue unit startup job: %v", u.name, err)
			u.result = "resources"
			return
		}
		service, u.sub = m.unit(u.triggers()), "running"
		m.wait(minRestartDelay, func() bool { return j.stopping })
		m.wait(forever, func() bool { return j.stopping || service.job == nil })
	}
}

// awaitElapse waits until a timer is due, and reports false if it is stopped first.
func (m *Manager) awaitElapse(u *unit, j *job, service *unit, fired time.Time) bool {
	defer func() { u.nextElapse = time.Time{} }()
	delay := rand.N(u.span("RandomizedDelaySec", 0) + 1)
	// inputs is everything that the next elapse depends on and that can change while the timer waits.
	inputs := func() [5]any {
		return [5]any{j.stopping, u.config, service.activatedAt, service.deactivatedAt, time.Until(m.now())}
	}
	for !j.stopping {
		before, remaining := inputs(), min(m.untilElapse(u, service, fired), forever)+delay
		if u.sub, u.nextElapse = "waiting", m.now().Add(remaining); remaining >= forever {
			u.sub, u.nextElapse = "elapsed", time.Time{}
		}
		if !m.wait(remaining, func() bool { return inputs() != before }) {
			return true
		}
	}
	return false
}

// untilElapse returns the time until the earliest trigger of a timer, or forever.
func (m *Manager) untilElapse(u, service *unit, fired time.Time) time.Duration {
	earliest, now := forever, m.now()
	after := slices.MinFunc([]time.Time{cmp.Or(u.lastTrigger, u.since), now}, time.Time.Compare)
	for _, expression := range u.values["OnCalendar"] {
		if next := parseCalendar(expression).next(after); !next.IsZero() {
			earliest = min(earliest, next.Sub(now))
		}
	}
	orFired := func(t time.Time) time.Time { return slices.MaxFunc([]time.Time{t, fired}, time.Time.Compare) }
	for key, base := range map[string]time.Time{
		"OnActiveSec": u.activatedAt, "OnBootSec": m.bootedAt, "OnStartupSec": m.bootedAt,
		"OnUnitActiveSec": orFired(service.activatedAt), "OnUnitInactiveSec": orFired(service.deactivatedAt),
	} {
		for _, text := range u.values[key] {
			if span, _ := parseSpan(text); !base.IsZero() && base.Add(span).After(fired) {
				earliest = min(earliest, time.Until(base.Add(span)))
			}
		}
	}
	return earliest
}

func (u *unit) stampFile() string { return stampDir + "/stamp-" + u.name }

func (m *Manager) touchStamp(u *unit) {
	if disk := m.machine.Files(); u.flag("Persistent") {
		if err := cmp.Or(disk.MkdirAll(stampDir, 0o755), disk.Touch(u.stampFile())); err != nil {
			m.report(u, priorityWarning, "%s: %v", u.name, err)
		}
	}
}
