package nettools

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/network"
)

// SettingKind says what a Setting is.
type SettingKind string

// The kinds of Setting.
const (
	Rule      SettingKind = "rule"      // Text is a rule or a policy, as iptables -S prints it
	LinkDown  SettingKind = "link-down" // Text is the interface
	Blackhole SettingKind = "blackhole" // Text is the destination of the route
	NoAddress SettingKind = "no-address"
	Address   SettingKind = "address" // Text is an IP address
	Shaping   SettingKind = "shaping" // see ShapingOf
)

// Setting is a part of the configuration that can stop or slow packets.
type Setting struct {
	Kind SettingKind
	Text string
}

// String describes the setting as a noun phrase.
func (s Setting) String() string {
	switch s.Kind {
	case Rule:
		return "the iptables rule `" + s.Text + "`"
	case LinkDown:
		return "the state `down` for `" + s.Text + "`"
	case Blackhole:
		return "a blackhole route for `" + s.Text + "`"
	case NoAddress:
		return "no address for `" + s.Text + "`"
	case Address:
		return "the address `" + s.Text + "`"
	}
	return "a `tc` rule"
}

// Hinders reports whether the setting stops or slows packets, rather than accepting them or adding an address.
func (s Setting) Hinders() bool {
	switch s.Kind {
	case Address:
		return false
	case Rule:
		return strings.HasSuffix(s.Text, " DROP") || strings.Contains(s.Text, " -j REJECT")
	}
	return s != ShapingOf(network.LinkState{})
}

// ShapingOf returns the setting of a netem qdisc with the given effect.
func ShapingOf(effect network.LinkState) Setting { return Setting{Shaping, fmt.Sprint(effect)} }

// Settings returns the addresses, and everything that can stop or slow packets.
func (s *Stack) Settings() (all []Setting) {
	for _, ip := range s.host.Addresses() {
		all = append(all, Setting{Address, ip})
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	all = append(all, s.interfaceSettings()...)
	for _, prefix := range s.blackholes {
		all = append(all, Setting{Blackhole, prefix.String()})
	}
	for _, c := range s.firewall {
		if c.policy == "DROP" {
			all = append(all, c.policySetting())
		}
		for _, r := range c.rules {
			all = append(all, c.ruleSetting(r))
		}
	}
	for _, d := range slices.Concat(s.queues[ethernet].qdiscs, s.queues[loopback].qdiscs) {
		all = append(all, ShapingOf(d.effect))
	}
	return all
}

// Blockers returns every setting that would have to go for a packet to pass the INPUT or OUTPUT hook. It leaves the
// counters alone.
func (s *Stack) Blockers(hook string, p network.Packet) (all []Setting) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !p.Loopback {
		all = s.interfaceSettings()
		for _, prefix := range s.blackholes {
			if hook == "OUTPUT" && contains(prefix, p.Destination.IP) {
				all = append(all, Setting{Blackhole, prefix.String()})
			}
		}
	}
	c := s.firewall.chain(hook)
	if accepted := s.firewall.collectBlockers(c, p, map[*chain]bool{}, &all); !accepted && c.policy == "DROP" {
		all = append(all, c.policySetting())
	}
	return all
}

func (s *Stack) interfaceSettings() (all []Setting) {
	if s.linkDown {
		all = append(all, Setting{LinkDown, ethernet})
	}
	if s.host.Offline() {
		all = append(all, Setting{NoAddress, ethernet})
	}
	return all
}

func (c *chain) policySetting() Setting      { return Setting{Rule, "-P " + c.name + " " + c.policy} }
func (c *chain) ruleSetting(r *rule) Setting { return Setting{Rule, "-A " + c.name + r.String()} }

// collectBlockers is traverse, except that it continues after a rule that blocks.
func (f firewall) collectBlockers(c *chain, p network.Packet, visited map[*chain]bool, all *[]Setting) (accepted bool) {
	visited[c] = true
	for _, r := range c.rules {
		switch next := f.chain(r.target); {
		case !r.matches(p):
		case r.target == "RETURN" || r.target == "ACCEPT":
			return r.target == "ACCEPT"
		case r.target == "DROP" || r.target == "REJECT":
			*all = append(*all, c.ruleSetting(r))
		case next != nil && !visited[next] && f.collectBlockers(next, p, visited, all):
			return true
		}
	}
	return false
}
