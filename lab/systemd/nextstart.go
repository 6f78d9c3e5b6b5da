package systemd

import (
	"maps"
	"slices"
	"strings"

	"quorumlab/lab/shell"
)

// This file tells the grader what the files on disk would start, whatever systemd has loaded.

func joinSources(sources []source) string {
	var text strings.Builder
	for _, s := range sources {
		text.WriteString(s.text + "\n")
	}
	return text.String()
}

// UnitText returns a unit's file and drop-ins as they are on disk, in the form of program.Start.UnitText.
func (m *Manager) UnitText(name string) string { return joinSources(m.read(named(name))) }

// BootText returns the names and files of the units that the next boot would start, directly or through other units.
func (m *Manager) BootText() string {
	names := m.bootUnits()
	var text strings.Builder
	for i := 0; i < min(len(names), maxUnits); i++ {
		u := &unit{name: named(names[i])}
		if slices.Contains(names[:i], names[i]) || !m.load(u) {
			continue
		}
		text.WriteString(u.name + "\n" + joinSources(u.sources))
		names = append(names, u.list("Requires", "BindsTo", "Wants")...)
		if isTimer(u.name) {
			names = append(names, u.triggers())
		}
	}
	return text.String()
}

// NextCommand returns the arguments and environment that a service would get after a daemon-reload. The arguments are
// empty if it could not be started.
func (m *Manager) NextCommand(name string) (args, environ []string) {
	u := &unit{name: named(name)}
	if !m.load(u) {
		return nil, nil
	}
	variables, err := u.environment(m.machine.Files())
	if err != nil {
		return nil, nil
	}
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		environ = append(environ, name+"="+variables[name])
	}
	line := strings.TrimLeft(u.get("ExecStart"), "-+!:")
	return expandVariables(splitWords(line), variables), environ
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
