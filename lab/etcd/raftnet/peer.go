package raftnet

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"
)

// etcd dials a lost peer every 100 ms. The lab backs off, because TLS handshakes are expensive, and makes up for that by
// dialing as soon as the peer calls.
const (
	shortestRetry = 100 * time.Millisecond
	longestRetry  = time.Second
)

// peer holds the connections with one member. Its fields are guarded by t.mu.
type peer struct {
	Status
	t     *Transport
	ctx   context.Context
	stop  context.CancelFunc
	retry chan struct{} // ends the pause before the next dial

	picked       int // counts failed dials, and so selects among URLs
	writers      [snapshotConn]*framedConn
	readsAppends bool      // the append stream from the peer is open, or being dialed
	queue        []Message // waits for the pipeline, which is being dialed unless this is empty
	refusedUntil time.Time // the pipeline is not dialed before this
}

func (p *peer) retryNow() {
	p.refusedUntil = time.Time{}
	select {
	case p.retry <- struct{}{}:
	default:
	}
}

// keepReading maintains the stream on which the peer sends. It follows streamReader.run, whose rate limit does not count
// the first dial. Of two processes with one member ID, which keep taking the stream from each other, the newer one thus
// has the last turn, and gets most messages.
func (p *peer) keepReading() {
	isFirst := true
	for pause := shortestRetry; p.ctx.Err() == nil; pause = min(2*pause, longestRetry) {
		began := time.Now()
		retry := p.retry
		if p.readStream(messageStream) {
			pause = shortestRetry
			retry = nil // there is no backoff to make up for
			if isFirst {
				began = began.Add(-pause)
			}
		}
		isFirst = false
		p.t.mu.Lock()
		if p.t.missesCalls() {
			pause = shortestRetry
		}
		p.t.mu.Unlock()
		select {
		case <-time.After(pause - time.Since(began)):
		case <-retry:
		case <-p.ctx.Done():
		}
	}
}

// openAppendStream gives entries a connection of their own, where they cannot delay heartbeats. etcd opens one to every
// peer, and the lab only to a peer that sends entries. It requires t.mu.
func (p *peer) openAppendStream() {
	p.readsAppends = true
	go func() {
		for p.readStream(appendStream) {
		}
		select {
		case <-time.After(longestRetry):
		case <-p.ctx.Done():
		}
		p.t.mu.Lock()
		defer p.t.mu.Unlock()
		p.readsAppends = false
	}()
}

// readStream dials a stream and reads it to its end. It reports whether the stream was opened.
func (p *peer) readStream(use purpose) bool {
	c, err := p.dial(use)
	if err != nil {
		return false
	}
	t := p.t
	fields := []string{"stream-reader-type", use.String(), "local-member-id", hex(t.cfg.ID), "remote-peer-id", hex(p.ID)}
	t.cfg.Log("info", "rafthttp/stream.go:411", "established TCP streaming connection with remote peer", fields...)
	err = p.receive(c, use)
	t.cfg.Log("warn", "rafthttp/stream.go:420", "lost TCP streaming connection with remote peer",
		append(fields, "error", err.Error())...)
	if use == messageStream && !errors.Is(err, io.EOF) && !errors.Is(err, net.ErrClosed) {
		t.mu.Lock()
		defer t.mu.Unlock()
		p.deactivate("read", use, err)
	}
	return true
}

// receive hands the messages on a connection to the member, and closes the connection when it ends.
func (p *peer) receive(c *framedConn, use purpose) error {
	defer c.Close()
	defer context.AfterFunc(p.ctx, c.Close)()
	var m Message
	for {
		size, err := c.read(&m)
		if err != nil {
			return err
		}
		p.t.mu.Lock()
		p.ReceivedBytes += int64(size)
		if m.Kind == Append && use == messageStream && !p.readsAppends {
			p.openAppendStream()
		}
		p.t.mu.Unlock()
		if m.Kind != linkHeartbeat {
			p.t.cfg.Receive(&m)
		}
		if use == snapshotConn {
			return nil
		}
	}
}

func (p *peer) activate() {
	if p.ActiveSince.IsZero() {
		p.ActiveSince = time.Now()
		p.t.cfg.Log("info", "rafthttp/peer_status.go:53", "peer became active", "peer-id", hex(p.ID))
	}
}

func (p *peer) deactivate(action string, use purpose, err error) {
	if !p.ActiveSince.IsZero() {
		p.ActiveSince = time.Time{}
		p.Disconnects++
		p.t.cfg.Log("warn", "rafthttp/peer_status.go:66", "peer became inactive (message send to peer failed)",
			"peer-id", hex(p.ID), "error", fmt.Sprintf("failed to %s %x on %s (%v)", action, p.ID, use, err))
	}
}
