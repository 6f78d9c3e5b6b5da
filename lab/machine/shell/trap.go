package shell

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab"
)

// signals by name; EXIT and ERR are the shell's own.
var signals = map[string]int{"EXIT": 0, "HUP": 1, "INT": 2, "QUIT": 3, "KILL": 9, "USR1": 10, "USR2": 12, "PIPE": 13, "ALRM": 14, "TERM": 15,
	"CONT": 18, "STOP": 19, "TSTP": 20, "WINCH": 28}

// signalName reads TERM, SIGTERM, term or 15; "" if it is no signal.
func signalName(text string) string {
	n, err := strconv.Atoi(text)
	name := strings.TrimPrefix(strings.ToUpper(text), "SIG")
	for _, known := range slices.Sorted(maps.Keys(signals)) {
		if known == name || err == nil && signals[known] == n {
			return known
		}
	}
	return ""
}

// trapBuiltin is trap [ACTION SIGNAL...]; without arguments it lists.
func trapBuiltin(r *runner, p *Process) int {
	args := p.Args[1:]
	if len(args) > 0 && args[0] == "--" {
		args = args[1:]
	}
	if len(args) > 0 && args[0] == "-l" {
		return listSignals(p)
	}
	if len(args) == 0 || args[0] == "-p" {
		for _, name := range slices.Sorted(maps.Keys(r.traps)) {
			shown := name
			if signals[name] > 0 {
				shown = "SIG" + name
			}
			fmt.Fprintf(p.Stdout, "trap -- '%s' %s\n", strings.ReplaceAll(r.traps[name], "'", `'\''`), shown)
		}
		return 0
	}
	action, names := args[0], args[1:]
	if _, err := strconv.Atoi(action); len(names) == 0 || err == nil {
		action, names = "-", args // trap INT: as it was
	}
	code := 0
	r.traps = maps.Clone(r.traps)
	if r.traps == nil {
		r.traps = map[string]string{}
	}
	for _, text := range names {
		name := signalName(text)
		if upper := strings.ToUpper(text); upper == "ERR" || upper == "DEBUG" || upper == "RETURN" {
			name = upper
		}
		switch {
		case name == "":
			code = p.Fail("%s: invalid signal specification", text)
		case action == "-":
			delete(r.traps, name)
		default:
			r.traps[name] = action
		}
	}
	return code
}

func listSignals(p *Process) int {
	names := slices.Collect(maps.Keys(signals))
	lab.SortFunc(names, func(a, b string) int { return signals[a] - signals[b] })
	for _, name := range names[1:] {
		fmt.Fprintf(p.Stdout, "%2d) SIG%s\n", signals[name], name)
	}
	return 0
}

// trapTime bounds what a trap may take after Ctrl-C or a kill.
const trapTime = time.Minute

// leave ends a shell: its EXIT trap runs, after that of the signal that ended
// it, if one did.
func (r *runner) leave() {
	r.flush()
	if r.traps["EXIT"] == "" && r.traps["INT"] == "" && r.traps["TERM"] == "" {
		return
	}
	if r.ctx.Err() == nil {
		r.trapped("EXIT")
		return
	}
	signal := endedBy(context.Cause(r.group.ctx))
	if signal == "" || signal == "KILL" {
		return
	}
	ctx, cancel := context.WithTimeout(r.shell.ctx, trapTime)
	defer cancel()
	last := newGroup(r.shell, ctx)
	ended := r.group
	ended.inherit(last)
	r.group, r.ctx = last, last.ctx
	r.flow, r.status = flow{}, 128+signals[signal]
	r.trapped(signal)
	r.trapped("EXIT")
	ended.mu.Lock()
	ended.handled, ended.status = true, r.status&0xff
	ended.mu.Unlock()
}

// trapped runs the action of a trap, if there is one, and keeps the status.
func (r *runner) trapped(name string) {
	action := r.traps[name]
	if action == "" || r.trapping || r.ctx.Err() != nil {
		return
	}
	line := strconv.Itoa(r.line) // expansion would tell the line in the action
	action = strings.NewReplacer("${LINENO}", line, "$LINENO", line).Replace(action)
	file, err := parse(action, false)
	if err != nil {
		r.errorf("%v", err)
		return
	}
	status, left, source := r.status, r.flow, r.source
	r.trapping, r.flow, r.source = true, flow{}, action
	r.tolerate++
	r.file(file)
	r.tolerate--
	r.trapping, r.source = false, source
	if !r.flow.exit {
		r.status, r.flow = status, left
	}
}

// SignalNamed gives the name of a signal that 9, KILL or SIGKILL stands for, or "".
func SignalNamed(text string) string { return signalName(text) }
