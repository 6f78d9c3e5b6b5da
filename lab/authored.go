package lab

import (
	"fmt"
	"strings"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/internal/machine"
	"quorumlab/lab/labctl"
	"quorumlab/lab/shell"
)

// editing implements shell.Config.Editing. It also records what a modification does to a member's data or disk.
func (w *World) editing(by shell.Author, file string, owner bool) (done func()) {
	host, disk, name := workstation, w.files, file
	first, rest, _ := strings.Cut(strings.TrimPrefix(file, machine.Root+"/"), "/")
	m := w.fleet.Named(first)
	if m != nil {
		host, disk, name = first, m.Files(), "/"+rest
	}
	record := w.fleet.Record
	switch {
	case strings.HasPrefix(name, "/dev/"):
		return nil
	case owner:
		return func() { record.Add(by, host, event.ChangedOwner, name) }
	}
	edited, dataChanged := record.Editing(by, host, disk, name), w.etcd.Editing(by, file)
	hadRoom := m != nil && !m.LacksRoom()
	return func() {
		edited()
		if hadRoom && m.LacksRoom() {
			record.Add(by, host, event.ChangedDisk, "full")
		} else if m != nil && !hadRoom && !m.LacksRoom() {
			record.Add(by, host, event.ChangedUndone, "full")
		}
		dataChanged()
	}
}

// authoredFaults is the simulation as one `lab` command sees it. It records the faults that take effect as that
// command's.
type authoredFaults struct {
	*World
	by shell.Author
}

func (a authoredFaults) record(changed bool, host string, what event.Changed, key string) {
	if changed {
		a.fleet.Record.Add(a.by, host, what, key)
	}
}

// recorded passes on the result of a change, and records it if it succeeded.
func (a authoredFaults) recorded(err error, host string, what event.Changed, key string) error {
	a.record(err == nil, host, what, key)
	return err
}

func (a authoredFaults) state(name string) string {
	if n := a.etcd.Node(name); n != nil {
		return a.describe(n).State
	}
	return "down"
}

func (a authoredFaults) Kill(name string) error {
	a.record(a.state(name) != "down", name, event.ChangedStop, "etcd")
	return a.World.Kill(name)
}

func (a authoredFaults) Stop(name string) error {
	a.record(a.state(name) != "down" && a.state(name) != "paused", name, event.ChangedStop, "etcd")
	return a.World.Stop(name)
}

func (a authoredFaults) Start(name string, flags labctl.ServerFlags) error {
	a.record(a.state(name) == "down", name, event.ChangedStart, "etcd")
	return a.World.Start(name, flags)
}

func (a authoredFaults) Pause(name string) error {
	return a.recorded(a.World.Pause(name), name, event.ChangedPause, "etcd")
}

func (a authoredFaults) Wipe(name string) error {
	return a.recorded(a.World.Wipe(name), name, event.ChangedData, "deleted")
}

func (a authoredFaults) Power(name string, on bool) error {
	m := a.fleet.Named(name)
	a.record(!on && m != nil && m.Powered(), name, event.ChangedPower, "")
	return a.World.Power(name, on)
}

func (a authoredFaults) SetFsync(name string, d time.Duration) error {
	a.record(d != 0, name, event.ChangedDisk, "slow")
	return a.World.SetFsync(name, d)
}

func (a authoredFaults) SetFull(name string, full bool) error {
	a.record(full, name, event.ChangedDisk, "full")
	return a.World.SetFull(name, full)
}

func (a authoredFaults) Corrupt(name string) error {
	return a.recorded(a.World.Corrupt(name), name, event.ChangedDisk, "corrupt")
}

func (a authoredFaults) FlipBit(name, key string) error {
	return a.recorded(a.World.FlipBit(name, key), name, event.ChangedDisk, "bitrot")
}

func (a authoredFaults) Firewall(name string, port int, drop bool) error {
	return a.blocking(name, port, func() error { return a.World.Firewall(name, port, drop) })
}

func (a authoredFaults) DropInbound(name string, port int) error {
	return a.blocking(name, port, func() error { return a.World.DropInbound(name, port) })
}

func (a authoredFaults) blocking(name string, port int, change func() error) error {
	host := a.origin(name).Host
	before := host.Blocked(port)
	err := change()
	a.record(!before && host.Blocked(port), name, event.ChangedNetwork, fmt.Sprint("port ", port))
	return err
}

func (a authoredFaults) Partition(groups [][]string) error {
	return a.impairing(func() error { return a.World.Partition(groups) })
}

func (a authoredFaults) Cut(from, to string, oneWay bool) error {
	return a.impairing(func() error { return a.World.Cut(from, to, oneWay) })
}

func (a authoredFaults) SetLatency(from, to string, latency, jitter time.Duration) error {
	return a.impairing(func() error { return a.World.SetLatency(from, to, latency, jitter) })
}

func (a authoredFaults) SetLoss(from, to string, permille int64) error {
	return a.impairing(func() error { return a.World.SetLoss(from, to, permille) })
}

func (a authoredFaults) impairing(change func() error) error {
	links := a.Links()
	err := change()
	for _, l := range links {
		now := a.net.LinkState(l.From, l.To)
		a.record(now.Cut && !l.Cut, l.From, event.ChangedNetwork, "cut "+l.To)
		a.record(now.Latency+now.Jitter != l.Latency+l.Jitter, l.From, event.ChangedNetwork, "latency "+l.To)
		a.record(now.LossPermille != l.LossPermille, l.From, event.ChangedNetwork, "loss "+l.To)
	}
	return err
}
