package cluster

import (
	"strings"
	"testing"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// threeSites has two members in east, two in west, and one in a distant cloud with room for another.
func threeSites() recording.World {
	return recording.World{
		Members: 5,
		Sites: []recording.Site{
			{Name: "east", Machines: []string{"m1", "m2"}},
			{Name: "west", Machines: []string{"m3", "m4"}},
			{Name: "cloud", Machines: []string{"m5", "m6"}},
		},
		RoundTrips: []recording.RoundTrip{{Micros: 80_000}, {Between: []string{"west", "east"}, Micros: 4000}},
	}
}

func (s *story) expectLink(from, to string, latency time.Duration, cut bool) {
	s.t.Helper()
	if l := s.net.LinkState(from, to); l.Latency != latency || l.Cut != cut {
		s.t.Errorf("%s -> %s: latency %v, cut %v; want %v, %v", from, to, l.Latency, l.Cut, latency, cut)
	}
}

// expectFaults compares the lines below the table of `lab status`.
func (s *story) expectFaults(want string) {
	s.t.Helper()
	lines := strings.SplitAfter(s.types("lab status"), "\n")
	if got := strings.Join(lines[1+len(s.names()):], ""); got != want+"\n" {
		s.t.Errorf("lab status lists\n%swant\n%s", got, want)
	}
}

func TestDistanceIsNotAFault(t *testing.T) {
	tellOf(t, threeSites(), func(s *story) {
		s.expectLink("m1", "m2", 250*time.Microsecond, false)
		s.expectLink("m3", "m1", 2*time.Millisecond, false)
		s.expectLink("m4", "m5", 40*time.Millisecond, false)
		s.expectLink(workstation, "m5", time.Millisecond, false)
		s.run("lab site", `SITE   POWER  MACHINES  RTT TO east  west   cloud
east   on     m1,m2     0.5ms        4ms    80ms
west   on     m3,m4     4ms          0.5ms  80ms
cloud  on     m5,m6     80ms         80ms   0.5ms
`)
		s.types("lab site rtt 60ms")
		s.expectLink("m5", "m1", 30*time.Millisecond, false)
		s.expectLink("m1", "m3", 2*time.Millisecond, false)
		s.expectFaults("no faults")
		if s.seen(event.Link) || !s.seen(event.Site) || !s.seen(event.Route) {
			t.Error("want site and route events, and no link event")
		}
		s.types("lab latency m1 m5 100ms")
		s.expectFaults("link m1 <-> m5: 100ms one way")
		s.types("lab site east cloud rtt 20ms")
		s.expectFaults("no faults")
		var last event.Event
		for _, e := range s.events {
			if e.Type == event.Link {
				last = e
			}
		}
		if last.LatencyMicros != 10_000 {
			t.Errorf("the last link event leaves a latency of %d µs", last.LatencyMicros)
		}
	})
}

func TestSitePower(t *testing.T) {
	tellOf(t, threeSites(), func(s *story) {
		s.types("etcdctl put a 1", "lab kill m2", "lab site east off", "lab until leader")
		s.expectFaults("site east: no power")
		s.expects(workstation,
			[]string{"ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl get a", "deadline exceeded", "!refused"},
			[]string{"lab start m1", "m1 is in site east, which has no power"},
			[]string{"lab site east off", "already off"},
			[]string{"lab site west add m1", "no power"},
		)
		s.types("lab site east on", "lab until 'up(m1)'")
		if s.process(s.node("m2")) != nil {
			t.Error("m2 started, although it was not running when the power failed")
		}
		s.run("ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl get a", "a\n1\n")
	})
}

func TestSiteCuts(t *testing.T) {
	tellOf(t, threeSites(), func(s *story) {
		s.types("lab site east west cut")
		s.expectLink("m4", "m1", 2*time.Millisecond, true)
		s.expectLink("m1", "m5", 40*time.Millisecond, false)
		s.expectFaults("sites east <-> west: cut")
		s.types("lab heal m1 m3")
		if s.sites.Cut("east", "west") {
			t.Error("the sites are still cut, although a link between them works")
		}
		s.types("lab heal", "lab site west cut", "lab site cloud cut", "lab site cloud heal")
		s.expectFaults("sites east <-> west: cut\nsites west <-> cloud: cut")
		s.types("lab site west heal")
		s.expectFaults("no faults")
		s.types("lab site west cut", "lab heal", "lab site cloud cut", "lab site cloud heal")
		s.expectFaults("no faults")
		s.types("lab partition m5")
		s.expectFaults("sites east <-> cloud: cut\nsites west <-> cloud: cut")

		s.runQuietly("lab start m6") // whether or not it joins, its machine is now on the network
		s.expectLink("m6", "m1", 40*time.Millisecond, true)
		s.expectLink("m5", "m6", 250*time.Microsecond, false)
		s.types("lab site west add m5")
		s.expectLink("m5", "m1", 2*time.Millisecond, false)
		s.expectLink("m5", "m6", 40*time.Millisecond, true)
		s.types("lab site cloud heal")
		s.expectLink("m6", "m1", 40*time.Millisecond, false)
		s.types("lab site west add m6")
		if got := strings.Join(s.sites.Names(), " "); got != "east west" {
			t.Errorf("the sites are %s after cloud lost its last machine", got)
		}
	})
}

func TestSiteMistakes(t *testing.T) {
	tellOf(t, threeSites(), func(s *story) {
		s.expects(workstation,
			[]string{"lab site eats off", `no site "eats" (did you mean "east"?)`},
			[]string{"lab site east heel", `did you mean "heal"`},
			[]string{"lab site off east", "name the site first"},
			[]string{"lab site east west off", "too many sites"},
			[]string{"lab site east east cut", "two different sites"},
			[]string{"lab site east cut west", `unexpected "west"`},
			[]string{"lab site rtt 80", "has no unit"},
			[]string{"lab site rtt 1h", "from 0.1ms to 20s"},
			[]string{"lab site East add m1", "not a site name"},
			[]string{"lab site north add m10", `no machine "m10"`},
		)
		if s.seen(event.Fault) {
			t.Error("a refused command reported a fault")
		}
	})
}

func TestSitesOfATopology(t *testing.T) {
	world := recording.World{Topology: recording.Bare, Workers: 1, Sites: []recording.Site{
		{Name: "a", Machines: []string{"server-1"}}, {Name: "b", Machines: []string{"server-2", "server-3"}},
	}}
	tellOf(t, world, func(s *story) {
		s.types("lab site b cut")
		s.expectLink("node01", "server-2", defaultLatency, true)
		s.expectLink("node01", "server-1", defaultLatency, false)
		s.types("lab heal", "lab site b off")
		s.expectLink("server-2", "node01", defaultLatency, false)
		s.Reboot("server-2")
		s.expects("server-1", []string{"lab power server-3 on", "site b, which has no power"})
		if s.fleet.Named("server-2").Powered() || s.fleet.Named("server-3").Powered() {
			t.Error("a machine is on in a site without power")
		}
		s.types("lab site b on", "ssh server-3 true")
	})
}

func TestWorldTimeouts(t *testing.T) {
	tellOf(t, recording.World{HeartbeatMillis: 300, ElectionMillis: 3000}, func(s *story) {
		s.types("lab kill m1", "lab start m1")
		for _, m := range s.Members() {
			if !strings.Contains(m.Command, "--election-timeout=3000") || !strings.Contains(m.Command, "--heartbeat-interval=300") {
				t.Errorf("%s runs as %s", m.Name, m.Command)
			}
		}
	})
}
