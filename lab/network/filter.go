package network

import (
	"cmp"
	"time"
)

// Packet is what a packet filter sees of a segment.
type Packet struct {
	Source, Destination Addr
	ICMP                bool // otherwise TCP
	New                 bool // the first packet of a connection
	Loopback            bool
	// Bytes is the size of the packet. It is zero if the network only asks what would happen to one.
	Bytes int
}

const (
	headerBytes        = 52 // of IP and TCP
	firstEphemeralPort = 32768
)

func (p Packet) reply() Packet {
	p.Source, p.Destination, p.New, p.Bytes = p.Destination, p.Source, false, min(p.Bytes, headerBytes)
	return p
}

// Verdict is a filter's decision.
type Verdict int

// The verdicts.
const (
	Accept Verdict = iota
	Drop
	Reject // refuses a new connection, and stalls an established one
	Reset  // refuses a new connection, and resets an established one
)

// Filter is the packet filter and traffic control of a machine. It is called with the network locked.
type Filter interface {
	Inbound(Packet) Verdict
	Outbound(Packet) Verdict
	// Impairment returns the delay and loss to add to an outbound packet.
	Impairment(Packet) LinkState
}

// SetFilter installs the machine's filter. Nil accepts everything.
func (h *Host) SetFilter(f Filter) {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	h.filter = f
}

// opening returns the first packet of a connection.
func opening(from, to *Host, ip string, port int) Packet {
	if ip == to.name {
		ip = to.IP()
	}
	p := Packet{Source: Addr{from.IP(), firstEphemeralPort}, Destination: Addr{ip, port}, New: true}
	if from.machine == to.machine {
		p.Source.IP, p.Loopback = ip, true
	}
	return p
}

func filterOneWay(from, to *Host, p Packet) (v Verdict) {
	if from.filter != nil {
		v = from.filter.Outbound(p)
	}
	if v == Accept && to.filter != nil {
		v = to.filter.Inbound(p)
	}
	return v
}

// filterRoundTrip filters a packet and its acknowledgement. A connection makes progress only if both pass.
func filterRoundTrip(from, to *Host, p Packet) Verdict {
	v := filterOneWay(from, to, p)
	if v == Accept && filterOneWay(to, from, p.reply()) != Accept {
		return Drop
	}
	return v
}

// impair applies the sender's traffic control to a packet.
func (n *Network) impair(from *Host, p Packet) (delay time.Duration, lost bool) {
	if from.filter == nil {
		return 0, false
	}
	l := link{from.filter.Impairment(p)}
	return max(0, l.delay()), n.chance(l.LossPermille)
}

// exchange filters and impairs a request and its reply. It returns the delay that they add to a round trip.
func (n *Network) exchange(from, to *Host, p Packet) (time.Duration, Verdict) {
	p.Bytes = headerBytes
	if v := filterRoundTrip(from, to, p); v != Accept {
		return 0, v
	}
	out, requestLost := n.impair(from, p)
	back, replyLost := n.impair(to, p.reply())
	if requestLost || replyLost {
		return 0, Drop
	}
	return out + back, Accept
}

// packet returns a packet from this end with so many bytes of data.
func (c *Conn) packet(bytes int) Packet {
	loopback := c.host.machine == c.peer.host.machine
	return Packet{Source: c.local, Destination: c.remote, Loopback: loopback, Bytes: headerBytes + bytes}
}

// filterSegment returns the additional delay of a segment, or why it is dropped.
func (c *Conn) filterSegment(s *segment) (delay time.Duration, why string) {
	from, to, n := c.host, c.peer.host, c.host.net
	if c.strand(s) {
		return 0, WhyDown
	}
	if from.filter == nil && to.filter == nil {
		return 0, ""
	}
	p := c.packet(len(s.data))
	if v := filterOneWay(from, to, p); v != Accept {
		s.rejected = s.rejected || v == Reject
		if v == Reset && !s.last() {
			n.schedule(item{at: n.now(), run: func(*Network) { c.abortWith(firewallReset{errReset}) }})
		}
		return 0, WhyFirewall
	}
	delay, lost := n.impair(from, p)
	if lost {
		return 0, WhyLoss
	}
	return delay, ""
}

// Probe reports what a Dial would find, without sending anything: whether packets can travel both ways, and if so
// whether something listens on the port. It disregards delay and partial loss.
func (h *Host) Probe(ip string, port int) (reachable, listening bool) {
	return h.ProbeFrom(Addr{}, ip, port)
}

// ProbeFrom is Probe for packets with another source, which no machine needs to have. Its zero fields are ignored.
func (h *Host) ProbeFrom(source Addr, ip string, port int) (reachable, listening bool) {
	ip = h.resolve(ip)
	n := h.net
	n.mu.Lock()
	defer n.mu.Unlock()
	to := n.lookup(h, ip, port)
	if to == nil || to.drops(port) || h.withholds(port) {
		return false, false
	}
	severed := func(from, to *Host, p Packet) bool {
		return n.linkLocked(from, to).Cut || from.filter != nil && from.filter.Impairment(p).LossPermille >= 1000
	}
	p := opening(h, to, ip, port)
	p.Source = Addr{cmp.Or(source.IP, p.Source.IP), cmp.Or(source.Port, p.Source.Port)}
	reachable = !severed(h, to, p) && !severed(to, h, p.reply()) && filterRoundTrip(h, to, p) == Accept
	return reachable, reachable && to.listenerAt(p.Destination) != nil
}

// Ping returns the round-trip time of one echo request, or false if it gets no reply. It does not wait.
func (h *Host) Ping(ip string) (time.Duration, bool) {
	n := h.net
	n.mu.Lock()
	defer n.mu.Unlock()
	to := n.lookup(h, ip, 0)
	if to == nil || n.obstacle(h, to, to, 0) != "" || n.obstacle(to, h, to, 0) != "" {
		return 0, false
	}
	p := opening(h, to, ip, 0)
	p.ICMP = true
	delay, v := n.exchange(h, to, p)
	return delay + n.linkLocked(h, to).delay() + n.linkLocked(to, h).delay(), v == Accept
}
