package labctl

import (
	"errors"
	"strings"
)

// each does something to each member that the arguments name, and tells it.
// Where several are named by a role, those that needed nothing (started, but up
// already) are passed over as long as it applies to one. A strict terminal also
// accepts a cleanup with nothing to repair.
func (c *call) each(done string, do func(name string) error) error {
	if err := c.counted(1, -1); err != nil {
		return err
	}
	names, err := c.all(c.args)
	if err != nil {
		return err
	}
	var changed []string
	var failed, missed []error
	for _, name := range names {
		err := do(name)
		if errors.Is(err, errInterrupted) {
			changed = append(changed, name)
			c.fault(changed, strings.Join(changed, " "))
			return err
		}
		if err != nil {
			failed = append(failed, err)
			if !c.needless(name) {
				missed = append(missed, err)
			}
			continue
		}
		changed = append(changed, name)
		c.printf("%s is %s\n", name, done)
	}
	if len(changed) > 0 {
		c.fault(changed, strings.Join(changed, " "))
	}
	cleanup := c.Strict() && len(c.Args) == 3 && (c.verb.name == "start" || c.verb.name == "resume") // without flags
	if (len(changed) > 0 || cleanup) && len(c.args) == 1 && (c.args[0] == "all" || c.args[0] == "followers") {
		return joined(missed)
	}
	return joined(failed)
}

// needless reports whether a verb that failed for a member had nothing to do there.
func (c *call) needless(name string) bool {
	state := ""
	for _, m := range c.world.Members() {
		if m.Name == name {
			state = m.State
		}
	}
	switch c.verb.name {
	case "start":
		return state != "down"
	case "resume":
		return state != "paused"
	case "pause":
		return state == "paused" || state == "down"
	}
	return state == "down" && c.verb.name != "wipe"
}

// joined makes one line of several errors.
func joined(list []error) error {
	if len(list) == 0 {
		return nil
	}
	texts := make([]string, len(list))
	for i, err := range list {
		texts[i] = err.Error()
	}
	return errors.New(strings.Join(texts, "; "))
}
