package condition

import (
	"strings"
	"testing"

	"quorumlab/lab/event"
)

func (h *history) site(name, state string, machines ...string) {
	h.emit(event.Event{Type: event.Site, What: name, State: state, Members: machines})
}

func (h *history) route(a, b, state string, micros int64) {
	h.emit(event.Event{Type: event.Route, From: a, To: b, State: state, LatencyMicros: micros})
}

// tiebreakerHistory has two members each in east and west, 4 ms apart, and m5 in cloud, 80 ms from both. m6 is spare.
func tiebreakerHistory() *history {
	h := newHistory(5)
	h.site("east", "on", "m1", "m2")
	h.site("west", "on", "m3", "m4")
	h.site("cloud", "on", "m5", "m6")
	for _, name := range []string{"east", "west", "cloud"} {
		h.route(name, name, "up", 500)
	}
	h.route("east", "west", "up", 4000)
	h.route("east", "cloud", "up", 80_000)
	h.route("west", "cloud", "up", 80_000)
	h.emit(event.Event{Type: event.Ready, Leader: "m1"})
	return h
}

func TestSitesAndTheirState(t *testing.T) {
	h := tiebreakerHistory()
	h.all(t, `sites == ["east", "west", "cloud"]`, `leader.site == "east" and m6.site == "cloud" and not m7.site`,
		`round_trip("west", "east") == 4 and round_trip(m1.site, m2.site) == 0.5`, `site("cloud").voters == [m5]`,
		`all([site(s).on and not site(s).cut_from for s in sites])`, `len(machines) == 5`)
	h.site("east", "off", "m1", "m2")
	h.route("west", "cloud", "cut", 80_000)
	h.all(t, `not site("east").on`, `site("cloud").cut_from == ["west"]`, `not sites_changed`)
	h.expectSeen(t, map[string]string{
		`all([site(s).on for s in sites])`: "site east has no power",
		`site("est").on`:                   "site est does not exist",
		`round_trip("east", "cloud") < 10`: "the round trip between east and cloud is 80 ms",
		`m5.site == m3.site`:               "m5 is in site cloud; m3 is in site west",
	})
}

func TestSitesChangedUntilUndone(t *testing.T) {
	h := tiebreakerHistory()
	h.route("east", "cloud", "up", 1000)
	h.all(t, "sites_changed")
	h.route("east", "cloud", "up", 80_000)
	h.all(t, "not sites_changed")
	h.site("east", "on", "m1")
	h.site("new", "on", "m2")
	h.route("east", "new", "up", 10_000)
	h.all(t, "sites_changed")
	h.site("new", "")
	h.site("east", "on", "m2", "m1")
	h.all(t, "not sites_changed")
}

func TestWhatALayoutSurvivesAndCosts(t *testing.T) {
	h := tiebreakerHistory()
	h.all(t, `all([survives(s) for s in sites])`, `write_ms("east", m1) == 4.5`, `write_ms("west", m1) == 8`,
		`write_ms("east", m5) == 160`, `slowest_write_ms("cloud") == 8`, `slowest_write_ms("east") == 160`,
		`not survives("est") and write_ms("est", m1) > 1e9 and slowest_write_ms("est") > 1e9`)
	h.expectSeen(t, map[string]string{
		`write_ms("east", m5) < 9`:     "a write from east spends 160 ms on the network with m5 in cloud as the leader",
		`slowest_write_ms("west") < 9`: "without site west, a write from east spends 160 ms on the network with m5 in cloud as the leader",
	})
	h.emit(event.Event{Type: event.Membership, Members: []string{"m1", "m2", "m3"}, Learners: []string{"m5"}})
	h.all(t, `survives("west") and not survives("east")`, `write_ms("east", m1) == 1`, `write_ms("east", m5) > 1e9`)
	h.expectSeen(t, map[string]string{
		`all([survives(s) for s in sites])`: "losing site east leaves 1 of 3 voting members, and the quorum is 2",
		`slowest_write_ms("east") < 9`:      "losing site east leaves 1 of 3 voting members, and the quorum is 2",
	})
}

func TestDistanceIsNotLatency(t *testing.T) {
	h := tiebreakerHistory()
	h.emit(event.Event{Type: event.Link, From: "m1", To: "m5", State: "cut", LatencyMicros: 40_000})
	h.emit(event.Event{Type: event.Link, From: "m2", To: "m5", State: "up", LatencyMicros: 250_000})
	h.all(t, "cut(m1, m5) and latency(m1, m5) == 0", "latency(m2, m5) == 250")
}

func TestVariablesMayHaveTheNamesOfSiteWords(t *testing.T) {
	h := tiebreakerHistory()
	h.down("m2", "killed")
	for _, name := range shadowable {
		own := strings.NewReplacer("X", name).Replace
		h.all(t, own(`[X for X in members if not X.up] == [m2]`))
		h.expectSeen(t, map[string]string{own(`all([X and X.up for X in members])`): "m2 is down (killed)"})
	}
	if _, err := Compile(`[site(site).on for site in sites]`, Position{}); err == nil {
		t.Error("a variable was called")
	}
}

func TestElectionTimeoutLastsUntilARestart(t *testing.T) {
	h := newHistory(3)
	start := event.Event{Type: event.Member, Member: "m1", State: "starting", Why: "started"}
	h.emit(start)
	h.emit(event.Event{Type: event.Timeouts, Member: "m1", TimeoutMicros: 3_600_000})
	h.all(t, `m1.election_ms == 3600`)
	h.emit(start)
	h.all(t, `m1.election_ms == 1000`)
}
