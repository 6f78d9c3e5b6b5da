package pgtest

import (
	"net"
	"strings"
	"sync/atomic"
)

// Fault is what a [Proxy] does with traffic.
type Fault int32

// The faults.
const (
	Healthy Fault = iota
	Closed        // connections are closed, as by a server that is down
	Hanging       // data is dropped, as by a broken network
)

// Proxy forwards connections to a server, so that a test can cause an outage for one client.
type Proxy struct {
	net.Listener
	URL   string // of the database, through the proxy
	fault atomic.Int32
}

// Proxy starts a proxy on loopback for the URL of one of the server's databases. The caller must close it.
func (s *Server) Proxy(url string) (*Proxy, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	p := &Proxy{Listener: listener, URL: strings.Replace(url, s.Addr(), listener.Addr().String(), 1)}
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			server, err := net.Dial("tcp", s.Addr())
			if err != nil {
				client.Close()
				continue
			}
			go p.forward(client, server)
			go p.forward(server, client)
		}
	}()
	return p, nil
}

// Set applies a fault to current and future connections.
func (p *Proxy) Set(fault Fault) { p.fault.Store(int32(fault)) }

func (p *Proxy) forward(from, to net.Conn) {
	defer from.Close()
	defer to.Close()
	buffer, lost := make([]byte, 32<<10), false
	for {
		n, err := from.Read(buffer)
		fault := Fault(p.fault.Load())
		if err != nil || fault == Closed {
			return
		}
		if lost = lost || fault == Hanging; !lost {
			_, _ = to.Write(buffer[:n]) // the other direction notices a failure
		}
	}
}
