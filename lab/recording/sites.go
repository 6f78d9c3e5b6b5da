package recording

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Site is a named failure domain, such as a data center or an availability zone.
type Site struct {
	Name     string   `json:"name"`
	Machines []string `json:"machines"` // may include machines that run no member yet
}

// RoundTrip is the round-trip time between two sites, or within a site that is named twice. Without Between, it applies
// to every pair of different sites that has no entry of its own.
type RoundTrip struct {
	Between []string `json:"between,omitempty"`
	Micros  int64    `json:"micros"`
}

// Defaults and limits of sites.
const (
	MaxSites            = 9
	DefaultRoundTrip    = 10 * time.Millisecond
	DefaultLocalTrip    = 500 * time.Microsecond
	MinRoundTrip        = 100 * time.Microsecond
	MaxRoundTrip        = 20 * time.Second
	maxElectionMillis   = 50_000
	defaultHeartbeat    = 100
	defaultElection     = 1000
	heartbeatsInTimeout = 5
)

// SiteActions are the actions of `lab site`. No site can have one of them as its name.
var SiteActions = []string{"off", "on", "cut", "heal", "add", "rtt"}

// CheckSiteName returns an error that says why a site cannot have this name, or nil.
func CheckSiteName(name string) error {
	switch {
	case !isName(name, 32):
		return fmt.Errorf("%.40q is not a site name; use a letter from a to z and up to 31 more letters, digits and hyphens", name)
	case slices.Contains(SiteActions, name):
		return fmt.Errorf("%q is an action of lab site, and cannot name a site", name)
	}
	return nil
}

// CheckRoundTrip returns an error if a round-trip time is out of range.
func CheckRoundTrip(d time.Duration) error {
	if d < MinRoundTrip || d > MaxRoundTrip {
		return fmt.Errorf("a round trip must be from 0.1ms to %v, not %v", MaxRoundTrip, d)
	}
	return nil
}

// Covers reports whether the entry is that of two sites, in either order. Empty names select the entry without Between.
func (r RoundTrip) Covers(a, b string) bool {
	if len(r.Between) != 2 {
		return a == "" && b == ""
	}
	return r.Between[0] == a && r.Between[1] == b || r.Between[0] == b && r.Between[1] == a
}

// RoundTrip returns the round-trip time between two sites, or within one.
func (w *World) RoundTrip(a, b string) time.Duration {
	trip := DefaultRoundTrip
	if a == b {
		trip = DefaultLocalTrip
	}
	for _, r := range w.RoundTrips {
		if r.Covers(a, b) {
			return time.Duration(r.Micros) * time.Microsecond
		} else if a != b && r.Covers("", "") {
			trip = time.Duration(r.Micros) * time.Microsecond
		}
	}
	return trip
}

// Placeable returns the machines that a site can contain: those of the topology, or all nine possible members.
func (w *World) Placeable() (names []string) {
	if w.HasComputers() {
		return w.MachineNames()
	}
	for i := 1; i <= MaxMembers; i++ {
		names = append(names, w.Machine(i).Name)
	}
	return names
}

func (w *World) checkSites() error {
	if len(w.Sites) > MaxSites {
		return fmt.Errorf("world.sites: %d are listed; the limit is %d", len(w.Sites), MaxSites)
	}
	var names, placed []string
	for i, site := range w.Sites {
		switch err := CheckSiteName(site.Name); {
		case err != nil:
			return fmt.Errorf("world.sites[%d].name: %w", i, err)
		case slices.Contains(names, site.Name):
			return fmt.Errorf("world.sites[%d].name: %s is already in use", i, site.Name)
		case len(site.Machines) == 0:
			return fmt.Errorf("world.sites[%d].machines: expected at least one machine", i)
		}
		names = append(names, site.Name)
		for _, name := range site.Machines {
			if !slices.Contains(w.Placeable(), name) {
				return fmt.Errorf("world.sites[%d].machines: there is no machine %.40q", i, name)
			} else if slices.Contains(placed, name) {
				return fmt.Errorf("world.sites[%d].machines: %s is already in a site", i, name)
			}
			placed = append(placed, name)
		}
	}
	return w.checkRoundTrips(names)
}

func (w *World) checkRoundTrips(sites []string) error {
	for i, r := range w.RoundTrips {
		a, b := "", ""
		if len(r.Between) == 2 {
			a, b = r.Between[0], r.Between[1]
		}
		switch {
		case len(r.Between) > 0 && !(slices.Contains(sites, a) && slices.Contains(sites, b)):
			return fmt.Errorf("world.roundTrips[%d].between: expected two names from world.sites", i)
		case slices.ContainsFunc(w.RoundTrips[:i], func(earlier RoundTrip) bool { return earlier.Covers(a, b) }):
			return fmt.Errorf("world.roundTrips[%d]: repeats an earlier entry", i)
		case r.Micros < MinRoundTrip.Microseconds() || r.Micros > MaxRoundTrip.Microseconds():
			return fmt.Errorf("world.roundTrips[%d].micros: %d is not between 100 and 20000000", i, r.Micros)
		}
	}
	return nil
}

// checkTimeouts applies etcd's rules, so that every initial member starts.
func (w *World) checkTimeouts() error {
	heartbeat, election := cmp.Or(w.HeartbeatMillis, defaultHeartbeat), cmp.Or(w.ElectionMillis, defaultElection)
	switch {
	case w.HasComputers() && (w.HeartbeatMillis != 0 || w.ElectionMillis != 0):
		return fmt.Errorf("world.heartbeatMillis, world.electionMillis: cannot be combined with a topology")
	case election < heartbeatsInTimeout || election > maxElectionMillis:
		return fmt.Errorf("world.electionMillis: %d is not between 5 and %d", election, maxElectionMillis)
	case heartbeat < 1 || heartbeat > election/heartbeatsInTimeout:
		return fmt.Errorf("world.heartbeatMillis: %d is not between 1 and a fifth of the election timeout", heartbeat)
	}
	return nil
}
