package authoring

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
	// declaredObject is the key of an object that people create, and that no other goal covers.
	declaredObject = regexp.MustCompile(`^/registry/(namespaces|secrets|configmaps|services/specs|persistentvolumeclaims)/`)
)

// data compares the keys. It does not reveal a value that must be recovered, because the default rules check that.
func (p *proposer) data(world recording.World) (repaired, created []clause) {
	var recovered, written []clause
	var names []string
	keys := maps.Clone(p.mark.keys)
	maps.Copy(keys, p.end.keys)
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		old, had := p.mark.keys[key]
		now, has := p.end.keys[key]
		managed := world.HasComputers() && (strings.HasPrefix(key, registry) || key == compactionKey)
		temporary := keys[key].Lease != "" && !p.end.revoked[keys[key].Lease]
		if had == has && old.Value == now.Value || temporary || !quotable.MatchString(key) ||
			managed && (had || !declaredObject.MatchString(key) || strings.HasSuffix(key, "/kube-root-ca.crt")) {
			continue
		}
		if !managed && (has || p.end.deleted[key]) {
			names = append(names, key)
		}
		ask := func(test, must string) clause {
			return clause{fmt.Sprintf("committed(%q) %s", key, test), fmt.Sprintf("The key `%s` must %s.", key, must)}
		}
		changed := "!= None"
		if had {
			changed = fmt.Sprintf("not in (None, was(%q))", key)
		}
		switch first := p.baseline.keys[key]; {
		case !has && !p.end.deleted[key]:
		case !has:
			written = append(written, ask("== None", "not exist"))
		case first.Create == now.Create && first.Value == now.Value:
			recovered = append(recovered, ask(changed, "be as it was before the failure"))
		case !had && first.Key == "" && !managed:
			created = append(created, ask(changed, "exist"))
		case !managed && quotable.MatchString(now.Value):
			written = append(written, ask(fmt.Sprintf("== %q", now.Value), "have the value `"+now.Value+"`"))
		case had:
			written = append(written, ask(changed, "have a new value"))
		default:
			written = append(written, ask(changed, "exist"))
		}
	}
	some := func(all []clause) []clause { return all[:min(len(all), maxKeys)] }
	if len(recovered)+len(written) == 0 {
		return nil, append(some(created), p.counts(names)...)
	}
	return slices.Concat(some(recovered), some(written), p.counts(names)), nil
}

// counts asks for the number of keys under each prefix that has too many changes to list.
func (p *proposer) counts(changed []string) (all []clause) {
	for _, pattern := range patterns(changed) {
		if prefix, many := strings.CutSuffix(pattern, "*"); many {
			n, test, bound := len(p.end.model.Keys(prefix)), "==", "exactly"
			if n > len(p.mark.model.Keys(prefix)) { // a learner may add a key to test the repair
				test, bound = ">=", "at least"
			}
			all = append(all, clause{
				fmt.Sprintf("len(keys(%q)) %s %d", prefix, test, n),
				fmt.Sprintf("There must be %s %d keys that begin with `%s`.", bound, n, prefix),
			})
		}
	}
	return p.repaired(all)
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
			own := op.Key != compactionKey && (!strings.HasPrefix(op.Key, registry) || declaredObject.MatchString(op.Key))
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
