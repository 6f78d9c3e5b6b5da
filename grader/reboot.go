package grader

import (
	"slices"

	"quorumlab/lab/event"
)

const (
	// rebootPatienceMicros is how long after the start of a reboot the cluster must have recovered.
	rebootPatienceMicros = 45_000_000
	// rebootSteadyMicros is how long it must then stay healthy, so that a fault that returns at boot can show.
	rebootSteadyMicros = 6_000_000
)

// rebootTest verifies that a repair survives a reboot. It reboots machines one at a time, each after the cluster has
// recovered from the previous one. The grader only emits the request; the simulation acts on it.
type rebootTest struct {
	bootedMicros map[string]int64 // of the latest boot of a machine, or -1 while it is off; the first boot is not seen
	members      []string         // the machines of the current etcd members
	pending      []string         // the first is being rebooted; empty unless the test is running

	startMicros   int64 // of the current reboot
	healthyMicros int64 // since when the cluster has been healthy after it; 0 while it is not
	helped        bool  // the learner typed a command before that recovery, or changed the machine
	// failed is the machine whose reboot ended the test. The test waits for the next `lab resolve`, because a learner
	// may restore service before removing the cause.
	failed string
}

func (t *rebootTest) observe(e *event.Event) {
	switch {
	case e.Type == event.Machine && e.State == "on":
		t.bootedMicros[e.Member] = e.T
	case e.Type == event.Machine:
		t.bootedMicros[e.Member] = -1
	case e.Type == event.Membership:
		t.members = slices.Clone(e.Members)
	case e.Type == event.Incident && e.What == "touched":
		t.helped = t.helped || len(t.pending) > 0
	case e.Type == event.Incident && e.What == "resolve":
		t.failed = ""
	}
}

func (t *rebootTest) isOn(machine string) bool { return t.bootedMicros[machine] >= 0 }

// targets returns the machines that the incident lists, and any to which the learner has moved a member.
func (t *rebootTest) targets(incident *Incident) []string {
	all := slices.Clone(incident.Reboot)
	for _, name := range t.members {
		if len(all) > 0 && !slices.Contains(incident.Hosts, name) && !slices.Contains(all, name) {
			all = append(all, name)
		}
	}
	return all
}

// rebootNext reboots the first of the machines that has power, or ends the incident if there is none.
func (g *Grader) rebootNext(machines []string, now int64) {
	test := &g.incident.reboots
	if !slices.ContainsFunc(machines, test.isOn) {
		machines = g.editedSinceReboot()
	}
	next := slices.IndexFunc(machines, test.isOn)
	if next < 0 {
		g.endIncident("")
		return
	}
	feedback := "rebooting " + machines[next] + " to verify that the repair survives"
	if test.helped {
		feedback = "rebooting " + machines[next] + " again, because a command of yours ran while it was recovering"
	}
	test.pending, test.startMicros, test.healthyMicros, test.helped = machines[next:], now, 0, false
	g.incident.log.ExpectFailures(true)
	g.reportStep(g.steps[1], Holding, feedback)
	g.say(event.IncidentEvent{Stage: "reboot", Subject: machines[next]}.Flat())
}

// editedSinceReboot returns the machines that the learner reconfigured while the test was rebooting others.
func (g *Grader) editedSinceReboot() []string {
	test := &g.incident.reboots
	return slices.DeleteFunc(test.targets(g.spec.Incident), func(name string) bool {
		return g.activity.lastMicros < test.bootedMicros[name] || g.outdated(target{machine: name}) == ""
	})
}

// followReboot advances a running test, given whether the cluster is healthy now. It reports whether the test has
// failed, so that the problem counts against the repair.
func (g *Grader) followReboot(now int64, healthy bool) (failed bool) {
	test := &g.incident.reboots
	machine := test.pending[0]
	switch {
	case !healthy || !test.isOn(machine):
		test.healthyMicros = 0
		if now >= test.startMicros+rebootPatienceMicros {
			test.failed, test.pending, test.helped = machine, nil, false
			g.incident.log.ExpectFailures(false)
			g.say(event.IncidentEvent{Stage: "reboot-failed", Subject: machine}.Flat())
			return true
		}
	case test.healthyMicros == 0:
		test.healthyMicros, test.helped = now, test.helped || g.activity.lastMicros > test.bootedMicros[machine]
	case now < test.healthyMicros+rebootSteadyMicros || !g.isRepaired(now):
	case test.helped:
		g.rebootNext(test.pending, now)
	default:
		g.rebootNext(test.pending[1:], now)
	}
	return false
}
