package procedures

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// expectation is what a case requires in addition to a safe end.
type expectation int

const (
	mayStop expectation = iota
	mustFinish
	mustStop
	mustFailCheck // the cluster is damaged just before the final check, so no rollback follows
)

// Case is one run of a procedure.
type Case struct {
	*Procedure
	Condition string
	// LabOnly means that the case breaks a command for Kubernetes, which real etcd's side does not run.
	LabOnly bool
	// oneRelease means that a second release of etcd would show nothing new.
	oneRelease bool
	expect     expectation
	broken     []command // those that are made to fail
}

// Name is the procedure and the condition, such as back-up/full-disk.
func (c *Case) Name() string { return c.ID + "/" + c.Condition }

// conditions apply to every procedure, unless its fixture skips them. conditions.sh and Case.Script implement them.
var conditions = []struct {
	name   string
	expect expectation
}{
	{"healthy", mustFinish},
	{"large", mustFinish},
	{"restored-before", mustFinish},
	{"mount-point", mustFinish},
	{"repeat-each-step", mustFinish},
	{"undo-and-redo", mustFinish},
	{"isolated", mayStop},
	{"host-fails", mayStop},
	{"older-tool", mayStop},
	{"disk-fills", mayStop},
	{"missing-tool", mustStop},
	{"full-disk", mustStop},
	{"truncated-snapshot", mustStop},
	{"check-member-down", mustFailCheck},
	{"check-member-differs", mustFailCheck},
	{"check-other-cluster", mustFailCheck},
}

// command is a place where a block calls a program that can fail, or a function that does.
type command struct {
	block  string
	offset int // in bytes
}

var fallible = regexp.MustCompile(`(?:^ *|\$\(|[{;!] |&& |\b(?:if|elif|then|retry) )(` +
	`ssh|scp|etcdctl|etcdutl|openssl|ctl|serves|status|data_hash|compare|verify|stage|roll|set_power|save_baseline|` +
	`check_address|etcd_config|etcd_version|(?:stop|start)_etcd|(?:check|stop|start|await)_control_plane|move_manifest)\s`)

// commands returns the first fallible command of each line.
func commands(block string) (found []command) {
	offset := 0
	for line := range strings.Lines(block) {
		if match := fallible.FindStringSubmatchIndex(line); match != nil {
			found = append(found, command{block, offset + match[2]})
		}
		offset += len(line)
	}
	return found
}

// Cases returns the whole matrix. Each command of a block fails in the first procedure that has the block. The others
// that share a step break only its last command, and so does the newest release.
func Cases(procedures []*Procedure) (cases []*Case) {
	seen := map[string]bool{}
	// This one comes first, because it reaches every line of the shared blocks.
	first := max(0, slices.IndexFunc(procedures, func(p *Procedure) bool { return p.ID == "restore-three-members" }))
	for _, p := range slices.Concat(procedures[first:], procedures[:first]) {
		cases = append(cases, p.conditionCases()...)
		for i, block := range slices.Concat(p.setup, p.steps) {
			name := stepName(block)
			breakable := commands(block)
			switch {
			case name != "" && seen[block]:
				breakable = breakable[len(breakable)-1:]
			case name != "":
			case seen[block] || !strings.Contains(block, "() "):
				continue
			default:
				name = fmt.Sprint("setup", i+1)
			}
			seen[block] = true
			for n, cmd := range breakable {
				line := 1 + strings.Count(block[:cmd.offset], "\n")
				cases = append(cases, &Case{
					Procedure:  p,
					Condition:  fmt.Sprintf("fail-%s-%d", name, line),
					LabOnly:    strings.Contains(block, "kube-apiserver"),
					oneRelease: stepName(block) == "" || n < len(breakable)-1,
					broken:     []command{cmd},
				})
			}
		}
	}
	return cases
}

func (p *Procedure) conditionCases() (cases []*Case) {
	for _, condition := range conditions {
		if slices.Contains(p.declared("skip"), condition.name) {
			continue
		}
		c := &Case{Procedure: p, Condition: condition.name, expect: condition.expect}
		if c.Condition == "repeat-each-step" {
			for _, block := range p.steps {
				breakable := commands(block)
				c.broken = append(c.broken, breakable[len(breakable)-1])
			}
		}
		cases = append(cases, c)
	}
	for _, name := range p.declared("finishes") {
		cases = append(cases, &Case{Procedure: p, Condition: name, expect: mustFinish})
	}
	for _, name := range p.declared("stops") {
		cases = append(cases, &Case{Procedure: p, Condition: name, expect: mustStop})
	}
	return cases
}
