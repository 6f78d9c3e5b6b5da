package machine

import (
	"errors"
	"fmt"

	"quorumlab/lab/machine/shell"
)

// NextStart returns how the next boot would start the program of a process that is not a container, or why it would not.
func (m *Machine) NextStart(p *Process) (shell.ProgramStart, error) {
	unit, isWrapped := p.Unit, false
	if unit == "" {
		unit, isWrapped = p.By.Unit, true
	}
	if unit == "" {
		return shell.ProgramStart{}, errors.New("it was started by hand, and no service starts it")
	}
	next, err := m.Systemd.NextStart(unit)
	switch {
	case err != nil:
		return next, err
	case !m.Systemd.StartsAtBoot(unit) && (p.By.Unit == "" || !m.Systemd.StartsAtBoot(p.By.Unit)): // as by cron's @reboot
		return next, fmt.Errorf("%s is not enabled", unit)
	case isWrapped: // only running the script would show other arguments
		return p.ProgramStart, nil
	}
	return next, nil
}

// Identify returns the name of the program that Run would start, and the start as that program would see it.
func (m *Machine) Identify(s shell.ProgramStart) (name string, completed shell.ProgramStart) {
	if len(s.Args) == 0 {
		return "", s
	}
	name, s.Version, _ = m.identify(s)
	s.Log = func(string) {}
	if s.Image != "" {
		s.Resolve = m.followingLinks(s.Place)
	}
	return name, s
}
