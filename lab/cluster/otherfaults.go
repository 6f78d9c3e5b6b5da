package cluster

import (
	"fmt"
	"slices"
	"time"

	"quorumlab/lab/etcd/member"
	"quorumlab/lab/machine"
	"quorumlab/lab/recording"
)

// programsOf lists what must run on a machine, apart from etcd.
var programsOf = map[recording.Role][]string{
	recording.ControlPlane: {"containerd", "kubelet", "kube-apiserver", "kube-controller-manager", "kube-scheduler"},
	recording.Worker:       {"containerd", "kubelet"},
	recording.Balancer:     {"haproxy"},
}

// OtherFaults implements labctl.World. It reads the present state, so it does not matter which command caused a fault.
//
// Scripts search the output of `lab status` for the states and roles in its table, so these lines avoid those words.
func (w *World) OtherFaults() (lines []string) {
	for _, m := range w.fleet.All() {
		lines = append(lines, w.machineFaults(m)...)
	}
	for _, n := range w.etcd.Nodes() {
		if p := w.etcd.Process(n); p != nil {
			lines = append(lines, w.processFaults(n.Name(), p)...)
		}
	}
	for _, order := range w.net.Orders() {
		fate := "dropped"
		if order.Delay > 0 {
			fate = "delayed by " + order.Delay.String()
		}
		lines = append(lines, fmt.Sprintf("next %s from %s to %s: will be %s", order.Msg, order.From, order.To, fate))
	}
	if w.tunnel.Paused() {
		lines = append(lines, "real clients: their traffic is stopped")
	}
	return lines
}

func (w *World) machineFaults(m *machine.Machine) (lines []string) {
	name := m.Name()
	node := w.etcd.Node(name)
	hasRow := node != nil // labctl reports the power and the disk of these
	if !m.Powered() && !hasRow && !w.sites.Off(w.sites.Of(name)) {
		lines = append(lines, "machine "+name+": no power")
	}
	if offset := m.Host.ClockOffset(); offset.Abs() >= time.Second {
		lines = append(lines, "clock of "+name+": "+describeOffset(offset))
	}
	if _, full := m.Disk.State(); full && !hasRow {
		lines = append(lines, "disk of "+name+": full")
	}
	if !m.Powered() {
		return lines
	}
	for _, setting := range m.Network().Settings() {
		if setting.Hinders() {
			lines = append(lines, "network of "+name+": "+setting.String())
		}
	}
	for _, program := range programsOf[m.Role] {
		if !m.Runs(program) {
			lines = append(lines, program+" on "+name+": not running")
		}
	}
	return lines
}

func describeOffset(offset time.Duration) string {
	const day = 24 * time.Hour
	amount := offset.Abs().Round(time.Second).String()
	if offset.Abs() >= 2*day {
		amount = fmt.Sprintf("%d days", offset.Abs().Round(day)/day)
	}
	if offset < 0 {
		return amount + " behind"
	}
	return amount + " ahead"
}

func (w *World) processFaults(name string, p *member.Member) (lines []string) {
	state, id := p.Inspect(), p.Status().ID
	if now, configured := state.ElectionTimeout(), state.ConfiguredElectionTimeout(); now != configured {
		lines = append(lines, fmt.Sprintf("election timeout of %s: %v, instead of %v", name, now, configured))
	}
	noSpace, corrupt := state.Alarms()
	if slices.Contains(noSpace, id) {
		lines = append(lines, "alarm of "+name+": NOSPACE")
	}
	if slices.Contains(corrupt, id) {
		lines = append(lines, "alarm of "+name+": CORRUPT")
	}
	w.mu.Lock()
	flipped := w.flipped
	w.mu.Unlock()
	for _, damaged := range flipped {
		if state.Store().Has(damaged) {
			lines = append(lines, fmt.Sprintf("database of %s: a value of the key %q is damaged", name, damaged.Key))
		}
	}
	return slices.Compact(lines)
}
