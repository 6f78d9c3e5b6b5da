package author

import (
	"fmt"
	"maps"
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/condition"
	"quorumlab/lab/recording"
)

const (
	registry      = "/registry/"
	compactionKey = "compact_rev_key" // written by the API server
	// maxKeys is how many recovered keys a task names. The default rules protect the others.
	maxKeys = 5
)

// state is a cluster at one instant of a run.
type state struct {
	model    condition.Model
	revision int64
	revoked  map[string]bool // leases, unlike those that expired
	keys     map[string]event.Op
	deleted  map[string]bool        // by a request, unlike the keys that a restore lost
	latest   map[string]event.Event // about each machine, process and object
}

func (r *Run) stateAt(micros int64) *state { return r.stateSince(forever, micros) }

// stateSince is stateAt with a baseline, as the conditions of an exercise have it.
func (r *Run) stateSince(baselineMicros, micros int64) *state {
	s := &state{
		keys: map[string]event.Op{}, latest: map[string]event.Event{},
		deleted: map[string]bool{}, revoked: map[string]bool{},
	}
	r.each(micros, func(e *event.Event) {
		if e.T > baselineMicros {
			s.model.NoteBaseline()
			baselineMicros = forever
		}
		s.model.Observe(e)
		switch e.Type {
		case event.Machine, event.Process:
			s.latest[fmt.Sprintln(e.Type, e.Member, e.What)] = *e
		case event.Object:
			s.latest[fmt.Sprintln(e.Type, e.What, e.Key)] = *e
		case event.Lease:
			s.revoked[e.Text] = e.What == "revoked"
		case event.KV:
			s.revision = e.Rev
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
	check     string   // a script for the clauses that have no condition
	fixedKeys []string // for which the task allows only one value, or none
	tentative bool     // only a run of the draft can tell whether the repair meets it
}

func (g goal) empty() bool { return len(g.clauses) == 0 }

// proposer finds goals. They describe outcomes and name no member, because the seed decides which one leads.
type proposer struct {
	baseline, mark, end *state
	repair              string // its commands
	restored            contents
	unchecked           []string // keys that the repair writes, and whose name or value no goal states
}

// goals returns what the repair achieves. The audit protects what already worked at the mark.
func (p *proposer) goals(world recording.World) (goals []goal) {
	health := slices.DeleteFunc(p.health(), func(c clause) bool { return !p.end.holds(c.until) })
	etcd := goal{id: "etcd", title: "Bring etcd back to health"}
	if len(p.repaired(health)) > 0 {
		etcd.clauses = health // all of them, or removing a broken member would be a repair
	}
	recovered, written, _ := p.data(world)
	goals = []goal{
		{id: "infrastructure", title: "Repair the infrastructure", clauses: p.repaired(p.infrastructure())},
		etcd,
		p.dataGoal(recovered, written),
		{id: "services", title: "Bring the services back", clauses: p.repaired(p.services())},
		{id: "workloads", title: "Get the nodes and workloads ready", clauses: p.repaired(p.workloads())},
	}
	return slices.DeleteFunc(goals, goal.empty)
}

// newKeyGoals is for a run without other goals. Next to another repair, a new key is probably a test of it.
func (p *proposer) newKeyGoals(world recording.World) []goal {
	_, _, created := p.data(world)
	return slices.DeleteFunc([]goal{p.dataGoal(nil, created)}, goal.empty)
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
	if p.end.holds("not any([m.up for m in members])") { // as on machines without etcd
		return nil
	}
	all := []clause{{"leader", "etcd must have a leader."}}
	const healthy = "all([m.healthy for m in members])"
	for n := 1; n <= recording.MaxMembers; n++ {
		size := clause{fmt.Sprint("len(voters) == ", n), fmt.Sprintf("The number of voting members must be %d.", n)}
		if !p.end.holds(size.until) {
			continue
		}
		if !p.mark.holds(healthy) { // a repair may save more members than the author's did
			size = clause{fmt.Sprint("len(voters) >= ", n), fmt.Sprintf("etcd must have %d or more voting members.", n)}
		}
		all = append(all, size)
	}
	all = append(all, clause{healthy, "Every member must be healthy."})
	for n := recording.MaxMembers; n > 0 && !p.end.holds(all[len(all)-1].until); n-- {
		all = append(all, clause{
			fmt.Sprint("count([m.healthy for m in members]) >= ", n),
			fmt.Sprintf("At least %d of the members must be healthy.", n),
		})
	}
	if p.mark.holds("alarms") && p.end.holds(fmt.Sprint("compacted >= ", p.mark.revision)) {
		all = append(all, clause{"compacted >= first.revision", "The history of the keys must be compacted."})
	}
	if p.mark.holds("leader") {
		all = append(all, p.repaired([]clause{{
			"all([m.rev != leader.rev or m.hash == leader.hash for m in members])", "The members must have the same data.",
		}})...)
	}
	return append(all, p.repaired([]clause{
		{"not learners", "No member may be a learner."},
		{"not alarms", "No alarm may be active."},
		{"all([m.defragmented for m in members])", "Every member must be defragmented."},
	})...)
}

func (p *proposer) infrastructure() []clause {
	all := []clause{
		{"cut_links == 0", "No link between members may be cut."},
		{"all([packet_loss(a, b) == 0 for a in members for b in members])", "No link may lose packets."},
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
				fmt.Sprintf("process(%q, %q).up", e.Member, e.What),
				fmt.Sprintf("`%s` must be running on `%s`.", e.What, e.Member),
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
			all = append(all, clause{object + `.state == "Ready"`, fmt.Sprintf("`%s` must be `Ready` and schedulable.", e.Key)})
		} else if kinds[e.What] != "" {
			all = append(all, clause{
				fmt.Sprintf("%s.wanted == %d and\n%[1]s.ready >= %d", object, e.Of),
				fmt.Sprintf("The %s `%s` must have exactly %d Pods, all ready.", kinds[e.What], e.Key, e.Of),
			})
		}
	}
	return all
}
