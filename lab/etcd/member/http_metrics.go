package member

import (
	"io"
	"maps"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/etcd/api"
)

// metrics are what a member counts for /metrics, under etcd's names
// (https://etcd.io/docs/v3.6/metrics/). What a simulated member does not have (a
// Go runtime of its own, file descriptors, a database file) is left out, but
// for backend commits: see commit. Safe for concurrent use.
type metrics struct {
	started time.Time

	leaderChanges, heartbeatFailures    atomic.Int64
	proposalsPending, proposalsFailed   atomic.Int64
	slowApplies, slowReads, failedReads atomic.Int64
	healthSuccess, healthFailures       atomic.Int64
	puts, ranges, deletes, txns         atomic.Int64
	granted, revoked                    atomic.Int64 // leases
	promotions                          atomic.Int64 // of learners, by this member as the leader
	receivedBytes, sentBytes            atomic.Int64

	mu      sync.Mutex
	calls   map[callKind]int64
	checks  map[checkKind]int64
	latest  map[[2]string]bool // of each check, by its page and name
	fsync   histogram
	commits histogram
	defrags histogram
	rtt     map[string]*histogram

	begun     map[string]int64      // calls, by method
	durations map[string]*histogram // of calls, by method
}

type callKind struct{ method, code string }

type checkKind struct {
	page, name string
	ok         bool
}

func newMetrics() *metrics {
	return &metrics{
		started: time.Now(), calls: map[callKind]int64{}, checks: map[checkKind]int64{}, latest: map[[2]string]bool{},
		fsync: diskHistogram(), commits: diskHistogram(), defrags: defragHistogram(), rtt: map[string]*histogram{},
		begun: map[string]int64{}, durations: map[string]*histogram{},
	}
}

// call counts a call that was answered.
func (x *metrics) call(method string, err error, received, sent int) {
	x.receivedBytes.Add(int64(received))
	x.sentBytes.Add(int64(sent))
	code := "OK"
	if err != nil {
		code = asFailure(err).Code
	}
	x.mu.Lock()
	x.calls[callKind{method, code}]++
	x.mu.Unlock()
	if err == nil && method == "/etcdserverpb.KV/Range" {
		x.ranges.Add(1)
	}
}

// applied counts a command of the log; every member applies every one.
func (x *metrics) applied(c *Command, o outcome) {
	switch {
	case o.err != nil:
	case c.Txn != nil:
		x.transaction(c.Txn, o.resp.(*api.TxnResponse))
	case c.Put != nil:
		x.puts.Add(1)
	case c.DeleteRange != nil:
		x.deletes.Add(1)
	case c.LeaseGrant != nil:
		x.granted.Add(1)
	case c.LeaseRevoke != nil:
		x.revoked.Add(1)
	}
}

// transaction counts the operations of the branch that ran. etcd counts a transaction only if one of its two phases,
// comparing and executing, has more than one operation.
func (x *metrics) transaction(r *api.TxnRequest, resp *api.TxnResponse) {
	branch := r.Failure
	if resp.Succeeded {
		branch = r.Success
	}
	if max(len(r.Compare), len(branch)) > 1 {
		x.txns.Add(1)
	}
	x.ranges.Add(int64(len(r.Compare)))
	for _, op := range branch {
		switch {
		case op.Put != nil:
			x.puts.Add(1)
		case op.DeleteRange != nil:
			x.deletes.Add(1)
		case op.Range != nil:
			x.ranges.Add(1)
		}
	}
}

func (x *metrics) countCheck(page, name string, ok bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.checks[checkKind{page, name, ok}]++
	x.latest[[2]string{page, name}] = ok
}

// synced counts a write to the log that was synced.
func (x *metrics) synced(took time.Duration) {
	x.mu.Lock()
	x.fsync.observe(took)
	x.mu.Unlock()
}

// commit counts a commit of the database.
func (x *metrics) commit(took time.Duration) {
	x.mu.Lock()
	x.commits.observe(took)
	x.mu.Unlock()
}

func (x *metrics) defragmented(took time.Duration) {
	x.mu.Lock()
	x.defrags.observe(took)
	x.mu.Unlock()
}

func (x *metrics) roundTrip(peer string, took time.Duration) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.rtt[peer] == nil {
		x.rtt[peer] = rttHistogram()
	}
	x.rtt[peer].observe(took)
}

// writeMetrics writes the page of /metrics.
func (m *Member) writeMetrics(w io.Writer) {
	p := &page{families: map[string]string{}}
	m.serverMetrics(p)
	m.storeMetrics(p)
	m.metrics.callMetrics(p)
	m.peerMetrics(p)
	p.write(w)
}

func (m *Member) serverMetrics(p *page) {
	x, s := m.metrics, m.Status()
	p.gauge("etcd_server_has_leader", "Whether or not a leader exists. 1 is existence, 0 is not.", truth(!m.leaderless()))
	p.gauge("etcd_server_is_leader", "Whether or not this member is a leader. 1 if is, 0 otherwise.", truth(m.leads()))
	p.gauge("etcd_server_is_learner", "Whether or not this member is a learner. 1 if is, 0 otherwise.", truth(m.isLearner()))
	p.counter("etcd_server_leader_changes_seen_total", "The number of leader changes seen.", float64(x.leaderChanges.Load()))
	p.counter("etcd_server_heartbeat_send_failures_total", "The total number of leader heartbeat send failures (likely overloaded from slow disk).", float64(x.heartbeatFailures.Load()))
	p.counter("etcd_server_slow_apply_total", "The total number of slow apply requests (likely overloaded from slow disk).", float64(x.slowApplies.Load()))
	p.gauge("etcd_server_proposals_committed_total", "The total number of consensus proposals committed.", float64(s.Commit))
	p.gauge("etcd_server_proposals_applied_total", "The total number of consensus proposals applied.", float64(min(s.Applied, s.Commit)))
	p.gauge("etcd_server_proposals_pending", "The current number of pending proposals to commit.", float64(x.proposalsPending.Load()))
	p.counter("etcd_server_proposals_failed_total", "The total number of failed proposals seen.", float64(x.proposalsFailed.Load()))
	p.counter("etcd_server_slow_read_indexes_total", "The total number of pending read indexes not in sync with leader's or timed out read index requests.", float64(x.slowReads.Load()))
	p.counter("etcd_server_read_indexes_failed_total", "The total number of failed read indexes seen.", float64(x.failedReads.Load()))
	p.gauge("etcd_server_quota_backend_bytes", "Current backend storage quota size in bytes.", float64(m.quota()))
	p.counter("etcd_server_health_success", "The total number of successful health checks", float64(x.healthSuccess.Load()))
	p.counter("etcd_server_health_failures", "The total number of failed health checks", float64(x.healthFailures.Load()))
	p.family("etcd_server_id", "gauge", "Server or member ID in hexadecimal format. 1 for 'server_id' label with current ID.")(`server_id="`+m.id()+`"`, 1)
	p.family("etcd_server_version", "gauge", "Which version is running. 1 for 'server_version' label with current version.")(`server_version="`+m.version().String()+`"`, 1)
	p.family("etcd_server_go_version", "gauge", "Which Go version server is running with. 1 for 'server_go_version' label with current version.")(`server_go_version="`+runtime.Version()+`"`, 1)
	p.counter("etcd_server_learner_promote_successes", "The total number of successful learner promotions while this member is leader.", float64(x.promotions.Load()))
	if gates := m.cfg.Settings.Gates(); len(gates) > 0 {
		enabled := p.family("etcd_server_feature_enabled", "gauge", "Whether or not a feature is enabled. 1 is enabled, 0 is not.")
		for _, gate := range gates {
			enabled(`name="`+gate.Name+`",stage="`+gate.Stage+`"`, truth(gate.Enabled()))
		}
	}
	version := minorVersion(m.ClusterVersion())
	p.family("etcd_cluster_version", "gauge", "Which version is running. 1 for 'cluster_version' label with current cluster version")(`cluster_version="`+version+`"`, 1)
	p.gauge("process_start_time_seconds", "Start time of the process since unix epoch in seconds.", float64(x.started.UnixMilli())/1000)
}

func (m *Member) storeMetrics(p *page) {
	x, s := m.metrics, m.status()
	p.gauge("etcd_mvcc_db_total_size_in_bytes", "Total size of the underlying database physically allocated in bytes.", float64(s.DbSize))
	p.gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "Total size of the underlying database logically in use in bytes.", float64(s.DbSizeInUse))
	p.counter("etcd_mvcc_range_total", "Total number of ranges seen by this member.", float64(x.ranges.Load()))
	p.counter("etcd_mvcc_put_total", "Total number of puts seen by this member.", float64(x.puts.Load()))
	p.counter("etcd_mvcc_delete_total", "Total number of deletes seen by this member.", float64(x.deletes.Load()))
	p.counter("etcd_mvcc_txn_total", "Total number of txns seen by this member.", float64(x.txns.Load()))
	p.gauge("etcd_debugging_mvcc_keys_total", "Total number of keys.", float64(m.machine.store.Keys()))
	p.gauge("etcd_debugging_mvcc_current_revision", "The current revision of store.", float64(m.machine.store.Rev()))
	p.gauge("etcd_debugging_mvcc_compact_revision", "The revision of the last compaction in store.", float64(max(m.machine.store.CompactRev(), 0)))
	p.counter("etcd_debugging_lease_granted_total", "The total number of granted leases.", float64(x.granted.Load()))
	p.counter("etcd_debugging_lease_revoked_total", "The total number of revoked leases.", float64(x.revoked.Load()))
	inflight := 0.0
	if m.defragmenting.Load() != nil {
		inflight = 1
	}
	p.gauge("etcd_disk_defrag_inflight", "Whether or not defrag is active on the member. 1 means active, 0 means not.", inflight)
	if alarms := m.machine.alarms.snapshot(alarmNone); len(alarms) > 0 {
		gauge := p.family("etcd_debugging_server_alarms", "gauge", "Alarms for every member in cluster. 1 for 'server_id' label with current ID. 2 for 'alarm_type' label with type of this alarm")
		for _, a := range alarms {
			gauge(`alarm_type="`+alarmNames[a.Alarm]+`",server_id="`+FormatID(a.MemberID)+`"`, 1)
		}
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	p.histogram("etcd_disk_wal_fsync_duration_seconds", "The latency distributions of fsync called by WAL.", map[string]*histogram{"": &x.fsync})
	p.histogram("etcd_disk_backend_commit_duration_seconds", "The latency distributions of commit called by backend.", map[string]*histogram{"": &x.commits})
	p.histogram("etcd_disk_backend_defrag_duration_seconds", "The latency distribution of backend defragmentation.",
		map[string]*histogram{"": &x.defrags})
}

// callMetrics are those of gRPC and of the health checks.
func (x *metrics) callMetrics(p *page) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.grpcMetrics(p)
	p.counter("etcd_network_client_grpc_received_bytes_total", "The total number of bytes received from grpc clients.", float64(x.receivedBytes.Load()))
	p.counter("etcd_network_client_grpc_sent_bytes_total", "The total number of bytes sent to grpc clients.", float64(x.sentBytes.Load()))
	if len(x.checks) == 0 {
		return
	}
	total := p.family("etcd_server_healthchecks_total", "counter", "The total number of each health check.")
	latest := p.family("etcd_server_healthcheck", "gauge", "The result of each kind of healthcheck.")
	for _, at := range slices.SortedFunc(maps.Keys(x.latest), func(a, b [2]string) int { return slices.Compare(a[:], b[:]) }) {
		kind, page := `name="`+at[1]+`",`, `type="`+at[0]+`"`
		for _, ok := range []bool{false, true} {
			if n := x.checks[checkKind{at[0], at[1], ok}]; n > 0 {
				total(kind+`status="`+map[bool]string{true: "success", false: "error"}[ok]+`",`+page, float64(n))
			}
		}
		latest(kind+page, truth(x.latest[at]))
	}
}

// callType is gRPC's kind of a method.
func callType(name string) string {
	switch name {
	case "Watch", "LeaseKeepAlive":
		return "bidi_stream"
	case "Snapshot", "RangeStream":
		return "server_stream"
	}
	return "unary"
}

func (m *Member) peerMetrics(p *page) {
	x := m.metrics
	peers := m.transport.Peers()
	if len(peers) > 0 {
		gauge := p.family("etcd_network_active_peers", "gauge", "The current number of active peer connections.")
		for _, peer := range peers {
			gauge(`Local="`+m.id()+`",Remote="`+FormatID(peer.ID)+`"`, truth(!peer.ActiveSince.IsZero()))
		}
	}
	if m.version().Minor > 5 {
		known := p.family("etcd_network_known_peers", "gauge", "The current number of known peers.")
		for _, peer := range m.machine.roster.list() {
			known(`Local="`+m.id()+`",Remote="`+FormatID(peer.ID)+`"`, 1)
		}
	}
	trafficMetrics(p, peers)
	x.mu.Lock()
	defer x.mu.Unlock()
	if len(x.rtt) == 0 {
		return
	}
	of := map[string]*histogram{}
	for peer, h := range x.rtt {
		of[`To="`+peer+`"`] = h
	}
	p.histogram("etcd_network_peer_round_trip_time_seconds", "Round-Trip-Time histogram between peers", of)
}
