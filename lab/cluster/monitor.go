package cluster

import (
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/observe/monitor"
)

// monitoring is the state of the scraper. Only RunTick uses the fields other than monitor.
type monitoring struct {
	monitor atomic.Pointer[monitor.Monitor]
	due     time.Time
	members []*api.Member // according to the latest leader
	latest  []monitor.Scrape
}

// StartMonitoring scrapes the members and evaluates alerts from the end of the current tick onward.
// It may be called from any goroutine, and more than once.
func (w *World) StartMonitoring() { w.monitoring.monitor.CompareAndSwap(nil, monitor.New(w.Emit)) }

// Monitor returns the source of lab alerts and lab metrics, or nil before StartMonitoring.
func (w *World) Monitor() *monitor.Monitor { return w.monitoring.monitor.Load() }

func (w *World) scrapeIfDue() {
	m, state := w.Monitor(), &w.monitoring
	if m == nil || time.Now().Before(state.due) {
		return
	}
	state.due, state.latest = time.Now().Add(monitor.Interval-Tick/2), nil
	if n := w.etcd.Node(w.etcd.LeaderName()); n != nil {
		if leader := w.etcd.Process(n); leader != nil {
			state.members = leader.Members()
		}
	}
	for _, n := range w.etcd.Nodes() {
		if s := w.etcd.State(n); w.isScrapeTarget(n, s) {
			state.latest = append(state.latest, w.scrape(n, s))
		}
	}
	m.Record(state.latest)
}

// isScrapeTarget reports whether etcd is expected to run on a node. A removed member remains a target until the
// cluster has enough members without it, so an accidental removal raises an alert but a replacement clears it.
func (w *World) isScrapeTarget(n *etcdproc.Node, s etcdproc.State) bool {
	members := w.monitoring.members
	listed := slices.ContainsFunc(members, func(m *api.Member) bool {
		return m.ID == s.ID || strings.Contains(strings.Join(m.PeerURLs, ","), "//"+n.Machine.Address()+":")
	})
	enough := len(members) > 0 && len(members) >= min(3, w.config.Members)
	return s.Process != nil || listed || s.LastProcess != nil && !enough
}

// scrape reads a member's metrics if the workstation can reach its client port. It sends no packets, and does not
// check certificates.
func (w *World) scrape(n *etcdproc.Node, s etcdproc.State) monitor.Scrape {
	result := monitor.Scrape{Member: n.Name(), ID: member.FormatID(s.ID)}
	switch reachable, listening := w.desk.Probe(member.BindAddress(n.ClientURL())); {
	case reachable && (!listening || s.Process == nil):
		result.Error = "connection refused"
	case !reachable || s.Paused:
		result.Error = "context deadline exceeded"
	default:
		result.Samples = s.Process.Inspect().Metrics()
	}
	return result
}
