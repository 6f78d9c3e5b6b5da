package web_test

import (
	"context"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

// modelCorrection is a draft until it is applied. Undoing or discarding it removes it from the model.
type modelCorrection struct {
	id, exercise, kind string // kind is version, credit, step or omit
	bonus              int    // what a version adds to each run; it may be negative
	applied, mayLower  bool
	basis              string // see [model.versionsOf]
}

// judge replays the runs that the model has marked as unstable differently with every new version.
func (m *model) judge(ctx context.Context, client string, e *workshop.Edition, decode DecodeFunc) (any, error) {
	return judgeWithBonus(func(command string) bool { return m.unstable[strings.Fields(command)[1]] })(ctx, client, e, decode)
}

func (m *model) propose(*modelPerson) {
	c := modelCorrection{exercise: modelItems[m.IntN(len(modelItems))]}
	c.kind = []string{"version", "version", "version", "credit", "step", "omit"}[m.IntN(6)]
	if c.kind == "version" { // the model's browsers know one version, which an exam attempt would refuse
		c.exercise = modelItems[m.IntN(2)]
	}
	contradicts := func(other modelCorrection) bool { return other.exercise == c.exercise && other.kind != "version" }
	if len(m.corrections) > 3 || c.kind != "version" && slices.ContainsFunc(m.corrections, contradicts) {
		return
	}
	form := map[string]string{"credit": "kind=credit", "step": "kind=credit&step=one", "omit": "kind=omit"}[c.kind]
	if c.kind == "version" {
		c.basis = m.versionsOf(c.exercise)
		c.bonus = []int{-2, -1, 1, 2}[m.IntN(4)]
		// The judge reads the first bonus, so this one replaces those of the current version.
		form = "form=check&step=one&find=leader&replace=" + url.QueryEscape(fmt.Sprintf("leader and %d < 99", c.bonus))
	}
	c.id = path.Base(m.Staff("/corrections", "reason=Wrong&task="+c.exercise+".0&"+form))
	m.corrections = append(slices.Clone(m.corrections), c) // a backup has the earlier list
	m.interrupt()
}

// interrupt stops the server during a regrade: gracefully after a replay, or as a crash that leaves a claim behind.
func (m *model) interrupt() {
	ctx, stop := context.WithCancel(m.T.Context())
	defer stop()
	replays := 1 + m.IntN(4)
	if m.IntN(2) == 0 {
		if _, err := m.Store.Corrections.Claim(ctx); err == nil {
			m.happened["crash"]++
		}
	} else {
		m.Judge = func(ctx context.Context, client string, e *workshop.Edition, decode DecodeFunc) (any, error) {
			if replays--; replays == 0 {
				m.happened["interrupt"]++
				stop()
			}
			return m.judge(ctx, client, e, decode)
		}
		_ = m.Judging.DrainRegrades(ctx) // it fails if it was stopped
		m.Judge = m.judge
	}
	m.Restart()
}

// settleCorrection applies or discards a draft, or undoes a correction.
func (m *model) settleCorrection(*modelPerson) {
	if len(m.corrections) == 0 {
		return
	}
	i := m.IntN(len(m.corrections))
	c, others := m.corrections[i], slices.Delete(slices.Clone(m.corrections), i, i+1)
	switch page := "/corrections/" + c.id; {
	case c.applied && m.IntN(2) == 0:
	case c.applied && c.kind == "version" && m.versionsOf(c.exercise) != c.basis+c.id:
		m.Instructor.Do(422, "POST /class/w/"+m.ID+page+"/undo", "")
	case c.applied:
		m.happened["undo-correction"]++
		m.changeAsConfirmed(page+"/undo", "", func() { m.corrections = others })
	case m.IntN(5) == 0:
		m.change(page+"/discard", "", func() { m.corrections = others })
	case c.kind == "version" && m.versionsOf(c.exercise) != c.basis:
		m.Instructor.Do(422, "POST /class/w/"+m.ID+page+"/apply", "")
		m.change(page+"/discard", "", func() { m.corrections = others })
	default:
		c.applied, c.mayLower = true, m.IntN(2) == 0
		m.happened["correct-"+c.kind]++
		form := map[bool]string{true: "lower=1"}[c.mayLower]
		m.changeAsConfirmed(page+"/apply", form, func() { m.corrections = append(others, c) })
	}
}

// versionsOf joins the IDs of an exercise's applied versions in order. A draft can be applied only while they stay the same,
// and only the last one can be undone.
func (m *model) versionsOf(exercise string) string {
	var ids []string
	for _, c := range m.corrections {
		if c.applied && c.exercise == exercise && c.kind == "version" {
			ids = append(ids, c.id)
		}
	}
	return strings.Join(ids, "")
}

// correctedPoints returns what a delivery's replay is worth with the applied corrections.
func (m *model) correctedPoints(d delivery) int {
	points := d.points
	for _, c := range m.corrections {
		if c.applied && c.exercise == d.exercise && c.kind == "version" {
			regraded := min(max(d.points+c.bonus, 0), FullMarks)
			settled := !m.unstable[d.run] || d.points == FullMarks && regraded == FullMarks
			if settled && (c.mayLower || regraded > points) {
				points = regraded
			}
		}
	}
	return points
}

// correctedGrade applies the corrections that need no run.
func (m *model) correctedGrade(p *modelPerson, exercise string, grade float64) float64 {
	for _, c := range m.corrections {
		switch {
		case !c.applied || c.exercise != exercise || c.kind == "version":
		case c.kind == "omit":
			return 0
		case exercise != ExamTask || len(m.attemptsOf(p)) > 0: // the task has one step
			return FullMarks
		}
	}
	return grade
}
