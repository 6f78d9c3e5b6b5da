package web_test

import (
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
)

func TestNoFormLowersAGradeWithoutAsking(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	past, future := c.In(-time.Hour), c.In(time.Hour)
	c.Staff("/people/roster", twoPeople)
	c.Staff("/sections", "title=Past&due="+past)
	c.Staff("/groups/dates", "group=Blue&due="+past)
	ana, ben := c.NewClient().Join("Ana Bell"), c.NewClient().Join("Ben Cole")
	c.Staff("/people/"+ben.Learner+"/until", "ask=1&until="+future) // it harms no one
	for _, learner := range []*Client{ana, ben} {
		learner.Submit(learner.Start(ExerciseA).Commands(6))
	}
	c.ExpectTotal(6)
	for page, form := range map[string]string{
		"/settings":                         "title=Course&due=" + past,
		"/groups/dates":                     "group=Red&due=" + past,
		"/items":                            "section:" + ExerciseA + "=" + c.Workshop().Sections[0].ID,
		"/people/" + ana.Learner + "/group": "group=Blue",
		"/people/" + ben.Learner + "/until": "until=",
		"/people/roster":                    "text=Name,ID number,Group\nAna Bell,1,Blue",
	} {
		ExpectText(t, ask(c, page, form), "<td>6</td><td>0 (late)</td>")
	}
	ExpectText(t, c.Page("/grades.csv"), "Ana Bell,6,", "Ben Cole,6,")
}

func TestAConfirmationIsRepeatedIfItAffectsMorePeople(t *testing.T) {
	c := NewCourse(t, "exam=1&"+examSettings)
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	ana.Do(200, examRoute, "{}")
	first := ask(c, "/exam/attempts", "change=end")
	ben.Do(200, examRoute, "{}")
	second := c.Instructor.Do(200, "POST /class/w/"+c.ID+"/exam/attempts", hiddenFields(first))
	ExpectText(t, second, "Nothing was changed yet", ">Ben<")
	expectClock(ana, "", 30)
	c.Staff("/exam/attempts", "change=pause&person="+ben.Learner)
	c.Wait(3 * time.Minute)
	c.Staff("/exam/attempts", hiddenFields(second))
	expectClock(ben, "staff", 0)
	ExpectText(t, c.Page("/people/"+ben.Learner), "09:00 UTC</time> until <time", "09:03 UTC</time>.", "29:5")
}

func TestAStaleImportPreviewEndsNoAttempt(t *testing.T) {
	c := NewCourse(t, "exam=1&"+examSettings)
	c.Staff("/people/roster", twoPeople)
	c.Staff("/groups/dates", "group=Blue&closes="+c.In(-time.Hour))
	ana := c.NewClient().Join("Ana Bell")
	route := "POST /class/w/" + c.ID + "/people/roster"
	preview := c.Instructor.Do(200, route, "text=Name,ID number,Group\nAna Bell,1,Blue")
	ana.Do(200, examRoute, "{}")
	question := c.Instructor.Do(200, route, "sure=1&"+hiddenFields(preview))
	ExpectText(t, question, "Nothing was changed yet", "Ended by closing")
	expectClock(ana, "", 30)
	c.Staff("/people/roster", hiddenFields(question))
	expectClock(ana, "closing", 0)
}

func TestAStaleSettingsFormRevertsNothing(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	version := func(page string) string { return "&version=" + tags(page, "name=version")[0]["value"] }
	stale := version(c.Page("/settings"))
	c.Staff("/settings", "title=Course&hint-cost=10"+stale)
	c.Staff("/settings", "title=Course&hint-cost=10"+stale) // submitted twice
	refusal := c.Instructor.Do(422, "POST /class/w/"+c.ID+"/settings", "title=Other&hint-cost=0"+stale)
	if ExpectText(t, refusal, "changed since you opened", `value="Other"`); c.Workshop().HintCost != 10 {
		t.Error("the stale form was saved")
	}
	c.Staff("/settings", "title=Other&hint-cost=0"+version(refusal))
}

func TestMergingDuringAnExam(t *testing.T) {
	c := NewCourse(t, "exam=1&"+examSettings)
	c.Staff("/people/roster", twoPeople)
	ana, ben := c.NewClient().Join("Ana Bell"), c.NewClient().Join("Ben Cole")
	ana.Do(200, examRoute, "{}")
	ben.Do(200, examRoute, "{}")
	merge, into := "/people/"+ben.Learner+"/merge", "into="+ana.Learner
	refuse(c, merge, into, "End the earlier attempt first")
	c.Staff("/exam/attempts", "change=end&person="+ana.Learner)
	confirmation := ask(c, merge, into)
	ExpectText(t, confirmation, ">Ben Cole</th>", "over the limit of attempts")
	ExpectNoText(t, confirmation, ">Ana Bell</th>") // her attempt still counts
	c.Staff(merge, into)
	ExpectText(t, c.Page("/exam")+ben.Do(200, statusRoute, ""), "Over the limit", `"overLimit":true`)

	ana.Do(303, "POST /my/delete", "")
	c.Staff("/people/roster", twoPeople)
	c.NewClient().Join("Ben Cole").Do(422, examRoute, "{}")
	c.Staff("/people/"+c.Grade().Rows[0].Aliases()[0].ID+"/unmerge", "")
	for _, row := range c.Grade().Rows {
		if row.ErasedAttempts != 1 || row.Group == "" {
			t.Errorf("%s has %d used attempts and the group %q", row.Name, row.ErasedAttempts, row.Group)
		}
	}
}

func TestMovingWorkListsTheGradesOfBothNames(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.Staff("/people/roster", twoPeople)
	wrong := c.NewClient().Join("Ana Bell")
	wrong.Submit(wrong.Start(ExerciseA).Commands(6))
	for name, form := range map[string]string{"Ben Cole": "into=" + c.Grade().Rows[1].ID, "Gus": "name=Gus"} {
		var rows []string
		for _, row := range confirmedGrade.FindAllStringSubmatch(ask(c, "/people/"+wrong.Learner+"/move-work", form), -1) {
			rows = append(rows, row[1]+": "+row[3])
		}
		if got := strings.Join(rows, ", "); got != "Ana Bell: no grade, "+name+": 6" {
			t.Errorf("the confirmation has %s", got)
		}
	}
}
