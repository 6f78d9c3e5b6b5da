package systemd

import (
	"cmp"
	"fmt"
	"path"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/machine/shell"
)

// Analyze is systemd-analyze, with the subcommands calendar and verify.
func (m *Manager) Analyze(p *shell.Process) (code int) {
	given, args, err := shell.ParseOptions(p.Args[1:], "iterations=")
	iterations, countErr := strconv.ParseUint(cmp.Or(given["iterations"], "1"), 10, 10)
	if err != nil || countErr != nil || len(args) < 2 || !listed("calendar verify", args[0]) {
		return p.Fail("the lab does not simulate this; use calendar [--iterations N] EXPRESSION, or verify UNIT")
	}
	for _, arg := range args[1:] {
		if args[0] == "verify" {
			code = cmp.Or(m.verify(p, arg), code)
			continue
		}
		c := parseCalendar(arg)
		if c == nil {
			return p.Fail("Failed to parse calendar specification '%s': Invalid argument", arg)
		}
		fmt.Fprintln(p.Stdout, "  Original form:", arg)
		t, label := m.now(), "Next elapse"
		for i := 1; i <= int(iterations) && !t.IsZero(); i++ {
			t = c.next(t)
			fmt.Fprintf(p.Stdout, "%15s: %s\n       From now: %s\n", label, cmp.Or(timestamp(t), "never"), m.relative(t))
			label = fmt.Sprint("Iteration #", i+1)
		}
	}
	return code
}

func (m *Manager) verify(p *shell.Process, file string) int {
	name := named(path.Base(file))
	sources := m.read(name)
	if text, err := p.FS.ReadFile(p.Path(file)); err == nil {
		sources = append([]source{{file, string(text)}}, sources[min(1, len(sources)):]...)
	} else if sources == nil {
		return p.Fail("Unit %s not found.", name)
	}
	c := parseConfig(name, m.machine.Name(), sources)
	for _, command := range c.values["ExecStart"] {
		if args := splitWords(strings.TrimLeft(command, "-+!:")); len(args) > 0 && !m.machine.Knows(args[0]) {
			c.warn("Command %s is not executable", args[0])
			c.invalid = true
		}
	}
	for _, warning := range c.warnings {
		fmt.Fprintln(p.Stderr, name+":", warning)
	}
	if c.invalid {
		return 1
	}
	return 0
}

// ParseCalendar returns the function that gives the next instant of an OnCalendar expression, or zero if there is none.
func ParseCalendar(text string) (next func(time.Time) time.Time, err error) {
	c := parseCalendar(text)
	if c == nil {
		return nil, fmt.Errorf("invalid calendar specification %q", text)
	}
	return c.next, nil
}
