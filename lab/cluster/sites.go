package cluster

import (
	"errors"
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/network"
	"quorumlab/lab/network/sites"
)

func (w *World) newSites() *sites.Map {
	return sites.New(w.config, sites.Environment{
		Emit: w.Emit, Link: w.net.LinkState, SetLink: w.setSiteLink,
		Present: func() []string { return w.etcd.Machines() },
	})
}

// setSiteLink changes a link for the sites. Distance is not a fault, so a new latency has a link event only if an
// earlier event has reported the old one.
func (w *World) setSiteLink(from, to string, change func(*network.LinkState)) {
	a, b := w.etcd.Node(from), w.etcd.Node(to)
	after := w.net.LinkState(from, to)
	wasCut := after.Cut
	change(&after)
	if _, reported := w.reportedLinks.Load([2]string{from, to}); a != nil && b != nil && (reported || after.Cut != wasCut) {
		w.change(a, b, change)
	} else {
		w.net.SetLink(from, to, change)
	}
}

// Sites returns the sites for `lab site`.
func (a authoredFaults) Sites() *sites.Map { return a.sites }

// PowerSite switches the power of every machine in a site. The error lists the members that did not start again.
func (a authoredFaults) PowerSite(site string, on bool) (err error) {
	a.sites.SetOff(site, !on)
	for _, name := range a.sites.Machines(site) {
		if a.fleet.Named(name) != nil {
			err = errors.Join(err, a.Power(name, on))
		} else if slices.Contains(a.etcd.Names(), name) {
			a.record(!on, name, event.ChangedPower, "")
			err = errors.Join(err, a.etcd.SetPower(name, on))
		}
	}
	return err
}

// CutSites is like sites.Map.SetCut, and records the links that it cuts.
func (a authoredFaults) CutSites(from, to string, cut bool) {
	var open [][2]string
	for _, x := range a.etcd.Machines() {
		for _, y := range a.etcd.Machines() {
			if !a.net.LinkState(x, y).Cut {
				open = append(open, [2]string{x, y})
			}
		}
	}
	a.sites.SetCut(from, to, cut)
	for _, l := range open {
		a.record(a.net.LinkState(l[0], l[1]).Cut, l[0], event.ChangedNetwork, "cut "+l[1])
	}
}
