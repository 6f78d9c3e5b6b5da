package labctl

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"quorumlab/lab/network/sites"
	"quorumlab/lab/recording"
)

var siteVerb = &verb{
	name: "site",
	args: "[SITE [SITE]] [off|on|cut|heal|add MACHINE,...|rtt DURATION]",
	does: "list the sites, or power off, cut off or define one",
	more: `off takes the power from every machine in a site. on restores it, and the members that were running start again.
cut and heal apply to all links that leave a site, or to those between two sites. The workstation still reaches every machine.
add puts machines in a site, and creates it if needed.
rtt sets the round-trip time between two sites, within one site, or for every pair that has none of its own.`,
	examples: []string{
		"lab site east add m1,m2", "lab site rtt 80ms", "lab site east west rtt 4ms", "lab site east off", "lab site east west cut",
	},
	run: (*call).site,
	offers: func(w World, n int) []string {
		if n == 0 {
			return append(sitesOf(w).Names(), "rtt")
		}
		return slices.Concat(sitesOf(w).Names(), recording.SiteActions)
	},
}

// sited is a World that has sites.
type sited interface {
	Sites() *sites.Map
	PowerSite(site string, on bool) error
	CutSites(a, b string, cut bool)
}

// sitesOf returns the sites of a world, or nil, which has none.
func sitesOf(w World) *sites.Map {
	if world, ok := w.(sited); ok {
		return world.Sites()
	}
	return nil
}

func (c *call) site() error {
	world, ok := c.world.(sited)
	if !ok {
		return errors.New("this cluster does not support sites")
	}
	m := world.Sites()
	if len(c.args) == 0 {
		c.listSites(m)
		return nil
	}
	at := slices.IndexFunc(c.args, func(word string) bool { return slices.Contains(recording.SiteActions, word) })
	if at < 0 {
		return usagef("expected an action: %s%s", strings.Join(recording.SiteActions, ", "),
			didYouMean(c.args[len(c.args)-1], recording.SiteActions))
	}
	names, action, rest := c.args[:at], c.args[at], c.args[at+1:]
	takesValue := action == "add" || action == "rtt"
	switch {
	case at == 0 && action != "rtt":
		return usagef("name the site first, as in: lab site east %s", strings.Join(c.args[:min(len(c.args), 1)], " "))
	case at > 2 || at == 2 && (action == "off" || action == "on" || action == "add"):
		return usagef("too many sites for %s", action)
	case takesValue && len(rest) == 0:
		return usagef("%s needs a value", action)
	case action == "add":
		return c.place(m, names[0], strings.FieldsFunc(strings.Join(rest, ","), func(r rune) bool { return r == ',' }))
	case len(rest) > 1 || len(rest) == 1 && !takesValue:
		return usagef("unexpected %q", rest[len(rest)-1])
	}
	var machines []string
	for _, name := range slices.Compact(slices.Clone(names)) {
		if m.Machines(name) == nil {
			return usagef("there is no site %q%s; run lab site to list them", name, didYouMean(name, m.Names()))
		}
		machines = append(machines, m.Machines(name)...)
	}
	var err error
	switch action {
	case "rtt":
		err = c.setRoundTrip(m, names, rest[0])
	case "cut", "heal":
		err = c.cutSites(world, names, action == "cut")
	default:
		return c.powerSite(world, names[0], action)
	}
	if err == nil {
		c.fault(machines, c.args...)
	}
	return err
}

func (c *call) place(m *sites.Map, site string, machines []string) error {
	slices.Sort(machines)
	if machines = slices.Compact(machines); len(machines) == 0 {
		return usagef("add needs a value")
	}
	if err := m.Place(site, machines); err != nil {
		return err
	}
	c.printf("site %s has %s\n", site, strings.Join(m.Machines(site), ", "))
	c.fault(machines, site, "add", strings.Join(machines, ","))
	return nil
}

func (c *call) setRoundTrip(m *sites.Map, names []string, value string) error {
	trip, err := duration(value)
	if err != nil {
		return err
	}
	if err := recording.CheckRoundTrip(trip); err != nil {
		return usagef("%v", err)
	}
	a, b, where := "", "", "between sites"
	if len(names) > 0 {
		a, b = names[0], names[len(names)-1]
		where = routeName(a, b)
	}
	m.SetRoundTrip(a, b, trip)
	c.printf("%s: %v round trip\n", where, trip)
	return nil
}

func (c *call) cutSites(world sited, names []string, cut bool) error {
	a, b, subject, state := names[0], "", "site "+names[0], "cut off"
	if len(names) == 2 {
		b, subject, state = names[1], routeName(a, names[1]), "cut"
	}
	if a == b {
		return usagef("a link needs two different sites, but %s was given twice", a)
	}
	before := c.world.Links()
	world.CutSites(a, b, cut)
	if !cut {
		state = "healed"
	}
	c.printf("%s is %s\n", subject, state)
	if !cut {
		c.noticeBackoff(before)
	}
	return nil
}

func (c *call) powerSite(world sited, site, state string) error {
	if world.Sites().Off(site) == (state == "off") {
		return fmt.Errorf("site %s is already %s", site, state)
	}
	machines := world.Sites().Machines(site)
	c.printf("site %s is %s (%s)\n", site, state, strings.Join(machines, ", "))
	c.fault(machines, site, state)
	if state == "on" {
		c.Notice("the lab does not simulate how dead connections to this site can slow real writes for about 30 seconds")
	}
	return world.PowerSite(site, state == "on")
}

func (c *call) listSites(m *sites.Map) {
	names := m.Names()
	if len(names) == 0 {
		c.printf("no sites; create one with: lab site east add MACHINE,...\n")
		return
	}
	t := tabwriter.NewWriter(c.Stdout, 0, 8, 2, ' ', 0)
	defer t.Flush() // a closed pipe ends the command anyway
	if c.concealed() {
		fmt.Fprintln(t, "SITE\tMACHINES")
		for _, name := range names {
			fmt.Fprintf(t, "%s\t%s\n", name, strings.Join(m.Machines(name), ","))
		}
		return
	}
	fmt.Fprintf(t, "SITE\tPOWER\tMACHINES\tRTT TO %s\n", strings.Join(names, "\t"))
	for _, a := range names {
		power := "on"
		if m.Off(a) {
			power = "off"
		}
		fmt.Fprintf(t, "%s\t%s\t%s", a, power, strings.Join(m.Machines(a), ","))
		for _, b := range names {
			if m.Cut(a, b) {
				fmt.Fprint(t, "\tcut")
			} else {
				fmt.Fprintf(t, "\t%gms", float64(m.RoundTrip(a, b).Microseconds())/1000)
			}
		}
		fmt.Fprintln(t)
	}
}

func routeName(a, b string) string {
	if a == b {
		return "within " + a
	}
	return linkName(a, b, false)
}

// siteFaults lists the sites without power and the cut links between sites, for `lab status`.
func siteFaults(m *sites.Map) (lines []string) {
	names := m.Names()
	for i, a := range names {
		if m.Off(a) {
			lines = append(lines, "site "+a+": no power")
		}
		for _, b := range names[i+1:] {
			if m.Cut(a, b) {
				lines = append(lines, "sites "+routeName(a, b)+": cut")
			}
		}
	}
	return lines
}
