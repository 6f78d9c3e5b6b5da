package network

// Route is what lies between a process and an address.
type Route struct {
	Machine   string // "" if no machine has the address
	Off       bool
	Blocked   bool // by Host.Block
	Withheld  bool // by Host.BlockOutbound of the sender
	Listening bool
	// Legs are the first packet of a connection and its reply.
	Legs [2]Leg
}

// Leg is one direction of a Route.
type Leg struct {
	From, To string
	Packet   Packet
	Link     LinkState
	Shaping  LinkState // what the sender's Filter adds
}

// Trace returns the route that a Dial would take. It sends nothing, and does not ask the filters for a verdict.
func (h *Host) Trace(ip string, port int) Route {
	ip = h.resolve(ip)
	n := h.net
	n.mu.Lock()
	defer n.mu.Unlock()
	to := n.lookup(h, ip, port)
	if to == nil {
		return Route{}
	}
	leg := func(from, to *Host, p Packet) Leg {
		l := Leg{From: from.name, To: to.name, Packet: p, Link: n.linkLocked(from, to).LinkState}
		if from.filter != nil {
			l.Shaping = from.filter.Impairment(p)
		}
		return l
	}
	p := opening(h, to, ip, port)
	return Route{
		Machine: to.name, Off: to.dark, Blocked: to.blocked[port], Listening: to.listenerAt(p.Destination) != nil,
		Withheld: h.withholds(port), Legs: [2]Leg{leg(h, to, p), leg(to, h, p.reply())},
	}
}
