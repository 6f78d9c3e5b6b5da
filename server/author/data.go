package author

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

var (
	// quotable text reads the same in a condition and between backticks.
	quotable = regexp.MustCompile("^[^\\pC`\\x{fffd}]{1,100}$")
	// varying commands print something else in each run.
	varying = regexp.MustCompile("(\\$\\(|`) *(date|uuidgen|mktemp|openssl rand)\\b|\\$\\{?(RANDOM|SECONDS)\\b|/dev/u?random")
)

// A goal lists at most this many written keys, and leaves room for other clauses in the 4,096 bytes of a condition.
const (
	maxListedKeys  = 50
	maxListedBytes = 2200
)

// requirement is what a repair must do to one key.
type requirement struct {
	key, until, must string
	kind, name       string // what the task calls the key
	anyValue         bool   // the run wrote a value that a task cannot state
	fixed            bool   // the task allows only one value, or none
}

// data compares the keys. No requirement reveals a value that must be recovered.
func (p *proposer) data(world recording.World) (recovered, written, created []requirement) {
	keys := maps.Clone(p.mark.keys)
	maps.Copy(keys, p.end.keys)
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		old, had := p.mark.keys[key]
		now, has := p.end.keys[key]
		managed := world.HasComputers() && (strings.HasPrefix(key, registry) || key == compactionKey)
		temporary := keys[key].Lease != "" && !p.end.revoked[keys[key].Lease]
		if had == has && old.Value == now.Value || temporary ||
			managed && (had || !declaredObject(key) || p.restored[key] != "") {
			continue
		}
		kind, name := "key", "`"+key+"`"
		if managed { // a task must mention each key that is graded
			of, object := objectAt(key)
			kind, name = of.name, fmt.Sprintf("`%s` (key %s)", object, name)
		}
		ask := func(test, must string) requirement {
			return requirement{key: key, until: fmt.Sprintf("committed(%q) %s", key, test), must: must, kind: kind, name: name}
		}
		askExactly := func(test, must string) requirement {
			r := ask(test, must)
			r.fixed = true
			return r
		}
		changed := "!= None"
		if had {
			changed = fmt.Sprintf("not in (None, was(%q))", key)
		}
		write := ask(changed, "exist")
		write.anyValue = !managed
		if !managed && p.canState(now.Value) {
			write = askExactly(fmt.Sprintf("== %q", now.Value), "have the value `"+now.Value+"`")
		} else if had {
			write.must = "have a new value"
		}
		switch first := p.baseline.keys[key]; {
		case !has && !p.end.deleted[key]:
		case !has:
			written = append(written, askExactly("== None", "be deleted"))
		case first.Create == now.Create && first.Value == now.Value && managed: // a controller may rewrite it
			recovered = append(recovered, ask("!= None", "exist again"))
		case first.Create == now.Create && first.Value == now.Value:
			intact := askExactly("", "be as it was before the failure")
			intact.until = fmt.Sprintf("intact(%q)", key)
			recovered = append(recovered, intact)
		case !had && first.Key == "" && !managed:
			created = append(created, write)
		default:
			written = append(written, write)
		}
	}
	return recovered, written, created
}

// canState reports whether a task can ask for a value. It cannot if the clock or random numbers may have made it.
func (p *proposer) canState(value string) bool {
	return quotable.MatchString(value) && (!varying.MatchString(p.repair) || strings.Contains(p.repair, value))
}

// dataGoal names a few recovered keys, and as many written ones as fit.
func (p *proposer) dataGoal(recovered, written []requirement) goal {
	recovered = slices.DeleteFunc(recovered, func(r requirement) bool { return !quotable.MatchString(r.key) })
	listed := recovered[:min(len(recovered), maxKeys)]
	var summaries []clause
	var fixedKeys []string
	if len(written) > maxListedKeys {
		summaries, fixedKeys, written = p.byPrefix(written)
	}
	size := 0
	for i, r := range written {
		fits := quotable.MatchString(r.key) && i < maxListedKeys && size+len(r.until) <= maxListedBytes
		if fits {
			listed, size = append(listed, r), size+len(r.until)
		}
		if !fits || r.anyValue {
			p.unchecked = append(p.unchecked, r.key)
		}
	}
	for _, r := range listed {
		if r.fixed {
			fixedKeys = append(fixedKeys, r.key)
		}
	}
	objects, check := p.restored.goal()
	clauses := slices.Concat(grouped(listed), summaries, objects)
	title := "Put the data in the required state"
	if len(clauses) == len(objects) {
		title = "Restore the Kubernetes objects"
	}
	return goal{id: "data", title: title, clauses: clauses, check: check, fixedKeys: fixedKeys}
}

// byPrefix asks for the number of keys under each prefix with many changes, and for their value if they share one. It
// also returns the first key under each prefix with a shared value, and the requirements that the clauses do not cover.
func (p *proposer) byPrefix(written []requirement) (all []clause, fixedKeys []string, rest []requirement) {
	var names []string
	kept := maps.Clone(p.end.keys)
	for _, r := range written {
		names = append(names, r.key)
		delete(kept, r.key)
	}
	for _, g := range groupKeys(names, slices.Collect(maps.Keys(kept))) {
		prefix := g.prefix
		if !g.many() || !quotable.MatchString(prefix) {
			continue
		}
		keys, test, bound := p.end.model.Keys(prefix), "==", "exactly"
		shrank := len(keys) < len(p.mark.model.Keys(prefix))
		if !shrank { // a learner may add a key to test the repair
			test, bound = ">=", "at least"
		}
		c := clause{
			fmt.Sprintf("len(keys(%q)) %s %d", prefix, test, len(keys)),
			fmt.Sprintf("The number of keys that begin with `%s` must be %s %d.", prefix, bound, len(keys)),
		}
		covered := len(keys) == 0
		if covered {
			c.task = fmt.Sprintf("Every key that begins with `%s` must be deleted.", prefix)
		} else if !shrank {
			value := p.end.keys[keys[0]].Value
			same := fmt.Sprintf("all([committed(k) == %q for k in keys(%q)])", value, prefix)
			if covered = p.canState(value) && p.end.holds(same); covered {
				c = clause{c.until + " and " + same, c.task + " Each must have the value `" + value + "`."}
			}
		}
		found := p.repaired([]clause{c})
		if all = append(all, found...); found != nil && covered {
			written = slices.DeleteFunc(written, func(r requirement) bool { return strings.HasPrefix(r.key, prefix) })
			fixedKeys = append(fixedKeys, keys[:min(len(keys), 1)]...)
		}
	}
	return all, fixedKeys, written
}

// grouped returns one clause for each series of keys with the same requirement.
func grouped(all []requirement) (clauses []clause) {
	var keys, conditions []string
	for i, r := range all {
		keys, conditions = append(keys, r.name), append(conditions, r.until)
		if i+1 < len(all) && all[i+1].must == r.must && all[i+1].kind == r.kind {
			continue
		}
		subject := "The " + r.kind
		if len(keys) > 1 {
			subject = "Each of the " + r.kind + "s"
		}
		task := fmt.Sprintf("%s %s must %s.", subject, strings.Join(keys, ", "), r.must)
		clauses = append(clauses, clause{strings.Join(conditions, " and\n"), task})
		keys, conditions = nil, nil
	}
	return clauses
}

// survives reports whether a version of a key is the one in this state. Controllers rewrite an object, so there only the
// identity counts.
func (s *state) survives(op event.Op) bool {
	now, has := s.keys[op.Key]
	return has && op.Lease == "" && now.Create == op.Create && (now.Value == op.Value || strings.HasPrefix(op.Key, registry))
}

// lastPreparation returns when the setup last wrote a key that survives the run, before it destroyed one. It also counts
// the surviving keys that it wrote after that.
func (r *Run) lastPreparation(markMicros int64, end *state) (micros int64, later int) {
	kept, destroyed := map[string]bool{}, false
	r.each(markMicros, func(e *event.Event) {
		if e.Type != event.KV {
			return
		}
		for _, op := range e.Ops {
			survives := op.Op != "delete" && end.survives(op)
			own := op.Key != compactionKey && (!strings.HasPrefix(op.Key, registry) || declaredObject(op.Key))
			switch {
			case kept[op.Key] && !survives:
				destroyed = true
			case kept[op.Key] || !survives || !own:
			case destroyed:
				later++
			default:
				micros = e.T
			}
			kept[op.Key] = survives
		}
	})
	return micros, later
}
