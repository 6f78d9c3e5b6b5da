package machine

//lint:file-ignore ST1005 the errors are those of kill

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

const (
	// firstPID is the ID of a machine's first service.
	firstPID = 701
	// maxProcesses bounds the process table, so that scheduled jobs that never exit cannot exhaust memory.
	maxProcesses = 128
)

// Process is an entry in a machine's process table.
type Process struct {
	shell.ProgramStart
	Name    string // of the program
	Program shell.Program
	Since   time.Time

	configured configuration // as it was at the start; zero unless systemd or the kubelet restarts the program
	addresses  []string      // of the machine, at the start

	signalExit atomic.Int32 // replaces the exit code if a signal other than SIGKILL killed the process
}

// Pausable is a program that supports SIGSTOP and SIGCONT.
type Pausable interface {
	SetPaused(paused bool) error
}

// Reloadable is a program that reads its configuration again on SIGUSR2.
type Reloadable interface{ Reload() }

// PID allocates a process ID.
func (m *Machine) PID() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.lastPID = max(m.lastPID+1, firstPID)
	return m.lastPID
}

// Processes returns the running processes, ordered by ID.
func (m *Machine) Processes() []*Process {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.SortedFunc(slices.Values(m.processes), func(a, b *Process) int { return cmp.Compare(a.PID, b.PID) })
}

// Runs reports whether a program is running on the machine.
func (m *Machine) Runs(name string) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.ContainsFunc(m.processes, func(p *Process) bool { return p.Name == name })
}

// spawn starts a process and lists it in the process table until it exits.
func (m *Machine) spawn(name string, s shell.ProgramStart, start func(*Machine, shell.ProgramStart) shell.Program) shell.Program {
	if !m.Powered() || len(m.Processes()) >= maxProcesses {
		s.Log("fork: Resource temporarily unavailable")
		return Go(s, nil, func(context.Context) int { return shell.ExitFailed })
	}
	if s.PID == 0 {
		s.PID = m.PID()
	}
	if s.Image != "" && s.Place != nil {
		s.Resolve = m.followingLinks(s.Place)
	}
	if s.Place == nil {
		s.Place = func(name string) string { return name }
	}
	p, listed := &Process{ProgramStart: s, Name: name, Since: m.Now()}, make(chan struct{})
	// Events track whether a container or daemon is running, so a second instance produces none.
	registered := m.Fleet.programs[name]
	tracked := s.Image != "" || registered.Start != nil && !registered.baseSystem
	if s.UnitText != "" || s.Image != "" && registered.Start != nil {
		p.configured = m.processConfiguration(s, s.UnitText)
		p.addresses = slices.Clone(m.Host.Addresses())
	}
	emit := func(state string, exit int) {
		if m.Fleet.changes.Add(1); !tracked || m.Runs(name) {
			return
		}
		m.Fleet.Emit(event.ProcessEvent{Machine: m.Name(), Program: name, PID: uint64(p.PID), State: state, ExitCode: exit}.Flat())
	}
	s.Ended = func(exit int) {
		<-listed
		exit = cmp.Or(int(p.signalExit.Load()), exit)
		m.mu.Lock()
		m.processes = slices.DeleteFunc(m.processes, func(other *Process) bool { return other == p })
		m.mu.Unlock()
		emit("down", exit)
		p.Ended(exit)
	}
	emit("up", 0)
	p.Program = start(m, s)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.processes = append(m.processes, p)
	close(listed)
	return p.Program
}

var errNoProcess = errors.New("No such process")

// Signal sends a signal, such as "TERM", to a process.
func (m *Machine) Signal(pid int, signal string) error {
	for _, p := range m.Processes() {
		if p.PID == pid {
			return p.signal(signal)
		}
	}
	return errNoProcess
}

// goSignalExits are the exit codes of a Go program that does not handle a signal. It gets no chance to clean up.
var goSignalExits = map[string]int32{"HUP": shell.ExitHangup, "QUIT": 2}

func (p *Process) signal(signal string) error {
	if signal == "HUP" && p.IgnoresHangup {
		return nil
	}
	if exit := goSignalExits[signal]; exit != 0 && p.isGo() {
		if signal == "QUIT" {
			p.Log("SIGQUIT: quit")
			p.Log("the lab does not simulate the stack traces that follow")
		}
		p.signalExit.Store(exit)
		p.Program.Kill()
		return nil
	}
	switch signal {
	case "KILL":
		p.Program.Kill()
	case "STOP", "TSTP", "CONT":
		if pausable, ok := p.Program.(Pausable); ok {
			return pausable.SetPaused(signal != "CONT")
		}
		if signal != "CONT" {
			return fmt.Errorf("the lab does not simulate SIG%s for %s", signal, p.Name)
		}
	case "USR2":
		if reloadable, ok := p.Program.(Reloadable); ok {
			reloadable.Reload()
		}
	default:
		if p.effectOf(signal) == event.ChangedStop {
			p.Program.Stop()
		}
	}
	return nil
}

func (p *Process) isGo() bool { return p.Name == "etcd" || strings.HasPrefix(p.Name, "kube") }

// followingLinks returns a container's mapping of paths in which a symbolic link to an absolute path leads to that path in
// the container, not on the machine.
func (m *Machine) followingLinks(place func(string) string) func(string) string {
	const maxLinks = 8
	return func(name string) string {
		for range maxLinks {
			target, err := m.files.Readlink(place(name))
			isVolume := path.Dir(place(name)) != place(path.Dir(name)) // the machine resolves the path of a volume
			if err != nil || isVolume || !path.IsAbs(target) {
				break
			}
			name = target
		}
		return place(name)
	}
}
