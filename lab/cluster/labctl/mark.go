package labctl

import (
	"errors"

	"quorumlab/lab/event"
)

var markVerb = &verb{
	name: "mark",
	does: "mark where the repair begins, to make an exercise from this run",
	more: `Break the cluster, run lab mark, repair the cluster, and save the run as a file.
quorumlab exercise new DIR --from FILE then writes an exercise that starts at the mark.
If a run has several marks, the last one counts.`,
	examples: []string{"lab mark"},
	run:      (*call).mark,
}

func (c *call) mark() error {
	if err := c.counted(0, 0); err != nil {
		return err
	}
	if c.concealed() {
		return errors.New("not available in an exam")
	}
	by := c.Author()
	c.world.Emit(event.MarkEvent{Session: by.Session, Command: by.N}.Flat())
	c.printf("The exercise will start here. Repair the cluster, and save\nthe run as a file. Then, on your computer:\n" +
		"  quorumlab exercise new DIR --from FILE\n")
	return nil
}
