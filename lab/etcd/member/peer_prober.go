package member

import (
	"fmt"
	"time"

	"quorumlab/lab/etcd/raftnet"
)

// The intervals and the threshold of rafthttp's monitorProbingStatus.
const (
	probeInterval = 5 * time.Second
	clockCheck    = 30 * time.Second
	maxClockDrift = time.Second
)

// probe returns what etcd's prober would find. It asks the network instead of the peer, because the result decides
// nothing, and a TLS handshake per peer would multiply the cost of an idle cluster.
func (m *Member) probe(peer raftnet.Status) (roundTrip time.Duration, err error) {
	ip, port, err := splitAddress(hostPort(peer.URLs))
	if err != nil {
		return 0, err
	}
	switch reachable, listening := m.cfg.Host.Probe(ip, port); {
	case peer.DialError != nil:
		return 0, peer.DialError
	case !reachable:
		return 0, fmt.Errorf("dial tcp %s:%d: i/o timeout", ip, port)
	case !listening:
		return 0, fmt.Errorf("dial tcp %s:%d: connect: connection refused", ip, port)
	}
	for _, leg := range m.cfg.Host.Trace(ip, port).Legs {
		roundTrip += leg.Link.Latency + leg.Link.Jitter/2 + leg.Shaping.Latency + leg.Shaping.Jitter/2
	}
	return roundTrip, nil
}

func (m *Member) probePeers() {
	for _, peer := range m.transport.Peers() {
		if roundTrip, err := m.probe(peer); err == nil {
			m.metrics.roundTrip(FormatID(peer.ID), roundTrip)
		} else if peer.URLs != nil {
			m.line("warn", "", "rafthttp/probing_status.go:68", "prober detected unhealthy status",
				field("round-tripper-name", "ROUND_TRIPPER_RAFT_MESSAGE"), field("remote-peer-id", FormatID(peer.ID)),
				field("rtt", "0s"), field("error", err.Error()))
		}
	}
}

// checkClocks warns of reachable peers whose clocks are behind. As in etcd, a peer that is ahead is not reported here:
// it reports this member.
func (m *Member) checkClocks() {
	for _, peer := range m.transport.Peers() {
		roundTrip, err := m.probe(peer)
		if err != nil {
			continue
		}
		if drift := m.cfg.Clock(m.cfg.Name).Sub(m.cfg.Clock(peer.Machine)); drift > maxClockDrift {
			m.line("warn", "", "rafthttp/probing_status.go:82", "prober found high clock drift",
				field("round-tripper-name", "ROUND_TRIPPER_RAFT_MESSAGE"), field("remote-peer-id", FormatID(peer.ID)),
				field("clock-drift", drift), field("rtt", roundTrip))
		}
	}
}
