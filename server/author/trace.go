package author

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
	"quorumlab/lab/event"
	"quorumlab/server/engine"
)

// usageError recognizes a typo in the tools whose exit status does not tell it from a failure, such as systemctl.
var usageError = regexp.MustCompile(
	`(?im)\b(unknown|unrecognized|invalid) (command|flag|option|shorthand flag)\b|^usage: |^sh: .*syntax error`)

// Trace collects the script events of one run.
type Trace struct {
	Exercise *exercises.Exercise

	setup         []failure               // one per line
	checks        map[string]*event.Event // the latest run of each script
	passedAtFirst map[string]bool
	changed       []event.Event // the latest violations of the rule about data
	broken        []event.Event // the findings of the latest audit that had any
}

type failure struct {
	where, text string
	mistyped    bool
}

// See is an engine.Attempt's OnScript.
func (t *Trace) See(e *event.Event) {
	switch e.What {
	case "check":
		if t.checks == nil {
			t.checks, t.passedAtFirst = map[string]*event.Event{}, map[string]bool{}
		}
		script := strings.TrimPrefix(e.Body, "set -e; ")
		if t.checks[script] == nil {
			t.passedAtFirst[script] = e.OK
		}
		t.checks[script] = e
	case "allow":
		if len(t.changed) > 0 && t.changed[0].T != e.T {
			t.changed = nil
		}
		t.changed = append(t.changed, *e)
	case "broken":
		if len(t.broken) > 0 && t.broken[0].T != e.T {
			t.broken = nil
		}
		t.broken = append(t.broken, *e)
	default:
		f := failure{t.Exercise.Locate(e), describe(e), e.State == "misused" || usageError.MatchString(e.Text)}
		at := slices.IndexFunc(t.setup, func(other failure) bool { return other.where == f.where })
		if at < 0 && f.where != "" {
			t.setup = append(t.setup, f)
		} else if at >= 0 && f.mistyped && !t.setup[at].mistyped {
			t.setup[at] = f
		}
	}
}

// Failures describes every setup command that has failed. Each is an error: the exercise then starts in another state
// than its author wrote, and no result of an attempt proves anything.
func (t *Trace) Failures() (all []string) {
	for _, f := range t.setup {
		text := f.where + ": " + f.text
		if !f.mistyped {
			text += " (add `|| true` if it may fail)"
		}
		all = append(all, text)
	}
	return all
}

// Checks describes the command that ended the check of each step that has not passed.
func (t *Trace) Checks(v *engine.Verdict) (all []string) {
	for i, step := range v.Steps {
		e := t.checks[t.Exercise.Spec.Steps[i].Script]
		if step.State != grader.Passed && e != nil && t.Exercise.Locate(e) != "" {
			all = append(all, t.Exercise.Locate(e)+": "+describe(e))
		}
	}
	return all
}

// reasonIn returns the line of a command's output that says why it failed.
func reasonIn(output string) string {
	lines := strings.Split(strings.TrimSpace(output), "\n")
	at := slices.IndexFunc(lines, usageError.MatchString)
	if at < 0 {
		return lines[len(lines)-1]
	}
	if strings.HasPrefix(strings.ToLower(lines[at]), "usage:") { // the reason comes before the usage text
		return lines[0]
	}
	return lines[at]
}

func describe(e *event.Event) string {
	output := reasonIn(e.Text)
	switch {
	case e.State == "stopped":
		return readable.Text(fmt.Sprintf("failed at `%s`", e.Value))
	case e.Value == "":
		return readable.Text(output)
	case e.Code == 0:
		return readable.Text(fmt.Sprintf("`%s` has an unknown subcommand", e.Value))
	case output == "":
		return readable.Text(fmt.Sprintf("`%s` exited with status %d and printed nothing", e.Value, e.Code))
	}
	return fmt.Sprintf("`%s` exited with status %d: %s", readable.Text(e.Value), e.Code, readable.Text(output))
}
