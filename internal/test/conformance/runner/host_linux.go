package runner

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync/atomic"

	"golang.org/x/sys/unix"
)

// host is a network namespace with one interface, whose other end is a port of the network's switch.
type host struct {
	name    string
	address netip.Addr
	kernel  atomic.Pointer[kernel]
	off     atomic.Bool // the switch passes nothing to or from it

	// Only the machines of a topology have these.
	hostname string
	mounts   *os.File // the namespace
}

// kernel is the part of a host that a power cut destroys, with all its sockets.
type kernel struct {
	namespace *os.File
	port      int // the interface index at the switch
}

// address returns the lab's address of a member, or of the workstation for 0.
func address(number int) netip.Addr { return netip.AddrFrom4([4]byte{10, 0, 0, byte(10 + number)}) }

// boot gives the host a new namespace. It then resets the connections of the previous one, as a rebooted machine does.
func (h *host) boot() error {
	if h.kernel.Load() != nil {
		if err := ip("link delete " + h.name); err != nil {
			return err
		}
	}
	k := &kernel{}
	err := onThread(func() (err error) {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return err
		}
		k.namespace, err = os.Open("/proc/thread-self/ns/net")
		if err != nil {
			return err
		}
		// Without ARP, a host sends frames to its own hardware address. All share one, so frames need no rewriting.
		return ip("link add eth0 address 02:00:00:00:00:01 type veth peer name "+h.name+" netns 1",
			"address add "+h.address.String()+"/24 dev eth0", "link set eth0 arp off up", "link set lo up")
	})
	if err == nil {
		err = ip("link set " + h.name + " up")
	}
	if err != nil {
		return fmt.Errorf("creating the host %s: %w", h.name, err)
	}
	port, err := net.InterfaceByName(h.name)
	if err != nil {
		return err
	}
	k.port = port.Index
	h.kernel.Store(k)
	h.off.Store(false)
	return nil
}

func ip(commands ...string) error {
	cmd := exec.Command("ip", "-batch", "-")
	cmd.Stdin = strings.NewReader(strings.Join(commands, "\n") + "\n")
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("ip: %w: %s", err, output)
	}
	return nil
}

// onThread calls f on a thread that ends afterwards, so f may change the thread's namespace and privileges.
func onThread(f func() error) error {
	done := make(chan error)
	go func() {
		runtime.LockOSThread()
		done <- f()
	}()
	return <-done
}

// do calls f on the host. The sockets and processes that f creates stay there, without privileges.
func (h *host) do(f func() error) error {
	return h.doPrivileged(func() error {
		if err := dropPrivileges(); err != nil {
			return err
		}
		return f()
	})
}

func (h *host) doPrivileged(f func() error) error {
	return onThread(func() error {
		if err := unix.Setns(int(h.kernel.Load().namespace.Fd()), unix.CLONE_NEWNET); err != nil {
			return err
		}
		if err := h.enterDisk(); err != nil {
			return err
		}
		return f()
	})
}

func (h *host) dial(ctx context.Context, address string) (conn net.Conn, err error) {
	err = h.do(func() (err error) {
		conn, err = new(net.Dialer).DialContext(ctx, "tcp4", address)
		return err
	})
	return conn, err
}
