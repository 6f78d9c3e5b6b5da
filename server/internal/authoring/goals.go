package authoring

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"quorumlab/lab/condition"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

const (
	registry      = "/registry/"
	compactionKey = "compact_rev_key" // written by the API server
	// maxKeys is how many keys a task names. The default rules protect the others that existed before the fault.
	maxKeys = 5
)

// state is a cluster at one instant of a run.
type state struct {
	model   condition.Model
	keys    map[string]event.Op
	deleted map[string]bool        // by a request, unlike the keys that a restore lost
	latest  map[string]event.Event // about each machine, process and object
}

func (r *Run) stateAt(micros int64) *state {
	s := &state{keys: map[string]event.Op{}, deleted: map[string]bool{}, latest: map[string]event.Event{}}
	r.each(micros, func(e *event.Event) {
		s.model.Observe(e)
		switch e.Type {
		case event.Machine, event.Process:
			s.latest[fmt.Sprintln(e.Type, e.Member, e.What)] = *e
		case event.Object:
			s.latest[fmt.Sprintln(e.Type, e.What, e.Key)] = *e
		case event.KV:
			if e.What == "state" && e.First == 0 {
				clear(s.keys)
			}
			for _, op := range e.Ops {
				s.keys[op.Key], s.deleted[op.Key] = op, op.Op == "delete"
				if op.Op == "delete" {
					delete(s.keys, op.Key)
				}
			}
		}
	})
	return s
}

func (s *state) holds(source string) bool {
	c, err := condition.Compile(source, condition.Position{})
	if err != nil {
		return false
	}
	holds, err := c.Holds(&s.model)
	return holds && err == nil
}

// clause is a condition, and the sentence of the task that asks for it.
type clause struct{ until, task string }

// goal becomes a step.
type goal struct {
	id, title string
	clauses   []clause
}

// proposer finds goals. They describe outcomes and name no member, because the seed decides which one leads.
type proposer struct{ baseline, mark, end *state }

func (p *proposer) goals(world recording.World) []goal {
	health := slices.DeleteFunc(p.health(), func(c clause) bool { return !p.end.holds(c.until) })
	etcd := goal{id: "etcd", title: "Bring etcd back to health"}
	if len(p.repaired(health)) > 0 {
		etcd.clauses, health = health, nil // all of them, or removing a broken member would be a repair
	}
	goals := slices.DeleteFunc([]goal{
		{"infrastructure", "Repair the infrastructure", p.repaired(p.infrastructure())},
		etcd,
		{"data", "Put the data in the required state", p.data(world)},
		{"services", "Bring the services back", p.repaired(p.services())},
		{"workloads", "Get the nodes and workloads ready", p.repaired(p.workloads())},
	}, func(g goal) bool { return len(g.clauses) == 0 })
	if last := len(goals) - 1; last >= 0 {
		goals[last].clauses = append(goals[last].clauses, health...)
	}
	return goals
}

// repaired returns the candidates that were false at the mark and are true at the end.
func (p *proposer) repaired(candidates []clause) (found []clause) {
	for _, c := range candidates {
		if !p.mark.holds(c.until) && p.end.holds(c.until) && !slices.Contains(found, c) {
			found = append(found, c)
		}
	}
	return found
}

func (s *state) all(kind event.Type) (events []event.Event) {
	for _, key := range slices.Sorted(maps.Keys(s.latest)) {
		if s.latest[key].Type == kind {
			events = append(events, s.latest[key])
		}
	}
	return events
}

func (p *proposer) health() []clause {
	if p.end.holds("not members") {
		return nil
	}
	all := []clause{{"leader", "etcd must have a leader."}}
	for n := 1; n <= recording.MaxMembers; n++ {
		all = append(all, clause{fmt.Sprint("len(voters) == ", n), fmt.Sprintf("The number of voting members must be %d.", n)})
	}
	all = append(all, clause{"all([m.healthy for m in members])", "Every member must be healthy."})
	for n := recording.MaxMembers; n > 0 && !p.end.holds(all[len(all)-1].until); n-- {
		all = append(all, clause{
			fmt.Sprint("count([m.healthy for m in members]) >= ", n), fmt.Sprintf("At least %d of the members must be healthy.", n),
		})
	}
	if p.mark.holds("leader") {
		all = append(all, p.repaired([]clause{{
			"all([m.rev != leader.rev or m.hash == leader.hash for m in members])", "The members must have the same data.",
		}})...)
	}
	return append(all, p.repaired([]clause{
		{"not learners", "No member may be a learner."},
		{"not alarms", "No alarm may be active."},
		{"all([m.defragmented for m in members])", "Every member must have released its unused space."},
	})...)
}

func (p *proposer) infrastructure() []clause {
	all := []clause{
		{"cut_links == 0", "No link between members may be cut."},
		{"all([m.peer_port and m.client_port for m in members])", "Peers and clients must be able to reach every member."},
		{"not any([m.full or m.corrupt for m in members])", "No member's disk may be full or damaged."},
	}
	for _, e := range p.end.all(event.Machine) {
		all = append(all, clause{fmt.Sprintf("machine(%q).on", e.Member), fmt.Sprintf("`%s` must be on.", e.Member)})
	}
	disks := p.limit("all([m.fsync_ms <= %d for m in members])", "Every member's disk must sync within %d ms.")
	if disks == nil && p.mark.holds("leader") {
		disks = p.limit("leader and leader.fsync_ms <= %d", "The leader's disk must sync within %d ms.")
	}
	return slices.Concat(all, disks, p.limit(
		"all([latency(a, b) <= %d for a in members for b in members])", "No fault may delay a link by more than %d ms."))
}

// limit returns a clause with the lowest round number of milliseconds that only the repaired cluster meets, if any.
func (p *proposer) limit(until, task string) []clause {
	for _, ms := range []int{10, 25, 50, 100, 250, 500, 1000} {
		if found := p.repaired([]clause{{fmt.Sprintf(until, ms), fmt.Sprintf(task, ms)}}); found != nil {
			return found
		}
	}
	return nil
}

func (p *proposer) services() []clause {
	all := []clause{{"api", "The Kubernetes API must work."}}
	for _, e := range p.end.all(event.Process) {
		if e.What != "etcd" && p.mark.holds(fmt.Sprintf("machine(%q).on", e.Member)) {
			all = append(all, clause{
				fmt.Sprintf("process(%q, %q).up", e.Member, e.What), fmt.Sprintf("`%s` must be running on `%s`.", e.What, e.Member),
			})
		}
	}
	return all
}

func (p *proposer) workloads() (all []clause) {
	kinds := map[string]string{"deployments": "Deployment", "statefulsets": "StatefulSet", "daemonsets": "DaemonSet"}
	for _, e := range p.end.all(event.Object) {
		object := fmt.Sprintf("object(%q, %q)", e.What, e.Key)
		if e.What == "nodes" {
			all = append(all, clause{object + `.state == "Ready"`, fmt.Sprintf("The status of `%s` must be `Ready`.", e.Key)})
		} else if kinds[e.What] != "" {
			all = append(all, clause{
				fmt.Sprintf("%s.ready >= %d", object, e.Of),
				fmt.Sprintf("The %s `%s` must have %d or more ready Pods.", kinds[e.What], e.Key, e.Of),
			})
		}
	}
	return all
}

var (
	// quotable text reads the same in a condition and between backticks.
	quotable = regexp.MustCompile("^[^\\pC`\\x{fffd}]{1,100}$")
	// declaredObject is the key of an object that people create, and that no other goal covers.
	declaredObject = regexp.MustCompile(`^/registry/(namespaces|secrets|configmaps|services/specs|persistentvolumeclaims)/`)
)

// data compares the keys. It does not reveal a value that must be recovered, because the default rules check that.
func (p *proposer) data(world recording.World) []clause {
	var recovered, written []clause
	keys := maps.Clone(p.mark.keys)
	maps.Copy(keys, p.end.keys)
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		old, had := p.mark.keys[key]
		now, has := p.end.keys[key]
		managed := world.HasComputers() && (strings.HasPrefix(key, registry) || key == compactionKey)
		if had == has && old.Value == now.Value || keys[key].Lease != "" || !quotable.MatchString(key) ||
			managed && (had || !declaredObject.MatchString(key)) {
			continue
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
		case !managed && quotable.MatchString(now.Value):
			written = append(written, ask(fmt.Sprintf("== %q", now.Value), "have the value `"+now.Value+"`"))
		case had:
			written = append(written, ask(changed, "have a new value"))
		default:
			written = append(written, ask(changed, "exist"))
		}
	}
	return append(recovered[:min(len(recovered), maxKeys)], written[:min(len(written), maxKeys)]...)
}
