package systemd

//lint:file-ignore ST1005 the errors are those of systemd

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/machine/shell"
)

// minRestartDelay keeps units that restart or trigger each other from looping without time passing.
const minRestartDelay = 100 * time.Millisecond

// job is the life of a unit from a start request until it is inactive or failed, including automatic restarts.
type job struct {
	by       shell.Author
	begun    bool   // its goroutine has run
	starting bool   // systemctl start is still waiting
	failure  string // why the start failed
	stopping bool
	done     bool
	waitsFor *job // because of After= or Before=
}

func (m *Manager) startNamed(name string, by shell.Author) error {
	u := m.unit(name)
	if u == nil {
		return fmt.Errorf("Unit %s not found.", named(name))
	}
	return m.start(u, by)
}

// start starts a unit and its dependencies. If it returns nil, u.job tracks the progress.
func (m *Manager) start(u *unit, by shell.Author) error {
	previous := u.job
	switch {
	case m.bootedAt.IsZero():
		return errors.New("The machine is powered off.")
	case u.masked:
		return fmt.Errorf("Unit %s is masked.", u.name)
	case u.invalid || !m.current(u):
		return fmt.Errorf("Unit %s has a bad unit file setting.\nSee system logs and 'systemctl status %[1]s' for details.",
			u.name)
	case previous != nil && !previous.stopping:
		previous.starting = previous.starting || u.sub == "auto-restart" // cuts RestartSec short
		m.wake.Broadcast()
		return nil
	}
	if record, ok := m.machine.(interface{ AuthorOf(string) shell.Author }); ok && by.Line == "" {
		by = record.AuthorOf(u.sources[0].path)
	}
	j := &job{starting: true, by: by}
	u.job = j
	for _, name := range u.list("Requires", "BindsTo", "Wants") {
		if path.Ext(name) == ".target" { // every target has been reached
			continue
		}
		if err := m.startNamed(name, by); err != nil && u.requires(name) {
			u.job = previous
			return err
		}
	}
	ahead := m.lastJob // jobs begin in the order of their requests
	m.lastJob = j
	go func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.wait(forever, func() bool { return ahead == nil || ahead.begun })
		j.begun = true
		m.wake.Broadcast()
		m.wait(forever, func() bool { return previous == nil || previous.done })
		m.activate(u, j)
		if j.done = true; u.job == j {
			u.job = nil
		}
		m.settle(j, "canceled")
	}()
	return nil
}

func (u *unit) requires(name string) bool {
	return slices.Contains(u.list("Requires", "BindsTo"), name)
}

// settle completes a pending start request. An empty failure means success.
func (m *Manager) settle(j *job, failure string) {
	if j.starting {
		j.starting, j.failure = false, failure
	}
	m.wake.Broadcast()
}

// activate runs a unit until it is inactive or failed.
func (m *Manager) activate(u *unit, j *job) {
	if !m.awaitPredecessors(u, j) {
		m.report(u, priorityWarning, "Dependency failed for %s.", u.label())
		m.settle(j, "dependency")
		return
	}
	for _, condition := range u.values["ConditionPathExists"] {
		file, negated := strings.CutPrefix(condition, "!")
		if _, err := m.machine.Files().Stat(file); (err == nil) == negated {
			m.report(u, priorityInfo, "%s was skipped because of an unmet condition check (ConditionPathExists=%s).",
				u.label(), condition)
			m.settle(j, "")
			return
		}
	}
	switch {
	case j.stopping:
		return
	case isTimer(u.name):
		m.runTimer(u, j)
	default:
		m.supervise(u, j)
	}
	u.deactivatedAt = time.Now()
	if j.stopping {
		m.report(u, priorityInfo, "Stopped %s.", u.label())
	}
	if u.result == "" {
		m.setState(u, "inactive", "dead")
		return
	}
	m.setState(u, "failed", "failed")
	for _, name := range u.list("OnFailure") {
		time.AfterFunc(minRestartDelay, func() {
			if err := m.StartUnit(name); err != nil {
				m.log("systemd", 1, u.name, u.name+": Failed to enqueue OnFailure= job, ignoring: "+err.Error())
			}
		})
	}
}

// awaitPredecessors waits for the starting units that are ordered before u. It reports false if a required one fails.
func (m *Manager) awaitPredecessors(u *unit, j *job) bool {
	for _, other := range m.loaded() {
		if !slices.Contains(u.list("After"), other.name) && !slices.Contains(other.list("Before"), u.name) {
			continue
		}
		blocker := other.job
		for blocker != nil && blocker != j {
			blocker = blocker.waitsFor
		}
		if first := other.job; first != nil && blocker == nil { // otherwise the ordering has a cycle
			j.waitsFor = first
			m.wait(forever, func() bool { return !first.starting || j.stopping })
			j.waitsFor = nil
		}
		if other.result != "" && u.requires(other.name) {
			return false
		}
	}
	return true
}

// stop asks a unit and the units that depend on it to stop, and returns those that were started.
func (m *Manager) stop(u *unit) (stopped []*unit) {
	if u.job == nil || u.job.stopping {
		return nil
	}
	u.job.stopping = true
	m.wake.Broadcast()
	for _, other := range m.loaded() {
		if slices.Contains(other.list("Requires", "BindsTo", "PartOf"), u.name) {
			stopped = append(stopped, m.stop(other)...)
		}
	}
	return append(stopped, u)
}
