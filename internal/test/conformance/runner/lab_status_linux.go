package runner

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"text/tabwriter"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// status has the lab's columns, with "-" for what etcd does not tell, such as the end of its log. Of the faults, it lists
// only those of sites.
func (c *call) status() error {
	if err := c.parse(0, 0); err != nil {
		return err
	}
	nameOf := map[string]string{}
	for _, m := range c.members() {
		nameOf[m.now().id] = m.name
	}
	table := tabwriter.NewWriter(&c.out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(table, "MEMBER\tSTATE\tROLE\tTERM\tLEADER\tLOG\tCOMMIT\tAPPLIED\tREVISION")
	for _, m := range c.members() {
		s, rest := m.now(), "-\t-\t-\t-\t-"
		var r pb.StatusResponse
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		if s.up() && c.ask(ctx, m, "Maintenance/Status", &pb.StatusRequest{}, &r) == nil {
			leader := cmp.Or(nameOf[fmt.Sprintf("%x", r.Leader)], "-")
			rest = fmt.Sprintf("%s\t-\t%d\t%d\t%d", leader, r.RaftIndex, r.RaftAppliedIndex, r.Header.Revision)
		}
		cancel()
		if r.IsLearner {
			s.role = "learner"
		} else if s.paused {
			s.role = ""
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%d\t%s\n", m.name, s, cmp.Or(s.role, "-"), s.term, rest)
	}
	for _, fault := range c.sites.faults() {
		fmt.Fprintln(table, fault)
	}
	for _, m := range c.members() {
		if m.system != nil && m.off.Load() {
			fmt.Fprintf(table, "%s is down: no power\n", m.hostname)
		} else if s := m.now(); s.process == nil && s.failure != "" {
			fmt.Fprintf(table, "%s is down: %s\n", m.name, s.failure)
		}
	}
	return table.Flush()
}

func (c *call) list() error {
	if err := c.parse(0, 0); err != nil {
		return err
	}
	table := tabwriter.NewWriter(&c.out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(table, "MEMBER\tID\tADDRESS\tCLIENTS\tPEERS\tSTATE")
	for _, m := range c.members() {
		fmt.Fprintf(table, "%s\t%s\t%s\t%[3]s:2379\t%[3]s:2380\t%s\n", m.name, cmp.Or(m.now().id, "0"), m.address, m.now())
	}
	return table.Flush()
}

func (c *call) logs() error {
	count := c.flags.UintP("lines", "n", 20, "")
	if err := c.parse(1, 1); err != nil {
		return err
	}
	members, err := c.resolve(c.args[0])
	if err != nil {
		return err
	}
	if len(members) > 1 {
		return fmt.Errorf("%s matches %d members, but this command takes exactly one", c.args[0], len(members))
	}
	log := members[0].now().log
	c.printf("%s", strings.Join(log[len(log)-int(min(*count, uint(len(log)))):], ""))
	return nil
}
