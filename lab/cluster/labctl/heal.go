package labctl

import "slices"

var healVerb = &verb{
	name: "heal",
	args: "[MEMBER MEMBER]",
	does: "repair a link, or all of them",
	more: `Restores cut links and removes packet loss. Latency settings do not change.
Waiting messages are sent immediately. Real TCP backs off, and can take about as long again as the link was cut.`,
	examples: []string{"lab heal", "lab heal m1 m2"},
	run:      (*call).heal,
	offers:   pair,
}

func (c *call) heal() error {
	a, b, _, err := c.link(true, 0)
	if err != nil {
		return err
	}
	before := c.world.Links()
	if err := c.world.Heal(a, b); err != nil {
		return err
	}
	verb := "is"
	if a == "" {
		verb = "are"
	}
	c.printf("%s %s healed\n", linkName(a, b, false), verb)
	c.noticeBackoff(before)
	c.fault(linkMembers(a, b), words(a, b)...)
	return nil
}

// noticeBackoff names a difference from real networks, if a repair has changed the links. In an exam, that would
// tell which link was cut.
func (c *call) noticeBackoff(before []Link) {
	if !c.concealed() && !slices.Equal(before, c.world.Links()) {
		c.Notice("the lab does not simulate TCP's backoff here; a real member can take as long to rejoin as it was cut off")
	}
}
