package member

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/network/grpcwire"
)

// serving is the member's service to clients, which ends before the process does.
type serving struct {
	ctx            context.Context // of client connections
	stop           context.CancelFunc
	calls, streams atomic.Int64 // in progress

	mu       sync.Mutex
	external []*grpcwire.Conn // the HTTP/2 connections of real clients
	draining bool
}

// track includes a real client's connection in a drain, until the returned function is called.
func (s *serving) track(conn *grpcwire.Conn) (forget func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.external = append(s.external, conn); s.draining {
		go conn.Drain()
	}
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.external = slices.DeleteFunc(s.external, func(other *grpcwire.Conn) bool { return other == conn })
	}
}

// drained returns the tracked connections. Any later one is drained as soon as it is tracked.
func (s *serving) drained() []*grpcwire.Conn {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.draining = true
	return slices.Clone(s.external)
}

// drain refuses new clients, lets the calls in progress finish, and closes the connections. A watch or a keep-alive
// never finishes, so it delays a shutdown by the whole request timeout. It follows stopServers in etcd's package embed.
func (m *Member) drain() {
	for _, l := range m.listeners {
		if l.forClients {
			l.Close()
		}
	}
	if m.cfg.QuickStop && m.serving.streams.Load() > 0 {
		m.line("info", "", "", "a real etcd now waits for its open watches until the request timeout; "+
			"the lab does not simulate that wait on machines", field("timeout", m.requestTimeout()))
	}
	for _, conn := range m.serving.drained() {
		go conn.Drain()
	}
	deadline := time.Now().Add(m.requestTimeout())
	for m.serving.calls.Load() > 0 || m.serving.streams.Load() > 0 && !m.cfg.QuickStop || len(m.serving.drained()) > 0 {
		if !time.Now().Before(deadline) || !m.pauseFor(poll) {
			break
		}
	}
	for _, conn := range m.serving.drained() {
		conn.Stop()
	}
	m.serving.stop()
}

// Linger returns how long the process would outlive Stop. etcd gives its peers' connections a second to close (see
// embed.Etcd.Close). By then they know that it is gone, and do not choose it as the next leader. With QuickStop,
// it waits only long enough for them to learn that.
func (m *Member) Linger() time.Duration {
	for _, peer := range m.transport.Peers() {
		if peer.ActiveSince.IsZero() {
			continue
		}
		if m.cfg.QuickStop {
			return 100 * time.Millisecond
		}
		return time.Second
	}
	return 0
}
