package monitor

import (
	"fmt"
	"slices"
	"time"
)

// The metrics that both the rules and the dashboard use.
const (
	hasLeader       = "etcd_server_has_leader"
	leaderChanges   = "etcd_server_leader_changes_seen_total"
	proposalsFailed = "etcd_server_proposals_failed_total"
	quotaBytes      = "etcd_server_quota_backend_bytes"
	dbSize          = "etcd_mvcc_db_total_size_in_bytes"
	dbInUse         = "etcd_mvcc_db_total_size_in_use_in_bytes"
	fsyncSeconds    = "etcd_disk_wal_fsync_duration_seconds"
	commitSeconds   = "etcd_disk_backend_commit_duration_seconds"
	peerRTTSeconds  = "etcd_network_peer_round_trip_time_seconds"
	peerFailures    = "etcd_network_peer_sent_failures_total"
	grpcStarted     = "grpc_server_started_total"
	grpcHandled     = "grpc_server_handled_total"
	grpcSeconds     = "grpc_server_handling_seconds"
)

const (
	warning  = "warning"
	critical = "critical"

	shortHold = 6 * time.Second  // longer than an election
	longHold  = 10 * time.Second // a single bad sample leaves RateWindow sooner
)

// Rule is an alerting rule.
type Rule struct {
	Name, Severity string
	For            time.Duration // how long the condition must hold before the alert fires
	Condition      string
	Mixin          string // the mixin's values, where the lab shortens or lowers them
	check          check
}

// A check calls raise for each set of labels that meets a rule's condition.
type (
	check     func(m *Monitor, raise raiseFunc)
	raiseFunc func(labels Labels, description string)
)

// Rules has the names and severities of https://github.com/etcd-io/etcd/tree/main/contrib/mixin.
var Rules = []*Rule{
	{"etcdMembersDown", warning, longHold,
		"a scrape fails, or sends to a peer fail over 11s", "over 4 scrapes, for 20m", membersDown},
	{"etcdInsufficientMembers", critical, shortHold,
		"no majority of members can be scraped", "for 3m", insufficientMembers},
	{"etcdNoLeader", critical, shortHold,
		"a member has no leader", "for 1m", perMember(noLeader)},
	{"etcdHighNumberOfLeaderChanges", warning, shortHold,
		"at least 4 leader changes over 75s", "over 15m, for 5m", frequentElections},
	{"etcdHighNumberOfFailedGRPCRequests", warning, longHold,
		"more than 1% of a method's requests fail over 11s", "over 5m, for 10m", failedRequests(1)},
	{"etcdHighNumberOfFailedGRPCRequests", critical, longHold,
		"more than 5% of a method's requests fail over 11s", "over 5m, for 5m", failedRequests(5)},
	{"etcdGRPCRequestsSlow", critical, longHold,
		"request p99 above 150ms over 11s (needs --metrics=extensive)", "over 5m, for 10m",
		slow(grpcSeconds, "request latency", 0.15)},
	{"etcdMemberCommunicationSlow", warning, longHold,
		"peer round trip p99 above 150ms over 11s", "over 5m, for 10m", slow(peerRTTSeconds, "round-trip time", 0.15)},
	{"etcdHighNumberOfFailedProposals", warning, longHold,
		"more than 0.05 failed proposals per second over 11s", "5 per second over 15m, for 15m",
		perMember(failedProposals)},
	{"etcdHighFsyncDurations", warning, longHold,
		"WAL fsync p99 above 500ms over 11s", "over 5m, for 10m", slow(fsyncSeconds, "WAL fsync time", 0.5)},
	{"etcdHighFsyncDurations", critical, longHold,
		"WAL fsync p99 above 1s over 11s", "over 5m, for 10m", slow(fsyncSeconds, "WAL fsync time", 1)},
	{"etcdHighCommitDurations", warning, longHold,
		"backend commit p99 above 250ms over 11s", "over 5m, for 10m", slow(commitSeconds, "backend commit time", 0.25)},
	{"etcdDatabaseQuotaLowSpace", critical, longHold,
		"the database is above 95% of its quota", "for 10m", perMember(lowSpace)},
	{"etcdExcessiveDatabaseGrowth", warning, longHold,
		"the trend over 75s exceeds the quota within 75s", "over 4h, within 4h, for 10m", perMember(fastGrowth)},
	{"etcdDatabaseHighFragmentationRatio", warning, longHold,
		"less than half of the database, but more than 100 KiB, is in use", "100 MiB, for 10m", perMember(fragmented)},
}

func (m *Monitor) countUp() (n int) {
	for _, t := range m.targets {
		if t.up {
			n++
		}
	}
	return n
}

func membersDown(m *Monitor, raise raiseFunc) {
	failing := func(t *target) bool { return t.rate(peerFailures, nil) > 0 }
	if down := len(m.targets) - m.countUp(); down > 0 {
		raise(Labels{}, fmt.Sprintf("%d of %d members cannot be scraped.", down, len(m.targets)))
	} else if slices.ContainsFunc(m.targets, failing) {
		raise(Labels{}, "At least one member is unreachable from its peers.")
	}
}

func insufficientMembers(m *Monitor, raise raiseFunc) {
	if up, all := m.countUp(), len(m.targets); all > 0 && up <= all/2 {
		raise(Labels{}, fmt.Sprintf("%d of %d members can be scraped, and a quorum needs %d.", up, all, all/2+1))
	}
}

func frequentElections(m *Monitor, raise raiseFunc) {
	most := 0.0
	for _, t := range m.targets {
		most = max(most, t.one(leaderChanges).increase(0, m.now, TrendWindow))
	}
	if most >= 4 {
		raise(Labels{}, fmt.Sprintf("The leader changed about %.0f times in %.0f seconds.", most, TrendWindow.Seconds()))
	}
}

// serverError reports whether a series counts responses that indicate a problem with the server, not the request.
func serverError(s *series) bool {
	switch s.Code {
	case "Unknown", "FailedPrecondition", "ResourceExhausted", "Internal", "Unavailable", "DataLoss", "DeadlineExceeded":
		return true
	}
	return false
}

func failedRequests(percent float64) check {
	return func(m *Monitor, raise raiseFunc) {
		for _, t := range m.targets {
			for _, call := range t.all(grpcStarted) {
				failed := t.rate(grpcHandled, func(s *series) bool { return s.Method == call.Method && serverError(s) })
				all := t.rate(grpcHandled, func(s *series) bool { return s.Method == call.Method })
				if share := 100 * failed / all; share > percent {
					raise(Labels{Member: t.name, Method: call.Method},
						fmt.Sprintf("%.0f%% of %s requests to %s are failing.", share, call.Method, t.name))
				}
			}
		}
	}
}

func slow(metric, what string, limit float64) check {
	return func(m *Monitor, raise raiseFunc) {
		for _, t := range m.targets {
			for _, s := range t.all(metric) {
				if p99 := s.p99(m.now); p99 > limit && s.Method != "Defragment" {
					labels := Labels{t.name, s.To, s.Method}
					raise(labels, fmt.Sprintf("The p99 %s %s is %s.", what, m.location(labels), formatSeconds(p99)))
				}
			}
		}
	}
}

func (m *Monitor) location(l Labels) string {
	switch {
	case l.To != "":
		return "from " + l.Member + " to " + m.nameOf(l.To)
	case l.Method != "":
		return "of " + l.Method + " on " + l.Member
	}
	return "on " + l.Member
}

// perMember makes a check from a function that describes a member's problem, or returns "".
func perMember(problem func(*target) string) check {
	return func(m *Monitor, raise raiseFunc) {
		for _, t := range m.targets {
			if description := problem(t); description != "" {
				raise(Labels{Member: t.name}, description)
			}
		}
	}
}

func noLeader(t *target) string {
	if t.value(hasLeader) == 0 {
		return t.name + " has no leader."
	}
	return ""
}

func failedProposals(t *target) string {
	if rate := t.rate(proposalsFailed, nil); rate > 0.05 {
		return fmt.Sprintf("%.1f proposals per second are failing on %s.", rate, t.name)
	}
	return ""
}

func lowSpace(t *target) string {
	if share := t.value(dbSize) / t.value(quotaBytes); share > 0.95 {
		return fmt.Sprintf("The database on %s is at %.0f%% of its quota.", t.name, 100*share)
	}
	return ""
}

func fastGrowth(t *target) string {
	if quota := t.value(quotaBytes); quota > 0 && t.one(dbSize).forecast(t.now) > quota {
		return fmt.Sprintf("The database on %s is on course to exceed its quota of %s.", t.name, formatBytes(quota))
	}
	return ""
}

func fragmented(t *target) string {
	if used, size := t.value(dbInUse), t.value(dbSize); used < size/2 && used > 100<<10 {
		return fmt.Sprintf("Only %.0f%% of the database file on %s is in use.", 100*used/size, t.name)
	}
	return ""
}
