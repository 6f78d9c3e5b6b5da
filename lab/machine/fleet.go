package machine

import (
	"path"
	"sync/atomic"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/machine/nettools"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/machine/systemd"
	"quorumlab/lab/network"
	"quorumlab/lab/network/sites"
	"quorumlab/lab/recording"
)

// Root is the directory of the simulation's filesystem that holds one root directory per machine.
const Root = "/machines"

// Fleet is the machines of one simulation and what they share. Set its fields, provision the machines and register
// the programs before the first machine boots. After that it is safe for concurrent use.
type Fleet struct {
	Net    *network.Network
	Files  *files.FS
	Shell  *shell.Shell
	Record *changes.Record
	Sites  *sites.Map // nil if there are none
	Emit   func(event.Event)
	Fsync  time.Duration // of a healthy disk

	machines []*Machine
	programs map[string]Program
	changes  atomic.Uint64
}

// Changes increases whenever a process, a unit, a clock or a network setting may have changed.
func (f *Fleet) Changes() uint64 { return f.changes.Load() }

// Attach connects a machine that has no operating system of its own. It shares the workstation's files, is always
// powered, and is not listed by All. Clusters without a topology consist of such machines.
func (f *Fleet) Attach(name, ip string) *Machine {
	return &Machine{Fleet: f, Host: f.Net.AddHost(name, ip), Disk: disk.New(f.Fsync), files: f.Files, powered: true, boots: 1}
}

// Provision adds a machine with its own operating system. The machine is powered off.
func (f *Fleet) Provision(name, ip string, role recording.Role) (*Machine, error) {
	m := &Machine{Fleet: f, Host: f.Net.AddHost(name, ip), Disk: disk.New(f.Fsync)}
	var err error
	if m.files, err = f.Files.Machine(path.Join(Root, name)); err != nil {
		return nil, err
	}
	m.Role, m.Systemd = role, systemd.New(m)
	m.stack, m.clockSet = nettools.New(m.Host, m.Resolve, m.serves), make(chan struct{})
	m.stack.KubernetesNode = role == recording.ControlPlane || role == recording.Worker
	m.files.SetClock(m.Now)
	m.Host.SetResolver(m.Resolve)
	f.machines = append(f.machines, m)
	return m, m.installBaseSystem()
}

// All returns the provisioned machines. The caller must not modify the slice.
func (f *Fleet) All() []*Machine { return f.machines }

// Names returns the names of the provisioned machines.
func (f *Fleet) Names() (names []string) {
	for _, m := range f.machines {
		names = append(names, m.Name())
	}
	return names
}

// Named returns the provisioned machine with the given name, or nil.
func (f *Fleet) Named(name string) *Machine {
	for _, m := range f.machines {
		if m.Name() == name {
			return m
		}
	}
	return nil
}

// At returns the provisioned machine with the given address, or nil.
func (f *Fleet) At(ip string) *Machine { return f.Named(f.Net.NameAt(ip)) }
