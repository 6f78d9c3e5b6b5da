// Package nettools implements a machine's network configuration and the commands that change and test it:
// iptables, tc, ip, nc and ping.
package nettools

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"slices"
	"strings"
	"sync"

	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
)

// The network interfaces of every machine.
const (
	ethernet = "eth0"
	loopback = "lo"
)

// maxEntries bounds each kind of configuration (rules, chains, filters, routes and addresses).
const maxEntries = 256

// Stack is the network configuration of one machine. It implements network.Filter and is safe for concurrent use.
type Stack struct {
	// KubernetesNode is set before the first command if a real machine would also have the rules of kube-proxy.
	KubernetesNode bool

	host     *network.Host
	bootIP   string // the address that the machine has after a boot
	resolve  func(name string) (ip string, ok bool)
	implicit func(ip string, port int) bool

	mu            sync.Mutex // never held while calling the network or writing output
	firewall      firewall
	queues        map[string]*queue // by interface
	linkDown      bool
	blackholes    []netip.Prefix
	prefixLengths map[string]int // of added addresses
}

// New returns the default configuration for a host. implicit reports whether a port belongs to a service that the
// lab models without a listener, such as sshd.
func New(host *network.Host, resolve func(name string) (ip string, ok bool), implicit func(string, int) bool) *Stack {
	s := &Stack{host: host, bootIP: host.IP(), resolve: resolve, implicit: implicit}
	s.Reset()
	return s
}

// Reset discards all changes, as a reboot does.
func (s *Stack) Reset() {
	s.host.SetFilter(nil)
	s.host.SetIP(s.bootIP)
	for _, ip := range s.host.Addresses()[1:] {
		s.host.RemoveAddress(ip)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.firewall, s.queues = newFirewall(), map[string]*queue{ethernet: {}, loopback: {}}
	s.linkDown, s.blackholes, s.prefixLengths = false, nil, map[string]int{}
}

// Inbound implements network.Filter.
func (s *Stack) Inbound(p network.Packet) network.Verdict { return s.filter("INPUT", p) }

// Outbound implements network.Filter.
func (s *Stack) Outbound(p network.Packet) network.Verdict { return s.filter("OUTPUT", p) }

func (s *Stack) filter(hook string, p network.Packet) network.Verdict {
	s.mu.Lock()
	defer s.mu.Unlock()
	unrouted := func(prefix netip.Prefix) bool { return hook == "OUTPUT" && contains(prefix, p.Destination.IP) }
	if !p.Loopback && (s.linkDown || s.host.Offline() || slices.ContainsFunc(s.blackholes, unrouted)) {
		return network.Drop
	}
	return s.firewall.verdict(hook, p)
}

// Impairment implements network.Filter.
func (s *Stack) Impairment(p network.Packet) network.LinkState {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.queues[interfaceOf(p)].impairment(p)
}

// configure runs a command with the configuration locked, and prints its output afterwards.
func (s *Stack) configure(p *shell.Process, command func(out io.Writer) error) int {
	s.host.SetFilter(s) // until now, packets have bypassed the filter
	var out bytes.Buffer
	s.mu.Lock()
	err := command(&out)
	s.mu.Unlock()
	fmt.Fprint(p.Stdout, out.String())
	return report(p, err)
}

// failure is an error with the exact message and exit code of the real tool.
type failure struct {
	code    int
	message string
}

func (f failure) Error() string { return f.message }

func report(p *shell.Process, err error) int {
	var f failure
	switch {
	case err == nil:
		return 0
	case errors.As(err, &f):
		fmt.Fprintln(p.Stderr, f.message)
		return f.code
	}
	return p.Misuse("%v", err)
}

var errTooMany = fmt.Errorf("the lab does not simulate more than %d entries", maxEntries)

func notSimulated(what string) error { return errors.New("the lab does not simulate " + what) }

func checkInterface(name string) error {
	if name != ethernet && name != loopback {
		return failure{1, fmt.Sprintf("Cannot find device %q", name)}
	}
	return nil
}

func interfaceOf(p network.Packet) string {
	if p.Loopback {
		return loopback
	}
	return ethernet
}

// parsePrefix parses an IPv4 address with an optional prefix length.
func parsePrefix(text string) (netip.Prefix, error) {
	if !strings.Contains(text, "/") {
		text += "/32"
	}
	prefix, err := netip.ParsePrefix(text)
	if err != nil || !prefix.Addr().Is4() {
		return prefix, failure{1, fmt.Sprintf("Error: inet prefix is expected rather than %q.", text)}
	}
	return prefix, nil
}

func contains(prefix netip.Prefix, ip string) bool {
	addr, err := netip.ParseAddr(ip)
	return err == nil && prefix.Contains(addr)
}

// words is the unread part of a command line.
type words []string

// next consumes one word. It returns "" at the end.
func (w *words) next() (word string) {
	if len(*w) > 0 {
		word, *w = (*w)[0], (*w)[1:]
	}
	return word
}

// nextNumber consumes the next word if it starts with a digit.
func (w *words) nextNumber() string {
	if len(*w) > 0 && strings.IndexAny((*w)[0], "0123456789") == 0 {
		return w.next()
	}
	return ""
}

// expand returns the first keyword that a word abbreviates, or else the word.
func expand(word string, keywords ...string) string {
	for _, keyword := range keywords {
		if strings.HasPrefix(keyword, word) {
			return keyword
		}
	}
	return word
}
