package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/machine/shell"
)

// editing implements shell.Config.Editing. It also records what a modification does to a member's data or disk.
func (w *World) editing(by shell.Author, file string, owner bool) (done func()) {
	host, disk, name := w.locate(file)
	m := w.fleet.Named(host)
	record := w.fleet.Record
	switch {
	case strings.HasPrefix(name, "/dev/"):
		return nil
	case owner:
		altered := record.Altering(by, host, disk, name)
		return func() {
			altered()
			record.Add(by, host, event.ChangedOwner, name)
		}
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

// altering implements shell.Config.Altering.
func (w *World) altering(by shell.Author, file string) (done func()) {
	host, disk, name := w.locate(file)
	return w.fleet.Record.Altering(by, host, disk, name)
}

// locate returns the machine that has a path of the whole filesystem, and its own name for that path.
func (w *World) locate(file string) (host string, disk *files.FS, name string) {
	first, rest, _ := strings.Cut(strings.TrimPrefix(file, machine.Root+"/"), "/")
	if m := w.fleet.Named(first); m != nil {
		return first, m.Files(), "/" + rest
	}
	return workstation, w.files, file
}

// assigned implements shell.Config.Assigned.
func (w *World) assigned(by shell.Author, name string, before, after shell.Variable) {
	value := func(v shell.Variable) changes.Value {
		if v.Set && !v.Exported {
			return changes.Value{Exists: true, Text: v.Value, Attributes: "not exported"}
		}
		return changes.Value{Exists: v.Set, Text: v.Value}
	}
	w.fleet.Record.Set(changes.Entry{
		Origin:  changes.Origin{By: by},
		Subject: changes.Subject{Kind: changes.Variable, Name: name, Session: by.Session},
		Old:     value(before), New: value(after),
	})
}

// authoredFaults is the simulation as one `lab` command sees it. It records the faults that take effect as that
// command's.
type authoredFaults struct {
	*World
	by shell.Author
	// before is the result of faultState when a command that only sets links, disks or ports began, and otherwise "".
	before string
}

// faultsFor returns the simulation for one `lab` command.
func (w *World) faultsFor(p *shell.Process) authoredFaults {
	a := authoredFaults{World: w, by: p.Author()}
	setters := []string{"heal", "cut", "partition", "latency", "loss", "disk", "firewall"}
	if a.by.Line != "" && len(p.Args) > 1 && slices.Contains(setters, p.Args[1]) {
		a.before = w.faultState()
	}
	return a
}

// faultState is equal for equal states of the links, disks and ports.
func (w *World) faultState() string {
	var state strings.Builder
	machines := append(w.etcd.Machines(), workstation)
	for _, from := range machines {
		for _, to := range machines {
			fmt.Fprint(&state, w.net.LinkState(from, to))
		}
	}
	for _, m := range w.Members() {
		fmt.Fprint(&state, m.Fsync, m.Full, m.Corrupt, m.Dropped, m.PeerInboundOnly)
	}
	return state.String()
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

// Emit also records that a fault, or its repair, has had an effect.
func (a authoredFaults) Emit(e event.Event) {
	if e.Type == event.Fault && (a.before == "" || a.before != a.faultState()) {
		a.fleet.Record.Affected(a.by)
	}
	a.World.Emit(e)
}

// Writer is only asked for in order to write.
func (a authoredFaults) Writer(host string) (put func(ctx context.Context, key, value string) error, done func()) {
	a.fleet.Record.Affected(a.by)
	return a.World.Writer(host)
}

// WriterAt is only asked for in order to write.
func (a authoredFaults) WriterAt(name string) (put func(ctx context.Context, key, value string) error, done func()) {
	a.fleet.Record.Affected(a.by)
	return a.World.WriterAt(name)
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

func (a authoredFaults) Start(name string, flags map[string]string) error {
	a.record(a.state(name) == "down", name, event.ChangedStart, "etcd")
	before := a.flagsOf(name)
	err := a.World.Start(name, flags)
	if before.Text != "" {
		a.fleet.Record.Set(changes.Entry{
			Origin:  changes.Origin{By: a.by},
			Subject: changes.Subject{Kind: changes.Flags, Host: name}, Old: before, New: a.flagsOf(name),
		})
	}
	return err
}

// flagsOf returns the flags of a member's latest successful start, one per line.
func (a authoredFaults) flagsOf(name string) changes.Value {
	n := a.etcd.Node(name)
	if n == nil {
		return changes.Value{}
	}
	return changes.Text(strings.ReplaceAll(a.etcd.State(n).Command, " --", "\n--"))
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
