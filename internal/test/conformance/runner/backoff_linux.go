package runner

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"os"
	"strings"
	"time"
)

// longestBackoff is a little more than Linux's TCP_RTO_MAX.
const longestBackoff = 130 * time.Second

// awaitRetransmissions waits until no connection over a working path is backing off. It only watches.
func (n *network) awaitRetransmissions() error {
	n.mu.Lock()
	hosts := n.hosts
	n.mu.Unlock()
	deadline := time.Now().Add(longestBackoff)
	for _, h := range hosts {
		err := h.do(func() error {
			for ; time.Now().Before(deadline); time.Sleep(100 * time.Millisecond) {
				table, err := os.ReadFile("/proc/thread-self/net/tcp")
				if err != nil || !n.backingOff(string(table)) {
					return err
				}
			}
			return fmt.Errorf("a connection of %s is still stalled after %v", h.name, longestBackoff)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// backingOff reads the format of /proc/net/tcp.
func (n *network) backingOff(table string) bool {
	const synReceived = "03" // such a socket holds no data, and its client may have given up
	n.mu.Lock()
	defer n.mu.Unlock()
	_, rows, _ := strings.Cut(table, "\n")
	for row := range strings.Lines(rows) {
		fields := strings.Fields(row)
		local, remote, state, timeouts := socketAddress(fields[1]), socketAddress(fields[2]), fields[3], fields[6]
		out, back := n.route(local.Addr(), remote), n.route(remote.Addr(), local)
		if timeouts != "00000000" && state != synReceived && out != nil && back != nil && out.loss == 0 {
			return true
		}
	}
	return false
}

func socketAddress(text string) netip.AddrPort {
	var ip uint32
	var port uint16
	_, _ = fmt.Sscanf(text, "%x:%x", &ip, &port)
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte(binary.NativeEndian.AppendUint32(nil, ip))), port)
}
