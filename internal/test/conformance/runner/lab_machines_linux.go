package runner

import (
	"errors"
	"fmt"
	"math"
)

// machine finds a machine by its host name.
func (c *cluster) machine(name string) (*system, error) {
	for _, m := range c.members() {
		if m.system != nil && m.hostname == name {
			return m.system, nil
		}
	}
	return nil, fmt.Errorf("%w: there is no machine %q", errUnsupported, name)
}

// power keeps the machine's network stack.
func (c *call) power() error {
	if err := c.parse(2, math.MaxInt); err != nil {
		return err
	}
	state := c.args[len(c.args)-1]
	change := map[string]func(*system) error{"on": (*system).powerOn, "off": (*system).powerOff}[state]
	if change == nil {
		return errUnsupported
	}
	var errs []error
	for _, name := range c.args[:len(c.args)-1] {
		m, err := c.machine(name)
		if err != nil {
			return err
		}
		errs = append(errs, change(m))
		c.printf("%s is %s\n", name, state)
	}
	return errors.Join(errs...)
}
