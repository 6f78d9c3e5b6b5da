package controlplane

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
)

// readConfig returns the name and content of the file that -f selects.
func (n *Node) readConfig(s shell.ProgramStart, fallback string) (file, text string, err error) {
	file = fallback
	if i := slices.Index(s.Args[:len(s.Args)-1], "-f"); i >= 0 {
		file = s.Args[i+1]
	}
	data, err := n.Files().ReadFile(s.Path(file))
	if err != nil {
		err = fmt.Errorf("could not open configuration file %s: %s", file, files.Reason(err))
	}
	return file, string(data), err
}

// balancer is HAProxy as a round-robin TCP proxy. It implements machine.Reloadable.
type balancer struct {
	shell.Program
	reloads chan struct{}
}

func (b *balancer) Reload() {
	select {
	case b.reloads <- struct{}{}:
	default: // one is pending
	}
}

func (n *Node) runBalancer(s shell.ProgramStart) shell.Program {
	b := &balancer{reloads: make(chan struct{}, 1)}
	b.Program = machine.Go(s, nil, func(ctx context.Context) int {
		config := n.loadBalancerConfig(s)
		if config != nil && slices.Contains(s.Args, "-c") {
			s.Log("Configuration file is valid")
			return 0
		}
		for config != nil {
			if err := n.serveProxies(ctx, config.proxies, b.reloads, s.Log); err != nil {
				s.Log("[ALERT]    (1) : " + err.Error())
				break
			}
			if ctx.Err() != nil {
				return 0
			}
			config = cmp.Or(n.loadBalancerConfig(s), config)
		}
		return 1
	})
	return b
}

func (n *Node) readBalancerConfig(s shell.ProgramStart) (config *balancerConfig, text string, err error) {
	file, text, err := n.readConfig(s, "/etc/haproxy/haproxy.cfg")
	config, syntaxErr := parseBalancerConfig(file, text, n.Resolve)
	return config, text, cmp.Or(err, syntaxErr)
}

// loadBalancerConfig logs an error and returns nil if the file is invalid.
func (n *Node) loadBalancerConfig(s shell.ProgramStart) *balancerConfig {
	config, text, err := n.readBalancerConfig(s)
	if err != nil {
		s.Log("[ALERT]    (1) : config : " + err.Error())
		return nil
	}
	for _, server := range config.down {
		s.Log("[WARNING]  (1) : Server " + server + " is DOWN, reason: Layer7 wrong status, code: 400")
	}
	if config.ignored != nil {
		s.Log("haproxy: the lab does not simulate some uses of: " + strings.Join(config.ignored, ", "))
	}
	if !slices.Contains(s.Args, "-c") {
		n.balancerText.Store(&text)
	}
	return config
}

// serveProxies accepts connections until ctx ends or a reload is requested. Connections outlive a reload.
func (n *Node) serveProxies(ctx context.Context, proxies []*proxy, reloads <-chan struct{}, log func(string)) error {
	var addresses []string
	for _, p := range proxies {
		for _, port := range p.ports {
			l, err := n.Host.Listen(port)
			if err != nil {
				return err
			}
			defer l.Close()
			addresses = append(addresses, fmt.Sprint("0.0.0.0:", port))
			log(fmt.Sprintf("Proxy %s started on port %d, with servers %v", p.name, port, p.backend.servers))
			go func() {
				for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
					go n.forward(ctx, conn, p, port)
				}
			}()
		}
	}
	n.balancing.Store(&addresses)
	n.proxies.Store(&proxies)
	select {
	case <-ctx.Done():
	case <-reloads:
	}
	return nil
}

// dialBackend connects to the next healthy server, or returns nil. Health is checked for each connection instead of
// periodically, so that an idle cluster costs nothing. One failed check must not refuse a client, so if no server passes,
// it takes one that periodic checks would not have marked as down yet.
func (n *Node) dialBackend(b *proxy, frontendPort int) net.Conn {
	first := int(b.turn.Add(1) - 1)
	arrived := time.Now()
	var notDownYet []backendServer
	for i := range 2 * len(b.servers) { // backup servers in the second round
		s := b.servers[(first+i)%len(b.servers)]
		target, port := n.rt.Node(n.Fleet.Net.NameAt(s.ip)), cmp.Or(s.port, frontendPort)
		if strings.HasPrefix(s.ip, "127.") {
			target = n
		}
		reachable, listening := n.Host.Probe(s.ip, port)
		if s.backup != (i >= len(b.servers)) || !reachable || !listening || target == nil || target == n && port == frontendPort {
			continue
		}
		if a := target.api.Load(); a != nil && a.options.Port == port && s.checked && b.httpCheck != "" && !a.healthy(b.httpCheck) {
			if a.failsOnlyRecently(b.httpCheck, arrived) {
				notDownYet = append(notDownYet, s)
			}
			continue
		}
		if conn, err := n.Host.Dial(s.ip, port, 5*time.Second); err == nil {
			return conn
		}
	}
	for _, s := range notDownYet {
		if conn, err := n.Host.Dial(s.ip, cmp.Or(s.port, frontendPort), 5*time.Second); err == nil {
			return conn
		}
	}
	return nil
}

// maxConnections bounds what a balancer holds open, which also ends a loop of balancers.
const maxConnections = 256

func (n *Node) forward(ctx context.Context, client net.Conn, frontend *proxy, port int) {
	defer client.Close()
	defer frontend.open.Add(-1)
	if frontend.open.Add(1) > maxConnections {
		return
	}
	var request io.Reader = client
	if frontend.httpMode {
		const tlsHandshake = 0x16
		buffered := bufio.NewReader(client)
		if first, err := buffered.Peek(1); err != nil || first[0] == tlsHandshake {
			fmt.Fprint(client, "HTTP/1.1 400 Bad request\r\nConnection: close\r\n\r\n")
			return
		}
		request = buffered
	}
	server := n.dialBackend(frontend.backend, port)
	if server == nil {
		return
	}
	defer server.Close()
	ctx, cancel := context.WithCancel(ctx)
	pipe := func(to io.Writer, from io.Reader) {
		_, _ = io.Copy(to, from) // ends when either side closes
		cancel()
	}
	go pipe(server, request)
	go pipe(client, server)
	<-ctx.Done()
}
