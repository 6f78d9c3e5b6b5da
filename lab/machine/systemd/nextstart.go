package systemd

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/machine/shell"
)

// This file tells the grader what the files on disk would start, whatever systemd has loaded.

func joinSources(sources []source) string {
	var text strings.Builder
	for _, s := range sources {
		text.WriteString(s.text + "\n")
	}
	return text.String()
}

// UnitText returns a unit's file and drop-ins as they are on disk, in the form of shell.ProgramStart.UnitText.
func (m *Manager) UnitText(name string) string { return joinSources(m.read(named(name))) }

// BootText returns the names and files of the units that the next boot would start, directly or through other units.
func (m *Manager) BootText() string {
	var text strings.Builder
	for _, u := range m.nextBoot() {
		text.WriteString(u.name + "\n" + joinSources(u.sources))
	}
	return text.String()
}

// StartsAtBoot reports whether the next boot would start a unit, directly or through another unit.
func (m *Manager) StartsAtBoot(name string) bool {
	return slices.ContainsFunc(m.nextBoot(), func(u *unit) bool { return u.name == named(name) })
}

func (m *Manager) nextBoot() (units []*unit) {
	names := m.bootUnits()
	for i := 0; i < min(len(names), maxUnits); i++ {
		u := &unit{name: named(names[i])}
		if slices.Contains(names[:i], names[i]) || !m.load(u) {
			continue
		}
		units = append(units, u)
		names = append(names, u.list("Requires", "BindsTo", "Wants")...)
		if isTimer(u.name) {
			names = append(names, u.triggers())
		}
	}
	return units
}

// NextStart returns the main process that a service would get after a daemon-reload, or why systemd could not start it.
// It takes the steps of spawn that change nothing.
func (m *Manager) NextStart(name string) (shell.ProgramStart, error) {
	u := &unit{name: named(name)}
	switch {
	case !m.load(u):
		return shell.ProgramStart{}, fmt.Errorf("the unit %s was not found", u.name)
	case u.masked:
		return shell.ProgramStart{}, fmt.Errorf("the unit %s is masked", u.name)
	case u.invalid:
		return shell.ProgramStart{}, fmt.Errorf("the unit %s has a bad setting", u.name)
	}
	environ, err := u.environment(m.machine.Files())
	if err != nil {
		return shell.ProgramStart{}, fmt.Errorf("an environment file of %s cannot be loaded: %w", u.name, err)
	}
	s, _ := u.describeStart(u.get("ExecStart"), environ)
	if !shell.HasUser(m.machine.Files(), s.User) {
		return s, errors.New(noSuchUser)
	}
	if problem := cmp.Or(m.enterDirectory(u, &s), m.execProblem(s.Args)); problem != "" {
		return s, errors.New(problem)
	}
	return s, nil
}

// Restart is daemon-reload followed by restart --no-block. A unit that can no longer be started stays stopped, as it
// would after a reboot.
func (m *Manager) Restart(name string, by shell.Author) {
	m.mu.Lock()
	defer m.mu.Unlock()
	u := m.units[named(name)]
	if u == nil {
		return
	}
	m.reload()
	u.starts = nil // the learner's own restarts must not make this one hit the start limit
	for _, stopped := range m.stop(u) {
		if m.read(stopped.name) == nil {
			continue
		}
		if err := m.start(stopped, by); err != nil {
			m.log("systemd", 1, stopped.name, err.Error())
		}
	}
}
