// Package raftnet carries Raft messages over the simulated network. It follows the package rafthttp of etcd 3.6.16.
//
// Each member dials a stream to each peer, and only reads from it. A message thus travels on the connection that its
// receiver has opened. Without such a stream, the sender dials a connection itself, which etcd calls the pipeline. The
// transport never sends a message twice, and never takes one back: it is lost if its connection ends, and late if its
// connection stalls.
package raftnet

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

const linkHeartbeatInterval = 5 * time.Second / 3

// Config connects a Transport to its member. Log and Dropped are called with the transport locked.
type Config struct {
	ID, Cluster uint64
	// Startup is how long the transport neither dials nor responds. Peers can connect meanwhile, and then wait.
	Startup time.Duration
	// Dial connects to a peer URL.
	Dial func(url string) (Conn, error)
	// Receive handles a message, which it must not retain. Calls for one connection do not overlap.
	Receive func(*Message)
	// IsRemoved reports whether a member has left the cluster.
	IsRemoved func(id uint64) bool
	// Removed is called when a peer says that this member has left the cluster.
	Removed func()
	// Dropped is called for a message that could not be written, with the name of the receiver's machine.
	Dropped func(m *Message, machine string)
	// Log writes a line of etcd's log. The fields alternate between names and values.
	Log func(level, caller, text string, fields ...string)
}

// Transport is one member's end of all its peer connections. It is safe for concurrent use.
type Transport struct {
	cfg     Config
	ctx     context.Context
	started time.Time // the end of Config.Startup

	mu        sync.Mutex
	peers     []*peer
	wasCalled bool // a peer has dialed this member
}

// New returns a transport that dials its peers until ctx ends. Pass incoming connections to [Transport.Serve].
func New(ctx context.Context, cfg Config) *Transport {
	t := &Transport{cfg: cfg, ctx: ctx, started: time.Now().Add(cfg.Startup)}
	go t.sendLinkHeartbeats()
	return t
}

// SetPeer adds a peer, or changes its URLs. New URLs apply only to the next connection.
func (t *Transport) SetPeer(id uint64, urls []string) {
	if id == t.cfg.ID || len(urls) == 0 || t.cfg.IsRemoved(id) {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.ensure(id)
	if p.URLs == nil {
		go p.keepReading()
	} else if !slices.Equal(p.URLs, urls) {
		p.retryNow()
	}
	p.URLs = urls
}

// Prune closes the connections of removed peers. They learn of their removal when they dial again.
func (t *Transport) Prune() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.peers = slices.DeleteFunc(t.peers, func(p *peer) bool {
		if !t.cfg.IsRemoved(p.ID) {
			return false
		}
		p.stop()
		p.closeWriters()
		return true
	})
}

// Send sends a message without waiting, or drops it.
func (t *Transport) Send(m *Message) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if p := t.find(m.To); p != nil {
		p.send(m)
	}
}

// Status is what a member remembers about a peer. It can be out of date for as long as a stalled connection lasts.
type Status struct {
	ID          uint64
	URLs        []string  // nil if the peer has called, but is not yet known to be a member
	Machine     string    // at the other end of the latest connection
	ActiveSince time.Time // zero after a connection has failed, until another one succeeds
	DialError   error     // why the stream from the peer cannot be opened

	SentBytes, ReceivedBytes, SendFailures, Disconnects int64
}

// Peer returns the status of a peer, which is empty for an unknown one.
func (t *Transport) Peer(id uint64) Status {
	t.mu.Lock()
	defer t.mu.Unlock()
	if p := t.find(id); p != nil {
		return p.Status
	}
	return Status{}
}

// Peers returns the status of every peer.
func (t *Transport) Peers() []Status {
	t.mu.Lock()
	defer t.mu.Unlock()
	all := make([]Status, len(t.peers))
	for i, p := range t.peers {
		all[i] = p.Status
	}
	return all
}

// Stream reports whether messages to a peer use a stream that the peer has dialed, and whether that stream is stalled.
func (t *Transport) Stream(id uint64) (open, stalled bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.find(id)
	if p == nil || p.writers[messageStream] == nil || p.writers[messageStream].Gone() {
		return false, false
	}
	_, since := p.writers[messageStream].TCP.Backlog()
	return true, since > 0
}

// StreamAddresses returns the IP addresses of the stream of [Transport.Stream], or "" if it is not open.
func (t *Transport) StreamAddresses(id uint64) (local, remote string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.find(id)
	if p == nil || p.writers[messageStream] == nil {
		return "", ""
	}
	conn := p.writers[messageStream].TCP
	local, _, _ = strings.Cut(conn.LocalAddr().String(), ":")
	remote, _, _ = strings.Cut(conn.RemoteAddr().String(), ":")
	return local, remote
}

// Age makes the active peers look as if they had connected so much earlier.
func (t *Transport) Age(by time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, p := range t.peers {
		if !p.ActiveSince.IsZero() {
			p.ActiveSince = p.ActiveSince.Add(-by)
		}
	}
}

// missesCalls reports whether this member reaches a peer, but none has ever dialed it, as when it is not at its peer URL.
// It must not back off then, because it would not notice a peer's return. It requires t.mu.
func (t *Transport) missesCalls() bool {
	return !t.wasCalled && slices.ContainsFunc(t.peers, func(p *peer) bool { return !p.ActiveSince.IsZero() })
}

func (t *Transport) find(id uint64) *peer {
	for _, p := range t.peers {
		if p.ID == id {
			return p
		}
	}
	return nil
}

func (t *Transport) ensure(id uint64) *peer {
	p := t.find(id)
	if p == nil {
		p = &peer{Status: Status{ID: id}, t: t, retry: make(chan struct{}, 1)}
		p.ctx, p.stop = context.WithCancel(t.ctx)
		t.peers = append(t.peers, p)
	}
	return p
}

// sendLinkHeartbeats writes to idle streams, so that they stall and fail even between two followers.
func (t *Transport) sendLinkHeartbeats() {
	ticker := time.NewTicker(linkHeartbeatInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
		case <-t.ctx.Done():
			return
		}
		t.mu.Lock()
		for _, p := range t.peers {
			for _, use := range [...]purpose{messageStream, appendStream} {
				if c := p.writers[use]; c != nil && c.idle {
					p.write(use, &Message{})
				} else if c != nil {
					c.idle = true
				}
			}
		}
		t.mu.Unlock()
	}
}

func hex(id uint64) string { return strconv.FormatUint(id, 16) }
