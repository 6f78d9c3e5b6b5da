package author

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"quorumlab/grader"
	"quorumlab/lab/observe/damage"
)

// Exceptions returns what `allow.broken` must be for the run's end state to pass, or nil if the audit found nothing.
// Which member is affected usually depends on the seed, so new exceptions count machines instead of naming them.
func (t *Trace) Exceptions() []grader.Exception {
	if len(t.broken) == 0 {
		return nil
	}
	machines := map[damage.Kind][]string{}
	for _, e := range t.broken {
		kind := damage.Kind(e.Key)
		isCovered := slices.ContainsFunc(e.Members, func(name string) bool { return slices.Contains(machines[kind], name) })
		if !isCovered {
			machines[kind] = append(machines[kind], e.Members[:min(1, len(e.Members))]...)
		}
	}
	all := slices.Clone(t.Exercise.Spec.Allow.Broken)
	for _, kind := range slices.Sorted(maps.Keys(machines)) {
		count := len(machines[kind])
		if i := slices.IndexFunc(all, func(e grader.Exception) bool { return e.Kind == kind }); i >= 0 {
			all[i] = grader.Exception{Kind: kind, Count: count}
		} else {
			all = append(all, grader.Exception{Kind: kind, Count: count})
		}
	}
	return all
}

// Proposal returns the lines under `allow` with which the run's end state would pass, as YAML on one line each.
func (t *Trace) Proposal() (lines []string) {
	quoted := func(names []string) (all []string) {
		for _, name := range names {
			all = append(all, strconv.Quote(name))
		}
		return all
	}
	changed, deleted := quoted(t.Exercise.Spec.Allow.Change), quoted(t.Exercise.Spec.Allow.Delete)
	had := []int{len(changed), len(deleted)}
	for _, e := range t.changed {
		if e.OK {
			changed = append(changed, strconv.Quote(e.Key))
		} else {
			deleted = append(deleted, strconv.Quote(e.Key))
		}
	}
	for i, names := range [][]string{changed, deleted} {
		names = slices.Compact(slices.Sorted(slices.Values(names))) // one tick may judge the rules twice
		if len(names) > had[i] && len(names) <= had[i]+maxKeys {    // for more, the author needs a pattern
			lines = append(lines, []string{"change", "delete"}[i]+": ["+strings.Join(names, ", ")+"]")
		}
	}
	if exceptions := t.Exceptions(); exceptions != nil {
		lines = append(lines, "broken: "+formatExceptions(exceptions))
	}
	return lines
}

func formatExceptions(exceptions []grader.Exception) string {
	var fields []string
	for _, e := range exceptions {
		fields = append(fields, fmt.Sprintf("%s: %v", e.Kind, valueOf(e)))
	}
	return "{" + strings.Join(fields, ", ") + "}"
}

// valueOf returns an exception's value under `allow.broken`.
func valueOf(e grader.Exception) any {
	switch {
	case e.Count > 0:
		return e.Count
	case len(e.Machines) > 0:
		return "[" + strings.Join(e.Machines, ", ") + "]"
	}
	return "all"
}
