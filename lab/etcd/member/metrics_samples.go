package member

// Series identifies one time series of /metrics. Labels that the metric does not have are empty.
type Series struct {
	Name         string
	To           string // a peer's member ID
	Method, Code string // of a gRPC call
}

// Sample is the current value of a series.
type Sample struct {
	Values []float64 // one value, or a histogram's cumulative bucket counts
	Bounds []float64 // a histogram's upper bounds, which the caller must not modify
}

func scalar[T int64 | uint64 | float64](v T) Sample { return Sample{Values: []float64{float64(v)}} }

func (h *histogram) cumulative() Sample {
	values, total := make([]float64, len(h.counts)), int64(0)
	for i, n := range h.counts {
		total += n
		values[i] = float64(total)
	}
	return Sample{values, h.bounds}
}

// Metrics returns the series of /metrics that alerts and the dashboard use, without formatting the page.
func (i Inspection) Metrics() map[Series]Sample {
	m, s := i.m, i.m.Status()
	size, used := m.machine.store.Size()
	samples := map[Series]Sample{
		{Name: "etcd_server_has_leader"}:                  scalar(truth(!m.leaderless())),
		{Name: "etcd_server_is_leader"}:                   scalar(truth(m.Leads())),
		{Name: "etcd_server_leader_changes_seen_total"}:   scalar(m.metrics.leaderChanges.Load()),
		{Name: "etcd_server_proposals_applied_total"}:     scalar(min(s.Applied, s.Commit)),
		{Name: "etcd_server_proposals_pending"}:           scalar(m.metrics.proposalsPending.Load()),
		{Name: "etcd_server_proposals_failed_total"}:      scalar(m.metrics.proposalsFailed.Load()),
		{Name: "etcd_server_quota_backend_bytes"}:         scalar(m.quota()),
		{Name: "etcd_mvcc_db_total_size_in_bytes"}:        scalar(size),
		{Name: "etcd_mvcc_db_total_size_in_use_in_bytes"}: scalar(used),
	}
	for _, peer := range m.transport.Peers() {
		id := FormatID(peer.ID)
		samples[Series{Name: "etcd_network_peer_sent_bytes_total", To: id}] = scalar(peer.SentBytes)
		if n := peer.SendFailures; n > 0 {
			samples[Series{Name: "etcd_network_peer_sent_failures_total", To: id}] = scalar(n)
		}
	}
	m.metrics.addSamples(samples)
	return samples
}

func (x *metrics) addSamples(to map[Series]Sample) {
	x.mu.Lock()
	defer x.mu.Unlock()
	to[Series{Name: "etcd_disk_wal_fsync_duration_seconds"}] = x.fsync.cumulative()
	to[Series{Name: "etcd_disk_backend_commit_duration_seconds"}] = x.commits.cumulative()
	for id, h := range x.rtt {
		to[Series{Name: "etcd_network_peer_round_trip_time_seconds", To: id}] = h.cumulative()
	}
	for method, n := range x.begun {
		to[Series{Name: "grpc_server_started_total", Method: shortMethod(method)}] = scalar(n)
	}
	for call, n := range x.calls {
		to[Series{Name: "grpc_server_handled_total", Method: shortMethod(call.method), Code: call.code}] = scalar(n)
	}
	for method, h := range x.durations {
		if name := shortMethod(method); callType(name) == "unary" {
			to[Series{Name: "grpc_server_handling_seconds", Method: name}] = h.cumulative()
		}
	}
}
