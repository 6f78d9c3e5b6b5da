package cluster

import (
	"testing"

	"quorumlab/lab/recording"
)

// oneInEachSite has three members, with 200 ms between any two of them.
func oneInEachSite() recording.World {
	return recording.World{
		Members: 3, RoundTrips: []recording.RoundTrip{{Micros: 200_000}},
		Sites: []recording.Site{
			{Name: "east", Machines: []string{"m1"}}, {Name: "west", Machines: []string{"m2"}},
			{Name: "north", Machines: []string{"m3"}},
		},
	}
}

func TestWhySpeaksOfSites(t *testing.T) {
	runWhy(t, []whyScenario{
		{"power", threeSites(), []whyStep{
			typeLine(leadM1),
			askWhy("found no fault", "nearest quorum: 4 ms between east and west", "through a follower", "who can access", "!delaying",
				"!tuning guide", "!loss of"),
			explains("lab site east off; lab until leader; lab wait 1s", "election", "Site east (m1 and m2) has been without power since 0:0",
				"when you ran `lab site east off`. It has 2 of 5 voting members, which leaves 3 running elsewhere.", "!machine", "!rebooted"),
			askWhy("lost redundancy", "Site east", "80 ms between cloud and west"),
			explains("etcdctl get a"+atM1, "command", "Site east (m1 and m2)"),
			explains("lab site cloud off; lab wait 2s", "outage", "only 2 can take part", "Site east", "Site cloud (m5) has",
				"!leaves 3"),
			typeLine("lab measure --timeout 1s"),
			askWhy("`lab measure` could not write", "only 2 can take part", "!no failed request"),
			typeLine("false"),
			askWhy("no failed request", "!lab measure"),
			typeLine("lab site east on; lab site cloud on; lab until leader; lab wait 3s"),
			askWhy("found no fault", "Site east (m1 and m2) was without power between", "!leaves"),
		}},
		{"cuts", threeSites(), []whyStep{
			typeLine(leadM1 + "; lab site east west cut; lab wait 1s"),
			askWhy("The link between the sites east (m1 and m2) and west (m3 and m4) has been cut since",
				"`lab site east west cut`. Site east has 2 of 5 voting members, and site west has 2.", "!cut off"),
			explains("lab site east cut; etcdctl put a 1"+atM2, "command", "Site east (m1 and m2) has been cut off since",
				"`lab site east cut`", "leaves 3", "!link between"),
			typeLine("lab heal; lab wait 3s; lab partition m1,m3; lab wait 3s"),
			askWhy("m1 and m3 have been cut off from m2, m4 and m5", "!Site", "!the sites"),
		}},
		{"two sites", recording.World{Members: 3, Sites: []recording.Site{
			{Name: "east", Machines: []string{"m1", "m2"}}, {Name: "west", Machines: []string{"m3"}},
		}}, []whyStep{
			typeLine(leadM1 + "; lab site west cut; lab wait 1s"),
			askWhy("The link between the sites east", "!cut off"),
			typeLine("lab heal; lab kill m2; lab site east off; lab site east on; lab wait 4s"),
			askWhy("m2 has been down", "when you ran `lab kill m2`"),
		}},
		{"distance", oneInEachSite(), []whyStep{
			typeLine(leadM1),
			askWhy("found no fault", "longest round trip is 200 ms", "!delaying"),
			explains("etcdctl put a 1 --command-timeout=300ms"+atM2, "command", "at least 400 ms", "timeout is too short"),
			typeLine("lab latency m1 m2 150ms"),
			askWhy("The link between m1 and m2 has been delaying packets by 150 ms", "!m3 has"),
			explains("lab site rtt 1200ms; lab kill leader; lab wait 2s", "outage", "each at least 1.2 s between",
				"The election timeout of m2 and m3 is 1 s, which is too short", "!delaying"),
		}},
		{"the old cluster returns", oneInEachSite(), []whyStep{
			typeLine("etcdctl snapshot save a.db" + atM2 + "; lab site north off; lab kill m1 m2; lab wipe m1"),
			typeLine("P=http://10.0.0.12:2380; etcdutl snapshot restore a.db --name m2 --data-dir new --initial-cluster m2=$P " +
				"--initial-advertise-peer-urls $P --initial-cluster-token new; lab start m2 --data-dir new; lab wait 2s"),
			typeLine("etcdctl member add m1 --peer-urls=http://10.0.0.11:2380" + atM2 + "; lab start m1 " +
				"--initial-cluster=m1=http://10.0.0.11:2380,m2=$P --initial-cluster-state=existing; lab wait 4s"),
			askWhy("Site north (m3) has been without power", "It has no voting member."),
			typeLine("lab site north on; lab wait 2s"),
			askWhy("from before the restore is still running on m3", "!founded a new", "m3 started when the power returned to site north",
				"!you ran"),
		}},
		{"wiped members return", threeSites(), []whyStep{
			typeLine("etcdctl snapshot save a.db" + atM2 + "; lab site east off; lab site west off; lab kill m5"),
			typeLine("P=http://10.0.0.15:2380; etcdutl snapshot restore a.db --name m5 --data-dir new --initial-cluster m5=$P " +
				"--initial-advertise-peer-urls $P --initial-cluster-token new; lab start m5 --data-dir new; lab wait 2s"),
			typeLine("etcdctl member add m6 --peer-urls=http://10.0.0.16:2380 --endpoints=10.0.0.15:2379; lab start m6 " +
				"--initial-cluster=m6=http://10.0.0.16:2380,m5=$P --initial-cluster-state=existing; lab wait 4s"),
			typeLine("lab wipe m1 m2; lab site east on; lab wait 12s"),
			askWhy("m1 founded a new cluster", "because it started without data", "power returned to site east", "!token",
				"!cluster of one"),
		}},
		{"the old majority returns", recording.World{Members: 3, Sites: []recording.Site{
			{Name: "east", Machines: []string{"m1", "m2"}}, {Name: "west", Machines: []string{"m3"}},
		}}, []whyStep{
			typeLine("etcdctl snapshot save a.db" + atM2 + "; lab site east off; lab kill m3; P=http://10.0.0.13:2380"),
			typeLine("etcdutl snapshot restore a.db --name m3 --data-dir new --initial-cluster m3=$P --initial-advertise-peer-urls " +
				"$P --initial-cluster-token new; lab start m3 --data-dir new; lab wait 2s; lab site east on; lab wait 3s"),
			askWhy("before the restore is still running on m1 and m2", "power returned to site east", "!you ran",
				"!firewall"),
			typeLine("lab firewall m1 2379 drop; lab firewall m2 2379 drop"),
			askWhy("still running on m1 and m2", "keeps clients away", "!must include all", "!dropping"),
		}},
		{"too far to join", recording.World{Members: 3, RoundTrips: []recording.RoundTrip{{Micros: 3_000_000}},
			Sites: []recording.Site{{Name: "a", Machines: []string{"m1", "m2"}}, {Name: "b", Machines: []string{"m3"}}},
		}, []whyStep{
			explains("etcdctl put a 1 --command-timeout=2s --endpoints=10.0.0.13:2379", "command", "m3 is running, but not yet serving",
				"round trip is 3 s", "!cannot tell"),
		}},
		{"topology", recording.World{Topology: recording.Stacked, Sites: []recording.Site{
			{Name: "a", Machines: []string{"controlplane-1", "controlplane-2"}},
			{Name: "b", Machines: []string{"controlplane-3", "lb"}},
			{Name: "c", Machines: []string{"node01"}},
		}}, []whyStep{
			typeLine("lab site c cut"),
			askWhy("despite a fault", "Site c (node01) has been cut off", "It has no voting member.",
				"loss of site a would stop writes"),
			explains("lab heal; lab site b off; kubectl get nodes --request-timeout=2s", "command", "through the load balancer on lb",
				"Site b (controlplane-3 and lb) has been without power", "leaves 2", "!powered off"),
		}},
	})
}
