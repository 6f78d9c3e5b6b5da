package condition

import (
	"fmt"

	"go.starlark.net/starlark"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
)

// bootMicros is how long after a boot a starting process counts as started by it, whatever the learner does.
const bootMicros = 3_000_000

// firstSignalExit is the lowest exit code of a process that a signal ended.
const firstSignalExit = 129

// machine is what is known of a machine with processes of its own; other worlds
// have none.
type machine struct {
	on           bool
	boots        int // since ready
	powerOffs    int // since ready, without reboots
	bootedMicros int64
	touched      bool // the learner has changed it since its latest boot
	processes    map[string]*process
}

// process is a program of a machine, through all its runs.
type process struct {
	up           bool
	atBoot       bool // the latest boot since ready started it, and it has not failed since
	starts, exit int  // starts since ready; the exit code of its last run
	sinceMicros  int64
}

func (m *Model) observeMachine(e *event.Event) {
	one := m.computer(e.Member)
	if one.on = e.State == "on"; one.on {
		one.boots, one.bootedMicros = one.boots+1, e.T
		one.touched = false
		for _, p := range one.processes {
			p.atBoot = false
		}
	} else if m.ready && e.Why != "reboot" {
		one.powerOffs++
	}
}

func (m *Model) observeChange(e *event.Event) {
	if one := m.computers[e.Member]; one != nil {
		one.touched = true
	}
}

func (m *Model) observeProcess(e *event.Event) {
	one := m.computer(e.Member)
	p := one.processes[e.What]
	if p == nil {
		p = &process{}
		one.processes[e.What] = p
	}
	unaided := !one.touched && p.sinceMicros < one.bootedMicros // a unit may wait before it starts the process
	p.up, p.exit, p.sinceMicros = e.State == "up", e.Code, e.T
	if p.up {
		p.starts++
		p.atBoot = p.atBoot || m.ready && one.boots > 0 && (unaided || e.T-one.bootedMicros <= bootMicros)
	} else if p.exit != 0 && p.exit < firstSignalExit {
		p.atBoot = false
	}
}

func (m *Model) computer(name string) *machine {
	one := m.computers[name]
	if one == nil {
		if m.computers == nil {
			m.computers = map[string]*machine{}
		}
		one = &machine{processes: map[string]*process{}}
		m.computers[name] = one
	}
	return one
}

// machineOf is machine(name); one that is not there has no power, so that a condition need
// not ask first.
func machineOf(m *Model, a arguments) starlark.Value {
	one := m.known(a.text(0))
	r := record{kind: "machine", subject: a.text(0)}
	r.fields = starlark.StringDict{"on": starlark.Bool(one.on), "boots": number(one.boots), "power_offs": number(one.powerOffs)}
	if m.computers[a.text(0)] == nil {
		r.subject, r.summary = "", "there is no machine "+a.text(0)
	}
	return r
}

func rebootedOf(m *Model, a arguments) starlark.Value {
	one := m.known(a.text(0))
	return starlark.Bool(m.ready && one.on && one.bootedMicros > max(m.sinceMicros, m.readyMicros))
}

func processOf(m *Model, a arguments) starlark.Value {
	r := record{kind: "process", subject: a.text(1) + " on " + a.text(0)}
	p := m.known(a.text(0)).processes[a.text(1)]
	if p == nil {
		p, r.subject, r.summary = &process{}, a.text(1), "has not run on "+a.text(0)
	} else if booted := m.known(a.text(0)).bootedMicros; !p.up && p.sinceMicros < booted {
		r.summary = "has not started since the boot at " + readable.Clock(booted)
	} else if !p.up {
		r.summary = fmt.Sprintf("exited with code %d", p.exit)
	}
	r.fields = starlark.StringDict{
		"up": starlark.Bool(p.up), "starts": number(p.starts), "exit": number(p.exit), "since": seconds(p.sinceMicros),
		"at_boot": starlark.Bool(p.up && p.atBoot),
	}
	return r
}

func (m *Model) known(name string) *machine {
	if one := m.computers[name]; one != nil {
		return one
	}
	return &machine{}
}
