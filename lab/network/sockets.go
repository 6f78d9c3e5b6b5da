package network

import (
	"cmp"
	"maps"
	"slices"
)

// Connections returns the local and remote address of each established connection, oldest first. It covers this
// process, and those on its machine that listen on a port.
func (h *Host) Connections() (ends [][2]Addr) {
	h.net.mu.Lock()
	defer h.net.mu.Unlock()
	conns := maps.Clone(h.conns)
	for _, l := range h.listeners {
		maps.Copy(conns, l.host.conns)
	}
	for _, c := range slices.SortedFunc(maps.Keys(conns), func(a, b *Conn) int { return cmp.Compare(a.seq, b.seq) }) {
		if !c.closed && !c.eof && c.err == nil {
			ends = append(ends, [2]Addr{c.local, c.remote})
		}
	}
	return ends
}
