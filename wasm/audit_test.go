//go:build !wasip1

package main

import (
	"fmt"
	"os"
	"regexp"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

// audit checks the explanations of the attempts that TestPlayer plays anyway, if WHY_AUDIT names a file. It appends what
// `lab why` says after each attempt, and a line that starts with FAULT for each error. The Makefile looks for those.
type audit struct {
	*attempt
	script  string
	healthy bool // according to the latest use of `lab why`
	blamed  bool
	faults  []string
}

var quotedCommand = regexp.MustCompile("you ran `([^`]*)`")

func newAudit(a *attempt, lines []string) *audit {
	checker := &audit{attempt: a, script: strings.NewReplacer("`", "'", "\t", " ").Replace(strings.Join(lines, "\n"))}
	a.world.Observe(checker.observe)
	return checker
}

func (a *audit) observe(e *event.Event) {
	if e.Type != event.Why {
		return
	}
	a.healthy, a.blamed = a.healthy || e.State == "healthy", a.blamed || e.State == "cause"
	if match := quotedCommand.FindStringSubmatch(e.Text); match != nil {
		for part := range strings.SplitSeq(match[1], "…") {
			if !strings.Contains(a.script, part) {
				a.faults = append(a.faults, "it quotes a command that was not typed: "+e.Text)
			}
		}
	}
}

func (a *audit) finish() error {
	name := os.Getenv("WHY_AUDIT")
	if name == "" || a.spec.Exam {
		return nil
	}
	a.healthy, a.blamed = false, false
	text, err := a.world.Why(shell.Author{})
	if err != nil {
		return err
	}
	if broken := a.grader.BrokenRules(); a.healthy && len(broken) > 0 {
		a.faults = append(a.faults, "it reports a healthy cluster, but "+broken[0])
	}
	if separate := a.inspector.ClusterViolations(); !a.blamed && len(separate) > 0 {
		a.faults = append(a.faults, "it names no cause, but "+separate[0])
	}
	for _, fault := range a.faults {
		text += fmt.Sprintf("FAULT in lab why after an attempt at %s: %s\n", a.spec.ID, fault)
	}
	file, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = fmt.Fprintf(file, "=== %s\n%s\n---\n%s", a.spec.ID, a.script, text)
	return err
}
