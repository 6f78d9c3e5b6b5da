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
	"quorumlab/lab/secure"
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

// listener is one open port. It may use TLS on some of its addresses and plain text on others.
type listener struct {
	*network.Listener
	addresses  map[string]*tls.Config // nil for plain text
	serve      func(*network.Conn, *tls.Config)
	forClients bool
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
				l = &listener{addresses: map[string]*tls.Config{}, serve: service.serve}
				if l.Listener, err = m.cfg.Host.Listen(port); err != nil {
					return nil, fmt.Errorf("listen tcp %s:%d: bind: address already in use", ip, port)
				}
				byPort[port], all = l, append(all, l)
			}
			l.addresses[ip], l.forClients = nil, slices.Contains(urls.Clients, url)
			if strings.HasPrefix(url, "https://") {
				l.addresses[ip] = service.tls
			}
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
		config, exact := l.addresses[ip]
		if !exact {
			config = l.addresses["0.0.0.0"]
		}
		go l.serve(c.(*network.Conn), config)
	}
}
