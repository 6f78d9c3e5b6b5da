package grader

import (
	"cmp"
	"slices"
	"strings"
)

// This file decides the points of a sealed task. The rule numbers are those of the tables under "How a task is graded"
// in docs/teach/exams.md, whose examples TestSealedRulesInTheManual runs.

// progress describes the steps before the one that is being decided. It stays empty if steps may come in any order.
type progress struct {
	actionMissing bool // an action was not performed in time
	stepMissing   bool // a step of either kind was not passed
}

const (
	outOfOrder = "this counts only after the steps before it"
	unchanged  = "this was already true at the start, and did not change"
)

// decideEnd leaves every step passed or failed.
func (g *Grader) decideEnd(now int64) {
	var earlier progress
	for _, s := range g.steps {
		switch {
		case s.state == Failed: // S1: it missed its time limit
		case s.IsEndState():
			g.decideEndState(s, earlier)
		case s.state == Passed: // S2: the action was performed
		default: // S3
			s.skipped = s.state == ""
			g.decide(s, Failed, now)
		}

		if s.state == Passed || g.spec.AnyOrder {
			continue
		}
		earlier.stepMissing = true
		if !s.IsEndState() {
			earlier.actionMissing = true
		}
	}
}

// decideEndState ignores whether the step passed during the attempt, so that undone work earns nothing.
func (g *Grader) decideEndState(s *step, earlier progress) {
	seen, unmet := g.sealed.unmet[s]
	trueAtStart := g.sealed.givenSteps[s]
	neverFalse := !s.armed

	switch {
	case earlier.actionMissing: // S4
		s.credit = nil
		g.reportStep(s, Failed, outOfOrder)
	case unmet: // S5
		g.recountCredit(s)
		g.reportStep(s, Failed, seen)
	case trueAtStart && earlier.stepMissing: // S6
		s.credit = nil
		g.reportStep(s, Failed, outOfOrder)
	case neverFalse: // S7
		g.reportStep(s, Failed, unchanged)
	default: // S8
		g.reportStep(s, Passed, g.examine(s).text)
	}
}

// recountCredit replaces the partial credit that a step earned during the attempt with what it earns now.
func (g *Grader) recountCredit(s *step) {
	for _, c := range s.credit {
		holds, err := c.when.Holds(g.model)
		c.earned = c.armed && holds && err == nil
	}
}

// damageCost is the deduction for damage that has no cost of its own: the step that practice would withhold.
func (g *Grader) damageCost() int {
	last := g.steps[len(g.steps)-1]
	return max(1, last.Points)
}

// deductAtEnd charges the breaches, and then the damage that is left. Every step must have been decided.
func (g *Grader) deductAtEnd() {
	solved := !slices.ContainsFunc(g.steps, func(s *step) bool { return s.state != Passed })
	trueNevers := g.activeNevers()
	brokenDefaults := append(g.newViolations(), g.newDamage(solved)...)

	leftCost := 0
	if len(trueNevers) > 0 || len(brokenDefaults) > 0 { // D3
		leftCost = g.damageCost()
	} else if solved { // D4: only the setup can have broken a default rule
		brokenDefaults = append(g.ruleViolations(), describeDamage(g.sealed.leftDamage)...)
		leftCost = min(1, len(brokenDefaults))
	}

	repaired := len(brokenDefaults) == 0 && (solved || len(trueNevers) == 0)
	g.deductBreaches(repaired, g.damageCost()-leftCost, g.spec.Points())

	if leftCost > 0 {
		text := "Still broken at the end: " + strings.Join(append(trueNevers, abridge(brokenDefaults)...), " ")
		text = strings.ReplaceAll(text, ", or start over", "") // advice for practice
		g.deduct(Violation{AtMicros: g.sealed.endMicros, Text: text, Points: leftCost})
	}
}

// deductBreaches charges each breach, up to a total of limit. The allowance is what a repair of a default rule may cost
// in all. It keeps a learner who repairs damage from scoring below one who leaves it.
func (g *Grader) deductBreaches(repaired bool, allowance, limit int) {
	for _, b := range g.sealed.breaches {
		full := b.rule.Costs // D1
		if b.rule.Fatal {
			full = cmp.Or(full, g.damageCost()) // D2
		}

		cost := full
		switch {
		case repaired && b.afterWarning: // D5
			cost = 0
		case repaired && b.afterDamage: // D6
			cost = min(full, allowance)
			allowance -= cost
		}
		if cost < full {
			b.Text += " The deduction is reduced, because this was part of a repair."
		}

		remaining := max(0, limit-g.lostBy) // D7
		b.Points = min(cost, remaining)
		g.deduct(b.Violation)
	}
}
