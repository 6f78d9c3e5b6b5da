package member

import (
	"cmp"
	"context"
	"crypto/tls"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/raftnet"
	"quorumlab/lab/network"
	"quorumlab/lab/network/secure"
)

// ports is how a member secures what it listens on and what it dials; a nil
// configuration is a port in plain text.
type ports struct {
	clients *tls.Config // of the client port
	peers   *tls.Config // of the peer port
	dial    *tls.Config // to other members' peer ports
}

// handshakePatience bounds a handshake with somebody who does not go on.
const handshakePatience = 10 * time.Second

// openPorts reads the certificates once; the error is what etcd ends with.
func (m *Member) openPorts() (err error) {
	suites := append([]string{}, etcdconfig.Split(m.cfg.Settings.CipherSuites)...)
	m.ports.dial = m.cfg.PeerDialTLS
	if files := m.cfg.PeerTLS; files != nil {
		m.line("info", "", "embed/etcd.go:544", "starting with peer TLS", field("tls-info", files.String()), field("cipher-suites", suites))
		if m.ports.peers, err = ListenConfig(files, m.cfg.Settings.Peer, m.cfg.Settings); err != nil {
			return err
		}
		if m.ports.dial, err = PeerDialConfig(files, m.cfg.Settings); err != nil {
			return err
		}
	}
	if files := m.cfg.ClientTLS; files != nil {
		m.line("info", "", "embed/etcd.go:766", "starting with client TLS", field("tls-info", files.String()), field("cipher-suites", suites))
		m.ports.clients, err = ListenConfig(files, m.cfg.Settings.Client, m.cfg.Settings)
	}
	return err
}

// secured shakes hands on a connection that was accepted, if the port speaks
// TLS. What is refused is logged and closed.
func (m *Member) secured(c *network.Conn, config *tls.Config, endpoint string) (secure.Wire, bool) {
	if config == nil {
		return c, true
	}
	ctx, cancel := context.WithTimeout(m.ctx, handshakePatience)
	defer cancel()
	safe, err := secure.Server(ctx, c, config)
	if err == nil {
		return safe, true
	}
	if m.ctx.Err() == nil {
		m.line("warn", "", "embed/config_logging.go:194", "rejected connection on "+endpoint+" endpoint",
			field("remote-addr", c.RemoteAddr().String()), field("server-name", safe.Name()), field("error", err.Error()))
	}
	return nil, false
}

// dialPeer makes a connection to another member's peer URL.
func (m *Member) dialPeer(url string) (raftnet.Conn, error) {
	return m.dialPeerWithin(url, m.dialTimeout())
}

func (m *Member) dialPeerWithin(url string, timeout time.Duration) (c raftnet.Conn, err error) {
	ip, port, err := splitAddress(hostPort([]string{url}))
	if err != nil {
		return c, err
	}
	if c.TCP, err = m.cfg.Host.Dial(ip, port, timeout); err != nil {
		return c, err
	}
	if m.dead.Load() { // Kill has closed the others
		c.TCP.Close()
		return c, net.ErrClosed
	}
	c.Wire = c.TCP
	if strings.HasPrefix(url, "https://") {
		config := cmp.Or(m.ports.dial, secure.Stranger()).Clone()
		config.ServerName = ip
		ctx, cancel := context.WithTimeout(m.ctx, handshakePatience)
		defer cancel()
		c.Wire, err = secure.Client(ctx, c.TCP, config)
	}
	return c, err
}

// dialConfig returns the TLS configuration for a peer's address, or nil for plain text. The peer URL determines the
// scheme, and the name that the certificate must contain.
func (m *Member) dialConfig(host string, port int) *tls.Config {
	config, urls := m.ports.dial, m.peerURLsAt(host)
	if len(urls) > 0 {
		i := slices.IndexFunc(urls, func(url string) bool { return strings.HasSuffix(url, ":"+strconv.Itoa(port)) })
		urls = urls[max(i, 0):]
		if !strings.HasPrefix(urls[0], "https://") {
			return nil
		}
		config, host = cmp.Or(config, secure.Stranger()), ipOf(urls)
	}
	if config = config.Clone(); config != nil {
		config.ServerName = host
	}
	return config
}

// holderOf names the machine that a host name or an address leads to now.
func (m *Member) holderOf(host string) string {
	if m.cfg.HolderOf == nil {
		return m.cfg.NameOf(host)
	}
	return m.cfg.HolderOf(host)
}

// peerURLsAt returns the peer URLs of the member on a host, or nil.
func (m *Member) peerURLsAt(host string) []string {
	known := m.otherMembers()
	for _, info := range m.identity.Members { // a joining member has nothing else yet
		known = append(known, &api.Member{PeerURLs: info.PeerURLs})
	}
	machine := m.holderOf(host)
	for _, peer := range known {
		if m.holderOf(ipOf(peer.PeerURLs)) == machine {
			return peer.PeerURLs
		}
	}
	return nil
}
