package labctl

import "strings"

var powerVerb = &verb{
	name: "power",
	args: "MACHINE... off|on",
	does: "power a machine off or on",
	more: `Requires a topology (kubeadm, stacked, external or bare). Powering off kills every process on
the machine immediately. The machine stops responding, so connections to it time out.`,
	examples: []string{"lab power node01 off", "lab power controlplane-2 controlplane-3 off", "lab power node01 on"},
	run:      (*call).power,
	offers: func(w World, n int) []string {
		if n == 0 {
			return w.Computers()
		}
		return append([]string{"off", "on"}, w.Computers()...)
	},
}

func (c *call) power() error {
	if err := c.counted(2, -1); err != nil {
		return err
	}
	names, state := c.args[:len(c.args)-1], c.args[len(c.args)-1]
	if state != "on" && state != "off" {
		return usagef("the last argument must be off or on, not %q%s", state, didYouMean(state, []string{"on", "off"}))
	}
	for _, name := range names {
		if err := c.world.Power(name, state == "on"); err != nil {
			return err
		}
		c.printf("%s is %s\n", name, state)
		c.fault([]string{name}, strings.Join([]string{name, state}, " "))
	}
	return nil
}
