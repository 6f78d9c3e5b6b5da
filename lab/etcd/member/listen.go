package member

import (
	"crypto/tls"
	"fmt"
	"maps"
	"net"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/network"
	"quorumlab/lab/network/secure"
)

// ListenURLs are the validated values of etcd's three --listen-*-urls flags.
type ListenURLs struct{ Clients, Peers, Metrics []string }

// listenURLs returns Listen, or else its equivalent for the port numbers.
func (c *Config) listenURLs() ListenURLs {
	if c.Listen != nil {
		return *c.Listen
	}
	anyAddress := func(port int, files *secure.Files) []string {
		switch {
		case port == 0:
			return nil
		case files == nil:
			return []string{fmt.Sprintf("http://0.0.0.0:%d", port)}
		}
		return []string{fmt.Sprintf("https://0.0.0.0:%d", port)}
	}
	return ListenURLs{anyAddress(c.ClientPort, c.ClientTLS), anyAddress(c.PeerPort, c.PeerTLS), anyAddress(c.MetricsPort, nil)}
}

// BindAddress returns the IP address and port to which a validated listen URL binds.
func BindAddress(url string) (ip string, port int) {
	ip, digits, _ := net.SplitHostPort(hostPort([]string{url}))
	port, _ = strconv.Atoi(digits)
	switch ip {
	case "localhost", "::1":
		ip = "127.0.0.1"
	case "::":
		ip = "0.0.0.0"
	}
	return ip, port
}

// listener is one open port. Each of its addresses accepts TLS, plain text or, for clients, both.
type listener struct {
	*network.Listener
	addresses  map[string]schemes
	serve      func(*network.Conn, *tls.Config)
	forClients bool
}

// schemes is what an address accepts.
type schemes struct {
	plain bool
	tls   *tls.Config // nil without TLS
}

// tlsHandshake is the first byte that a TLS client sends.
const tlsHandshake = 0x16

// choose returns the TLS configuration for a connection, or nil for plain text. With both, the client decides.
func (s schemes) choose(c *network.Conn) *tls.Config {
	if s.plain && s.tls != nil {
		if first, err := c.PeekByte(); err != nil || first != tlsHandshake {
			return nil
		}
	}
	return s.tls
}

// listen opens all ports, starting with a peer port. Kill closes them.
func (m *Member) listen() (all []*listener, err error) {
	urls := m.cfg.listenURLs()
	for _, service := range []struct {
		urls  []string
		tls   *tls.Config
		serve func(*network.Conn, *tls.Config)
	}{
		{urls.Peers, m.ports.peers, m.routePeer},
		{urls.Clients, m.ports.clients, m.serveClient},
		{urls.Metrics, m.ports.clients, m.serveMetricsPort},
	} {
		byPort := map[int]*listener{}
		for _, url := range service.urls {
			ip, port := BindAddress(url)
			l := byPort[port]
			if l == nil {
				l = &listener{addresses: map[string]schemes{}, serve: service.serve}
				if l.Listener, err = m.cfg.Host.Listen(port); err != nil {
					return nil, fmt.Errorf("listen tcp %s:%d: bind: address already in use", ip, port)
				}
				byPort[port], all = l, append(all, l)
			}
			var accepted schemes
			if l.forClients = slices.Contains(urls.Clients, url); l.forClients {
				accepted = l.addresses[ip]
			}
			if strings.HasPrefix(url, "https://") {
				accepted.tls = service.tls
			} else {
				accepted.plain = true
			}
			l.addresses[ip] = accepted
			l.Bind(slices.Sorted(maps.Keys(l.addresses))...)
		}
	}
	return all, nil
}

func (l *listener) run() {
	for {
		c, err := l.Accept()
		if err != nil {
			return
		}
		ip, _, _ := strings.Cut(c.LocalAddr().String(), ":")
		accepted, exact := l.addresses[ip]
		if !exact {
			accepted = l.addresses["0.0.0.0"]
		}
		wire := c.(*network.Conn)
		go func() { l.serve(wire, accepted.choose(wire)) }()
	}
}
