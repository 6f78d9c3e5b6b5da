package network

// Attached returns what the other end has attached, or nil.
func (c *Conn) Attached() any {
	c.host.net.mu.Lock()
	defer c.host.net.mu.Unlock()
	return c.attached
}

// Announce reports a message that was sent on this connection and has already arrived. It is for senders that carry
// bytes without understanding them, and so cannot use [Conn.Label].
func (c *Conn) Announce(label Label) {
	n := c.host.net
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.tap != nil {
		n.ids++
		n.tap.Sent(n.ids, c.host.name, c.peer.host.name, label)
		n.tap.Delivered(n.ids)
	}
}

// AnnounceLost reports a message that was dropped because the process has no connection to a machine.
func (h *Host) AnnounceLost(to string, label Label) {
	n := h.net
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.tap != nil && n.hosts[to] != nil {
		n.ids++
		n.tap.Sent(n.ids, h.name, to, label)
		n.tap.Dropped(n.ids, WhyDown)
	}
}
