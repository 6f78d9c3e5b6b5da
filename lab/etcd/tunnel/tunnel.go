// Package tunnel carries the TCP connections of real clients into the simulation, for `quorumlab up`.
//
// Bytes enter as inputs and leave as events, so a session replays like any other run. The member terminates TLS and
// HTTP/2 itself. Every fault therefore reaches the client as it would on a real network: a paused member does not
// even answer pings.
package tunnel

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/event"
	"quorumlab/lab/network"
	"quorumlab/lab/network/grpcwire"
	"quorumlab/lab/recording"
)

const (
	// dialTimeout is Linux's: six retries of the SYN.
	dialTimeout    = 127 * time.Second
	maxConnections = 10_000
	// maxQueuedBytes bounds what a client can send to a member that does not read. HTTP/2's flow control stays below it.
	maxQueuedBytes = 32 << 20
	maxEventBytes  = 128 << 10
	maxLagMillis   = 60_000
)

// Environment is what a tunnel needs from the simulation.
type Environment struct {
	Host   *network.Host // where the clients appear to run
	Etcd   *etcdproc.Runtime
	Emit   func(event.Event)
	NextID func() uint64 // numbers requests
	Micros func() int64  // the time of an event that is emitted now
	// Exposed is called when the tunnel opens.
	Exposed func()
}

// Tunnel does nothing until it gets an expose input. Input and Flush are for the goroutine that ticks.
type Tunnel struct {
	env  Environment
	open map[string]bool // what the last port event said, by member

	mu       sync.Mutex // guards what follows, and the fields of each connection
	basePort int        // member N is at basePort+N on the real machine; 0 until exposed
	conns    map[uint64]*connection
	dirty    map[uint64]*connection // with something to report at the end of the tick
	requests int                    // that have reached a member
	tellHeld bool                   // emit held events; set by the expose input
	paused   bool
	traps    []*trap
	released chan struct{} // closed to release the calls that traps have caught
}

// connection is one real client's connection.
type connection struct {
	id     uint64
	wake   sync.Cond
	queued []byte       // from the client
	output []byte       // to the client
	hungUp bool         // by the client
	closed bool         // by the simulation
	lag    atomic.Int64 // of the last feed, in milliseconds
}

// New returns a tunnel that is not exposed yet.
func New(env Environment) *Tunnel {
	return &Tunnel{
		env: env, open: map[string]bool{}, conns: map[uint64]*connection{}, dirty: map[uint64]*connection{},
		released: make(chan struct{}),
	}
}

// InputTypes are the inputs that [Tunnel.Input] handles.
var InputTypes = []string{"expose", "connect", "feed", "hangup"}

type input struct {
	Type string `json:"type"`
	ID   uint64 `json:"id"`
	Port int    `json:"port"`
	Host string `json:"host"`
	Body []byte `json:"body"`
	Lag  int64  `json:"lag"`
	Held bool   `json:"held"`
}

const bodyFirst = `{"body":"`

// IsFeed recognizes a feed input in canonical JSON without scanning its body.
func IsFeed(raw []byte) bool {
	return bytes.HasPrefix(raw, []byte(bodyFirst)) && bytes.HasSuffix(raw, []byte(`,"type":"feed"}`))
}

// parse decodes the body of a feed itself, because encoding/json would scan it several times.
func parse(raw []byte) (in input, err error) {
	if IsFeed(raw) {
		text, rest, _ := bytes.Cut(raw[len(bodyFirst):], []byte(`",`))
		if in.Body, err = base64.StdEncoding.AppendDecode(nil, text); err == nil {
			raw = append([]byte("{"), rest...)
		}
	}
	err = json.Unmarshal(raw, &in)
	return in, err
}

// Input carries out one input, as docs/reference/events.md describes.
func (t *Tunnel) Input(raw []byte) error {
	in, err := parse(raw)
	switch {
	case err != nil:
	case in.Type == "expose":
		err = t.expose(in.Port, in.Held)
	case t.basePort == 0:
		err = errors.New("an expose input must come first")
	case in.Type == "connect":
		err = t.connect(in.ID, in.Host)
	default:
		t.feed(in.ID, in.Body, in.Lag, in.Type == "hangup")
	}
	if err != nil {
		return fmt.Errorf("%s: %w", in.Type, err)
	}
	return nil
}

func (t *Tunnel) expose(port int, tellHeld bool) error {
	const highest = 65535 - recording.MaxMembers
	switch {
	case t.basePort != 0:
		return errors.New("the cluster is already exposed")
	case port < 1 || port > highest:
		return fmt.Errorf("port %d is not between 1 and %d", port, highest)
	}
	t.mu.Lock()
	t.basePort, t.tellHeld = port, tellHeld
	t.mu.Unlock()
	t.env.Exposed()
	return nil
}

func (t *Tunnel) connect(id uint64, member string) error {
	node := t.env.Etcd.Node(member)
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case node == nil:
		return fmt.Errorf("there is no member %q", member)
	case t.conns[id] != nil:
		return fmt.Errorf("connection %d is already open", id)
	}
	c := &connection{id: id}
	c.wake.L = &t.mu
	if len(t.conns) >= maxConnections {
		c.closed, t.dirty[id] = true, c
		return fmt.Errorf("at most %d connections can be open", maxConnections)
	}
	t.conns[id] = c
	go t.forward(c, node)
	return nil
}

// feed ignores an unknown connection, because a client can send before it learns that the member has closed it.
func (t *Tunnel) feed(id uint64, data []byte, lag int64, hangUp bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.conns[id]
	if c == nil || c.closed {
		return
	}
	c.lag.Store(min(max(lag, 0), maxLagMillis))
	c.queued, c.hungUp = append(c.queued, data...), c.hungUp || hangUp
	if len(c.queued) > maxQueuedBytes {
		t.resetLocked(c)
	}
	c.wake.Signal()
}

// resetLocked closes a connection, and discards what is in transit.
func (t *Tunnel) resetLocked(c *connection) {
	c.queued, c.output, c.closed, t.dirty[c.id] = nil, nil, true, c
	c.wake.Signal()
}

// sorted returns the connections in an order that does not depend on the map's.
func (t *Tunnel) sorted() []*connection {
	return slices.SortedFunc(maps.Values(t.conns), func(a, b *connection) int { return cmp.Compare(a.id, b.id) })
}

// forward connects to the member and writes what the client sends, until either side closes.
func (t *Tunnel) forward(c *connection, node *etcdproc.Node) {
	wire, err := t.env.Host.DialAttached(node.Machine.Address(), recording.ClientPort, dialTimeout, func(wire *network.Conn) any {
		return &grpcwire.Client{
			Intercept: t.observer(c, wire, node),
			Lag:       func() time.Duration { return time.Duration(c.lag.Load()) * time.Millisecond },
		}
	})
	if err != nil {
		t.received(c, nil, true)
		return
	}
	defer wire.Close()
	go t.drain(c, wire)
	for {
		t.mu.Lock()
		for !c.closed && (t.paused || len(c.queued) == 0 && !c.hungUp) {
			c.wake.Wait()
		}
		data := c.queued
		c.queued = nil
		t.mu.Unlock()
		if len(data) == 0 {
			return
		}
		_, _ = wire.Write(data) // drain notices a broken connection
	}
}

func (t *Tunnel) drain(c *connection, wire *network.Conn) {
	buffer := make([]byte, 16<<10)
	for {
		n, err := wire.Read(buffer)
		if t.received(c, buffer[:n], err != nil); err != nil {
			return
		}
	}
}

func (t *Tunnel) received(c *connection, data []byte, closed bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if c.closed {
		return
	}
	c.output, t.dirty[c.id] = append(c.output, data...), c
	if closed {
		c.closed = true
		c.wake.Signal()
	}
}

// Flush emits what happened to the ports and connections during a tick.
func (t *Tunnel) Flush() {
	if t.basePort == 0 {
		return
	}
	for i, node := range t.env.Etcd.Nodes() {
		// An unreachable machine refuses nothing, so its port accepts connections and stays silent.
		reachable, listening := t.env.Host.Probe(node.Machine.Address(), recording.ClientPort)
		open := listening || !reachable
		if was, known := t.open[node.Name()]; !known || was != open {
			t.open[node.Name()] = open
			t.env.Emit(event.PortEvent{Member: node.Name(), Port: t.basePort + i + 1, Open: open}.Flat())
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.dirty) == 0 || t.paused {
		return
	}
	for _, id := range slices.Sorted(maps.Keys(t.dirty)) {
		c := t.dirty[id]
		for piece := range slices.Chunk(c.output, maxEventBytes) {
			t.env.Emit(event.AnswerEvent{Connection: id, Body: base64.StdEncoding.EncodeToString(piece)}.Flat())
		}
		if c.output = nil; c.closed {
			delete(t.conns, id)
			t.env.Emit(event.AnswerEvent{Connection: id, State: "closed"}.Flat())
		}
	}
	clear(t.dirty)
}
