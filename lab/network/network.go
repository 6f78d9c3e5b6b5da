// Package network simulates the wires between machines: TCP connections over
// links that have a latency, jitter and loss in each direction, that can be cut
// either way, and ports that a firewall can close. Connections are net.Conns,
// so that raft's own NetworkTransport and crypto/tls run over them unchanged.
//
// What is kept of TCP: bytes arrive once and in order; a lost segment is sent
// again after a retransmission timeout and holds back what follows it; a
// closed port refuses, a dropped SYN times out; a process that dies resets its
// connections. There is no bandwidth limit.
//
// All times are virtual. One timer serves the whole network, so that an idle
// connection costs nothing.
//
// Below this package are the protocols (http1, rpc, grpcwire, and secure for TLS), certificates (pki), and sites, which
// sets the latency and the cuts of the links between failure domains.
//
// May import: lab, lab/event, lab/recording.
package network

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net"
	"sort"
	"sync"
	"sync/atomic"
	"time"
)

// Tap hears of labelled messages (see Conn.Label) on their way. It is called
// with the network locked and must not call back.
type Tap interface {
	Sent(id uint64, from, to string, label Label)
	Delivered(id uint64)
	Dropped(id uint64, why string)
	Resent(id uint64)
	Delayed(id uint64, by time.Duration) // it will arrive so much later
}

// Why a message was dropped.
const (
	WhyCut      = "cut"      // the link is cut in this direction
	WhyLoss     = "loss"     // lost by chance
	WhyFirewall = "firewall" // the port is closed by a firewall
	WhyDown     = "down"     // nothing runs at the other end
	WhyReset    = "reset"    // the connection is gone
)

// Label says what a message is; it is carried beside the bytes, for the tap.
type Label struct {
	Msg     string
	Term    uint64
	Index   uint64
	LogTerm uint64
	Entries int
	Commit  uint64
	Granted bool
	OK      bool
	Bytes   int64
	Method  string
	Key     string
}

// Network is the set of all machines and the links between them.
// It is safe for concurrent use.
type Network struct {
	mu     sync.Mutex
	hosts  map[string]*Host // by name
	byIP   map[string]*Host
	links  map[[2]*machine]*link
	tap    Tap
	queue  queue
	timer  *time.Timer
	closed bool
	ended  chan struct{} // closed when run has returned
	armed  time.Duration // when the timer fires, or unarmed
	seq    uint64
	ids    uint64
	normal LinkState
	born   time.Time
	orders []Order    // for messages to come
	spare  []*segment // that were read, for the next writes
}

// unarmed means that the timer need not fire.
const unarmed time.Duration = -1

// now is the time since the network was made. It is the one clock read that
// time.Since needs; time.Now would read two.
func (n *Network) now() time.Duration { return time.Since(n.born) }

// New makes a network whose links have the given state until it is changed;
// tap may be nil.
func New(defaultLink LinkState, tap Tap) *Network {
	n := &Network{
		timer:  time.NewTimer(time.Hour),
		ended:  make(chan struct{}),
		hosts:  map[string]*Host{},
		byIP:   map[string]*Host{},
		links:  map[[2]*machine]*link{},
		tap:    tap,
		normal: defaultLink,
		born:   time.Now(),
		armed:  unarmed,
	}
	go n.run()
	return n
}

// Close stops the network: nothing arrives any more.
func (n *Network) Close() {
	n.mu.Lock()
	n.closed = true
	n.timer.Reset(0)
	n.mu.Unlock()
	<-n.ended
}

// AddHost adds a machine with one address. It panics if either is taken:
// the world's own plan is wrong then.
func (n *Network) AddHost(name, ip string) *Host {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.hosts[name] != nil || n.byIP[ip] != nil {
		panic(fmt.Sprintf("network: host %s or address %s is there already", name, ip))
	}
	m := &machine{net: n, name: name, ip: ip, listeners: map[int]*Listener{}, blocked: map[int]bool{}}
	m.withheld = map[int]bool{}
	h := m.process()
	n.hosts[name], n.byIP[ip] = h, h
	return h
}

// Host is one process on a machine, with its connections. Others on the same machine
// (Process) share the address and the ports.
type Host struct {
	*machine
	conns   map[*Conn]struct{}
	paused  bool
	resumed sync.Cond
}

// machine is what the processes of a machine share.
type machine struct {
	net       *Network
	name, ip  string
	listeners map[int]*Listener
	blocked   map[int]bool
	withheld  map[int]bool // see BlockOutbound
	dark      bool         // without power
	nextPort  int

	replacedIP  atomic.Pointer[string] // see SetIP; ip remains the address that AddHost assigned
	secondary   []string               // addresses in addition to the primary one
	lostAddress bool                   // some connections may use an address that the machine no longer has
	resolver    func(name string) (ip string, ok bool)
	filter      Filter
	clockOffset atomic.Int64
}

func (m *machine) process() *Host {
	h := &Host{machine: m, conns: map[*Conn]struct{}{}}
	h.resumed.L = &m.net.mu
	return h
}

// Process is another process on the same machine: Kill and Pause of one leave the other alone.
func (h *Host) Process() *Host { return h.machine.process() }

// Name is the machine's name.
func (h *Host) Name() string { return h.name }

// IP is the machine's primary address. While the machine is offline, it is the one that AddHost assigned.
func (h *Host) IP() string { return cmp.Or(h.primary(), h.ip) }

// Kill ends every connection and listener of the process at once, as the
// kernel does when one dies: the others learn it by a reset, if the
// links let it through.
func (h *Host) Kill() {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	for port, l := range h.listeners {
		if l.host == h {
			l.closeLocked()
			delete(h.listeners, port)
		}
	}
	for _, c := range h.sortedConns() {
		if c.buffered && !h.dark {
			c.closeLocked()
		} else {
			c.abortLocked()
		}
	}
	h.paused = false
	h.resumed.Broadcast()
}

// sortedConns fixes an order, so that resets leave in the order in which the
// connections were made.
func (h *Host) sortedConns() []*Conn {
	conns := make([]*Conn, 0, len(h.conns))
	for c := range h.conns {
		conns = append(conns, c)
	}
	sort.Slice(conns, func(i, j int) bool { return conns[i].seq < conns[j].seq })
	return conns
}

// Pause freezes the process: it neither reads nor writes nor accepts
// until Resume, while its kernel goes on acknowledging what arrives.
func (h *Host) Pause() { h.setPaused(true) }

// Resume ends a pause.
func (h *Host) Resume() { h.setPaused(false) }

func (h *Host) setPaused(paused bool) {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	h.paused = paused
	if paused {
		return
	}
	h.resumed.Broadcast()
	for _, c := range h.sortedConns() {
		c.wake.Broadcast()
	}
}

// Block drops every packet to a port of this machine, including acknowledgments.
// Connections stay: what they carry waits for retransmission.
func (h *Host) Block(port int, blocked bool) {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	if blocked {
		h.blocked[port] = true
	} else {
		delete(h.blocked, port)
		h.net.resendSoon()
	}
}

// BlockOutbound drops every packet from this machine to a port of any machine.
func (h *Host) BlockOutbound(port int, blocked bool) {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	if blocked {
		h.withheld[port] = true
	} else {
		delete(h.withheld, port)
		h.net.resendSoon()
	}
}

// BlockedOutbound reports whether BlockOutbound is in effect for a port.
func (h *Host) BlockedOutbound(port int) bool {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	return h.withholds(port)
}

func (h *Host) withholds(port int) bool { return len(h.withheld) > 0 && h.withheld[port] }

func (h *Host) drops(port int) bool { return h.dark || len(h.blocked) > 0 && h.blocked[port] }

// Power switches the machine off or on: without power nothing answers at its address.
func (h *Host) Power(on bool) {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	h.dark = !on
	if h.dark {
		h.net.discardOrphans(h.machine)
	}
}

// Blocked tells whether a port is blocked.
func (h *Host) Blocked(port int) bool {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	return h.blocked[port]
}

// WaitWhilePaused returns at once unless the process is paused.
func (h *Host) WaitWhilePaused() {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	for h.paused {
		h.resumed.Wait()
	}
}

// Addr is one end of a connection.
type Addr struct {
	IP   string
	Port int
}

// Network is "tcp".
func (a Addr) Network() string { return "tcp" }

// String is "ip:port".
func (a Addr) String() string { return fmt.Sprintf("%s:%d", a.IP, a.Port) }

// Listener accepts connections on one port of a host.
type Listener struct {
	host    *Host
	port    int
	bound   []string // see Bind
	backlog []*Conn
	wake    sync.Cond
	closed  bool
}

// Listen opens a port. It fails if the port is taken.
func (h *Host) Listen(port int) (*Listener, error) {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	if h.listeners[port] != nil {
		return nil, fmt.Errorf("listen tcp %s:%d: bind: address already in use", h.IP(), port)
	}
	l := &Listener{host: h, port: port}
	l.wake.L = &h.net.mu
	h.listeners[port] = l
	return l, nil
}

// Accept waits for the next connection. It returns net.ErrClosed after Close.
func (l *Listener) Accept() (net.Conn, error) {
	n := l.host.net
	n.mu.Lock()
	defer n.mu.Unlock()
	for {
		for l.host.paused && !l.closed {
			l.host.resumed.Wait()
		}
		if l.closed {
			return nil, net.ErrClosed
		}
		if len(l.backlog) > 0 {
			c := l.backlog[0]
			l.backlog = l.backlog[1:]
			return c, nil
		}
		l.wake.Wait()
	}
}

// Close ends the listener; waiting Accepts return.
func (l *Listener) Close() error {
	l.host.net.mu.Lock()
	defer l.host.net.mu.Unlock()
	if l.host.listeners[l.port] == l {
		delete(l.host.listeners, l.port)
	}
	l.closeLocked()
	return nil
}

func (l *Listener) closeLocked() {
	l.closed = true
	for _, c := range l.backlog {
		c.abortLocked()
	}
	l.backlog = nil
	l.wake.Broadcast()
	l.host.resumed.Broadcast()
}

// Addr is the address listened on.
func (l *Listener) Addr() net.Addr { return Addr{l.host.IP(), l.port} }

func (n *Network) chance(permille int64) bool {
	return permille > 0 && rand.Int64N(1000) < permille
}
