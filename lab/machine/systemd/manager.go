// Package systemd simulates a machine's service manager: services, timers, the journal, systemctl and journalctl.
package systemd

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/machine/shell"
)

// The directories of unit files.
const (
	own = "/etc/systemd/system"
	// RuntimeUnits is the directory of unit files that last until the next boot.
	RuntimeUnits = "/run/systemd/system"
	vendor       = "/usr/lib/systemd/system"
)

// unitPath lists the directories of unit files in order of precedence.
var unitPath = []string{own, RuntimeUnits, vendor}

// maxUnits bounds the loaded units, because a template can have any number of instances.
const maxUnits = 256

// AbruptShutdown is the notice of commands that power a machine off.
const AbruptShutdown = "services are killed without SIGTERM or ExecStop=: the lab does not simulate an orderly shutdown"

// Machine is what systemd knows of the machine it runs on.
type Machine interface {
	Name() string
	Files() *files.FS
	// Run starts a program. It returns at once.
	Run(shell.ProgramStart) shell.Program
	// PID gives the number of the next process.
	PID() int
	// Knows tells whether there is a program at a path.
	Knows(path string) bool
	// Power switches the machine off, and on again if it is a reboot. It returns at once.
	Power(reboot bool)
}

// Manager is the systemd of one machine. It is safe for concurrent use.
//
// Each started unit has a goroutine, which holds mu except while it waits. Unless noted otherwise, the unexported
// methods require mu.
type Manager struct {
	machine Machine
	now     func() time.Time // the machine's wall clock
	journal journal

	mu       sync.Mutex
	wake     sync.Cond // broadcast after every change of state
	units    map[string]*unit
	lastJob  *job
	bootedAt time.Time // zero while the machine is off
}

// unit is a loaded service or timer.
type unit struct {
	*config
	name    string
	sources []source // as they were when loaded
	masked  bool

	job    *job      // nil unless it is started
	state  string    // inactive, activating, active, deactivating or failed
	sub    string    // such as dead, running, waiting or auto-restart
	result string    // why it failed: exit-code, signal, timeout, resources or start-limit-hit
	since  time.Time // wall clock

	main     *process // the latest ExecStart= process
	problem  string   // why the latest process could not be executed, if so
	restarts int
	starts   []time.Time // within the start limit interval

	activatedAt, deactivatedAt time.Time // monotonic clock
	nextElapse, lastTrigger    time.Time // of a timer; wall clock
}

// New returns the manager of a machine that is powered off. It uses the machine's Now method, if there is one.
func New(machine Machine) *Manager {
	m := &Manager{machine: machine, now: time.Now, units: map[string]*unit{}}
	if clock, ok := machine.(interface{ Now() time.Time }); ok {
		m.now = clock.Now
	}
	m.wake.L = &m.mu
	return m
}

// StartProblem returns why a unit's latest command could not be executed, or "" if it was or the unit is stopped.
// A nil Manager has no units.
func (m *Manager) StartProblem(name string) string {
	if m == nil {
		return ""
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if u := m.peek(name); u != nil && u.invalid && !u.masked && len(u.warnings) > 0 {
		return u.warnings[len(u.warnings)-1]
	}
	if u := m.units[name]; u != nil && u.state != "inactive" {
		return u.problem
	}
	return ""
}

// Boot starts the enabled units.
func (m *Manager) Boot() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.bootedAt = time.Now()
	for _, name := range m.bootUnits() {
		if err := m.startNamed(name, shell.Author{}); err != nil {
			m.log("systemd", 1, "", err.Error())
		}
	}
}

// PowerOff kills all services and unloads all units. The journal is persistent.
func (m *Manager) PowerOff() {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, u := range m.loaded() {
		if u.job != nil {
			u.job.stopping = true
		}
		if u.main.running() {
			u.main.Kill()
		}
	}
	clear(m.units)
	m.bootedAt = time.Time{}
	m.journal.nextBoot()
	m.wake.Broadcast()
}

// ClockChanged makes the timers recalculate when they elapse.
func (m *Manager) ClockChanged() { m.broadcast() }

// broadcast wakes everything that waits. The caller must not hold mu.
func (m *Manager) broadcast() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.wake.Broadcast()
}

// Active reports whether a unit is active.
// A nil Manager has no units.
func (m *Manager) Active(name string) bool {
	if m == nil {
		return false
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	u := m.units[named(name)]
	return u != nil && u.state == "active"
}

// Failed reports whether a unit is in the failed state.
func (m *Manager) Failed(name string) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	u := m.units[named(name)]
	return u != nil && u.state == "failed"
}

// StartUnit starts a unit without waiting for it.
func (m *Manager) StartUnit(name string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.startNamed(name, shell.Author{})
}

// wait releases mu until a condition holds, and reports false if the timeout expires first.
func (m *Manager) wait(timeout time.Duration, condition func() bool) bool {
	deadline := time.Now().Add(timeout)
	if timeout < forever {
		defer time.AfterFunc(timeout, m.broadcast).Stop()
	}
	for !condition() {
		if !time.Now().Before(deadline) {
			return false
		}
		m.wake.Wait()
	}
	return true
}

// read returns a unit's file, or that of its template, followed by its drop-ins. It does not require mu.
func (m *Manager) read(name string) (sources []source) {
	disk, names := m.machine.Files(), []string{name}
	if prefix, _, ok := strings.Cut(name, "@"); ok {
		names = append(names, prefix+"@"+path.Ext(name))
	}
	include := func(file string) {
		if text, err := disk.ReadFile(file); err == nil {
			sources = append(sources, source{file, string(text)})
		}
	}
	dropIns := map[string]string{} // by file name
	for _, name := range names {
		for _, dir := range unitPath {
			if sources == nil {
				include(path.Join(dir, name))
			}
			for _, file := range disk.Glob(path.Join(dir, name+".d", "*.conf")) {
				dropIns[path.Base(file)] = cmp.Or(dropIns[path.Base(file)], file)
			}
		}
	}
	if sources != nil {
		for _, base := range slices.Sorted(maps.Keys(dropIns)) {
			include(dropIns[base])
		}
	}
	return sources
}

// load reads the settings of a unit, and reports whether it has a file.
func (m *Manager) load(u *unit) bool {
	sources := m.read(u.name)
	if sources == nil {
		return false
	}
	u.sources, u.config, u.masked = sources, parseConfig(u.name, m.machine.Name(), sources), sources[0].text == ""
	return true
}

// peek returns a unit without keeping it loaded, so that looking at it has no effect. It returns nil if there is none.
func (m *Manager) peek(name string) *unit {
	if u := m.units[named(name)]; u != nil {
		return u
	}
	if u := (&unit{name: named(name), state: "inactive", sub: "dead"}); m.load(u) {
		return u
	}
	return nil
}

// unit is like peek, but a valid unit then keeps its settings until the next daemon-reload.
func (m *Manager) unit(name string) *unit {
	u := m.peek(name)
	if u == nil || m.units[u.name] != nil || u.masked {
		return u
	}
	if len(m.units) >= maxUnits {
		return nil
	}
	m.logWarnings(u)
	if !u.invalid {
		m.units[u.name] = u
	}
	return u
}

func (m *Manager) logWarnings(u *unit) {
	for _, warning := range u.warnings {
		m.journal.add(entry{when: m.now(), ident: "systemd", pid: 1, unit: u.name, priority: priorityWarning,
			text: u.sources[0].path + ": " + warning})
	}
}

// loaded returns the loaded units, ordered by name.
func (m *Manager) loaded() []*unit {
	return slices.SortedFunc(maps.Values(m.units), func(a, b *unit) int { return cmp.Compare(a.name, b.name) })
}

// changed reports whether a unit's files differ from those that were loaded.
func (m *Manager) changed(u *unit) bool { return !slices.Equal(m.read(u.name), u.sources) }

// reload is daemon-reload. Running processes are not affected.
func (m *Manager) reload() {
	for _, u := range m.loaded() {
		switch {
		case !m.changed(u):
		case m.load(u):
			m.logWarnings(u)
		case u.job == nil:
			delete(m.units, u.name)
		}
	}
	m.wake.Broadcast()
}

// current reports whether the machine has had power since the unit was loaded.
func (m *Manager) current(u *unit) bool { return m.units[u.name] == u }

func (m *Manager) setState(u *unit, state, sub string) {
	u.state, u.sub, u.since = state, sub, m.now()
	m.wake.Broadcast()
}

// report writes a message about a unit to the journal.
func (m *Manager) report(u *unit, priority int, format string, args ...any) {
	if m.current(u) {
		text := fmt.Sprintf(format, args...)
		m.journal.add(entry{when: m.now(), ident: "systemd", pid: 1, unit: u.name, priority: priority, text: text})
	}
}

// label returns the name and description of a unit.
func (u *unit) label() string { return strings.TrimSuffix(u.name+" - "+u.get("Description"), " - ") }

// NeedsReload reports whether a loaded unit's files have changed since systemd read them.
// A nil Manager has no units.
func (m *Manager) NeedsReload(name string) bool {
	if m == nil {
		return false
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	u := m.units[named(name)]
	return u != nil && m.changed(u)
}
