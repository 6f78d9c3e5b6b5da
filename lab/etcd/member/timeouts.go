package member

import (
	"cmp"
	"fmt"
	"time"
)

// heartbeatInterval is etcd's --heartbeat-interval.
func (m *Member) heartbeatInterval() time.Duration {
	return cmp.Or(m.cfg.HeartbeatInterval, ElectionTimeout/10)
}

// electionTimeout is etcd's --election-timeout, which Tune does not change.
func (m *Member) electionTimeout() time.Duration {
	return cmp.Or(m.cfg.ElectionTimeout, ElectionTimeout)
}

// requestTimeout follows ServerConfig.ReqTimeout.
func (m *Member) requestTimeout() time.Duration { return 5*time.Second + 2*m.electionTimeout() }

// dialTimeout follows ServerConfig.PeerDialTimeout.
func (m *Member) dialTimeout() time.Duration { return time.Second + m.electionTimeout() }

// minLeaseTTL follows etcdserver.NewServer: one and a half election timeouts, in whole heartbeats, rounded up to seconds.
func (m *Member) minLeaseTTL() int64 {
	ticks := m.electionTimeout() / m.heartbeatInterval()
	return int64((3*ticks/2*m.heartbeatInterval() + time.Second - 1) / time.Second)
}

// Tune changes the election timeout of the running process, and returns it; 0 is the one that it was started with. It
// fails for a timeout that is too short for the leader's lease, which raft keeps from its start.
func (m *Member) Tune(timeout time.Duration) (time.Duration, error) {
	timeout = cmp.Or(timeout, m.electionTimeout())
	if least := min(ElectionTimeout, m.electionTimeout()) / 2; timeout < least {
		return 0, fmt.Errorf("the election timeout must be at least the leader lease timeout, %v", least)
	}
	m.node.SetElectionTimeout(timeout)
	return timeout, nil
}

// advanceTicks shortens the first wait for a leader. It follows EtcdServer.adjustTicks.
func (m *Member) advanceTicks() {
	const interval, patience = 50 * time.Millisecond, 5 * time.Second
	ticks := int(m.electionTimeout() / m.heartbeatInterval())
	if len(m.transport.Peers()) == 0 {
		m.node.Tick(ticks - 1)
		return
	}
	for range patience / interval {
		if !m.pauseFor(interval) || m.leaderID() != 0 {
			return
		}
		active := 0
		for _, peer := range m.transport.Peers() {
			if !peer.ActiveSince.IsZero() {
				active++
			}
		}
		if active > 1 {
			m.node.Tick(ticks - 2)
			return
		}
	}
}
