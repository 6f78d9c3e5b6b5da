package runner

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

func names(members []*member, separator string) string {
	var all []string
	for _, m := range members {
		all = append(all, m.name)
	}
	return strings.Join(all, separator)
}

func (c *call) partition() error {
	if err := c.parse(1, math.MaxInt); err != nil {
		return err
	}
	group := map[*member]int{}
	var shown []string
	for i, word := range c.args {
		members, err := c.resolve(word)
		if err != nil {
			return err
		}
		for _, m := range members {
			if group[m] != 0 {
				return fmt.Errorf("%w: %s is in two groups", errUnsupported, m.name)
			}
			group[m] = i + 1
		}
		shown = append(shown, names(members, ","))
	}
	rest := slices.DeleteFunc(c.members(), func(m *member) bool { return group[m] != 0 })
	if len(rest) > 0 {
		shown = append(shown, names(rest, ",")+" (the rest)")
	}
	repaired := false
	c.network.changeLinks(c.members(), func(from, to *member, l *link) {
		cut := group[from] != group[to]
		l.cut, repaired = cut, repaired || l.cut && !cut
	})
	c.printf("%s\n", strings.Join(shown, " | "))
	return c.settle(repaired)
}

// settle implements Options.NoHealWait.
func (c *call) settle(repaired bool) error {
	if !repaired || !c.healWait {
		return nil
	}
	return c.network.awaitRetransmissions()
}

// parseLink parses "[MEMBER MEMBER]" and a number of further arguments, which it leaves in c.args.
func (c *call) parseLink(further int) (ends []*member, name string, err error) {
	if err := c.parse(further, further+2); err != nil {
		return nil, "", err
	}
	count := len(c.args) - further
	if count == 0 {
		return c.members(), "all links", nil
	}
	ends, err = c.resolve(c.args[:count]...)
	if err == nil && (len(ends) != 2 || count != 2) {
		err = fmt.Errorf("%w: a link needs two different members", errUnsupported)
	}
	c.args = c.args[count:]
	return ends, names(ends, " <-> "), err
}

func (c *call) cut() error {
	oneWay := c.flags.Bool("one-way", false, "")
	if err := c.parse(2, 2); err != nil {
		return err
	}
	ends, name, err := c.parseLink(0)
	if err != nil {
		return err
	}
	c.network.changeLinks(ends, func(from, _ *member, l *link) { l.cut = l.cut || !*oneWay || from == ends[0] })
	if *oneWay {
		name = names(ends, " -> ")
	}
	c.printf("%s is cut\n", name)
	return nil
}

func (c *call) heal() error {
	verb := "is"
	if len(c.args) == 0 {
		verb = "are"
	}
	ends, name, err := c.parseLink(0)
	if err != nil {
		return err
	}
	if verb == "are" {
		c.network.eachLink(func(_, _ string, l *link) { l.cut = false }) // a site's cut includes its spare machines
	}
	c.network.changeLinks(ends, func(_, _ *member, l *link) { l.cut, l.loss = false, 0 })
	c.printf("%s %s healed\n", name, verb)
	return c.settle(true)
}

func (c *call) latency() error {
	jitterText := c.flags.String("jitter", "0", "")
	ends, name, err := c.parseLink(1)
	if err != nil {
		return err
	}
	latency, latencyErr := duration(c.args[0])
	jitter, jitterErr := duration(*jitterText)
	if err := cmp.Or(latencyErr, jitterErr); err != nil {
		return err
	}
	c.network.changeLinks(ends, func(_, _ *member, l *link) { l.latency, l.jitter = latency, jitter })
	if jitter > 0 {
		c.printf("%s: %v to %v one way\n", name, latency, latency+jitter)
	} else {
		c.printf("%s: %v one way\n", name, latency)
	}
	return nil
}

func (c *call) loss() error {
	ends, name, err := c.parseLink(1)
	if err != nil {
		return err
	}
	percent, err := strconv.ParseFloat(strings.TrimSuffix(c.args[0], "%"), 64)
	if err != nil || !(percent >= 0 && percent <= 100) {
		return fmt.Errorf("%w: %q is not a percentage", errUnsupported, c.args[0])
	}
	c.network.changeLinks(ends, func(_, _ *member, l *link) { l.loss = percent / 100 })
	c.printf("%s: %v%% of the messages are lost\n", name, percent)
	return nil
}

func (c *call) firewall() error {
	inbound := c.flags.Bool("inbound", false, "")
	if err := c.parse(3, 3); err != nil {
		return err
	}
	port, _ := strconv.Atoi(c.args[1])
	drop := c.args[2] == "drop"
	if port != clientPort && port != peerPort || !drop && c.args[2] != "accept" {
		return fmt.Errorf("%w: expected 2379 or 2380, and drop or accept", errUnsupported)
	}
	members, err := c.resolve(c.args[0])
	if err != nil {
		return err
	}
	for _, m := range members {
		c.network.setFirewall(m.host, uint16(port), drop, drop && port == peerPort && !*inbound)
		c.printf("port %d of %s: %s\n", port, m.name, c.args[2])
	}
	return c.settle(!drop)
}
