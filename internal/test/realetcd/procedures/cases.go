package procedures

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/internal/test/realetcd"
	"quorumlab/lab/recording"
)

// expectation is what a case requires in addition to a safe end.
type expectation int

const (
	mayStop expectation = iota
	mustFinish
	mustStop      // in a step, because the fault comes after the plan
	mustRefuse    // in the plan
	mustFailCheck // the cluster is damaged just before the final check, so no rollback follows
)

// Case is one run of a procedure.
type Case struct {
	*Procedure
	// Condition may end in @TOPOLOGY or @TOPOLOGY:MEMBERS, for another cluster than the rehearsal's.
	Condition string
	// LabOnly means that the case needs a part of Kubernetes, which the machines for real etcd do not run.
	LabOnly bool
	// oneRelease means that a second release of etcd would show nothing new.
	oneRelease bool
	expect     expectation
	broken     []call // those that fail, or after which the script is killed
}

// Name is the procedure and the condition, such as back-up/full-disk.
func (c *Case) Name() string { return c.ID + "/" + c.Condition }

// fault is the condition without its cluster.
func (c *Case) fault() string {
	fault, _, _ := strings.Cut(c.Condition, "@")
	return fault
}

func (c *Case) world() recording.World {
	_, cluster, other := strings.Cut(c.Condition, "@")
	if !other {
		cluster = c.Rehearsal.Topology
	}
	topology, size, _ := strings.Cut(cluster, ":")
	members, _ := strconv.Atoi(size)
	return realetcd.Machines(topology, members)
}

// conditions apply to every procedure, unless its fixture skips them. harness/conditions.sh and Case.Script implement them.
var conditions = []struct {
	name   string
	expect expectation
}{
	{"page", mustFinish},
	{"healthy", mustFinish},
	{"large", mustFinish},
	{"restored-before", mustFinish},
	{"mount-point", mustFinish},
	{"authentication", mustFinish},
	{"separate-wal", mustFinish},
	{"second-operator", mustFinish},
	{"repeat-each-step", mustFinish},
	{"undo-and-redo", mustFinish},
	{"isolated", mayStop},
	{"host-fails", mayStop},
	{"older-tool", mayStop},
	{"disk-fills", mayStop},
	{"missing-tool", mustRefuse},
	{"full-disk", mustRefuse},
	{"unknown-setting", mustRefuse},
	{"check-member-down", mustFailCheck},
	{"check-member-differs", mustFailCheck},
	{"check-other-cluster", mustFailCheck},
}

// Cases returns the whole matrix. Each call of a step fails in the first procedure that has the step. The others that
// share the step break only its last call, and so does the newest release.
func Cases(procedures []*Procedure) (cases []*Case) {
	seen := map[string]bool{}
	// This one comes first, because it makes every call of the shared steps.
	first := max(0, slices.IndexFunc(procedures, func(p *Procedure) bool { return p.ID == "restore-three-members" }))
	for _, p := range slices.Concat(procedures[first:], procedures[:first]) {
		cases = append(cases, p.conditionCases()...)
		for _, step := range p.steps {
			calls := p.callsOf(step)
			if len(calls) == 0 {
				continue // TestCallsAreCurrent reports it
			}
			everywhere := slices.DeleteFunc(slices.Clone(calls), call.isForKubernetes)
			labOnly := len(everywhere) == 0
			last := lastCall(calls)
			for _, one := range calls {
				if one == last || !seen[one.String()] {
					cases = append(cases, &Case{
						Procedure: p, Condition: "fail-" + step + "-" + one.name,
						LabOnly: one.isForKubernetes(), oneRelease: one != last, broken: []call{one},
					})
				}
				seen[one.String()] = true
			}
			cases = append(cases,
				&Case{Procedure: p, Condition: "kill-" + step, LabOnly: labOnly, expect: mustFinish, broken: calls},
				&Case{Procedure: p, Condition: "kill-and-undo-" + step, LabOnly: labOnly, oneRelease: true, broken: []call{last}})
		}
		if calls := p.callsOf("rollback"); len(calls) > 0 {
			cases = append(cases, &Case{Procedure: p, Condition: "undo-killed", expect: mustFinish, broken: calls})
		}
	}
	return cases
}

// lastCall prefers one that real etcd's machines also get.
func lastCall(calls []call) call {
	for _, c := range slices.Backward(calls) {
		if !c.isForKubernetes() {
			return c
		}
	}
	return calls[len(calls)-1]
}

func (p *Procedure) conditionCases() (cases []*Case) {
	for _, condition := range conditions {
		if slices.Contains(p.declared("skip"), condition.name) {
			continue
		}
		c := &Case{Procedure: p, Condition: condition.name, expect: condition.expect}
		if c.Condition == "repeat-each-step" {
			for _, step := range p.steps {
				if calls := p.callsOf(step); len(calls) > 0 {
					c.broken = append(c.broken, lastCall(calls))
				}
			}
		}
		cases = append(cases, c)
	}
	for expect, key := range []string{mustFinish: "finishes", mustStop: "stops", mustRefuse: "refuses"} {
		for _, name := range p.declared(key) {
			labOnly := slices.Contains(p.declared("lab-only"), name)
			cases = append(cases, &Case{Procedure: p, Condition: name, LabOnly: labOnly, expect: expectation(expect)})
		}
	}
	return cases
}
