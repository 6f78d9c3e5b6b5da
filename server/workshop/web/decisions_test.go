package web_test

import (
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
)

func TestDecisionsSurviveReopening(t *testing.T) {
	for decision, total := range map[string]float64{"decline": 1, "late": 3, "accept": 6} {
		t.Run(decision, func(t *testing.T) {
			c := NewCourse(t, "late=50&task="+ExerciseA)
			ana := c.NewClient().Join("Ana")
			run := ana.Save(ana.Start(ExerciseA).Commands(1))
			c.Staff("/closing", "")
			ana.Save(run.Commands(4))
			c.Grade() // the run is also graded at this point
			ana.Submit(ana.Save(run.Commands(1)))
			id := c.Grade().Held()[0].Held.ID
			ExpectText(t, ask(c, "/closing", "open=1"), "<td>1</td><td>6</td>")
			c.Staff("/review", "decision="+decision+"&run="+id)
			ExpectText(t, ask(c, "/closing", "open=1"), "changes no verified grade")
			c.Staff("/closing", "open=1")
			c.ExpectTotal(total)
			ana.Save(ana.Start(ExerciseA).Commands(4))
			c.ExpectTotal(max(total, 4))
			ExpectText(t, c.Page("/grades/"+ana.Learner+"/"+ExerciseA), `value="undo"`)
			c.Staff("/review", "decision=undo&run="+id)
			c.ExpectTotal(6)
		})
	}
}

// Earlier releases stored a decision without its time, and ignored it while the workshop was open.
func TestEarlierDecisionsKeepTheirEffect(t *testing.T) {
	for name, test := range map[string]struct {
		upgrade string
		total   float64
	}{"declined and reopened": {"UPDATE workshops SET closed = 0", 6}, "declined and still closed": {"SELECT 1", 0}} {
		t.Run(name, func(t *testing.T) {
			c := NewCourse(t, "task="+ExerciseA)
			ana := c.NewClient().Join("Ana")
			c.Staff("/closing", "")
			ana.Submit(ana.Start(ExerciseA).Commands(6))
			Execute(t, c.Store, "UPDATE submissions SET decision = 3")
			Execute(t, c.Store, test.upgrade)
			c.ExpectTotal(test.total)
			c.Staff("/closing", "open=1")
			c.ExpectTotal(test.total)
		})
	}
}

func TestMergeConfirmationShowsGrades(t *testing.T) {
	c := NewCourse(t, "hint-cost=40&task="+ExerciseA)
	ana, duplicate := c.NewClient().Join("Ana"), c.NewClient().Join("Ana B")
	ana.Submit(ana.Start(ExerciseA).Enter(`{"type":"hint","step":"one"}`).Commands(6))
	c.Staff("/mark", "learner="+duplicate.Learner+"&exercise="+ExerciseA+"&points=1&reason=tried")
	c.ExpectTotal(3.6)
	before := Dump(t, c.Store)
	ExpectText(t, ask(c, "/people/"+duplicate.Learner+"/merge", "into="+ana.Learner),
		"<td>3.6 (help deducted)</td><td>1 (override)</td>")
	if Dump(t, c.Store) != before {
		t.Error("the confirmation changed the database")
	}
}

func TestCopyMovesDatesByCalendarDays(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA+"&opens=2030-09-02T09:00:00-04:00")
	c.Staff("/sections", "title=Week 1&due=2030-09-06T23:59:00-04:00")
	c.Staff("/sections", "title=Week 10&due=2030-11-03T02:30:00-05:00") // a time that the clocks will skip
	c.Staff("/sections", "title=Week 11&due=2030-11-15T23:59:00-05:00")
	refuse(c, "/copy", "title=Spring&day=2031-01-06&zone=New York", "America/New_York")
	c.ID = c.Staff("/copy", "title=Spring&day=2031-01-06&zone=America/New_York")[len("/class/w/"):][:len(c.ID)]
	w := c.Workshop()
	for want, got := range map[string]time.Time{
		"2031-01-06T09:00:00-05:00": w.Opens, "2031-01-10T23:59:00-05:00": w.Sections[0].Due,
		"2031-03-09T03:30:00-04:00": w.Sections[1].Due, "2031-03-21T23:59:00-04:00": w.Sections[2].Due,
	} {
		if at, _ := time.Parse(time.RFC3339, want); !got.Equal(at) {
			t.Errorf("got %v, want %s", got, want)
		}
	}
}
