package shell

import (
	"maps"
	"slices"
)

// This file reports what a typed line changes in its terminal's own shell.

// Variable is the state of a shell variable. It is zero if the variable is not set.
type Variable struct {
	Set, Exported bool
	Value         string
}

// reportedVariables is what a session has last reported.
type reportedVariables struct {
	values  map[string]Variable
	scope   *scope
	version uint64
	dir     string
}

// reportVariables calls Config.Assigned for each variable of a terminal's shell that has changed since the last call.
// The working directory counts as the variable PWD. The variable of a for loop does not count, so that a loop that only
// reads changes nothing.
func (s *session) reportVariables(r *runner, by Author) {
	global := r.variables.home("")
	last := s.reported
	if s.shell.config.Assigned == nil || last.scope == global && last.version == global.version && last.dir == r.dir {
		return
	}
	now := map[string]Variable{"PWD": {Set: true, Exported: true, Value: r.dir}}
	for name, v := range global.vars {
		counts := v.Exported || !v.iterates || last.values[name].Set
		if v.IsSet() && counts && name != "OLDPWD" && name != "PWD" {
			now[name] = Variable{Set: true, Exported: v.Exported, Value: v.String()}
		}
	}
	s.reported = reportedVariables{values: now, scope: global, version: global.version, dir: r.dir}
	if last.values == nil {
		return
	}
	names := slices.AppendSeq(slices.Collect(maps.Keys(now)), maps.Keys(last.values))
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		if now[name] != last.values[name] {
			s.shell.config.Assigned(by, name, last.values[name], now[name])
		}
	}
}

// markIterating notes that a for loop has just assigned a variable.
func (r *runner) markIterating(name string) {
	at := r.variables.home(name)
	if v, ok := at.vars[name]; ok {
		v.iterates = true
		at.vars[name] = v
	}
}

// watchDefinitions returns a function that reports whether the shell's functions, aliases, traps or options have changed
// since, or whether it has started a job that is still running.
func (r *runner) watchDefinitions() (changed func() bool) {
	before := *r
	before.functions = maps.Clone(r.functions)
	return func() bool {
		defined := !maps.Equal(before.functions, r.functions) || !maps.Equal(before.aliases, r.aliases)
		configured := before.options != r.options || !maps.Equal(before.traps, r.traps)
		running := slices.ContainsFunc(r.jobs.all(), func(one *job) bool { return !one.ended() })
		return defined || configured || running && before.lastJob != r.lastJob
	}
}

// Affected records that the command has changed something that no kind of [Process.Changed] describes.
func (p *Process) Affected() {
	if p.runner != nil {
		p.runner.affected()
	}
}

func (r *runner) affected() {
	if affected := r.shell.config.Affected; affected != nil {
		affected(r.author)
	}
}
