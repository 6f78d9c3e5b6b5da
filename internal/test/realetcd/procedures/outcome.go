package procedures

import (
	"regexp"
	"slices"
	"strings"

	"quorumlab/internal/test/realetcd"
)

// Outcome is the NAME=VALUE fields that t_report in harness/run.sh prints.
type Outcome string

var reportLine = regexp.MustCompile(`(?m)^RESULT (.*)$`)

// OutcomeOf reads a run's output.
func OutcomeOf(run realetcd.Transcript) Outcome {
	report := reportLine.FindStringSubmatch(run.Output())
	if report == nil {
		return ""
	}
	return Outcome(strings.TrimSpace(report[1]))
}

// field returns the last value, so that "wrong" outweighs "right".
func (o Outcome) field(name string) string {
	for _, word := range slices.Backward(strings.Fields(string(o))) {
		if value, found := strings.CutPrefix(word, name+"="); found {
			return value
		}
	}
	return ""
}

// Finished reports whether every step succeeded.
func (o Outcome) Finished() bool { return o.field("stopped") == "no" }

// blocksRollback lists the conditions that may have to be repaired before a rollback can finish.
var blocksRollback = []string{"isolated", "host-fails", "disk-fills"}

// Problem says why an outcome is unacceptable, or returns "".
func (c *Case) Problem(o Outcome) string {
	stopped := o.field("stopped")
	isUndo := strings.HasPrefix(c.Condition, "undo-")
	needsRollback := !o.Finished() || isUndo
	endsWithRun := o.Finished() && (!isUndo || c.Condition == "undo-and-redo")
	switch {
	case o == "":
		return "the script printed no result"
	case o.field("harness") != "":
		return "the test could not set up its condition, or one of its own checks failed"
	case len(c.broken) > 0 && o.field("broke") != "yes":
		return "the command that was to fail did not run"
	case endsWithRun && o.field("data") != "right":
		return "the run finished, but the cluster is not right"
	case endsWithRun && o.field("writes") != "right":
		return "the acknowledged writes differ from what the plan said"
	case stopped == "silently":
		return "a step failed without saying STOP"
	case !o.Finished() && c.expect == mustFinish:
		return "the procedure must finish"
	case c.expect == mustStop && (o.Finished() || stopped == "plan"):
		return "a step must stop"
	case c.expect == mustRefuse && stopped != "plan":
		return "the plan must refuse"
	case c.expect == mustRefuse && o.field("reason") != "":
		return "the plan refused for another reason"
	case c.expect == mustFailCheck && stopped != c.finalCheck():
		return "the final check must be the first step that fails"
	case c.expect == mustFailCheck:
		return ""
	case o.field("meanwhile") != "":
		return "the stop left an outage or two clusters"
	case needsRollback && o.field("back") != "right":
		return "the rollback did not bring back the earlier state"
	case o.field("repaired") != "" && !slices.Contains(blocksRollback, c.Condition):
		return "the rollback failed the first time"
	}
	return ""
}

// Disagreement compares two acceptable outcomes, and returns "" if they agree.
func (c *Case) Disagreement(lab, etcd Outcome) string {
	// The reference page on differences lists it: the lab's etcd exits as soon as its disk is full.
	if c.Condition == "disk-fills" {
		return ""
	}
	if lab.field("stopped") != etcd.field("stopped") {
		return "the lab ended with " + string(lab) + ", but etcd with " + string(etcd)
	}
	return ""
}
