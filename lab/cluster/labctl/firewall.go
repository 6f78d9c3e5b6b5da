package labctl

import (
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"quorumlab/lab/recording"
)

var firewallVerb = &verb{
	name: "firewall",
	args: "MEMBER PORT drop|accept [--inbound]",
	does: "block or open one of a member's ports",
	more: `Port 2379 serves clients such as the workstation, and port 2380 serves peers.
Packets are dropped silently, as with DROP in iptables. Dropping 2380 cuts the member off,
which takes both an INPUT and an OUTPUT rule on a real machine. With --inbound, drop is only the INPUT rule:
the member still hears its peers, but they do not hear it until its stalled connections time out.
accept removes both rules.`,
	examples: []string{"lab firewall m1 2379 drop", "lab firewall m1 2379 accept", "lab firewall m1 2380 drop --inbound"},
	flags: func(f *pflag.FlagSet) {
		f.Bool("inbound", false, "drop only connections to the member")
	},
	run: (*call).firewall,
	offers: func(w World, n int) []string {
		switch n {
		case 0:
			return members(w, n)
		case 1:
			return []string{"2379", "2380"}
		}
		return []string{"drop", "accept"}
	},
}

func (c *call) firewall() error {
	if err := c.counted(3, 3); err != nil {
		return err
	}
	names, err := c.resolve(c.args[0])
	if err != nil {
		return err
	}
	port, err := strconv.Atoi(c.args[1])
	if err != nil {
		return usagef("%q is not a port; members have 2379 (clients) and 2380 (peers)", c.args[1])
	}
	state := c.args[2]
	if state != "drop" && state != "accept" {
		return usagef("the action must be drop or accept, not %q%s", state, didYouMean(state, []string{"drop", "accept"}))
	}
	apply, flag := func(name string, port int) error { return c.world.Firewall(name, port, state == "drop") }, ""
	inbound, _ := c.flags.GetBool("inbound")
	if inbound && state == "accept" && port == recording.PeerPort {
		for _, m := range c.world.Members() {
			if slices.Contains(names, m.Name) && slices.Contains(m.Dropped, port) && !m.PeerInboundOnly {
				return usagef("%s drops both directions, and accept opens both; omit --inbound", m.Name)
			}
		}
	}
	if inbound && state == "drop" {
		world, ok := c.world.(interface{ DropInbound(string, int) error })
		if !ok {
			return usagef("this cluster does not support --inbound")
		}
		apply, flag = world.DropInbound, "--inbound"
	}
	for _, name := range names {
		if err := apply(name, port); err != nil {
			return err
		}
		c.printf("port %d of %s: %s\n", port, name, strings.Join(words(state, flag), " "))
	}
	c.fault(names, words(strings.Join(names, ","), c.args[1], state, flag)...)
	return nil
}
