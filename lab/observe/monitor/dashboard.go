package monitor

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/etcd/tool"
)

const retainedReadings = int(5*time.Minute/Interval) + 1

// Stat is one value of the dashboard.
type Stat struct {
	Key    string // in scrape events, and as the argument of lab metrics
	Title  string
	format func(float64) string
	query  func(*target) float64
}

// Stats lists the values of the dashboard.
var Stats = []Stat{
	{"has-leader", "Has a leader", formatBool, gauge(hasLeader)},
	{"is-leader", "Is the leader", formatBool, gauge("etcd_server_is_leader")},
	{"elections", "Leader changes seen", formatNumber, gauge(leaderChanges)},
	{"applied", "Applied index", formatNumber, gauge("etcd_server_proposals_applied_total")},
	{"pending", "Pending proposals", formatNumber, gauge("etcd_server_proposals_pending")},
	{"failed", "Failed proposals/s", formatNumber, perSecond(proposalsFailed, nil)},
	{"requests", "gRPC requests/s", formatNumber, perSecond(grpcStarted, nil)},
	{"errors", "gRPC errors/s", formatNumber, perSecond(grpcHandled, serverError)},
	{"latency", "gRPC latency p99", formatSeconds, percentile(grpcSeconds)},
	{"fsync", "WAL fsync p99", formatSeconds, percentile(fsyncSeconds)},
	{"commit", "Backend commit p99", formatSeconds, percentile(commitSeconds)},
	{"peer-rtt", "Peer round trip p99", formatSeconds, percentile(peerRTTSeconds)},
	{"peer-sent", "Sent to peers/s", formatBytes, perSecond("etcd_network_peer_sent_bytes_total", nil)},
	{"peer-errors", "Peer send failures/s", formatNumber, perSecond(peerFailures, nil)},
	{"db-size", "Database size", formatBytes, gauge(dbSize)},
	{"db-used", "Database in use", formatBytes, gauge(dbInUse)},
	{"quota", "Quota", formatBytes, gauge(quotaBytes)},
}

func gauge(metric string) func(*target) float64 {
	return func(t *target) float64 { return t.value(metric) }
}

func percentile(metric string) func(*target) float64 {
	return func(t *target) float64 { return t.worstP99(metric) }
}

func perSecond(metric string, match func(*series) bool) func(*target) float64 {
	return func(t *target) float64 {
		if scrapes := t.one(hasLeader).since(t.now - RateWindow); len(scrapes) < 2 {
			return math.NaN()
		}
		return t.rate(metric, match)
	}
}

// Reading is the dashboard's values for one scrape of one member.
type Reading struct {
	Error  string    // why the scrape failed
	values []float64 // in the order of Stats; NaN means no data
}

func (t *target) read(failure string) Reading {
	if failure != "" {
		return Reading{Error: failure}
	}
	values := make([]float64, len(Stats))
	for i, stat := range Stats {
		values[i] = stat.query(t)
	}
	return Reading{values: values}
}

// Text formats the value of Stats[stat], or returns "-" if there is none.
func (r Reading) Text(stat int) string {
	if r.values == nil || math.IsNaN(r.values[stat]) {
		return "-"
	}
	return Stats[stat].format(r.values[stat])
}

// encode returns the text of a scrape event.
func (r Reading) encode() string {
	var pairs []string
	for i, v := range r.values {
		if !math.IsNaN(v) {
			pairs = append(pairs, Stats[i].Key+"="+rounded(v, 1e4))
		}
	}
	return strings.Join(pairs, " ")
}

// History is the recent readings of one member.
type History struct {
	Member   string
	readings []Reading
}

// Ago returns the reading from that long before the latest one, if there is one.
func (h History) Ago(age time.Duration) (Reading, bool) {
	if i := len(h.readings) - 1 - int(age/Interval); i >= 0 {
		return h.readings[i], true
	}
	return Reading{}, false
}

// Dashboard returns the last five minutes of every monitored member.
func (m *Monitor) Dashboard() (all []History) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, t := range m.targets {
		all = append(all, History{t.name, slices.Clone(t.readings)})
	}
	return all
}

func rounded(v, scale float64) string {
	return strconv.FormatFloat(math.Round(v*scale)/scale, 'f', -1, 64)
}

func formatNumber(v float64) string { return rounded(v, 10) }

func formatBytes(v float64) string {
	if v < 0 { // a negative quota disables it
		return "none"
	}
	return tool.Bytes(int64(v))
}

func formatSeconds(v float64) string {
	if v >= 1 {
		return rounded(v, 100) + " s"
	}
	return rounded(v*1000, 1) + " ms"
}

func formatBool(v float64) string {
	if v == 0 {
		return "no"
	}
	return "yes"
}
