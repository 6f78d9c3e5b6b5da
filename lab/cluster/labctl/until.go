package labctl

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/pflag"
)

var untilVerb = &verb{
	name: "until",
	args: "'CONDITION' [--timeout DURATION]",
	does: "advance simulated time until a condition is true",
	more: `A condition is a Python-like expression about the cluster, such as leader, up(m1) or
committed("name"). Exercises use the same syntax. Put the condition in quotes.
A clause about something that does not exist, such as leader.term without a leader, is false.
The exit status is 1 if the timeout expires.`,
	examples: []string{"lab until 'leader'", `lab until 'committed("name") == "Jane"' --timeout 10s`, "lab kill leader; lab until 'leader and leader != first.leader'"},
	flags:    func(f *pflag.FlagSet) { f.String("timeout", "60s", "maximum time to wait") },
	run:      (*call).until,
}

func (c *call) until() error {
	if err := c.counted(1, -1); err != nil {
		return err
	}
	text, _ := c.flags.GetString("timeout")
	limit, err := duration(text)
	if err != nil {
		return err
	}
	condition := strings.Join(c.args, " ")
	begin := c.Now()
	ctx, cancel := context.WithTimeout(c.Ctx, limit)
	defer cancel()
	seen, err := c.world.Until(ctx, condition)
	if c.concealed() {
		seen = "not shown in an exam"
	}
	switch {
	case c.Ctx.Err() != nil:
		return errInterrupted
	case errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("not within %v: %s; seen: %s", limit, condition, cmp.Or(seen, "nothing of note"))
	case err != nil:
		return usagef("%v", err)
	}
	if c.concealed() {
		seen = condition
	}
	c.printf("after %v: %s\n", c.Now().Sub(begin).Round(time.Millisecond), cmp.Or(seen, "nothing of note"))
	return nil
}
