package systemd

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// readinessPoll is how often a starting service of Type=notify is asked whether it is ready.
const readinessPoll = 10 * time.Millisecond

// supervise runs a service, and restarts it according to Restart=. It leaves the outcome in u.result.
func (m *Manager) supervise(u *unit, j *job) {
	for u.restarts = 0; ; {
		u.result = ""
		if u.admitStart() {
			m.runService(u, j)
		} else {
			m.report(u, priorityWarning, "%s: Start request repeated too quickly.", u.name)
			u.result = "start-limit-hit"
		}
		if u.result == "" {
			m.report(u, priorityInfo, "%s: Deactivated successfully.", u.name)
		} else {
			m.report(u, priorityWarning, "%s: Failed with result '%s'.", u.name, u.result)
		}
		if j.stopping {
			return
		}
		if j.starting && u.result != "" {
			m.report(u, priorityError, "Failed to start %s.", u.label())
		} else if j.starting {
			m.report(u, priorityInfo, "Finished %s.", u.label())
		}
		if m.settle(j, u.result); !u.shouldRestart() {
			return
		}
		m.setState(u, "activating", "auto-restart")
		if !m.wait(max(u.span("RestartSec", 0), minRestartDelay), func() bool { return j.stopping || j.starting }) {
			u.restarts++
			m.report(u, priorityInfo, "%s: Scheduled restart job, restart counter is at %d.", u.name, u.restarts)
		}
		if j.starting = true; j.stopping {
			u.result = ""
			return
		}
	}
}

// admitStart applies the start rate limit.
func (u *unit) admitStart() bool {
	interval := u.span("StartLimitIntervalSec", 10*time.Second)
	burst, _ := strconv.Atoi(cmp.Or(u.get("StartLimitBurst"), "5"))
	u.starts = slices.DeleteFunc(u.starts, func(t time.Time) bool { return time.Since(t) >= interval })
	if burst > 0 && len(u.starts) >= burst {
		return false
	}
	u.activatedAt = time.Now()
	u.starts = append(u.starts, u.activatedAt)
	return true
}

func (u *unit) shouldRestart() bool {
	policies := map[string]string{
		"":          "always on-success",
		"exit-code": "always on-failure",
		"resources": "always on-failure",
		"timeout":   "always on-failure on-abnormal",
		"signal":    "always on-failure on-abnormal on-abort",
	}
	return listed(policies[u.result], u.get("Restart"))
}

// runService starts a service once, waits until it exits or is told to stop, and cleans up.
func (m *Manager) runService(u *unit, j *job) {
	m.report(u, priorityInfo, "Starting %s...", u.label())
	m.setState(u, "activating", "start")
	if !m.runCommands(u, j, "ExecCondition") {
		m.report(u, priorityInfo, "%s: Skipped due to 'exec-condition'.", u.name)
		u.result = ""
		m.settle(j, "")
		return
	}
	u.main = nil
	if m.runCommands(u, j, "ExecStartPre") && m.startMain(u, j) && m.runCommands(u, j, "ExecStartPost") {
		m.stayActive(u, j)
		if j.stopping {
			m.report(u, priorityInfo, "Stopping %s...", u.label())
		}
		m.setState(u, "deactivating", "stop-sigterm")
		m.runCommands(u, &job{}, "ExecStop")
	}
	m.terminate(u, u.main)
	m.runCommands(u, &job{}, "ExecStopPost")
}

// startMain runs ExecStart= until the service counts as started, and reports whether it did.
func (m *Manager) startMain(u *unit, j *job) bool {
	kind := u.get("Type")
	if kind == "oneshot" || kind == "forking" {
		return m.runCommands(u, j, "ExecStart")
	}
	p := m.spawn(u, "ExecStart", u.get("ExecStart"))
	if p == nil {
		return false
	}
	for started := time.Now(); kind == "notify" && p.running() && !p.Ready(); {
		if m.wait(readinessPoll, func() bool { return j.stopping }) {
			return false
		}
		if time.Since(started) >= u.timeout("TimeoutStartSec") {
			m.timedOut(u, "start")
			return false
		}
	}
	if p.running() || kind != "notify" && kind != "exec" {
		return true
	}
	if m.checkExit(u, p) {
		u.result = "protocol"
	}
	return false
}

// stayActive returns when a started service has exited or is told to stop.
func (m *Manager) stayActive(u *unit, j *job) {
	kind := u.get("Type")
	if kind != "oneshot" && u.main != nil {
		m.report(u, priorityInfo, "Started %s.", u.label())
		m.setState(u, "active", "running")
		m.settle(j, "")
		if m.wait(forever, func() bool { return j.stopping || !u.main.running() && kind != "forking" }); j.stopping {
			return
		}
		m.checkExit(u, u.main)
	}
	if u.result == "" && u.flag("RemainAfterExit") {
		m.setState(u, "active", "exited")
		m.settle(j, "")
		m.wait(forever, func() bool { return j.stopping })
	}
}

// runCommands runs the commands of one key in order, and reports whether all of them succeeded.
func (m *Manager) runCommands(u *unit, j *job, key string) bool {
	operation, timeout := "start", u.timeout("TimeoutStartSec")
	if strings.HasPrefix(key, "ExecStop") {
		operation, timeout = "stop", u.timeout("TimeoutStopSec")
	}
	for _, command := range u.values[key] {
		p := m.spawn(u, key, command)
		if p == nil {
			return false
		}
		if !m.wait(timeout, func() bool { return j.stopping || !p.running() }) {
			m.timedOut(u, operation)
		}
		if p.running() {
			m.terminate(u, p)
			return false
		}
		if !m.checkExit(u, p) {
			return false
		}
	}
	return !j.stopping
}

func (m *Manager) timedOut(u *unit, operation string) {
	m.report(u, priorityWarning, "%s: %s operation timed out. Terminating.", u.name, operation)
	u.result = "timeout"
}

// terminate stops a process and its background jobs, with SIGKILL if it outlasts TimeoutStopSec.
func (m *Manager) terminate(u *unit, p *process) {
	if p == nil || p.Program == nil {
		return
	}
	exited := func() bool { return !p.running() }
	if p.Stop(); !m.wait(u.timeout("TimeoutStopSec"), exited) {
		m.report(u, priorityWarning, "%s: State 'stop-sigterm' timed out. Killing.", u.name)
		u.result = "timeout"
		p.Kill()
		m.wait(forever, exited)
	}
}
