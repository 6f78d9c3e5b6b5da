// Package layout tests whether a placement of etcd members in sites survives failures. It validates a [Layout], plans
// the trials, and turns their measurements into a [Report] with advice.
//
// The package does not simulate. A host runs each [Trial] in the lab and calls [Test] with the results, so the CLI, the
// page (through tools.wasm) and the comparison with real etcd all share it.
//
// A trial is a seed and a few typed lines around `lab measure`, so every row opens as the run that was measured.
//
// May import: lab/recording.
package layout

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"quorumlab/internal/layout/sitespec"
	"quorumlab/internal/readable"
	"quorumlab/lab/recording"
)

// Layout is a cluster to test. Its members are m1, m2, … in the order of the sites. Times are milliseconds.
type Layout struct {
	Sites       []Site      `json:"sites"`
	RoundTrips  []RoundTrip `json:"roundTrips"`
	FsyncMs     float64     `json:"fsyncMs"`
	HeartbeatMs float64     `json:"heartbeatMs"`
	ElectionMs  float64     `json:"electionMs"`
	Seeds       int         `json:"seeds"`
}

// Site is a failure domain with a number of members.
type Site struct {
	Name    string `json:"name"`
	Members int    `json:"members"`
}

// RoundTrip is as [recording.RoundTrip].
type RoundTrip struct {
	Between []string `json:"between,omitempty"`
	Ms      float64  `json:"ms"`
}

// Limits of a layout. The tuning guide takes 5 s as the longest round trip, and so etcd limits the election timeout.
const (
	maxSeeds      = 20
	maxDelayMs    = 5000
	maxElectionMs = 50_000
)

// Default returns a layout without sites that has the default of every other field.
func Default() Layout { return Layout{FsyncMs: 1, HeartbeatMs: 100, ElectionMs: 1000, Seeds: 3} }

// UnmarshalJSON gives absent fields their defaults, so that a zero is an error.
func (l *Layout) UnmarshalJSON(text []byte) error {
	type plain Layout
	*l = Default()
	return json.Unmarshal(text, (*plain)(l))
}

// Problem is one invalid value.
type Problem struct {
	Field string `json:"field"` // its path in the layout's JSON, such as sites.1.members
	Flag  string `json:"-"`     // the flag and value on a command line
	Text  string `json:"text"`
}

// Problems is the error for an invalid layout.
type Problems []Problem

func (ps Problems) Error() string {
	var lines []string
	for _, p := range ps {
		lines = append(lines, p.Flag+": "+p.Text)
	}
	return strings.Join(lines, "\n")
}

func (ps *Problems) add(field string, flag Flag, format string, args ...any) {
	*ps = append(*ps, Problem{Field: field, Flag: flag.String(), Text: fmt.Sprintf(format, args...)})
}

// Check returns [Problems] with every invalid value, or nil.
func (l Layout) Check() error {
	var ps Problems
	l.checkSites(&ps)
	l.checkRoundTrips(&ps)
	if !(l.FsyncMs >= 0.01 && l.FsyncMs <= maxDelayMs) {
		ps.add("fsyncMs", Flag{"fsync", number(l.FsyncMs) + "ms"}, "the fsync time must be from 0.01 ms to %d ms", maxDelayMs)
	}
	l.checkTimeouts(&ps)
	if l.Seeds < 1 || l.Seeds > maxSeeds {
		ps.add("seeds", Flag{"seeds", strconv.Itoa(l.Seeds)}, "the number of seeds must be from 1 to %d", maxSeeds)
	}
	if ps == nil {
		return nil
	}
	return ps
}

func (l Layout) checkSites(ps *Problems) {
	if len(l.Sites) == 0 {
		ps.add("sites", Flag{Name: "site"}, "a layout needs at least one site")
	}
	total := 0
	for i, s := range l.Sites {
		field := "sites." + strconv.Itoa(i)
		if err := recording.CheckSiteName(s.Name); err != nil {
			ps.add(field+".name", s.flag(), "%v", err)
		} else if l.site(s.Name) < i {
			ps.add(field+".name", s.flag(), "there is already a site named %s", s.Name)
		}
		if s.Members < 1 || s.Members > recording.MaxMembers {
			ps.add(field+".members", s.flag(), "a site must have 1 to %d members, not %d", recording.MaxMembers, s.Members)
			continue
		}
		total += s.Members
	}
	if total > recording.MaxMembers {
		last := l.Sites[len(l.Sites)-1]
		ps.add("sites", last.flag(), "the sites have %d members in total; the limit is %d", total, recording.MaxMembers)
	}
}

func (l Layout) checkRoundTrips(ps *Problems) {
	for i, r := range l.RoundTrips {
		field := "roundTrips." + strconv.Itoa(i)
		unknown := slices.IndexFunc(r.Between, func(name string) bool { return l.site(name) < 0 })
		switch {
		case len(r.Between) != 0 && len(r.Between) != 2:
			ps.add(field, r.flag(), "a round trip is between exactly two sites")
		case unknown >= 0:
			ps.add(field, r.flag(), "there is no site %.40q; the sites are %s", r.Between[unknown], readable.List(l.names()))
		case slices.ContainsFunc(l.RoundTrips[:i], r.samePair):
			ps.add(field, r.flag(), "this round trip is given twice")
		case !(r.Ms >= 0.1 && r.Ms <= maxDelayMs):
			ps.add(field, r.flag(), "a round trip must be from 0.1 ms to %d ms", maxDelayMs)
		}
	}
}

func (r RoundTrip) samePair(other RoundTrip) bool {
	return slices.Equal(slices.Sorted(slices.Values(r.Between)), slices.Sorted(slices.Values(other.Between)))
}

// checkTimeouts follows embed.Config.Validate of etcd 3.6.
func (l Layout) checkTimeouts(ps *Problems) {
	whole := func(ms float64, most float64) bool { return ms >= 1 && ms <= most && ms == math.Trunc(ms) }
	heartbeat, election := l.timeoutFlags()
	validHeartbeat := whole(l.HeartbeatMs, maxElectionMs/5)
	if !validHeartbeat {
		ps.add("heartbeatMs", heartbeat, "the heartbeat interval must be a whole number from 1 to %d ms", maxElectionMs/5)
	}
	if !whole(l.ElectionMs, maxElectionMs) {
		ps.add("electionMs", election, "the election timeout must be a whole number from 5 to %d ms", maxElectionMs)
	} else if validHeartbeat && l.ElectionMs < 5*l.HeartbeatMs {
		ps.add("electionMs", election, "etcd refuses an election timeout below %s ms, which is 5 times the heartbeat interval of %s ms",
			number(5*l.HeartbeatMs), number(l.HeartbeatMs))
	}
}

// normalized returns the layout with its names as the lab writes them. With a single site, a round trip that names no
// sites can only be the one within it.
func (l Layout) normalized() Layout {
	l.Sites = slices.Clone(l.Sites)
	for i, site := range l.Sites {
		l.Sites[i].Name = sitespec.Name(site.Name)
	}
	isWithinOnlySite := len(l.Sites) == 1 && !slices.ContainsFunc(l.RoundTrips, RoundTrip.within)
	l.RoundTrips = slices.Clone(l.RoundTrips)
	for i, r := range l.RoundTrips {
		var between []string
		for _, name := range r.Between {
			between = append(between, sitespec.Name(name))
		}
		if between == nil && isWithinOnlySite {
			between = []string{l.Sites[0].Name, l.Sites[0].Name}
		}
		l.RoundTrips[i].Between = between
	}
	return l
}

// complete returns a valid layout with a round trip for each pair of sites, followed by those given within a site.
func (l Layout) complete() Layout {
	trips := []RoundTrip{}
	for _, pair := range l.pairs() {
		trips = append(trips, RoundTrip{Between: l.names(pair...), Ms: l.roundTrip(pair[0], pair[1])})
	}
	for _, r := range l.RoundTrips {
		if r.within() {
			trips = append(trips, r)
		}
	}
	l.RoundTrips = trips
	return l
}

func (r RoundTrip) within() bool { return len(r.Between) == 2 && r.Between[0] == r.Between[1] }

// world returns the simulation of a valid layout.
func (l Layout) world() recording.World {
	w := recording.World{
		Members: l.size(), FsyncMicros: micros(l.FsyncMs), HeartbeatMillis: int(l.HeartbeatMs), ElectionMillis: int(l.ElectionMs),
		RoundTrips: l.worldTrips(),
	}
	for i, s := range l.Sites {
		site := recording.Site{Name: s.Name}
		for _, m := range l.membersOf(i) {
			site.Machines = append(site.Machines, memberName(m))
		}
		w.Sites = append(w.Sites, site)
	}
	return w
}

func (l Layout) worldTrips() (trips []recording.RoundTrip) {
	for _, r := range l.RoundTrips {
		trips = append(trips, recording.RoundTrip{Between: r.Between, Micros: micros(r.Ms)})
	}
	return trips
}

// Within this package, sites and members are indexes from 0.

func (l Layout) roundTrip(a, b int) float64 {
	w := recording.World{RoundTrips: l.worldTrips()}
	return millis(w.RoundTrip(l.Sites[a].Name, l.Sites[b].Name).Microseconds())
}

// longestTrip returns the longest round trip between two members, or 0 for a single member.
func (l Layout) longestTrip() (ms float64) {
	w := l.world() // once, because every trial asks
	for a := range l.Sites {
		for b := a; b < len(l.Sites); b++ {
			if a != b || l.Sites[a].Members > 1 {
				ms = max(ms, millis(w.RoundTrip(l.Sites[a].Name, l.Sites[b].Name).Microseconds()))
			}
		}
	}
	return ms
}

// pairs returns each pair of different sites.
func (l Layout) pairs() (pairs [][]int) {
	for a := range l.Sites {
		for b := a + 1; b < len(l.Sites); b++ {
			pairs = append(pairs, []int{a, b})
		}
	}
	return pairs
}

func (l Layout) size() (members int) {
	for _, s := range l.Sites {
		members += s.Members
	}
	return members
}

func (l Layout) quorum() int { return l.size()/2 + 1 }

func (l Layout) site(name string) int {
	return slices.IndexFunc(l.Sites, func(s Site) bool { return s.Name == name })
}

// names returns the names of some sites, or without arguments of all.
func (l Layout) names(sites ...int) []string {
	names := []string{}
	for i, s := range l.Sites {
		if len(sites) == 0 || slices.Contains(sites, i) {
			names = append(names, s.Name)
		}
	}
	return names
}

func (l Layout) membersOf(site int) (members []int) {
	first := Layout{Sites: l.Sites[:site]}.size()
	for i := range l.Sites[site].Members {
		members = append(members, first+i)
	}
	return members
}

func (l Layout) siteOf(member int) int {
	site := 0
	for member >= l.Sites[site].Members {
		member -= l.Sites[site].Members
		site++
	}
	return site
}

// member returns the index of the member with a name, or -1.
func (l Layout) member(name string) int {
	for m := range l.size() {
		if memberName(m) == name {
			return m
		}
	}
	return -1
}

func memberName(member int) string { return "m" + strconv.Itoa(member+1) }

func micros(ms float64) int64     { return int64(math.Round(ms * 1000)) }
func millis(micros int64) float64 { return float64(micros) / 1000 }
