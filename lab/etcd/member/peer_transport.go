package member

import (
	"crypto/tls"
	"io"
	"strings"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/raftnet"
	"quorumlab/lab/network"
	"quorumlab/lab/network/http1"
	"quorumlab/lab/network/rpc"
)

func (m *Member) newTransport() *raftnet.Transport {
	return raftnet.New(m.ctx, raftnet.Config{
		ID: m.identity.MemberID, Cluster: m.identity.ClusterID, Dial: m.dialPeer, Startup: m.cfg.PeerStartup,
		Receive:   func(message *raftnet.Message) { m.node.Step(message) },
		IsRemoved: m.machine.roster.isOut, Removed: m.leave,
		Dropped: func(message *raftnet.Message, machine string) {
			if message.Kind == raftnet.Forward { // the others are repeated, so their loss is not worth showing
				m.cfg.Host.AnnounceLost(machine, message.Label())
			}
		},
		Log: func(level, caller, text string, pairs ...string) {
			fields := make([]attr, len(pairs)/2)
			for i := range fields {
				fields[i] = field(pairs[2*i], pairs[2*i+1])
			}
			m.limited(level, "", caller, text, fields...)
		},
	})
}

// updatePeers tells the transport of every member that is known.
func (m *Member) updatePeers() {
	m.transport.Prune()
	peers := m.otherMembers()
	if len(peers) == 0 && m.raft.LastIndex() == 0 { // a joining member has nothing else yet
		for _, info := range m.identity.Members {
			peers = append(peers, &api.Member{ID: info.ID, PeerURLs: info.PeerURLs})
		}
	}
	for _, peer := range peers {
		m.transport.SetPeer(peer.ID, peer.PeerURLs)
	}
	for _, peer := range m.machine.roster.list() { // raft's configuration follows it, and may never be committed
		if m.transport.Peer(peer.ID).URLs == nil {
			m.transport.SetPeer(peer.ID, peer.PeerURLs)
		}
	}
	if m.machine.roster.isOut(m.identity.MemberID) {
		time.AfterFunc(leaveDelay, m.leave)
	}
}

// otherMembers lists the peers in raft's configuration, which is known even before the log has been replayed.
func (m *Member) otherMembers() (peers []*api.Member) {
	for _, s := range m.raft.GetConfiguration().Configuration().Servers {
		if string(s.ID) != m.id() {
			peers = append(peers, &api.Member{ID: parseID(string(s.ID)), PeerURLs: strings.Split(string(s.Address), ",")})
		}
	}
	return peers
}

// machineOf names the machine of this member or of a peer that it has been connected to, or returns "".
func (m *Member) machineOf(id uint64) string {
	if id == m.identity.MemberID {
		return m.cfg.Name
	}
	return m.transport.Peer(id).Machine
}

// routePeer serves a connection to the peer port. Its first byte tells the protocols apart.
func (m *Member) routePeer(wire *network.Conn, config *tls.Config) {
	c, ok := m.secured(wire, config, "peer")
	if !ok || !m.verifyPeerAddress(c) {
		return
	}
	var first [1]byte
	switch _, err := io.ReadFull(c, first[:]); {
	case err != nil:
		c.Close()
	case first[0] == raftnet.Magic:
		m.transport.Serve(raftnet.Conn{Wire: c, TCP: wire})
	case first[0] == rpc.PeerMagic:
		rpc.Serve(m.ctx, c, m.servePeer)
	case first[0] == rpc.Magic: // a client at the wrong port
		_, _ = io.WriteString(c, "HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n")
		c.Close()
	case looksLikeHTTP(first[0]):
		http1.Serve(m.ctx, c, first[:], m.servePeerHTTP)
	default:
		c.Close()
	}
}
