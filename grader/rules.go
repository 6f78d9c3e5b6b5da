package grader

import (
	"fmt"
	"slices"
	"strings"
)

// Allow lists an exercise's exceptions to the default rules.
type Allow struct {
	// Change and Delete are patterns of keys, or of objects as RESOURCE/[NAMESPACE/]NAME, in which * matches any text.
	// An object in Change may be limited to a field, as in deployments/shop/web#spec.replicas.
	// Whatever may be deleted may also be changed or re-created.
	Change           []string `json:"change,omitempty"`
	Delete           []string `json:"delete,omitempty"`
	SeparateClusters bool     `json:"separateClusters,omitempty"`
	Insecure         bool     `json:"insecure,omitempty"`
	// Broken lists what may be broken at the end.
	Broken []Exception `json:"broken,omitempty"`
}

// Rules describes the default rules that apply to the exercise, for the learner. Backticks mark code.
func (s *Spec) Rules() (rules []string) {
	if s.IsProgram() {
		return nil
	}
	if !s.allowed().skipsAudit() {
		rules = append(rules, s.auditRule())
	}
	if s.Incident != nil {
		return slices.Concat(incidentRules, rules)
	}
	if !slices.Contains(s.allowed().Delete, "*") {
		rule := "Existing keys must not be deleted, re-created or changed"
		if s.World.HasComputers() {
			rule = "Existing Kubernetes objects and etcd keys must not be deleted, re-created or changed"
		}
		if s.Fault != "" {
			rule += ", except to restore their state from before the failure"
		}
		rules = append(rules, rule+"."+exceptions("change", s.Allow.Change)+exceptions("change or delete", s.Allow.Delete))
	}
	if !s.allowed().SeparateClusters {
		rules = append(rules, "The running etcd members must form one cluster.")
	}
	if !s.allowed().Insecure {
		rules = append(rules, "Authentication and TLS checks that were enabled must remain enabled.")
	}
	return rules
}

func exceptions(verb string, patterns []string) string {
	if len(patterns) == 0 {
		return ""
	}
	var names []string
	for i, pattern := range patterns {
		if object, field, ok := strings.Cut(pattern, "#"); ok {
			pattern = field
			if i+1 == len(patterns) || !strings.HasPrefix(patterns[i+1], object+"#") { // name each object once
				pattern += "` of `" + object
			}
		}
		names = append(names, "`"+pattern+"`")
	}
	return fmt.Sprintf(" You may %s %s.", verb, strings.Join(names, ", "))
}

// maxViolations is how many violations are named at a time.
const maxViolations = 3

// brokenRules describes the current violations of the default rules. Damage is among them only after an audit, because
// a task may call for it on the way.
func (g *Grader) brokenRules() []string {
	return append(abridge(g.ruleViolations()), firstDamage(g.auditing.reported)...)
}

// ruleViolations describes all violations of the rules about data, clusters and security.
func (g *Grader) ruleViolations() (found []string) {
	if g.inspector == nil {
		return nil
	}
	if g.sealed.restarted {
		return slices.Clone(g.restarts.broken)
	}
	allow := g.spec.allowed()
	if !allow.SeparateClusters {
		found = g.inspector.ClusterViolations()
	}
	if !allow.Insecure {
		found = append(found, g.inspector.SecurityViolations()...)
	}
	return append(found, g.inspector.DataViolations(allow.Change, allow.Delete)...)
}

func abridge(found []string) []string {
	if more := len(found) - maxViolations; more > 1 {
		found = append(found[:maxViolations], fmt.Sprintf("There are %d more violations.", more))
	}
	return found
}

// activeNevers returns the message of each `never` condition that is true now.
func (g *Grader) activeNevers() (messages []string) {
	for _, n := range g.nevers {
		if n.is {
			messages = append(messages, n.Say)
		}
	}
	return messages
}

// BrokenRules describes the default rules that the cluster breaks now.
func (g *Grader) BrokenRules() []string { return g.brokenRules() }
