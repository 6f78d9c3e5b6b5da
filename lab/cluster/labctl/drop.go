package labctl

var dropVerb = &verb{
	name: "drop",
	args: "ID | KIND FROM TO",
	does: "drop one message, either in flight or the next of a given kind",
	more: `ID is the number of a message in flight, shown in the cluster diagram. Most messages arrive
within 5ms, so pause the simulation first. KIND FROM TO selects the next matching message.
TCP retransmits the message, initially after 200ms. Later messages on the connection wait for it.`,
	examples: []string{"lab drop append leader m3", "lab drop vote-reply m2 m1", "lab drop 1742"},
	run:      (*call).drop,
	offers:   offerMessages,
}

func (c *call) drop() error {
	m, _, err := c.message(0)
	if err != nil {
		return err
	}
	if m.kind != "" {
		if err := c.next(m, 0); err != nil {
			return err
		}
		c.printf("the next %s from %s to %s will be lost\n", m.kind, m.from, m.to)
	} else {
		again, err := c.world.DropMessage(m.id)
		if err != nil {
			return err
		}
		c.printf("message %d is lost; TCP will send it again after %v\n", m.id, again)
	}
	c.fault(m.members(), m.words()...)
	return nil
}
