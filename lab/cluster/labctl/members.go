package labctl

import (
	"fmt"
	"strings"
	"text/tabwriter"

	"github.com/spf13/pflag"
)

var membersVerb = &verb{
	name:     "members",
	does:     "list the members' names, IDs and addresses",
	args:     "[-l]",
	examples: []string{"lab members", "lab members -l | grep -o 'data-dir=[^ ]*'"},
	flags:    func(f *pflag.FlagSet) { f.BoolP("long", "l", false, "also show each process's command line") },
	run:      (*call).members,
}

func (c *call) members() error {
	if err := c.counted(0, 0); err != nil {
		return err
	}
	var b strings.Builder
	t := tabwriter.NewWriter(&b, 0, 8, 2, ' ', 0)
	fmt.Fprint(t, "MEMBER\tID\tADDRESS\tCLIENTS\tPEERS\tSTATE")
	long, _ := c.flags.GetBool("long")
	if long {
		fmt.Fprint(t, "\tCOMMAND")
	}
	for _, m := range c.world.Members() {
		if c.concealed() {
			m.State = observedState(m)
		}
		fmt.Fprintf(t, "\n%s\t%s\t%s\t%s:2379\t%s:2380\t%s", m.Name, m.ID, m.Address, m.Address, m.Address, m.State)
		if long {
			fmt.Fprint(t, "\t"+m.Command)
		}
	}
	fmt.Fprintln(t)
	_ = t.Flush()
	c.printf("%s", b.String())
	return nil
}
