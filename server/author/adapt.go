package author

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/internal/readable"
)

// allowChanges exempts from the default rules what the author's own repair did not keep.
func (d *Draft) allowChanges(t *Trace) bool {
	var changed, deleted []string
	for _, e := range t.changed {
		if !strings.HasPrefix(e.Key, registry) && d.states.end.survives(d.states.baseline.keys[e.Key]) {
			continue // the draft lost it, and the run did not
		}
		if e.OK {
			changed = append(changed, e.Key)
		} else {
			deleted = append(deleted, e.Key)
		}
	}
	var kept []string
	for key, op := range d.states.baseline.keys {
		if !strings.HasPrefix(key, registry) && d.states.end.survives(op) { // names of objects can depend on the seed
			kept = append(kept, key)
		}
	}
	d.allow.Change, d.allow.Delete = patterns(changed, kept), patterns(deleted, kept)
	note := func(verb string, names []string) {
		if len(names) > maxKeys {
			names = append(slices.Clone(names[:maxKeys]), "…")
		}
		if len(names) > 0 {
			d.note("Your run %s `%s`, so `allow` lets learners do the same.", verb, readable.Text(strings.Join(names, "`, `")))
		}
	}
	note("changes", d.allow.Change)
	if slices.ContainsFunc(changed, func(name string) bool { return d.states.baseline.keys[name].Key == "" }) {
		d.note("`allow.change` covers a whole object. To limit it, append a field, such as `#spec.replicas`.")
	}
	note("deletes or re-creates", d.allow.Delete)
	if d.allow.Broken = t.Exceptions(); d.allow.Broken != nil {
		d.note("Your run leaves damage, so `allow.broken` is `%s`. If that was not intended, repair it in solution.sh, and "+
			"remove the line.", formatExceptions(d.allow.Broken))
	}
	return len(changed)+len(deleted)+len(d.allow.Broken) > 0
}

// withoutRoles returns a copy whose setup names the members that had each role in the run, or nil if it uses no role.
func (d *Draft) withoutRoles() *Draft {
	pinned := *d
	setup := slices.Concat(d.start, d.fault)
	pinned.start, pinned.fault, pinned.Notes = setup[:len(d.start)], setup[len(d.start):], slices.Clone(d.Notes)
	for i, a := range setup {
		if text := a.withMembers(); text != a.text {
			c := *a.command
			c.text, setup[i].command = text, &c
			pinned.note("%s depends on the seed, and the repair does not work for every member. It is now %s.", a.command, &c)
		}
	}
	if len(pinned.Notes) == len(d.Notes) {
		return nil
	}
	return &pinned
}

// copiedNames names the generated IDs that the author copied from a command's output.
func (d *Draft) copiedNames() (found []string) {
	for _, a := range slices.Concat(d.start, d.fault, d.solution) {
		for _, name := range generatedName.FindAllString(a.text, -1) {
			printed := func(c *command) bool { return c.began < a.began && strings.Contains(c.output, name) }
			if slices.ContainsFunc(d.history.all, printed) {
				found = append(found, fmt.Sprintf("%s in %s may depend on the seed. Look it up with $(…).", name, a.command))
			}
		}
	}
	return found
}
