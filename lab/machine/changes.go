package machine

import (
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/machine/nettools"
	"quorumlab/lab/machine/shell"
)

// reconfiguring adapts a network tool that takes no time, and records the settings that it adds.
func reconfiguring(run func(*nettools.Stack, *shell.Process) int) func(*Machine, *shell.Process) int {
	return func(m *Machine, p *shell.Process) int {
		before := m.stack.Settings()
		exit := run(m.stack, p)
		after := m.stack.Settings()
		m.noteNetwork(p.Author(), after)
		for _, s := range before {
			if !slices.Contains(after, s) {
				p.Changed(event.ChangedUndone, string(s.Kind)+" "+s.Text)
				m.journalSetting(p, s, false)
			}
		}
		for _, s := range after {
			if !slices.Contains(before, s) {
				p.Changed(event.ChangedNetwork, string(s.Kind)+" "+s.Text)
				m.journalSetting(p, s, true)
			}
		}
		return exit
	}
}

func (m *Machine) journalSetting(p *shell.Process, s nettools.Setting, added bool) {
	if s.Kind == nettools.NoAddress { // the address that was removed says it
		return
	}
	m.Fleet.Record.Set(changes.Entry{
		Origin:  changes.Origin{By: p.Author()},
		Subject: changes.Subject{Kind: changes.Network, Host: m.Name(), Name: s.String()},
		Old:     changes.Value{Exists: !added}, New: changes.Value{Exists: added},
	})
}

// signaling implements shell.Config.Signaling.
func (f *Fleet) signaling(by shell.Author, host string, pid int, signal string) {
	m := f.Named(host)
	if m == nil {
		return
	}
	for _, p := range m.Processes() {
		if what := p.effectOf(signal); p.PID == pid && what != "" {
			f.Record.Add(by, host, what, p.Name)
		} else if p.PID == pid && signal != "EXIT" { // signal 0 only tests whether the process exists
			f.Record.Affected(by)
		}
	}
}

// effectOf returns what a signal does to the process, or "" if it keeps running.
func (p *Process) effectOf(signal string) event.Changed {
	switch signal {
	case "STOP", "TSTP":
		return event.ChangedPause
	case "EXIT", "CONT", "USR1", "USR2", "CHLD", "WINCH", "URG":
		return ""
	case "HUP":
		if p.IgnoresHangup || !p.isGo() {
			return ""
		}
	}
	return event.ChangedStop
}

// AuthorOf returns who wrote a unit's file. It is the author of a service that starts at boot.
func (m *Machine) AuthorOf(file string) shell.Author { return m.Fleet.Record.OfFile(m.Name(), file).By }
