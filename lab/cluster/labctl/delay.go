package labctl

var delayVerb = &verb{
	name: "delay",
	args: "(ID | KIND FROM TO) DURATION",
	does: "delay one message, either in flight or the next of a given kind",
	more: `ID is the number of a message in flight, shown in the cluster diagram. Most messages arrive
within 5ms, so pause the simulation first. KIND FROM TO selects the next matching message.
Later messages on the same connection wait for the delayed one.`,
	examples: []string{"lab delay append leader m3 300ms", "lab delay 1742 1s"},
	run:      (*call).delay,
	offers:   offerMessages,
}

func (c *call) delay() error {
	m, rest, err := c.message(1)
	if err != nil {
		return err
	}
	by, err := duration(rest[0])
	if err != nil {
		return err
	}
	if by == 0 || by > maxDelay {
		return usagef("the delay must be greater than 0 and at most 1h")
	}
	if m.kind != "" {
		if err := c.next(m, by); err != nil {
			return err
		}
		c.printf("the next %s from %s to %s will take %v longer\n", m.kind, m.from, m.to, by)
	} else {
		if err := c.world.DelayMessage(m.id, by); err != nil {
			return err
		}
		c.printf("message %d will take %v longer\n", m.id, by)
	}
	c.fault(m.members(), append(m.words(), by.String())...)
	return nil
}
