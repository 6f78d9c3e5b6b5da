package network

import (
	"maps"
	"slices"
	"strings"
	"time"
)

// SetResolver sets the machine's hosts file. Dial tries it before the names of the machines.
// Call it before the machine dials anything.
func (h *Host) SetResolver(resolve func(name string) (ip string, ok bool)) { h.resolver = resolve }

// resolve returns the address that the hosts file has for a name, or else the name.
func (h *Host) resolve(name string) string {
	if h.resolver != nil && strings.Trim(name, "0123456789.") != "" {
		if ip, ok := h.resolver(name); ok {
			return ip
		}
	}
	return name
}

// primary returns the source address of connections to other machines, or "" if the machine has none.
func (m *machine) primary() string {
	if ip := m.replacedIP.Load(); ip != nil {
		return *ip
	}
	return m.ip
}

// Offline reports whether the machine has no primary address, and so no route to other machines.
// Like IP, it takes no lock, so a Filter can call it.
func (h *Host) Offline() bool { return h.primary() == "" }

// SetIP gives up the primary address and replaces it with a new or a secondary one. "" leaves the machine offline.
// A machine that has the same address keeps receiving its connections.
func (h *Host) SetIP(ip string) {
	n := h.net
	n.mu.Lock()
	defer n.mu.Unlock()
	old := h.primary()
	if ip == old {
		return
	}
	h.replacedIP.Store(&ip)
	h.secondary = slices.DeleteFunc(h.secondary, func(other string) bool { return other == ip })
	h.release(old)
	if ip != "" && n.byIP[ip] == nil {
		n.byIP[ip] = h
	}
}

// Addresses returns the machine's primary address, if it has one, followed by any that were added.
func (h *Host) Addresses() []string {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	if h.Offline() {
		return slices.Clone(h.secondary)
	}
	return append([]string{h.primary()}, h.secondary...)
}

// AddAddress assigns another address to the machine, and reports false if the machine already has it.
// If several machines have an address, new connections go to the one that added it last.
func (h *Host) AddAddress(ip string) bool {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	if h.hasAddress(ip) {
		return false
	}
	h.secondary = append(h.secondary, ip)
	h.net.byIP[ip] = h
	return true
}

// RemoveAddress undoes AddAddress, and reports whether the address had been added.
func (h *Host) RemoveAddress(ip string) bool {
	n := h.net
	n.mu.Lock()
	defer n.mu.Unlock()
	i := slices.Index(h.secondary, ip)
	if i < 0 {
		return false
	}
	h.secondary = slices.Delete(h.secondary, i, i+1)
	h.release(ip)
	return true
}

// release directs new connections for an address that the machine has given up to another machine that has it, if any.
func (m *machine) release(ip string) {
	n := m.net
	m.lostAddress = true
	delete(n.byIP, ip)
	for _, name := range slices.Sorted(maps.Keys(n.hosts)) {
		if other := n.hosts[name]; other.hasAddress(ip) {
			n.byIP[ip] = other
		}
	}
}

func (m *machine) hasAddress(ip string) bool {
	return ip != "" && m.primary() == ip || slices.Contains(m.secondary, ip)
}

// strandedTimeout is how long a connection outlives one of its addresses. It stands in for the keep-alives of the
// programs, such as client-go's HTTP/2 health check.
const strandedTimeout = 45 * time.Second

// unbound reports whether the machine at this end no longer has the connection's address.
func (c *Conn) unbound() bool {
	return c.host.lostAddress && !c.host.hasAddress(c.local.IP) && !strings.HasPrefix(c.local.IP, "127.")
}

// strand reports whether a segment is lost because either end has given up its address. The connection recovers if the
// address returns in time. If another machine has taken over the destination, that one resets the connection.
func (c *Conn) strand(s *segment) bool {
	if !c.unbound() && !c.peer.unbound() {
		return false
	}
	n := c.host.net
	switch heir := n.byIP[c.remote.IP]; {
	case s.last():
	case s.lost && n.now()-s.since >= strandedTimeout:
		n.schedule(item{at: n.now(), run: func(*Network) { c.giveUp(s) }})
	case !c.unbound() && heir != nil && n.obstacle(c.host, heir, heir, c.remote.Port) == "":
		n.schedule(item{at: n.now(), run: func(*Network) { c.abortLocked() }})
	}
	return true
}

// NameAt returns the name of the machine that receives packets for an address, or "".
func (n *Network) NameAt(ip string) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	if h := n.byIP[ip]; h != nil {
		return h.name
	}
	return ""
}

// Bind restricts a listener to some of the machine's addresses. By default, or with 0.0.0.0, it accepts on all.
func (l *Listener) Bind(ips ...string) {
	l.host.net.mu.Lock()
	defer l.host.net.mu.Unlock()
	l.bound = ips
}

// listenerAt returns the listener that accepts connections to an address, or nil.
func (m *machine) listenerAt(at Addr) *Listener {
	l := m.listeners[at.Port]
	if l == nil || len(l.bound) == 0 || slices.Contains(l.bound, at.IP) || slices.Contains(l.bound, "0.0.0.0") {
		return l
	}
	return nil
}
