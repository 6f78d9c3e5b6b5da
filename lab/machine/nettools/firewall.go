package nettools

import (
	"slices"

	"quorumlab/lab/network"
)

// firewall is the filter table: the built-in chains, followed by the user's.
type firewall []*chain

type chain struct {
	name   string
	policy string // empty for a user-defined chain
	rules  []*rule
	counters
}

type counters struct{ packets, bytes int }

func (c *counters) count(p network.Packet) {
	c.packets += min(p.Bytes, 1)
	c.bytes += p.Bytes
}

func newFirewall() firewall {
	return firewall{{name: "INPUT", policy: "ACCEPT"}, {name: "FORWARD", policy: "ACCEPT"}, {name: "OUTPUT", policy: "ACCEPT"}}
}

var verdicts = map[string]network.Verdict{"ACCEPT": network.Accept, "DROP": network.Drop, "REJECT": network.Reject}

func (f firewall) chain(name string) *chain {
	if i := slices.IndexFunc(f, func(c *chain) bool { return c.name == name }); i >= 0 {
		return f[i]
	}
	return nil
}

func (f firewall) verdict(hook string, p network.Packet) network.Verdict {
	c := f.chain(hook)
	if v, decided := f.traverse(c, p, map[*chain]bool{}); decided {
		return v
	}
	c.count(p)
	return verdicts[c.policy]
}

// traverse returns the verdict of the first matching rule that has one. A second visit to a chain cannot decide
// anything, and skipping it keeps the cost linear in the number of rules.
func (f firewall) traverse(c *chain, p network.Packet, visited map[*chain]bool) (v network.Verdict, decided bool) {
	visited[c] = true
	for _, r := range c.rules {
		if !r.matches(p) {
			continue
		}
		r.count(p)
		switch next := f.chain(r.target); {
		case r.target == "RETURN":
			return v, false
		case r.rejectWith == "tcp-reset":
			return network.Reset, true
		case next != nil && !visited[next]:
			v, decided = f.traverse(next, p, visited)
		default:
			v, decided = verdicts[r.target]
		}
		if decided {
			break
		}
	}
	return v, decided
}

// references returns the number of rules that jump to a chain.
func (f firewall) references(name string) (n int) {
	for _, c := range f {
		for _, r := range c.rules {
			if r.target == name {
				n++
			}
		}
	}
	return n
}

func (f firewall) size() (n int) {
	for _, c := range f {
		n += 1 + len(c.rules)
	}
	return n
}
