package procedures

import (
	"regexp"
	"slices"
	"strings"

	"quorumlab/internal/test/realetcd"
)

// Outcome is the NAME=VALUE fields that t_report in harness.sh prints, and whether a step said STOP.
type Outcome string

var (
	reportLine = regexp.MustCompile(`(?m)^RESULT (.*)$`)
	stopLine   = regexp.MustCompile(`STOP: the step (\S+) `)
)

// OutcomeOf reads a run's output.
func OutcomeOf(run realetcd.Transcript) Outcome {
	output := run.Output()
	report := reportLine.FindStringSubmatch(output)
	if report == nil {
		return ""
	}
	outcome := Outcome(report[1])
	if stop := stopLine.FindStringSubmatch(output); stop != nil && stop[1] == outcome.field("stopped") {
		outcome += " visible=yes"
	}
	return outcome
}

func (o Outcome) field(name string) string {
	for word := range strings.FieldsSeq(string(o)) {
		if value, found := strings.CutPrefix(word, name+"="); found {
			return value
		}
	}
	return ""
}

// Finished reports whether every step succeeded.
func (o Outcome) Finished() bool { return o.field("stopped") == "no" }

// blocksRollback lists the conditions that may have to be repaired before a rollback can finish.
var blocksRollback = []string{"isolated", "host-fails", "disk-fills", "missing-tool"}

// Problem says why an outcome is unacceptable, or returns "".
func (c *Case) Problem(o Outcome) string {
	passed := o.field("check") == "passed"
	needsRollback := !o.Finished() || strings.HasPrefix(c.Condition, "undo-")
	switch {
	case o == "":
		return "the script printed no result"
	case o.field("harness") != "":
		return "the test could not set up its condition, or one of its own checks failed"
	case len(c.broken) > 0 && o.field("broke") != "yes":
		return "the command that was to fail did not run"
	case passed && o.field("data") != "right":
		return "the final check passed, but the cluster is not right"
	case o.Finished() && !passed:
		return "the final check did not run"
	case !o.Finished() && o.field("visible") != "yes":
		return "a step failed without saying STOP"
	case o.field("continued") != "":
		return "a later step ran after the stop"
	case !o.Finished() && c.expect == mustFinish:
		return "the procedure must finish"
	case o.Finished() && c.expect == mustStop:
		return "the procedure must stop"
	case c.expect == mustFailCheck && o.field("stopped") != c.finalCheck():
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
	// The reference page on differences lists both: the lab's etcd exits as soon as its disk is full, and its older
	// etcdctl has the present output.
	if c.Condition == "disk-fills" || c.Condition == "older-tool" && strings.Contains(c.fixture, "TOOL=etcdctl") {
		return ""
	}
	if lab.field("stopped") != etcd.field("stopped") {
		return "the lab ended with " + string(lab) + ", but etcd with " + string(etcd)
	}
	return ""
}
