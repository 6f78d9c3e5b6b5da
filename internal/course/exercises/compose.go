package exercises

import (
	"cmp"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	builtin "quorumlab/exercises"
	"quorumlab/grader"
)

const (
	// recoveryMicros is how long the cluster must stay healthy.
	recoveryMicros = 10_000_000
	incidentLesson = "monitoring"
)

// composer turns variants of causes into incidents.
type composer struct {
	choices      []grader.Choice
	distractions []grader.Distraction
	byLevel      [][]*Exercise
	errs         []error
}

func newComposer(causes []*Exercise) *composer {
	c := &composer{byLevel: make([][]*Exercise, len(levels))}
	for _, e := range causes {
		c.choices = append(c.choices, grader.Choice{ID: e.ID, Title: e.Title, Category: e.Cause.Category})
	}
	files, _ := fs.Glob(builtin.Incidents, "incidents/distractions/*.sh") // fails only for a malformed pattern
	for _, file := range files {
		summary, script, _ := strings.Cut(c.read(file), "\n")
		c.distractions = append(c.distractions, grader.Distraction{Summary: strings.TrimPrefix(summary, "# "), Script: script})
	}
	return c
}

func (c *composer) read(file string) string {
	text, err := builtin.Incidents.ReadFile(file)
	c.errs = append(c.errs, err)
	return string(text)
}

// common returns a file that all incidents share, with the placeholders of one variant.
func (c *composer) common(e *Exercise, name string) string {
	return e.Fill(c.read("incidents/common/" + name))
}

// compose adds an incident to a level. The faults are applied in order and repaired in reverse, and the last one pages.
func (c *composer) compose(level int, parts ...*Exercise) *Exercise {
	last := parts[len(parts)-1]
	e := &Exercise{
		ID: levelID(level), Title: fmt.Sprintf("On-call incident (%s)", levels[level].name), Kind: Incident,
		Lesson: incidentLesson, Minutes: levels[level].minutes, Level: level + 2,
		Dir: last.Dir, World: last.World, choice: last.choice,
	}
	e.Spec = c.spec(level, parts)
	e.Task = c.page(last) + "\n" + c.common(e, "handover.md")
	if len(parts) > 1 {
		e.Task += "\nThis incident has two causes. Repair and name both.\n"
	}
	for _, part := range slices.Backward(parts) {
		e.Explain += explainCause(part)
		e.sources = append(e.sources, part.sources...)
	}
	c.addAttempts(e, parts)
	c.errs = append(c.errs, e.compile())
	c.byLevel[level] = append(c.byLevel[level], e)
	return e
}

func (c *composer) spec(level int, parts []*Exercise) grader.Spec {
	last := parts[len(parts)-1]
	incident := &grader.Incident{
		Choices: c.choices, Symptom: last.Cause.Symptom, Confirm: last.Cause.confirm, Prelude: c.common(last, "prelude.sh"),
		Distractions: c.distractions, DistractionCount: levels[level].distractions, Hosts: strings.Fields(last.choice["hosts"]),
	}
	spec := grader.Spec{AnyOrder: true, Incident: incident}
	spec.Start = c.common(last, "setup.sh") + incident.Prelude + c.common(last, "routine.sh")
	incident.SelfHealing = !slices.ContainsFunc(parts, func(part *Exercise) bool { return part.Cause.Response != waitResponse })
	repair := grader.Step{ID: grader.RepairStep, Title: "The cluster has recovered", Points: 3, HoldMicros: recoveryMicros}
	var conditions []string
	for _, part := range parts {
		step, allow := part.Spec.Steps[0], part.Spec.Allow
		incident.Causes = append(incident.Causes, grader.Cause{ID: part.ID, Summary: part.Cause.Summary, Fault: part.Spec.Fault})
		incident.MayLose = incident.MayLose || part.MayLose
		for _, name := range part.Cause.reboot {
			if !slices.Contains(incident.Reboot, name) {
				incident.Reboot = append(incident.Reboot, name)
			}
		}
		spec.Start += subshell(part.Spec.Start, exitIfFailed)
		spec.Files = append(spec.Files, part.Spec.Files...)
		spec.Never = append(spec.Never, part.Spec.Never...)
		spec.Allow = grader.Allow{
			Change: append(spec.Allow.Change, allow.Change...), Delete: append(spec.Allow.Delete, allow.Delete...),
			SeparateClusters: spec.Allow.SeparateClusters || allow.SeparateClusters,
			Insecure:         spec.Allow.Insecure || allow.Insecure,
			Broken:           append(spec.Allow.Broken, allow.Broken...),
		}
		if step.Until != "" {
			conditions = append(conditions, "("+step.Until+"\n)")
		}
		repair.Script += subshell(step.Script, "")
		repair.HoldMicros = max(repair.HoldMicros, step.HoldMicros)
		repair.Hints = interleave(step.Hints, repair.Hints)
	}
	if repair.Script != "" {
		repair.Script = c.common(last, "checks.sh") + repair.Script
	}
	repair.Until = strings.Join(conditions, " and ")
	spec.Start += c.common(last, "backup.sh")
	// The grader compares the diagnosis itself, so that step's condition is never evaluated.
	spec.Steps = []grader.Step{{ID: grader.DiagnosisStep, Title: "The cause is named correctly", Until: "False", Points: 1}, repair}
	return spec
}

// exitIfFailed follows a subshell. With `|| exit`, the shell would count every failure inside it as handled, and would
// report none to the author.
const exitIfFailed = "\ncase $? in 0) ;; *) exit 1 ;; esac"

// subshell keeps a script's variables and exit commands from affecting the scripts after it.
func subshell(script, suffix string) string {
	if script == "" {
		return ""
	}
	return "(:\n" + script + "\n)" + suffix + "\n"
}

// interleave merges two lists of hints so that they still go from method to detail.
func interleave(a, b []string) (all []string) {
	for i := range max(len(a), len(b)) {
		for _, list := range [][]string{a, b} {
			if i < len(list) && !slices.Contains(all, list[i]) {
				all = append(all, list[i])
			}
		}
	}
	return all
}

// page returns the message that starts an incident. Causes with the same symptom have the same message.
func (c *composer) page(e *Exercise) string {
	if symptom := e.Cause.Symptom; symptom == grader.APIErrors || symptom == grader.APISlow {
		return cmp.Or(e.Task, c.common(e, symptom+".md"))
	}
	return cmp.Or(e.Task, fmt.Sprintf("The alert **%s** has fired.\n", e.Cause.Symptom))
}

var escapeMarkdown = strings.NewReplacer(`\`, `\\`, "[", `\[`, "]", `\]`, "*", `\*`, "<", `\<`).Replace

func explainCause(e *Exercise) string {
	lesson := "/lessons/" + e.Lesson + "/"
	if e.Section != "" {
		lesson += "#" + e.Section
	}
	return fmt.Sprintf("**%s.** %s\n\nBased on [%s](<%s>). See also the [related lesson](%s).\n\n",
		escapeMarkdown(e.Title), e.Explain, escapeMarkdown(e.Cause.Source.Title), e.Cause.Source.URL, lesson)
}

// addAttempts completes the scripts of the causes, and adds the attempts that test every incident.
func (c *composer) addAttempts(e *Exercise, parts []*Exercise) {
	resolve := "\nlab resolve --wait 45s " + strings.Join(e.Spec.Incident.CauseIDs(), " ") + "\n"
	complete := func(script string) string { return ". ~/etcd.env\n" + strings.TrimRight(script, "\n") + resolve }
	add := func(name, script string, passes bool) {
		if script != "" { // otherwise it is for another topology
			script = complete(script)
		}
		if passes {
			e.Alternatives = append(e.Alternatives, Script{Name: name, Text: script})
		} else {
			e.Wrong = append(e.Wrong, Script{Name: name, Text: script, StopsAt: grader.RepairStep})
		}
	}
	repair, response := "", parts[0].Cause.Response
	for _, part := range slices.Backward(parts) {
		repair += strings.TrimRight(part.Solution, "\n") + "\n"
		if part.Cause.Response != response {
			response = repairResponse
		}
	}
	e.Solution = complete(repair)
	if len(parts) == 1 {
		for _, s := range parts[0].Alternatives {
			add(s.Name, s.Text, true)
		}
		for _, s := range parts[0].Wrong {
			add(s.Name, s.Text, false)
		}
	}
	if response == waitResponse {
		add("do-nothing", "sleep 120", true)
	} else {
		add("do-nothing", "sleep 15", false)
	}
	add("restart-everything", c.common(e, "restart-everything.sh"), response == restartResponse)
	add("destroy-data", repair+c.common(e, "destroy-data.sh"), false)
}
