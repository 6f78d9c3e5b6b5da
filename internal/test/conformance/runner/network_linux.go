package runner

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"os"
	"slices"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"quorumlab/lab/recording"
)

// The lab's ports and default one-way latencies.
const (
	clientPort         = 2379
	peerPort           = 2380
	peerLatency        = 5 * time.Millisecond
	workstationLatency = time.Millisecond
)

// network is a switch that delays and drops the packets between hosts. TCP is the kernel's, with its retransmissions.
// It uses a packet socket because many kernels lack netem, and a TUN device may need root.
type network struct {
	socket      int
	workstation *host

	mu     sync.Mutex
	hosts  []*host
	links  map[[2]netip.Addr]*link // by source and destination
	closed map[firewallRule]bool
}

// link is one direction between two hosts. It never reorders packets.
type link struct {
	cut             bool
	loss            float64 // from 0 to 1
	latency, jitter time.Duration

	// These are nil until both hosts exist. The settings above can be made before that.
	from, to *host
	queue    chan frame
}

type frame struct {
	data []byte
	port int
	due  time.Time
}

// firewallRule is `iptables -p tcp --dport PORT -j DROP` in a host's INPUT or OUTPUT chain.
type firewallRule struct {
	host   netip.Addr
	port   uint16
	output bool
}

// ipv4 is ETH_P_IP in network byte order.
var ipv4 = binary.NativeEndian.Uint16([]byte{0x08, 0x00})

func newNetwork() (*network, error) {
	socket, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, int(ipv4))
	if err != nil {
		return nil, fmt.Errorf("opening a packet socket: %w", err)
	}
	// The virtio header passes on that checksums and segmentation were left to the device.
	if err := unix.SetsockoptInt(socket, unix.SOL_PACKET, unix.PACKET_VNET_HDR, 1); err != nil {
		return nil, err
	}
	if err := unix.SetsockoptInt(socket, unix.SOL_SOCKET, unix.SO_RCVBUF, 16<<20); err != nil {
		return nil, err
	}
	if err := unix.SetsockoptInt(socket, unix.SOL_SOCKET, unix.SO_TIMESTAMPNS_NEW, 1); err != nil {
		return nil, err
	}
	n := &network{socket: socket, links: map[[2]netip.Addr]*link{}, closed: map[firewallRule]bool{}}
	go n.receive()
	n.workstation, err = n.addHost(recording.Workstation, address(0))
	return n, err
}

func (n *network) addHost(name string, address netip.Addr) (*host, error) {
	h := &host{name: name, address: address}
	if err := h.boot(); err != nil {
		return nil, err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, other := range n.hosts {
		n.connect(h, other)
		n.connect(other, h)
	}
	n.hosts = append(n.hosts, h)
	return h, nil
}

// link returns the link between two addresses, which need not have hosts yet. The caller holds n.mu.
func (n *network) link(from, to netip.Addr) *link {
	key := [2]netip.Addr{from, to}
	if n.links[key] == nil {
		n.links[key] = &link{latency: peerLatency}
		if from == address(0) || to == address(0) {
			n.links[key].latency = workstationLatency
		}
	}
	return n.links[key]
}

func (n *network) connect(from, to *host) {
	l := n.link(from.address, to.address)
	l.from, l.to, l.queue = from, to, make(chan frame, 4096)
	go func() {
		timer := newPreciseTimer()
		for f := range l.queue {
			timer.sleepUntil(f.due)
			n.send(f.data, f.port)
		}
	}()
}

// send ignores a failure. That is a lost packet, which TCP resends.
func (n *network) send(data []byte, port int) {
	_ = unix.Sendto(n.socket, data, 0, &unix.SockaddrLinklayer{Protocol: ipv4, Ifindex: port})
}

func (n *network) receive() {
	socket, err := os.NewFile(uintptr(n.socket), "packet socket").SyscallConn()
	exitOn(err, 1)
	buffer, control := make([]byte, 128<<10), make([]byte, unix.CmsgSpace(16))
	exitOn(socket.Read(func(uintptr) (done bool) {
		for {
			size, _, _, _, err := unix.Recvmsg(n.socket, buffer, control, 0)
			if err == unix.EAGAIN {
				return false
			}
			exitOn(err, 1)
			n.forward(buffer[:size], sentAt(control[unix.CmsgLen(0):]))
		}
	}), 1)
}

// sentAt converts the kernel's timestamp of a packet. Counting from there excludes the time that the switch took to
// wake up. The bounds hide a step of the wall clock.
func sentAt(timespec []byte) time.Time {
	stamp := time.Unix(int64(binary.NativeEndian.Uint64(timespec)), int64(binary.NativeEndian.Uint64(timespec[8:])))
	now := time.Now()
	return now.Add(-min(max(now.Sub(stamp), 0), 50*time.Millisecond))
}

// forward queues a frame that holds TCP, and drops any other.
func (n *network) forward(data []byte, sent time.Time) {
	const virtioAndEthernet, ipHeader, tcpHeader = 10 + 14, 20, 20
	packet := data[virtioAndEthernet:]
	if len(packet) < ipHeader+tcpHeader || packet[9] != unix.IPPROTO_TCP {
		return
	}
	from, to := netip.AddrFrom4([4]byte(packet[12:])), netip.AddrFrom4([4]byte(packet[16:]))
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.route(from, netip.AddrPortFrom(to, binary.BigEndian.Uint16(packet[ipHeader+2:])))
	if l == nil || rand.Float64() < l.loss {
		return
	}
	if l.latency+l.jitter == 0 && len(l.queue) == 0 {
		n.send(data, l.to.kernel.Load().port)
		return
	}
	select {
	case l.queue <- frame{slices.Clone(data), l.to.kernel.Load().port, sent.Add(l.latency + rand.N(l.jitter+1))}:
	default:
	}
}

// route returns the link for a packet, or nil if it cannot pass. The caller holds n.mu.
func (n *network) route(from netip.Addr, to netip.AddrPort) *link {
	l := n.links[[2]netip.Addr{from, to.Addr()}]
	input, output := firewallRule{to.Addr(), to.Port(), false}, firewallRule{from, to.Port(), true}
	if l == nil || l.queue == nil || l.cut || l.from.off.Load() || l.to.off.Load() || n.closed[input] || n.closed[output] {
		return nil
	}
	return l
}

// changeLinks calls change for both directions between all the members, with no packet in between.
func (n *network) changeLinks(members []*member, change func(from, to *member, l *link)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, from := range members {
		for _, to := range members {
			if from != to {
				change(from, to, n.link(from.address, to.address))
			}
		}
	}
}

// eachLink is like changeLinks for all machines that can run a member, including those that are not in use yet.
func (n *network) eachLink(visit func(from, to string, l *link)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for from := 1; from <= recording.MaxMembers; from++ {
		for to := 1; to <= recording.MaxMembers; to++ {
			if from != to {
				visit(fmt.Sprint("m", from), fmt.Sprint("m", to), n.link(address(from), address(to)))
			}
		}
	}
}

func (n *network) setFirewall(h *host, port uint16, dropInput, dropOutput bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.closed[firewallRule{h.address, port, false}] = dropInput
	n.closed[firewallRule{h.address, port, true}] = dropOutput
}
