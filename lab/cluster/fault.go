package cluster

import (
	"errors"
	"fmt"
	"time"

	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/event"
	"quorumlab/lab/network"
)

// What can be done to members and links. Names are members' names; an unknown
// one is an error. Each change is an event of its own; the `fault` event that
// says what was asked for is the caller's.

// Firewall drops or accepts packets to a port of a member. For the peer port, it does the same to the member's packets
// to that port of its peers.
func (w *World) Firewall(name string, port int, drop bool) error {
	return w.firewall(name, port, drop, "")
}

// DropInbound is like Firewall, but leaves the connections that the member dials alone.
func (w *World) DropInbound(name string, port int) error {
	return w.firewall(name, port, true, "inbound")
}

func (w *World) firewall(name string, port int, drop bool, direction string) error {
	n, err := w.etcd.Lookup(name)
	if err != nil {
		return err
	}
	if port != clientPort && port != peerPort {
		return fmt.Errorf("port %d: a member has ports %d (clients) and %d (peers)", port, clientPort, peerPort)
	}
	n.Machine.Host.Block(port, drop)
	if port == peerPort {
		n.Machine.Host.BlockOutbound(port, drop && direction == "")
	}
	state := "accept"
	if drop {
		state = "drop"
	}
	w.Emit(event.FirewallEvent{Member: n.Name(), Port: port, Rule: state, Direction: direction}.Flat())
	return nil
}

// change changes the link from one member to another, in this direction.
func (w *World) change(from, to *etcdproc.Node, do func(*network.LinkState)) {
	before := w.net.LinkState(from.Name(), to.Name())
	w.net.SetLink(from.Name(), to.Name(), do)
	after := w.net.LinkState(from.Name(), to.Name())
	if before == after {
		return
	}
	w.reportedLinks.Store([2]string{from.Name(), to.Name()}, true)
	state := "up"
	if after.Cut {
		state = "cut"
	}
	w.Emit(event.LinkEvent{
		From: from.Name(), To: to.Name(), State: state, LatencyMicros: after.Latency.Microseconds(),
		JitterMicros: after.Jitter.Microseconds(), LossPermille: after.LossPermille,
	}.Flat())
}

// Partition cuts all traffic between members of different groups and heals it
// within a group. Members that are in no group form one of their own.
func (w *World) Partition(groups [][]string) error {
	group := map[string]int{}
	for i, names := range groups {
		for _, name := range names {
			if _, err := w.etcd.Lookup(name); err != nil {
				return err
			}
			if _, twice := group[name]; twice {
				return fmt.Errorf("%s is in two groups; it can only be in one", name)
			}
			group[name] = i + 1
		}
	}
	w.eachPair(func(a, b *etcdproc.Node) {
		w.change(a, b, func(l *network.LinkState) { l.Cut = group[a.Name()] != group[b.Name()] })
	})
	w.sites.Refresh()
	return nil
}

func (w *World) eachPair(do func(a, b *etcdproc.Node)) {
	for _, a := range w.etcd.Nodes() {
		for _, b := range w.etcd.Nodes() {
			if a != b {
				do(a, b)
			}
		}
	}
}

var errSelf = errors.New("a link needs two different members")

// Link changes the link between two members: one way from a to b, or both ways.
// Empty names stand for every link between members.
func (w *World) Link(a, b string, oneWay bool, do func(*network.LinkState)) error {
	defer w.sites.Refresh()
	if a == "" && b == "" {
		w.eachPair(func(a, b *etcdproc.Node) { w.change(a, b, do) })
		return nil
	}
	from, err := w.etcd.Lookup(a)
	if err != nil {
		return err
	}
	to, err := w.etcd.Lookup(b)
	if err != nil {
		return err
	}
	if from == to {
		return errSelf
	}
	w.change(from, to, do)
	if !oneWay {
		w.change(to, from, do)
	}
	return nil
}

// Cut cuts a link.
func (w *World) Cut(a, b string, oneWay bool) error {
	return w.Link(a, b, oneWay, func(l *network.LinkState) { l.Cut = true })
}

// Heal mends a link, or all of them for empty names: nothing is cut, nothing
// lost any more. Latencies stay.
func (w *World) Heal(a, b string) error {
	if a == "" {
		w.sites.SetCut("", "", false)
	}
	return w.Link(a, b, false, func(l *network.LinkState) { l.Cut, l.LossPermille = false, 0 })
}

// SetLatency sets latency and jitter of a link, or of all.
func (w *World) SetLatency(a, b string, latency, jitter time.Duration) error {
	return w.Link(a, b, false, func(l *network.LinkState) { l.Latency, l.Jitter = latency, jitter })
}

// SetLoss sets the share of lost segments of a link, or of all, in permille.
func (w *World) SetLoss(a, b string, permille int64) error {
	return w.Link(a, b, false, func(l *network.LinkState) { l.LossPermille = permille })
}
