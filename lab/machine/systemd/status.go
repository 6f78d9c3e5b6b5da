package systemd

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
)

// is implements is-active, is-enabled and is-failed.
func (c *control) is(u *unit) int {
	state := u.state
	if c.verb == "is-enabled" {
		state = c.fileState(u)
	}
	if !c.given.Has("quiet") {
		fmt.Fprintln(c.Stdout, state)
	}
	switch {
	case c.verb == "is-"+state || state == "static":
		return 0
	case c.verb == "is-active":
		return 3
	}
	return 1
}

func (c *control) cat(u *unit) int {
	c.warn(u)
	for i, s := range c.read(u.name) {
		if i > 0 {
			fmt.Fprintln(c.Stdout)
		}
		fmt.Fprintf(c.Stdout, "# %s\n%s", s.path, s.text)
	}
	return 0
}

func (u *unit) loadState() string {
	switch {
	case u.masked:
		return "masked"
	case u.invalid:
		return "bad-setting"
	}
	return "loaded"
}

func (c *control) show(u *unit) int {
	properties := map[string]string{
		"Id": u.name, "LoadState": u.loadState(), "ActiveState": u.state, "SubState": u.sub, "UnitFileState": c.fileState(u),
		"FragmentPath": u.sources[0].path, "Result": cmp.Or(u.result, "success"), "MainPID": "0", "ExecMainStatus": "0",
		"NRestarts": strconv.Itoa(u.restarts), "Type": "simple", "Restart": "no", "User": "root", "NeedDaemonReload": "no",
	}
	for key, values := range u.values {
		switch {
		case listed("Environment UnsetEnvironment After Wants Requires", key):
			properties[key] = strings.Join(values, " ")
		case key == "EnvironmentFile":
			properties["EnvironmentFiles"] = showEach(values, func(file string, optional string) string {
				return file + " (ignore_errors=" + optional + ")"
			})
		case strings.HasPrefix(key, "Exec"):
			properties[key] = showEach(values, func(command string, optional string) string {
				words := append(splitWords(strings.TrimLeft(command, "+!:")), "")
				return "{ path=" + words[0] + " ; argv[]=" + strings.Join(words, " ") + "; ignore_errors=" + optional + " }"
			})
		default:
			properties[key] = u.get(key)
		}
	}
	if u.main.running() {
		properties["MainPID"] = strconv.Itoa(u.main.pid)
	} else if u.main != nil {
		properties["ExecMainStatus"] = strconv.Itoa(u.main.exit)
	}
	if c.changed(u) {
		properties["NeedDaemonReload"] = "yes"
	}
	if isTimer(u.name) {
		properties["Unit"], properties["Triggers"] = u.triggers(), u.triggers()
		properties["NextElapseUSecRealtime"], properties["LastTriggerUSec"] = timestamp(u.nextElapse), timestamp(u.lastTrigger)
	}
	return c.printProperties(properties)
}

// showEach puts each value on a line. A value that starts with "-" may fail, for which format gets "yes".
func showEach(values []string, format func(value, optional string) string) string {
	var lines []string
	for _, value := range values {
		if rest, optional := strings.CutPrefix(value, "-"); optional {
			lines = append(lines, format(rest, "yes"))
		} else {
			lines = append(lines, format(value, "no"))
		}
	}
	return strings.Join(lines, "\n")
}

// printProperties repeats the name of a property that has several lines.
func (c *control) printProperties(properties map[string]string) int {
	for _, name := range slices.Sorted(maps.Keys(properties)) {
		for line := range strings.SplitSeq(properties[name], "\n") {
			switch {
			case !c.selects("property", name):
			case c.given.Has("value"):
				fmt.Fprintln(c.Stdout, line)
			default:
				fmt.Fprintln(c.Stdout, name+"="+line)
			}
		}
	}
	return 0
}

// selects reports whether a filtering option is absent or lists a value.
func (c *control) selects(option, value string) bool {
	return !c.given.Has(option) || slices.Contains(strings.Split(c.given[option], ","), value)
}

func (u *unit) bullet() string {
	return cmp.Or(map[string]string{"inactive": "○", "failed": "×"}[u.state], "●")
}

func (c *control) status(u *unit) int {
	c.warn(u)
	row := func(label, format string, args ...any) {
		fmt.Fprintf(c.Stdout, "%11s: %s\n", label, fmt.Sprintf(format, args...))
	}
	fmt.Fprintln(c.Stdout, u.bullet(), u.label())
	row("Loaded", "%s (%s; %s; preset: enabled)", u.loadState(), u.sources[0].path, c.fileState(u))
	state := strings.TrimSuffix(fmt.Sprintf("%s (%s)", u.state, u.sub), " (failed)")
	if u.result != "" {
		state += " (Result: " + u.result + ")"
	}
	if !u.since.IsZero() {
		state += " since " + timestamp(u.since) + "; " + c.relative(u.since)
	}
	row("Active", "%s", state)
	for _, other := range c.loaded() {
		if isTimer(other.name) && other.triggers() == u.name {
			row("TriggeredBy", "%s %s", other.bullet(), other.name)
		}
	}
	switch p := u.main; {
	case isTimer(u.name):
		row("Trigger", "%s", strings.TrimSuffix(cmp.Or(timestamp(u.nextElapse), "n/a")+"; "+c.relative(u.nextElapse), "; -"))
		row("Triggers", "● %s", u.triggers())
	case p.running():
		row("Main PID", "%d (%s)", p.pid, path.Base(p.args[0]))
		row("CGroup", "/system.slice/%s\n             └─%d %s", u.name, p.pid, strings.Join(p.args, " "))
	case p != nil:
		row("Process", "%d ExecStart=%s (%s)", p.pid, strings.Join(p.args, " "), p.outcome())
	}
	fmt.Fprintln(c.Stdout)
	count, err := strconv.ParseUint(cmp.Or(c.given["lines"], "10"), 10, 31)
	if err != nil {
		return c.failf("Failed to parse lines '%s'", c.given["lines"])
	}
	lines, _ := c.journal.from(0)
	lines = slices.DeleteFunc(lines, func(e entry) bool { return e.unit != u.name })
	for _, e := range lines[max(0, len(lines)-int(count)):] {
		fmt.Fprintln(c.Stdout, e.format(c.given["output"], c.machine.Name()))
	}
	if u.state == "active" {
		return 0
	}
	return 3
}

func timestamp(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format("Mon 2006-01-02 15:04:05 UTC")
}

// relative describes a time on the wall clock, such as "5s ago". It does not require mu.
func (m *Manager) relative(t time.Time) string {
	switch d := t.Sub(m.now()); {
	case t.IsZero():
		return "-"
	case d > 0:
		return short(d) + " left"
	default:
		return short(-d) + " ago"
	}
}

// short is a time as systemctl tells it: 5s, 3min 20s, 2h 5min.
func short(d time.Duration) string {
	switch s := int(d.Seconds()); {
	case s < 1:
		return fmt.Sprintf("%dms", d.Milliseconds())
	case s < 60:
		return fmt.Sprintf("%ds", s)
	case s < 3600:
		return fmt.Sprintf("%dmin %ds", s/60, s%60)
	case d >= 2*day:
		return fmt.Sprintf("%d days", d/day)
	default:
		return fmt.Sprintf("%dh %dmin", s/3600, s/60%60)
	}
}
