package member

import (
	"time"

	"quorumlab/lab/etcd/raftnet"
)

func trafficMetrics(p *page, peers []raftnet.Status) {
	sent, received, failures := map[string]int64{}, map[string]int64{}, map[string]int64{}
	var disconnects int64
	for _, peer := range peers {
		id := FormatID(peer.ID)
		sent[`To="`+id+`"`], received[`From="`+id+`"`] = peer.SentBytes, peer.ReceivedBytes
		if peer.SendFailures > 0 {
			failures[`To="`+id+`"`] = peer.SendFailures
		}
		disconnects += peer.Disconnects
	}
	p.counters("etcd_network_peer_sent_bytes_total", "The total number of bytes sent to peers.", sent)
	p.counters("etcd_network_peer_received_bytes_total", "The total number of bytes received from peers.", received)
	p.counters("etcd_network_peer_sent_failures_total", "The total number of send failures from peers.", failures)
	p.counter("etcd_network_disconnected_peers_total", "The total number of disconnected peers.", float64(disconnects))
}

func (x *metrics) callStarted(method string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.begun[method]++
}

func (x *metrics) callTook(method string, took time.Duration) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.durations[method] == nil {
		x.durations[method] = callHistogram()
	}
	x.durations[method].observe(took)
}

// grpcMetrics requires x.mu.
func (x *metrics) grpcMetrics(p *page) {
	started, handled, durations := map[string]int64{}, map[string]int64{}, map[string]*histogram{}
	for _, method := range []string{"KV/Range", "KV/Put", "KV/DeleteRange", "KV/Txn", "Watch/Watch", "Lease/LeaseKeepAlive"} {
		started[grpcLabels("/etcdserverpb."+method)] = 0 // dashboards expect these before the first call
	}
	for method, n := range x.begun {
		started[grpcLabels(method)] = n
	}
	for call, n := range x.calls {
		handled[`grpc_code="`+call.code+`",`+grpcLabels(call.method)] = n
	}
	for method, h := range x.durations {
		durations[grpcLabels(method)] = h
	}
	p.counters("grpc_server_started_total", "Total number of RPCs started on the server.", started)
	p.counters("grpc_server_handled_total",
		"Total number of RPCs completed on the server, regardless of success or failure.", handled)
	if len(durations) > 0 {
		p.histogram("grpc_server_handling_seconds",
			"Histogram of response latency (seconds) of gRPC that had been application-level handled by the server.", durations)
	}
}

func grpcLabels(method string) string {
	service, name := methodParts(method)
	return `grpc_method="` + name + `",grpc_service="` + service + `",grpc_type="` + callType(name) + `"`
}
