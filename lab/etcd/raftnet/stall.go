package raftnet

import (
	"os"
	"time"
)

// etcd 3.6.16 sets no effective read deadline on a stream, so it takes long to give up one whose packets are dropped.
// These values reproduce what it does on Linux: a stream that carries heartbeats fails after about 80 seconds.
const (
	socketBufferBytes = 45_000
	messageBytes      = 60              // without entries and data
	writeTimeout      = 5 * time.Second // once the socket's buffer is full
	keepAliveTimeout  = 165 * time.Second
	retransmitTimeout = 924 * time.Second
)

// stall follows a connection while nothing that is written to it arrives. Its times count from the first lost packet.
type stall struct {
	bytes                   int
	latest, full, heartbeat time.Duration
}

// add accounts for a message, and returns an error if etcd's write would have timed out by now.
func (s *stall) add(m *Message, stalled time.Duration) error {
	if stalled == 0 || stalled < s.latest {
		*s = stall{}
	}
	s.latest = stalled
	s.bytes += messageBytes + len(m.Data)
	for _, entry := range m.Entries {
		s.bytes += len(entry.Data)
	}
	if s.bytes <= socketBufferBytes || s.full == 0 {
		s.full = stalled
	} else if stalled-s.full >= writeTimeout {
		return os.ErrDeadlineExceeded
	}
	return nil
}

// skips thins out heartbeats and their replies to one per second. They would arrive together, with the effect of one,
// and each costs several events.
func (s *stall) skips(m *Message, stalled time.Duration) bool {
	if m.Kind != Heartbeat && m.Kind != HeartbeatReply {
		return false
	}
	if stalled > 2*time.Second && stalled-s.heartbeat < time.Second {
		return true
	}
	s.heartbeat = stalled
	return false
}
