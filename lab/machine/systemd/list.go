package systemd

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"text/tabwriter"
)

// matchesAny reports whether a unit name matches one of the patterns, which may omit its suffix.
func matchesAny(patterns []string, name, suffix string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matched, _ := path.Match(pattern, name) // a malformed pattern matches nothing
		return matched || pattern+suffix == name
	})
}

// matching returns the units that the patterns and --type select, ordered by name. No patterns select all units.
func (c *control) matching(patterns []string) (units []*unit) {
	names := slices.Collect(maps.Keys(c.units))
	for _, dir := range unitPath {
		for _, file := range c.machine.Files().Glob(dir + "/*") {
			names = append(names, path.Base(file))
		}
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		suffix := path.Ext(name)
		selected := name == named(name) && c.selects("type", suffix[1:]) &&
			(len(patterns) == 0 || matchesAny(patterns, name, suffix))
		if u := c.peek(name); selected && u != nil {
			units = append(units, u)
		}
	}
	return units
}

// table prints rows of tab-separated cells.
func (c *control) table(header string, rows []string, noun string) {
	if !c.given.Has("no-legend") && !c.given.Has("quiet") {
		rows = slices.Concat([]string{header}, rows, []string{fmt.Sprintf("\n%d %s listed.", len(rows), noun)})
	}
	w := tabwriter.NewWriter(c.Stdout, 0, 0, 1, ' ', 0)
	for _, row := range rows {
		fmt.Fprintln(w, row)
	}
	w.Flush()
}

func (c *control) listUnits(patterns []string) {
	if c.given.Has("failed") {
		c.given["state"] = "failed"
	}
	var rows []string
	for _, u := range c.matching(patterns) {
		visible := u.state != "inactive" || c.given.Has("all") || c.given.Has("state")
		if !visible || !c.selects("state", u.state) && !c.selects("state", u.sub) {
			continue
		}
		marker := "  "
		if u.state == "failed" && !c.given.Has("plain") {
			marker = "● "
		}
		rows = append(rows, marker+strings.Join([]string{u.name, u.loadState(), u.state, u.sub, u.get("Description")}, "\t"))
	}
	c.table("  UNIT\tLOAD\tACTIVE\tSUB\tDESCRIPTION", rows, "loaded units")
}

func (c *control) listUnitFiles(patterns []string) {
	var rows []string
	for _, u := range c.matching(patterns) {
		if state := c.fileState(u); c.selects("state", state) {
			rows = append(rows, u.name+"\t"+state+"\tenabled")
		}
	}
	c.table("UNIT FILE\tSTATE\tPRESET", rows, "unit files")
}

func (c *control) listTimers(patterns []string) {
	var rows []string
	for _, u := range c.matching(patterns) {
		if isTimer(u.name) && (u.state != "inactive" || c.given.Has("all")) {
			rows = append(rows, strings.Join([]string{
				cmp.Or(timestamp(u.nextElapse), "-"), strings.TrimSuffix(c.relative(u.nextElapse), " left"),
				cmp.Or(timestamp(u.lastTrigger), "-"), c.relative(u.lastTrigger), u.name, u.triggers(),
			}, "\t"))
		}
	}
	c.table("NEXT\tLEFT\tLAST\tPASSED\tUNIT\tACTIVATES", rows, "timers")
}
