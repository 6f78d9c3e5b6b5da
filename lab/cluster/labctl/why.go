package labctl

import (
	"errors"
	"time"

	"quorumlab/lab/machine/shell"
)

var whyVerb = &verb{
	name: "why",
	does: "explain a failed command, or the cluster's state",
	more: "If your previous command failed, read stale data or has an unknown outcome, lab why traces that to its causes.\n" +
		"Otherwise it says what is wrong now, or how many failures the cluster can take.\n" +
		"In an exercise with a hidden fault it counts as a hint. It is not available in an exam or an open incident.",
	examples: []string{"lab why"},
	run:      (*call).why,
}

// whyCost is the virtual time that an explanation takes, which bounds the work of a loop that asks for them.
const whyCost = 50 * time.Millisecond

// explained is a World that can explain its state.
type explained interface {
	Why(by shell.Author) (string, error)
}

func (c *call) why() error {
	if err := c.counted(0, 0); err != nil {
		return err
	}
	world, ok := c.world.(explained)
	if !ok {
		return errors.New("this cluster does not support explanations")
	}
	text, err := world.Why(c.Author())
	if err != nil {
		return err
	}
	c.printf("%s", text)
	return c.Sleep(whyCost)
}
