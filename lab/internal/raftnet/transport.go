// Package raftnet carries hashicorp/raft's RPCs over the simulated network.
//
// Unlike raft's NetworkTransport, it labels each write with the message that it contains, so the network can report
// which message was sent, dropped or delivered. It also needs no reflection and fewer goroutine switches, which are
// expensive in WebAssembly.
package raftnet

import (
	"io"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

const (
	maxIdleConns = 2 // per peer
	// snapshotChunkBytes is the size of one write of snapshot data. Each chunk extends the deadline by one timeout.
	snapshotChunkBytes = 256 << 10
)

// Transport implements raft.Transport except for AppendEntriesPipeline, which callers build on [Transport.OpenStream].
// It is safe for concurrent use.
type Transport struct {
	local    raft.ServerAddress
	encoded  []byte // local, which raft encodes for every message and never modifies
	dial     func(raft.ServerAddress) (Conn, error)
	timeout  time.Duration
	requests chan raft.RPC
	done     chan struct{}

	mu          sync.Mutex
	idle        map[raft.ServerAddress][]*framedConn // nil after Close
	onHeartbeat func(raft.RPC)
}

// New returns a transport that reaches peers through dial and waits up to timeout for each response.
// Pass incoming connections to [Transport.Serve].
func New(local raft.ServerAddress, dial func(raft.ServerAddress) (Conn, error), timeout time.Duration) *Transport {
	return &Transport{
		local:    local,
		encoded:  []byte(local),
		dial:     dial,
		timeout:  timeout,
		requests: make(chan raft.RPC),
		done:     make(chan struct{}),
		idle:     map[raft.ServerAddress][]*framedConn{},
	}
}

// Close closes idle connections and stops handing requests to raft. It may be called more than once.
func (t *Transport) Close() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.idle == nil {
		return nil
	}
	for _, conns := range t.idle {
		for _, c := range conns {
			c.Close()
		}
	}
	t.idle = nil
	close(t.done)
	return nil
}

// LocalAddr implements raft.Transport.
func (t *Transport) LocalAddr() raft.ServerAddress { return t.local }

// EncodePeer implements raft.Transport.
func (t *Transport) EncodePeer(_ raft.ServerID, address raft.ServerAddress) []byte {
	if address == t.local {
		return t.encoded
	}
	return []byte(address)
}

// DecodePeer implements raft.Transport.
func (t *Transport) DecodePeer(address []byte) raft.ServerAddress { return raft.ServerAddress(address) }

// AppendEntries implements raft.Transport.
func (t *Transport) AppendEntries(
	_ raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) error {
	return t.call(to, appendKind(req), req, resp)
}

// RequestVote implements raft.Transport.
func (t *Transport) RequestVote(
	_ raft.ServerID, to raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse,
) error {
	return t.call(to, kindVote, req, resp)
}

// RequestPreVote implements raft.WithPreVote.
func (t *Transport) RequestPreVote(
	_ raft.ServerID, to raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse,
) error {
	return t.call(to, kindPreVote, req, resp)
}

// TimeoutNow implements raft.Transport.
func (t *Transport) TimeoutNow(
	_ raft.ServerID, to raft.ServerAddress, req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse,
) error {
	return t.call(to, kindTimeoutNow, req, resp)
}

// InstallSnapshot implements raft.Transport. The data follows the request unframed, so the connection is not reused.
func (t *Transport) InstallSnapshot(
	_ raft.ServerID, to raft.ServerAddress,
	req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader,
) error {
	c, err := t.acquire(to)
	if err != nil {
		return err
	}
	defer c.Close()
	c.SetDeadline(time.Now().Add(t.timeout * time.Duration(max(1, req.Size/snapshotChunkBytes))))
	if err := c.writeRequest(kindSnapshot, req); err != nil {
		return err
	}
	if _, err := io.CopyBuffer(c, io.LimitReader(data, req.Size), make([]byte, snapshotChunkBytes)); err != nil {
		return err
	}
	return c.readResponse(resp)
}

func (t *Transport) call(to raft.ServerAddress, k kind, request, response any) error {
	c, err := t.acquire(to)
	if err != nil {
		return err
	}
	c.SetDeadline(time.Now().Add(t.timeout))
	if err := c.writeRequest(k, request); err != nil {
		c.Close()
		return err
	}
	err = c.readResponse(response)
	if _, remote := err.(remoteError); err == nil || remote {
		t.release(to, c)
	}
	return err
}

// acquire returns the most recently used idle connection to a peer, or dials a new one.
func (t *Transport) acquire(to raft.ServerAddress) (*framedConn, error) {
	t.mu.Lock()
	if idle := t.idle[to]; len(idle) > 0 {
		defer t.mu.Unlock()
		t.idle[to] = idle[:len(idle)-1]
		return idle[len(idle)-1], nil
	}
	t.mu.Unlock()
	c, err := t.dial(to)
	if err != nil {
		return nil, err
	}
	return newFramedConn(c), nil
}

func (t *Transport) release(to raft.ServerAddress, c *framedConn) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.idle == nil || len(t.idle[to]) >= maxIdleConns {
		c.Close()
		return
	}
	t.idle[to] = append(t.idle[to], c)
}
