package build

import (
	"regexp"
	"slices"
	"strings"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

// This file chooses the controls of the built-in lessons and exercises from what their texts use.

// control is a part of the lab that a page can hide. static/src/page/panels/visibility.ts has the same names.
type control struct {
	name string
	// usedBy has patterns for a text that names the control, or runs a command for which it is useful.
	usedBy []*regexp.Regexp
	// forMachines is set if every cluster with a topology needs it.
	forMachines bool
	// forDiagnosis is set if every exercise that starts with a fault shows it.
	forDiagnosis bool
}

// anyOf compiles alternatives separately, because a pattern that starts with a literal is searched many times faster.
func anyOf(patterns ...string) (all []*regexp.Regexp) {
	for _, pattern := range patterns {
		all = append(all, regexp.MustCompile(pattern))
	}
	return all
}

const (
	cutsLinks = `lab (partition|cut|heal)\b`
	cutsSites = `lab site .*\b(cut|heal)\b`
	// waitsLong matches a duration of ten seconds or more. The timeline has the speed control.
	waitsLong = ` (\d\d|\d+[mh])`
)

var panelControls = []control{
	{
		name:        "timeline",
		usedBy:      anyOf(`timeline`, `rewind\b`, `the speed\b`, `sleep`+waitsLong, `lab wait`+waitsLong),
		forMachines: true, forDiagnosis: true,
	},
	{name: "network", usedBy: anyOf(`\*\*(Cut links|Isolate)\*\*`, cutsLinks, cutsSites)},
	{name: "table", usedBy: anyOf(`\*\*Table\*\*`), forMachines: true, forDiagnosis: true},
	{
		name:        "terminals",
		usedBy:      anyOf(`second terminal`, `another terminal`, `etcdctl (watch|lock|elect|lease keep-alive)`),
		forMachines: true,
	},
	{name: "layout", usedBy: anyOf(`\b(vi|nano) `), forMachines: true},
	{name: "logs", usedBy: anyOf(`\*\*Logs\*\*`, `lab logs`, `crictl logs`, `journalctl`), forDiagnosis: true},
	{name: "messages", usedBy: anyOf(`\*\*Messages\*\*`, `lab (drop|delay)\b`)},
	{name: "keys", usedBy: anyOf(`\*\*Keys\*\*`, `etcdctl (txn|lease|watch)`)},
	{name: "objects", usedBy: anyOf(`\*\*Objects\*\*`), forMachines: true},
	{name: "raft-log", usedBy: anyOf(`\*\*Raft log\*\*`)},
	{name: "charts", usedBy: anyOf(`\*\*Charts\*\*`, `lab load\b`)},
	{name: "alerts", usedBy: anyOf(`\*\*Alerts\*\*`, `lab alerts\b`), forDiagnosis: true},
	{name: "dashboard", usedBy: anyOf(`\*\*Dashboard\*\*`, `lab metrics\b`, `/metrics\b`), forDiagnosis: true},
	{name: "snapshots", usedBy: anyOf(`\*\*Snapshots\*\*`, `lab download\b`)},
}

// menuControls are groups of actions in the menus of members and links. Front matter does not govern them.
var menuControls = []control{
	{name: "menu-network", usedBy: anyOf(cutsLinks, cutsSites), forDiagnosis: true},
	{name: "menu-latency", usedBy: anyOf(`lab (latency|loss)\b`), forDiagnosis: true},
	{name: "menu-timeouts", usedBy: anyOf(`lab timeouts\b`), forDiagnosis: true},
	{name: "menu-disk", usedBy: anyOf(`lab (disk|wipe)\b`), forDiagnosis: true},
	{name: "menu-firewall", usedBy: anyOf(`lab firewall\b`), forDiagnosis: true},
}

// usage is what decides the controls of one page.
type usage struct {
	text      string
	machines  bool
	diagnosis bool
}

func (u usage) needs(c control) bool {
	matches := func(pattern *regexp.Regexp) bool { return pattern.MatchString(u.text) }
	return u.machines && c.forMachines || u.diagnosis && c.forDiagnosis || slices.ContainsFunc(c.usedBy, matches)
}

func (u usage) unused(controls []control) []string {
	var names []string
	for _, c := range controls {
		if !u.needs(c) {
			names = append(names, c.name)
		}
	}
	return names
}

// hiddenInLesson returns the controls that a lesson hides. An instructor's hides only what its front matter omits.
func hiddenInLesson(l *content.Lesson) string {
	if l.Own {
		return l.HiddenControls
	}
	u := usage{text: l.Text, machines: l.Topology != ""}
	panels := strings.Fields(l.HiddenControls)
	if len(panels) == 0 {
		panels = u.unused(panelControls)
	}
	return strings.Join(slices.Concat(panels, u.unused(menuControls)), " ")
}

// hiddenInExercise returns the controls that a built-in exercise hides. If it starts with a fault, only its task counts:
// controls that were chosen by the hints or the solution would reveal the fault.
func hiddenInExercise(e *exercises.Exercise) string {
	u := usage{text: e.Task, machines: e.World.Topology != "", diagnosis: startsWithFault(e)}
	if !u.diagnosis {
		texts := []string{e.Task, e.Solution}
		for _, step := range e.Spec.Steps {
			texts = append(texts, step.Hints...)
		}
		u.text = strings.Join(texts, "\n")
	}
	return strings.Join(u.unused(slices.Concat(panelControls, menuControls)), " ")
}

// startsWithFault also recognizes an exercise that injects its fault in `start`.
func startsWithFault(e *exercises.Exercise) bool {
	return e.Spec.Fault != "" || slices.ContainsFunc(menuControls, usage{text: e.Spec.Start}.needs)
}

// inheritControls applies the `controls` of an instructor's lesson to the exercise that its front matter names.
func (b *builder) inheritControls() {
	for _, l := range b.lessons {
		e := b.exercises[l.Exercise]
		if e != nil && l.Own && l.HiddenControls != "" {
			e.HiddenControls = l.HiddenControls
		}
	}
}
