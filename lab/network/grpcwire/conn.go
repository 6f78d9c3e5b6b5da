package grpcwire

import (
	"bufio"
	"encoding/binary"
	"errors"
	"math"
	"os"
	"sync"
	"time"

	"quorumlab/lab/network/secure"
)

// HTTP/2's frame types, flags and error codes (RFC 9113).
const (
	frameData, frameHeaders, frameReset, framePing, frameGoAway = 0, 1, 3, 6, 7
	flagEndStream, flagAck, flagEndHeaders                      = 1, 1, 4
	codeNone, codeInternal, codeCancel, codeCalm                = 0, 2, 8, 11

	prefaceBytes, headerBytes, pingBytes = 24, 9, 8
)

// These follow grpc-go's http2Server.
const (
	maxStrikes   = 2
	idlePingTime = 2 * time.Hour // the least time between pings while no stream is open
	drainPing    = "\x01\x06\x01\x08\x00\x03\x03\x09"
	drainTimeout = 5 * time.Second
	closeDelay   = time.Second // net/http waits as long
)

// Keepalive has the values of etcd's --grpc-keepalive-* flags.
type Keepalive struct{ MinTime, Interval, Timeout time.Duration }

// Conn is a client's connection as net/http reads and writes it. It follows the HTTP/2 frames in both directions, and
// adds those that etcd sends and net/http cannot. HTTP/1 passes unchanged.
//
// etcd has two servers. Without TLS, grpc-go's own transport takes every HTTP/2 connection. With TLS, net/http takes it
// and calls grpc-go as a handler, so keepalive does not apply, and errors have another form.
type Conn struct {
	secure.Wire
	native    bool // etcd would use grpc-go's transport
	keepalive Keepalive
	lag       func() time.Duration

	in     *bufio.Reader
	unread int // bytes before the client's next frame

	mu       sync.Mutex // guards what follows, and is held while writing
	http2    bool
	partial  []byte          // the start of a frame that net/http is writing
	added    []byte          // frames to send after net/http's
	greeted  bool            // the server's SETTINGS, which must be first, have been sent
	open     map[uint32]bool // by stream: whether its response has begun
	last     uint32          // the client's newest stream
	draining bool
	refusing bool // the final GOAWAY has been sent
	finished bool // nothing more is sent

	lastPing  time.Time
	strikes   int
	responded bool // since the last ping
}

// NewConn wraps a connection, which is a [secure.Conn] if it uses TLS.
func NewConn(wire secure.Wire, keepalive Keepalive, client *Client) *Conn {
	if keepalive.MinTime <= 0 { // etcd then leaves gRPC's defaults in place
		keepalive.MinTime = 5 * time.Minute
	}
	if keepalive.Interval <= 0 || keepalive.Timeout <= 0 {
		keepalive.Interval, keepalive.Timeout = 2*time.Hour, 20*time.Second
	}
	keepalive.Interval = max(keepalive.Interval, time.Second)
	_, encrypted := wire.(*secure.Conn)
	c := &Conn{Wire: wire, native: !encrypted, keepalive: keepalive, lag: client.Lag, open: map[uint32]bool{}}
	c.in = bufio.NewReader(pinger{c})
	return c
}

// IsHTTP2 waits for the client's first bytes. It must be called once, before any other method.
func (c *Conn) IsHTTP2() bool {
	first, _ := c.in.Peek(3)
	c.http2, c.unread = string(first) == "PRI", prefaceBytes
	return c.http2
}

// pinger reads from the network. It pings a silent client, and gives up if the silence continues.
type pinger struct{ *Conn }

func (c pinger) Read(p []byte) (int, error) {
	if !c.http2 || !c.native {
		return c.Wire.Read(p)
	}
	_ = c.SetReadDeadline(time.Now().Add(c.keepalive.Interval))
	if n, err := c.Wire.Read(p); !errors.Is(err, os.ErrDeadlineExceeded) {
		return n, err
	}
	c.change(func() { c.add(framePing, 0, 0, string(make([]byte, pingBytes))) })
	_ = c.SetReadDeadline(time.Now().Add(c.keepalive.Timeout))
	return c.Wire.Read(p)
}

func parseHeader(frame []byte) (size int, kind, flags byte, stream uint32) {
	size = headerBytes + int(binary.BigEndian.Uint32(frame)>>8)
	return size, frame[3], frame[4], binary.BigEndian.Uint32(frame[5:]) & math.MaxInt32
}

// Read passes on the client's frames, except those of streams that it opened after the final GOAWAY.
func (c *Conn) Read(p []byte) (int, error) {
	if !c.http2 {
		return c.in.Read(p)
	}
	for c.unread == 0 {
		header, err := c.in.Peek(headerBytes)
		if err != nil {
			return 0, err
		}
		size, kind, flags, stream := parseHeader(header)
		if kind == framePing && flags == flagAck {
			if ping, _ := c.in.Peek(headerBytes + pingBytes); string(ping[headerBytes:]) == drainPing {
				c.change(c.refuse)
			}
		}
		if c.admit(kind, stream) {
			c.unread = size
		} else if _, err := c.in.Discard(size); err != nil {
			return 0, err
		}
	}
	n, err := c.in.Read(p[:min(len(p), c.unread)])
	c.unread -= n
	return n, err
}

func (c *Conn) admit(kind byte, stream uint32) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case stream > c.last && c.refusing:
		return false
	case stream > c.last && kind == frameHeaders:
		c.last, c.open[stream] = stream, false
	case kind == frameReset:
		delete(c.open, stream)
		c.finishIfDrained()
	}
	return true
}

// Write sends only whole frames, so that others can be added between them.
func (c *Conn) Write(p []byte) (int, error) {
	if !c.http2 {
		return c.Wire.Write(p)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.finished {
		return len(p), nil
	}
	c.partial = append(c.partial, p...)
	whole := 0
	for rest := c.partial; len(rest) >= headerBytes && c.strikes <= maxStrikes; rest = c.partial[whole:] {
		size, kind, flags, stream := parseHeader(rest)
		if size > len(rest) {
			break
		}
		c.sending(kind, flags, stream, rest[headerBytes:size])
		whole += size
	}
	if whole == 0 {
		return len(p), nil
	}
	c.greeted = true
	_, err := c.Wire.Write(c.partial[:whole])
	c.partial = append(c.partial[:0], c.partial[whole:]...)
	c.flush()
	return len(p), err
}

// sending sees each of net/http's frames.
func (c *Conn) sending(kind, flags byte, stream uint32, payload []byte) {
	switch {
	case kind == frameHeaders || kind == frameData:
		c.responded = true
		if flags&flagEndStream != 0 {
			delete(c.open, stream)
		} else if _, open := c.open[stream]; open {
			c.open[stream] = true
		}
	case kind == frameReset:
		if delete(c.open, stream); payload[3] == codeInternal { // from [Call.expire], which cannot choose the code
			payload[3] = codeCancel
		}
	case kind == framePing && c.native:
		c.countPing()
	}
}

// countPing enforces the keepalive policy when a ping is acknowledged. It follows http2Server.handlePing.
func (c *Conn) countPing() {
	now, least := time.Now().Add(c.lag()), c.keepalive.MinTime
	if len(c.open) == 0 {
		least = idlePingTime
	}
	if c.responded {
		c.strikes = 0
	} else if now.Sub(c.lastPing) < least-min(clockLead, least/2) {
		c.strikes++
	}
	if c.lastPing, c.responded = now, false; c.strikes > maxStrikes {
		c.goAway(c.last, codeCalm, "too_many_pings")
		c.refusing = true
	}
}

// Drain tells the client to open no more streams, and closes the connection after the last one. grpc-go first warns
// the client, and accepts new streams for one more round trip.
func (c *Conn) Drain() {
	c.change(func() {
		if c.draining = true; !c.native {
			c.refuse()
			return
		}
		c.goAway(math.MaxInt32, codeNone, "graceful_stop")
		c.add(framePing, 0, 0, drainPing)
		time.AfterFunc(drainTimeout, func() { c.change(c.refuse) })
	})
}

func (c *Conn) refuse() {
	if !c.draining || c.refusing {
		return
	}
	if c.refusing = true; c.native {
		c.goAway(c.last, codeNone, "graceful_stop")
	} else {
		c.goAway(c.last, codeNone, "")
	}
}

// Stop closes a connection whose streams have outlasted the drain. With TLS, each first ends without a status.
func (c *Conn) Stop() {
	_ = c.SetWriteDeadline(time.Now().Add(closeDelay))
	if !c.native && c.mu.TryLock() { // a writer may be waiting for a client that is unreachable
		for stream, begun := range c.open {
			if begun {
				c.add(frameData, flagEndStream, stream, "")
			} else {
				c.add(frameHeaders, flagEndStream|flagEndHeaders, stream, "\x88\x0f\x0d\x010") // status 200, length 0
			}
			c.add(frameReset, 0, stream, "\x00\x00\x00\x00")
		}
		c.flush()
		c.mu.Unlock()
	}
	c.Close()
}

// change calls f with the lock held, and sends the frames that it adds.
func (c *Conn) change(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
	c.flush()
}

func (c *Conn) add(kind, flags byte, stream uint32, payload string) {
	c.added = binary.BigEndian.AppendUint32(append(c.added, 0, 0, byte(len(payload)), kind, flags), stream)
	c.added = append(c.added, payload...)
}

func (c *Conn) goAway(last uint32, code byte, reason string) {
	c.add(frameGoAway, 0, 0, string(append(binary.BigEndian.AppendUint32(nil, last), 0, 0, 0, code))+reason)
}

func (c *Conn) flush() {
	if !c.greeted {
		return
	}
	if len(c.added) > 0 && !c.finished {
		_, _ = c.Wire.Write(c.added) // the reader notices a broken connection
	}
	c.added = nil
	c.finishIfDrained()
}

func (c *Conn) finishIfDrained() {
	if !c.finished && c.refusing && (len(c.open) == 0 || c.strikes > maxStrikes) {
		c.finished = true
		time.AfterFunc(closeDelay, func() { c.Close() })
	}
}
