package machine

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"quorumlab/lab/machine/shell"
)

// pgrepOptions differ by command: -s is a signal for killall, and a single PID for pidof.
var pgrepOptions = map[string][]string{
	"pgrep":   {"f,full", "a,list-full", "l,list-name", "x,exact", "n,newest", "o,oldest", "c,count"},
	"pkill":   {"f,full", "x,exact", "n,newest", "o,oldest", "c,count", "signal="},
	"pidof":   {"n,s", "q", "x"},
	"killall": {"signal,s=", "q,quiet", "w,wait"},
}

// pgrep is pgrep, pidof, pkill and killall.
func (m *Machine) pgrep(p *shell.Process) int {
	command, signal, args := p.Args[0], "", p.Args[1:]
	kills := command == "pkill" || command == "killall"
	if kills && len(args) > 0 && len(args[0]) > 1 && args[0][0] == '-' && shell.SignalNamed(args[0][1:]) != "" {
		signal, args = args[0][1:], args[1:]
	}
	given, names, err := shell.ParseOptions(args, pgrepOptions[command]...)
	if err != nil {
		return p.Misuse("%v", err)
	} else if len(names) == 0 {
		return p.Misuse("usage: %s [OPTION]... NAME", command)
	}
	signal = cmp.Or(given["signal"], signal, "TERM")
	if shell.SignalNamed(signal) == "" {
		return p.Fail("%s: unknown signal", signal)
	}
	found, err := m.matching(command, given, names)
	if err != nil {
		return p.Misuse("%v", err)
	}
	var lines []string
	for _, one := range found {
		line := fmt.Sprint(one.PID)
		if given.Has("a") {
			line += " " + strings.Join(one.Args, " ")
		} else if given.Has("l") {
			line += " " + one.Name
		}
		if lines = append(lines, line); kills {
			p.Signaling(one.PID, shell.SignalNamed(signal))
			if err := one.signal(shell.SignalNamed(signal)); err != nil {
				return p.Fail("%v", err)
			}
		}
	}
	for given.Has("w") && slices.ContainsFunc(m.Processes(), func(one *Process) bool { return slices.Contains(found, one) }) {
		if p.Sleep(100*shell.Step) != nil {
			return 130
		}
	}
	switch {
	case given.Has("c"):
		fmt.Fprintln(p.Stdout, len(found))
	case given.Has("q"):
	case len(found) == 0 && command == "killall":
		return p.Fail("%s: no process found", names[0])
	case len(found) > 0 && !kills:
		fmt.Fprintln(p.Stdout, strings.Join(lines, map[string]string{"pidof": " ", "pgrep": "\n"}[command]))
	}
	return 1 - min(len(found), 1)
}

// matching takes exact names for pidof and killall, and one regular expression for the others.
func (m *Machine) matching(command string, given shell.OptionSet, names []string) (found []*Process, err error) {
	matches := func(text string) bool { return slices.Contains(names, text) }
	if command == "pgrep" || command == "pkill" {
		pattern := names[0]
		if given.Has("x") {
			pattern = "^(?:" + pattern + ")$"
		}
		compiled, err := regexp.Compile(pattern)
		if err != nil {
			return nil, err
		}
		matches = compiled.MatchString
	}
	for _, one := range m.Processes() {
		if given.Has("f") && matches(strings.Join(one.Args, " ")) || !given.Has("f") && matches(one.Name) {
			found = append(found, one)
		}
	}
	slices.SortStableFunc(found, func(a, b *Process) int { return a.Since.Compare(b.Since) })
	switch {
	case len(found) > 0 && given.Has("n"):
		return found[len(found)-1:], nil
	case len(found) > 0 && given.Has("o"):
		return found[:1], nil
	}
	return found, nil
}
