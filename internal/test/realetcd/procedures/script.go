package procedures

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/content"
	"quorumlab/internal/test/realetcd"
	"quorumlab/lab/recording"
)

// Releases returns the versions of etcd that a real run needs, oldest first. The first only provides older tools.
func Releases() []string {
	versions := content.Versions()
	return []string{versions["etcd.oldest.release"], versions["etcd.lab"], versions["etcd.newest.release"]}
}

// Versions returns the releases of real etcd with which the case begins.
func (c *Case) Versions() []string {
	switch {
	case c.LabOnly:
		return nil
	case c.oneRelease || slices.Contains(c.declared("skip"), "newest"):
		return Releases()[1:2]
	}
	return Releases()[1:]
}

// InLab is the version of a run in the lab, which also has Kubernetes.
const InLab = "lab"

// Script returns what is typed. It enters every step, even after one has stopped, as someone does who misses an error.
func (c *Case) Script(version string) *realetcd.Script {
	var text strings.Builder
	for _, block := range c.setup {
		text.WriteString(c.withFailure(block))
	}
	older := Releases()[0]
	if version != InLab {
		older = Releases()[slices.Index(Releases(), version)-1]
		text.WriteString("API_SERVERS= LOST_API_SERVERS=\n")
	}
	fmt.Fprintf(&text, "CONDITION=%s FINAL_CHECK=%s\n", c.Condition, c.finalCheck())
	fmt.Fprintf(&text, "OLDER=%s NEWEST=%s\n", older, Releases()[2])
	for _, file := range []string{"harness.sh", "conditions.sh"} {
		script, _ := scripts.ReadFile(file) // embedded
		text.Write(script)
	}
	text.WriteString(c.fixture + "t_before_fault\n" + c.fault + "t_before_steps\n" + c.stepsText())
	switch {
	case c.Condition == "undo-and-redo":
		text.WriteString(c.rollbackText() + "t_judge_rollback\nt_again\n" + c.stepsText())
	case strings.HasPrefix(c.Condition, "undo-"): // the first rollback must stop, and the second must work
		text.WriteString("t_at undo\n" + c.rollbackText() + "t_must test $BACK = failed\nt_at refused\n")
		text.WriteString(c.rollbackText() + "t_judge_rollback\n")
	case c.Condition == "three-runs":
		text.WriteString(strings.Repeat("t_again\n"+c.stepsText(), 2))
	case c.expect != mustFailCheck:
		text.WriteString("if t_has_stopped; then\n" + c.rollbackText() + "fi\n")
		text.WriteString("if t_repair_for_rollback; then\n" + c.rollbackText() + "fi\n")
		text.WriteString("[ $STOPPED = no ] || t_judge_rollback\n")
	}
	text.WriteString("t_report\n")
	return &realetcd.Script{
		Name:     c.Name(),
		World:    recording.World{Topology: c.Rehearsal.Topology, Members: c.Rehearsal.Members},
		Blocks:   []realetcd.Block{{File: c.Name(), Line: 1, Text: text.String()}},
		Scenario: true,
	}
}

func (c *Case) stepsText() string {
	var text strings.Builder
	for i, block := range c.steps {
		if c.Condition == "earlier-steps-again" && stepName(block) == c.finalCheck() {
			for _, earlier := range c.steps[:i-1] {
				text.WriteString(earlier + "t_must test $? != 0\n")
			}
		}
		if c.Condition == "new-run-halfway" && stepName(block) == c.finalCheck() {
			text.WriteString("RUN+=-next\n" + c.steps[0] + c.rollback[0] + "t_must test $? != 0\nRUN=${RUN%-next}\n")
		}
		fmt.Fprintf(&text, "t_before_step %s\n%s", stepName(block), c.withFailure(block))
		if c.Condition == "repeat-each-step" {
			text.WriteString(block)
		}
		fmt.Fprintf(&text, "t_after_step %s $?\n", stepName(block))
	}
	return text.String()
}

func (c *Case) rollbackText() string {
	text := "BACK=ran\n"
	for _, block := range c.rollback {
		text += block + "[ $? = 0 ] || BACK=failed\n"
	}
	return text
}

// withFailure is the only change that a test makes to a page's commands.
func (c *Case) withFailure(block string) string {
	for _, cmd := range c.broken {
		if cmd.block == block {
			return block[:cmd.offset] + "t_break " + block[cmd.offset:]
		}
	}
	return block
}
