package network

import (
	"slices"
	"time"
)

// A sender that gets no acknowledgments continues until its congestion window is full, or until its retransmission
// timeout of 200 ms. After that, Linux only repeats the oldest segment. The timeout here is slightly shorter, because
// it starts only with the first segment that is sent after the fault.
const (
	congestionWindow = 10 // segments
	ackTimeout       = 180 * time.Millisecond
)

// firewalled reports whether Block, BlockOutbound or a loss of power stops the packets from this end.
func (c *Conn) firewalled() bool {
	return c.server.dark || c.peer.host.dark || c.dialed && (c.server.drops(c.port) || c.host.withholds(c.port))
}

// awaitsAck returns why a segment cannot be sent although its own direction works, or "". This makes a fault in one
// direction stop a connection in both.
func (c *Conn) awaitsAck(now time.Duration) (why string) {
	from, to := c.peer.host, c.host
	switch {
	case c.peer.out.Cut:
		why = WhyCut
	case c.peer.firewalled():
		why = WhyFirewall
	case (from.filter != nil || to.filter != nil) && filterOneWay(from, to, c.peer.packet(0)) != Accept:
		why = WhyFirewall
	case from.filter != nil && from.filter.Impairment(c.peer.packet(0)).LossPermille >= 1000:
		why = WhyLoss
	default:
		c.unacked = 0
		return ""
	}
	if c.unacked == 0 {
		c.unackedSince = now
	}
	c.unacked++
	if c.unacked <= congestionWindow && now-c.unackedSince < ackTimeout {
		return ""
	}
	return why
}

const (
	// resendDelay spans a few ticks, so that conditions see the repaired network before the repaired cluster.
	resendDelay = 30 * time.Millisecond
	// resendSpread is the time within which all stalled connections then resume.
	resendSpread = 15 * time.Millisecond
)

// resendSoon ends the backoff of every stalled connection, so that a learner need not wait for it after a repair.
// Connections resume in the order in which they stalled, as they usually do after TCP's backoff. Otherwise a pre-vote
// could overtake the old leader's heartbeats, which would then make the voters ignore the election.
func (n *Network) resendSoon() {
	var stalls []time.Duration
	for _, it := range n.queue {
		if it.c != nil && it.c.isBackingOff() {
			stalls = append(stalls, it.c.flight[0].since)
		}
	}
	slices.Sort(stalls)
	soon := n.now() + resendDelay
	for i, it := range n.queue {
		if it.c != nil && it.c.isBackingOff() {
			earlier, _ := slices.BinarySearch(stalls, it.c.flight[0].since)
			n.queue[i].at = min(it.at, soon+resendSpread*time.Duration(earlier)/time.Duration(len(stalls)))
		}
	}
	for i := len(n.queue)/2 - 1; i >= 0; i-- {
		n.queue.sink(i)
	}
	n.arm()
}

func (c *Conn) isBackingOff() bool {
	return len(c.flight) > 0 && c.flight[0].lost && !c.flight[0].postponed
}

// discardOrphans drops what a machine's kernel was still sending on connections that their processes have closed.
func (n *Network) discardOrphans(m *machine) {
	for _, it := range slices.Clone(n.queue) {
		if c := it.c; c != nil && c.host.machine == m && c.closed && c.flightBytes > 0 {
			c.sendReset()
		}
	}
}

// SetBuffered makes Write hand its data to the kernel without ever waiting, so the caller may hold a lock. The data is
// delivered even if the process is then killed. The caller must bound it, with [Conn.Backlog].
func (c *Conn) SetBuffered() {
	c.host.net.mu.Lock()
	defer c.host.net.mu.Unlock()
	c.buffered = true
}

// Backlog returns how many written bytes the other end has not read, and for how long the oldest have been lost.
func (c *Conn) Backlog() (bytes int, stalled time.Duration) {
	n := c.host.net
	n.mu.Lock()
	defer n.mu.Unlock()
	if len(c.flight) > 0 && c.flight[0].lost {
		stalled = n.now() - c.flight[0].since
	}
	return c.flightBytes + c.peer.inBytes, stalled
}

// SetKeepAlive sets how long this end lasts while nothing that the other end sends arrives.
func (c *Conn) SetKeepAlive(timeout time.Duration) {
	c.host.net.mu.Lock()
	defer c.host.net.mu.Unlock()
	c.keepAlive = timeout
}
