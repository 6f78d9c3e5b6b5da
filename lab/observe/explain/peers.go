package explain

import (
	"fmt"
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/machine/nettools"
)

// This file finds peers whose addresses have changed under them.

// lostAddress reports an open stream that is bound to an address that its machine no longer has.
func (s *survey) lostAddress(from, to *seat) (causes []cause) {
	local, remote := from.node.Process.Inspect().StreamAddresses(to.node.ID)
	for i, one := range []*seat{from, to} {
		ip := []string{local, remote}[i]
		if ip == "" || one.node.Network() == nil || slices.Contains(one.node.Host.Addresses(), ip) {
			continue
		}
		causes = append(causes, cause{
			kind: "address", lesson: onPeerURLs, evidence: evidence{member: one.name},
			lead: "An open peer connection keeps its addresses. If one of them is removed, the connection delivers " +
				"nothing until it times out.",
			clause: fmt.Sprintf("The address %s of such a connection {is} missing from %s", code(ip), one.name),
			origin: s.originOf(one.name, event.ChangedUndone, string(nettools.Address), ip),
		})
	}
	return causes
}

// outdatedPeerURL reports a member that has missed a change of another's peer URL, and dials an address that is gone.
// The other would dial instead, unless it is still reading from a stream that has stalled.
func (s *survey) outdatedPeerURL(from, to *seat) []cause {
	urls := from.node.Process.Inspect().URLsOf(to.node.ID)
	if len(urls) == 0 {
		return nil
	}
	dialed := parseAddress(urls[0])
	if dialed == to.peerURL || s.Host(from.name).Trace(dialed.host, dialed.port).Machine != "" {
		return nil
	}
	return []cause{{
		kind: "address", lesson: onPeerURLs, evidence: evidence{member: from.name},
		lead:   fmt.Sprintf("%s has not applied the new peer URL of %s.", from.name, to.name),
		clause: fmt.Sprintf("The address %s, which %s still dials, {is} missing from %s", code(dialed.host), from.name, to.name),
		origin: s.originOf(to.name, event.ChangedUndone, string(nettools.Address), dialed.host),
	}}
}

// wrongScheme reports a peer URL that disagrees with its member's listener about TLS. Either may have changed last.
func (s *survey) wrongScheme(one *seat) cause {
	listener := "requires TLS"
	if one.peerURL.scheme == "https" {
		listener = "does not use TLS"
	}
	c := cause{
		kind: "tls", lesson: onTLS, evidence: evidence{member: one.name},
		clause: fmt.Sprintf("The peer port of %s %s, but its peer URL in the member list {is} an %s URL", one.name,
			listener, code(one.peerURL.scheme+"://")),
		origin: later(s.known(one.node.Restored), s.originOfFlag(one.node.Machine, "etcd", "listen-peer-urls")),
	}
	for _, entry := range s.Fleet.Record.Since(c.at) {
		listed := entry.Kind == changes.Member && entry.Name == fmt.Sprintf("%x", one.node.ID) && entry.Old.Text != entry.New.Text
		if listed || entry.Kind == changes.Flags && entry.Host == one.name {
			c.origin = s.known(entry.Origin)
		}
	}
	return c
}
