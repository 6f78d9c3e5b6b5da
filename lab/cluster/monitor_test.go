package cluster

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// outputHas runs a script and checks its output, ignoring the width of columns.
func (s *story) outputHas(script string, wanted ...string) {
	s.t.Helper()
	out, errs, _ := s.sh(script)
	s.t.Logf("$ %s\n%s%s", script, out, errs)
	for _, want := range wanted {
		if !strings.Contains(strings.Join(strings.Fields(out+errs), " "), want) {
			s.t.Errorf("the output lacks %q", want)
		}
	}
}

func TestHealthyClustersRaiseNoAlert(t *testing.T) {
	for _, world := range []recording.World{{Members: 1}, {Topology: recording.Stacked}, {Topology: recording.External}} {
		tellOf(t, world, func(s *story) {
			if s.seen(event.Scrape) {
				s.t.Error("a member was scraped before monitoring started")
			}
			s.outputHas("lab alerts; sleep 20; lab metrics", "Monitoring started", "No alerts", "Has a leader yes")
			if s.seen(event.Alert) {
				s.t.Errorf("topology %q raised an alert", world.Topology)
			}
		})
	}
}

func TestScrapeFailsWhileMemberIsUnreachable(t *testing.T) {
	for _, c := range []struct{ fault, repair, reason string }{
		{"kill m2", "start m2", "connection refused"},
		{"pause m2", "resume m2", "context deadline exceeded"},
		{"firewall m2 2379 drop", "firewall m2 2379 accept", "context deadline exceeded"},
	} {
		tell(t, 3, func(s *story) {
			s.outputHas("lab "+c.fault+"; lab alerts", "pending etcdMembersDown")
			s.outputHas("sleep 16; lab alerts; lab metrics",
				"firing etcdMembersDown", "Has a leader yes - yes", "m2 cannot be scraped: "+c.reason)
			s.outputHas("lab "+c.repair+"; sleep 28; lab alerts; lab metrics has-leader",
				"No alerts", "30s ago yes - yes", "now yes yes yes")
			states := ""
			for _, e := range s.events {
				if e.Type == event.Alert && e.What == "etcdMembersDown" {
					states += e.State + " "
				}
			}
			if !strings.HasPrefix(states, "pending firing resolved") {
				s.t.Errorf("%s: the alert's events are %s", c.fault, states)
			}
		})
	}
}

func TestRemovedMemberIsMonitoredOnlyIfTheClusterNeedsIt(t *testing.T) {
	for size, want := range map[int]string{3: "1 of 3 members cannot be scraped", 4: "No alerts"} {
		tell(t, size, func(s *story) {
			s.outputHas(`lab alerts >/dev/null; lab stop m3; sleep 10
				etcdctl member remove $(etcdctl member list | grep m3 | cut -d, -f1); sleep 20; lab alerts`, want)
		})
	}
}

func TestMonitoringCommandsExplainThemselves(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Bare}, func(s *story) {
		s.outputHas("lab metrics fsynk", `did you mean "fsync"?`)
		s.outputHas("lab metrics; lab alerts", "no etcd members", "No alerts")
		s.outputHas("lab alerts --rules", event.AlertNames...)
	})
}

func TestScrapesMatchTheMetricsPage(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.sh("lab kill all; for m in m1 m2 m3; do lab start $m --metrics=extensive; done; sleep 15")
		leader := s.leaderName()
		s.sh("export ETCDCTL_ENDPOINTS=" + leader + `:2379; lab kill follower
			printf '\nput a 1\nput b 2\n\n\n' | etcdctl txn; sleep 3`)
		inspection := s.process(s.node(leader)).Inspect()
		before := exposition(inspection.Metrics())
		page, _, _ := s.sh("curl -s " + leader + `:2379/metrics | sed 's/grpc_service="[^"]*",//'`)
		served, after := parseMetrics(s.t, page), exposition(inspection.Metrics())
		for name, least := range before {
			if got, ok := served[strings.TrimSuffix(name, "{}")]; !ok || got < least || got > after[name] {
				s.t.Errorf("%s: /metrics has %v (present: %t), scrapes have %v and %v", name, got, ok, least, after[name])
			}
		}
		for _, name := range []string{
			"etcd_network_peer_sent_failures_total", "etcd_network_peer_sent_bytes_total", "etcd_mvcc_txn_total",
			"etcd_network_peer_received_bytes_total", "grpc_server_started_total", "grpc_server_handling_seconds_count",
		} {
			if !regexp.MustCompile(`(?m)^` + name + `\S* [1-9]`).MatchString(page) {
				s.t.Errorf("%s did not increase", name)
			}
		}
	})
}
