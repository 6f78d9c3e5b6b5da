package runner

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"text/tabwriter"
	"time"

	"quorumlab/lab/recording"
)

func (c *call) site() error {
	if err := c.parse(0, math.MaxInt); err != nil {
		return err
	}
	if len(c.args) == 0 {
		return c.listSites()
	}
	at := slices.IndexFunc(c.args, func(word string) bool { return slices.Contains(recording.SiteActions, word) })
	if at < 0 || at > 2 {
		return errUnsupported
	}
	names, action, rest := c.args[:at], c.args[at], c.args[at+1:]
	if action == "add" && at == 1 && len(rest) > 0 {
		return c.place(names[0], strings.Split(strings.Join(rest, ","), ","))
	}
	for _, name := range names {
		if c.sites.machines(name) == nil {
			return fmt.Errorf("%w: there is no site %q", errUnsupported, name)
		}
	}
	switch {
	case action == "rtt" && len(rest) == 1:
		return c.setRoundTrip(names, rest[0])
	case len(rest) > 0 || at == 0:
	case action == "cut" || action == "heal":
		return c.cutSites(names, action == "cut")
	case (action == "off" || action == "on") && at == 1:
		return c.powerSite(names[0], action)
	}
	return errUnsupported
}

func (c *call) listSites() error {
	names, cuts := c.sites.names(), c.sites.cuts()
	if len(names) == 0 {
		c.printf("no sites; create one with: lab site east add MACHINE,...\n")
		return nil
	}
	table := tabwriter.NewWriter(&c.out, 0, 8, 2, ' ', 0)
	fmt.Fprintf(table, "SITE\tPOWER\tMACHINES\tRTT TO %s\n", strings.Join(names, "\t"))
	for _, a := range names {
		row := []string{a, "on", strings.Join(c.sites.machines(a), ",")}
		if c.sites.isOff(a) {
			row[1] = "off"
		}
		for _, b := range names {
			if cuts[between(a, b)] {
				row = append(row, "cut")
			} else {
				row = append(row, fmt.Sprintf("%gms", float64(c.sites.now().RoundTrip(a, b).Microseconds())/1000))
			}
		}
		fmt.Fprintln(table, strings.Join(row, "\t"))
	}
	return table.Flush()
}

func (c *call) place(site string, machines []string) error {
	slices.Sort(machines)
	machines = slices.Compact(machines)
	if err := recording.CheckSiteName(site); err != nil {
		return err
	}
	for _, name := range machines {
		if !slices.Contains(c.world.Placeable(), name) {
			return fmt.Errorf("%w: there is no machine %q", errUnsupported, name)
		} else if err := c.sites.requirePower(name); err != nil {
			return err
		}
	}
	if c.sites.isOff(site) {
		return fmt.Errorf("site %s has no power; restore it with: lab site %[1]s on", site)
	}
	c.sites.place(site, machines)
	c.printf("site %s has %s\n", site, strings.Join(c.sites.machines(site), ", "))
	return nil
}

func (c *call) setRoundTrip(names []string, value string) error {
	trip, err := time.ParseDuration(value)
	if err = cmp.Or(err, recording.CheckRoundTrip(trip)); err != nil {
		return fmt.Errorf("%w: %v", errUnsupported, err)
	}
	a, b, where := "", "", "between sites"
	if len(names) > 0 {
		a, b = names[0], names[len(names)-1]
		where = routeName(a, b)
	}
	c.sites.setRoundTrip(a, b, trip)
	c.printf("%s: %v round trip\n", where, trip)
	return nil
}

func (c *call) cutSites(names []string, cut bool) error {
	a, b, subject, state := names[0], "", "site "+names[0], "cut off"
	if len(names) == 2 {
		b, subject, state = names[1], routeName(a, names[1]), "cut"
	}
	if a == b {
		return fmt.Errorf("%w: a link needs two different sites", errUnsupported)
	}
	c.sites.setCut(a, b, cut)
	if !cut {
		state = "healed"
	}
	c.printf("%s is %s\n", subject, state)
	return c.settle(!cut)
}

// membersIn returns the members in a site, without its unused spare machines.
func (c *cluster) membersIn(site string) []*member {
	return slices.DeleteFunc(c.members(), func(m *member) bool { return c.sites.of(m.name) != site })
}

// powerSite silences all hosts before it kills their members, so that no peer sees a connection close. Unlike a real
// power cut, it keeps the writes that were not synced.
func (c *call) powerSite(site, state string) error {
	off, members := state == "off", c.membersIn(site)
	if c.sites.isOff(site) == off {
		return fmt.Errorf("site %s is already %s", site, state)
	}
	c.sites.setOff(site, off)
	c.printf("site %s is %s (%s)\n", site, state, strings.Join(c.sites.machines(site), ", "))
	for _, m := range members {
		if off {
			m.off.Store(true)
		} else {
			exitOn(m.boot(), 1)
		}
	}
	errs := make([]error, len(members))
	var all sync.WaitGroup
	for i, m := range members {
		all.Go(func() {
			if off {
				m.interrupted.Store(m.kill() == nil)
			} else if m.interrupted.Swap(false) {
				errs[i] = m.start(nil)
			}
		})
	}
	all.Wait()
	return errors.Join(errs...)
}
