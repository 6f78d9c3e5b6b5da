package raftnet

import (
	"errors"
	"io"
	"net"
	"os"
	"time"
)

const (
	// The pipeline has a queue, from which etcd posts several messages at a time.
	pipelineQueue   = 64
	pipelineWorkers = 4
	// maxBacklogBytes stands in for etcd's queue of 4,096 messages per stream.
	maxBacklogBytes = 32 << 20
)

// send follows peer.pick. It requires t.mu, as do the other unexported methods in this file except openPipeline.
func (p *peer) send(m *Message) {
	switch {
	case m.Kind == Append && p.writers[appendStream] != nil:
		p.write(appendStream, m)
	case p.writers[messageStream] != nil:
		p.write(messageStream, m)
	case p.writers[pipeline] != nil && !p.writers[pipeline].Gone():
		p.write(pipeline, m)
	case len(p.queue) >= pipelineQueue+pipelineWorkers:
		p.overflow(m)
	case p.URLs == nil || time.Now().Before(p.refusedUntil):
		p.drop(m)
	default:
		p.queue = append(p.queue, *m)
		if len(p.queue) == 1 {
			go p.openPipeline()
		}
	}
}

func (p *peer) write(use purpose, m *Message) {
	c := p.writers[use]
	backlog, stalled := c.TCP.Backlog()
	err := c.stall.add(m, stalled)
	switch {
	case err != nil:
		err = &net.OpError{Op: "write", Net: "tcp", Source: c.LocalAddr(), Addr: c.RemoteAddr(), Err: err}
	case c.stall.skips(m, stalled):
	case backlog > maxBacklogBytes:
		p.overflow(m)
	default:
		var size int
		size, err = c.write(m)
		p.SentBytes += int64(size)
	}
	if err != nil {
		c.Close()
		p.writers[use] = nil
		p.deactivate("write", use, err)
		p.drop(m)
	}
}

func (p *peer) overflow(m *Message) {
	p.t.cfg.Log("warn", "", "dropped internal Raft message since sending buffer is full",
		"local-member-id", hex(p.t.cfg.ID), "remote-peer-id", hex(p.ID))
	p.drop(m)
}

func (p *peer) drop(m *Message) {
	p.SendFailures++
	dropped := *m // keeps every other message off the heap
	p.t.cfg.Dropped(&dropped, p.Machine)
}

func (p *peer) closeWriters() {
	for use, c := range p.writers {
		c.Close()
		p.writers[use] = nil
	}
}

// attach makes a connection the one on which messages of its purpose are sent.
func (p *peer) attach(use purpose, c *framedConn) {
	if use == messageStream { // the others may lead to a process that has since been replaced
		p.closeWriters()
	}
	p.writers[use].Close()
	p.writers[use] = c
	c.TCP.SetBuffered()
}

// openPipeline dials until the queue is empty. A timeout costs only the messages that etcd would have been posting.
func (p *peer) openPipeline() {
	for more := true; more; {
		c, err := p.dial(pipeline)
		p.t.mu.Lock()
		taken := len(p.queue)
		switch {
		case err == nil:
			p.attach(pipeline, c)
		case errors.Is(err, os.ErrDeadlineExceeded):
			taken = min(taken, pipelineWorkers)
		case p.t.missesCalls():
			p.refusedUntil = time.Now().Add(shortestRetry / 2)
		default:
			p.refusedUntil = time.Now().Add(longestRetry)
		}
		for i := range taken {
			if err == nil && p.writers[pipeline] != nil {
				p.write(pipeline, &p.queue[i])
			} else {
				p.drop(&p.queue[i])
			}
		}
		clear(p.queue[:taken])
		p.queue = p.queue[taken:]
		more = len(p.queue) > 0
		p.t.mu.Unlock()
	}
}

// SendSnapshot sends a snapshot on a new connection, and waits until the receiver has handled it or the transfer has
// failed. Only a reply tells which.
func (t *Transport) SendSnapshot(m *Message) {
	t.mu.Lock()
	p := t.find(m.To)
	t.mu.Unlock()
	if p == nil {
		return
	}
	c, err := p.dial(snapshotConn)
	if err != nil {
		return
	}
	defer c.Close()
	m.Context = uint64(len(m.State))
	size, err := c.write(m)
	if err == nil {
		_, _ = io.ReadFull(c.Wire, make([]byte, 1)) // until the receiver closes the connection
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	p.SentBytes += int64(size)
}
