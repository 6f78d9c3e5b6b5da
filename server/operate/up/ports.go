package up

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync"
	"syscall"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

const (
	// DefaultPort is the first base port that is tried. The range is below every system's ephemeral ports, so that
	// no outgoing connection takes the port of a member that is down.
	DefaultPort = 23790
	portsTried  = 100
	// maxUnreadBytes is how much a client may leave unread before it is disconnected.
	maxUnreadBytes = 128 << 20
)

// Address returns the loopback address of a port.
func Address(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

// Reserve listens on a base port whose members' ports are free too. Holding it keeps another session away from the
// whole block. If port is 0, it takes the first free block from [DefaultPort] on.
func Reserve(port int) (listener net.Listener, err error) {
	if port != 0 {
		return reserve(port)
	}
	for i := range portsTried {
		if listener, err = reserve(DefaultPort + i*(recording.MaxMembers+1)); err == nil {
			break
		}
	}
	return listener, err
}

func listen(port int) (net.Listener, error) {
	listener, err := net.Listen("tcp", Address(port))
	if cause, ok := errors.AsType[syscall.Errno](err); ok {
		return nil, fmt.Errorf("cannot listen on %s: %w", Address(port), cause)
	}
	return listener, err
}

func reserve(port int) (net.Listener, error) {
	if highest := 65535 - recording.MaxMembers; port < 1 || port > highest {
		return nil, fmt.Errorf("%d is not between 1 and %d", port, highest)
	}
	base, err := listen(port)
	if err != nil {
		return nil, err
	}
	for n := range recording.MaxMembers {
		member, err := listen(port + n + 1)
		if err != nil {
			return nil, errors.Join(err, base.Close())
		}
		member.Close()
	}
	return base, nil
}

// ports are the members' client ports on this machine, and the connections to them.
type ports struct {
	session *Session
	members map[string]*port // for the session's goroutine

	mu     sync.Mutex
	conns  map[uint64]*connection
	lastID uint64
	closed bool
}

type port struct {
	number   int
	open     bool // in the simulation
	listener net.Listener
}

// connection buffers what the simulation sends, so that a slow client cannot stall it.
type connection struct {
	net.Conn
	wake   sync.Cond // on ports.mu
	unread []byte
	ended  bool // nothing follows unread
}

func newPorts(s *Session) *ports {
	return &ports{session: s, members: map[string]*port{}, conns: map[uint64]*connection{}}
}

func (p *ports) set(member string, number int, open bool) {
	if p.members[member] == nil {
		p.members[member] = &port{number: number}
	}
	p.members[member].open = open
}

// sync opens and closes the real ports to match the simulated ones.
func (p *ports) sync() (err error) {
	for member, port := range p.members {
		switch {
		case port.open && port.listener == nil:
			listener, failed := listen(port.number)
			if failed != nil {
				err = fmt.Errorf("%s: %w", member, failed)
				continue
			}
			port.listener = listener
			go p.accept(member, listener)
		case !port.open && port.listener != nil:
			port.listener.Close()
			port.listener = nil
		}
	}
	return err
}

func (p *ports) accept(member string, listener net.Listener) {
	for {
		socket, err := listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		} else if err != nil { // out of file descriptors, for example
			time.Sleep(maxLead)
			continue
		}
		c := &connection{Conn: socket}
		c.wake.L = &p.mu
		p.mu.Lock()
		p.lastID++
		id := p.lastID
		p.conns[id], c.ended = c, p.closed
		p.mu.Unlock()
		p.session.connect(id, member)
		go p.read(id, c)
		go p.write(c)
	}
}

func (p *ports) read(id uint64, c *connection) {
	buffer := make([]byte, 32<<10)
	for {
		n, err := c.Read(buffer)
		if n > 0 {
			p.session.feed(id, buffer[:n])
		}
		if err != nil {
			break
		}
	}
	p.mu.Lock()
	delete(p.conns, id)
	c.ended = true
	c.wake.Signal()
	p.mu.Unlock()
	p.session.enqueue(&input{Type: "hangup", ID: id})
}

func (p *ports) write(c *connection) {
	defer c.Close()
	for {
		p.mu.Lock()
		for len(c.unread) == 0 && !c.ended {
			c.wake.Wait()
		}
		data := c.unread
		c.unread = nil
		p.mu.Unlock()
		if len(data) == 0 {
			return
		}
		if _, err := c.Write(data); err != nil {
			return
		}
	}
}

// answer passes an answer event to its client, and reports whether the client was still connected.
func (p *ports) answer(e *event.Event) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	c := p.conns[e.ID]
	if c == nil {
		return false
	}
	unread, err := base64.StdEncoding.AppendDecode(c.unread, []byte(e.Body))
	if err != nil || len(unread) > maxUnreadBytes {
		c.Close()
		return true
	}
	c.unread, c.ended = unread, c.ended || e.State == "closed"
	c.wake.Signal()
	return true
}

func (p *ports) close() {
	for _, port := range p.members {
		port.open = false
	}
	_ = p.sync() // only opening can fail
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closed = true
	for _, c := range p.conns {
		c.Close()
	}
}
