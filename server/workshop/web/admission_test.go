package web_test

import (
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
)

const twoPeople = "sure=1&text=Name,ID number,Group\nAna Bell,1,Red\nBen Cole,2,Blue"

var personalLink = regexp.MustCompile(`/join/(\w+)`)

func refusedJoin(c *Course, form string) string {
	c.T.Helper()
	return c.NewClient().Do(422, "POST /join", "code="+c.Code+"&"+form)
}

func TestErasureKeepsTheRosterEntryAndItsAttempts(t *testing.T) {
	c := NewCourse(t, "exam=1&"+examSettings)
	c.Staff("/people/roster", twoPeople)
	ana, alias := c.NewClient().Join("Ana Bell"), c.NewClient().Join("Annie Private")
	alias.Do(200, examRoute, "{}")
	run := alias.Save(alias.Start(ExamTask).Commands(2))
	c.Staff("/people/"+ana.Learner+"/merge", "into="+alias.Learner)
	ExpectText(t, ana.Do(200, "POST /my/delete", "ask=1"), "roster stays")
	ana.Do(303, "POST /my/delete", "")
	ExpectNoText(t, Dump(t, c.Store), "Annie Private", run.ID, ana.Learner, alias.Learner)
	ExpectText(t, c.Page("/grades.csv?group=Red"), "Ana Bell,,0,")
	ExpectText(t, c.Page("/history"), "Ana Bell erased their own data")
	for range 2 {
		ana = c.NewClient().Join("Ana Bell")
		ExpectText(t, ana.Do(422, examRoute, "{}"), "no exam attempts left")
		ana.Do(303, "POST /my/delete", "")
	}
	ana = c.NewClient().Join("Ana Bell")
	c.Staff("/people/"+ana.Learner+"/exam", "attempts=1")
	ExpectText(t, ana.Do(200, examRoute, "{}"), `"attemptsLeft":0`)
}

func TestErasureByRequest(t *testing.T) {
	c := NewCourse(t, "approve-erasure=1&task="+ExerciseA)
	ana := c.NewClient().Join("Ana")
	decide := "/people/" + ana.Learner + "/erasure"
	ana.Submit(ana.Start(ExerciseA).Commands(6))
	ana.Do(303, "POST /my/delete", "")
	c.ExpectTotal(6)
	ExpectText(t, c.Page("/people")+c.Page("/grades"), "Ana</a> asked for", "1 person asked for")
	ana.Do(303, "POST /my/withdraw-erasure", "")
	refuse(c, decide, "decision=approve", "no open erasure request")
	ana.Do(303, "POST /my/delete", "")
	c.Staff(decide, "decision=decline")
	ExpectText(t, ana.Do(200, "GET /my/", ""), "was declined", "Erase my data")
	ana.Do(303, "POST /my/delete", "")
	c.Staff(decide, "decision=approve")
	ana.Do(401, statusRoute, "")
	ExpectNoText(t, Dump(t, c.Store), ana.Learner, "Ana ")
}

func TestErasureRequestsAreLimited(t *testing.T) {
	ana := NewCourse(t, "approve-erasure=1&task="+ExerciseA).NewClient().Join("Ana")
	for range 21 {
		ana.Do(303, "POST /my/delete", "")
		ana.Do(303, "POST /my/withdraw-erasure", "")
	}
	ExpectText(t, ana.Do(422, "POST /my/delete", ""), "asked too often")
}

func TestAdmission(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.Staff("/people/roster", twoPeople)
	guest := c.NewClient().Join("Gus Guest")
	c.Staff("/people/"+guest.Learner+"/delete", "")
	ExpectText(t, refusedJoin(c, "name=GUS GUEST"), "Ask your instructor")
	ExpectText(t, refusedJoin(c, "name=Guest, Gus&new=1"), "Ask your instructor")
	c.Staff("/people/"+guest.Learner+"/restore", "")
	c.Staff("/people/admission", "roster-only=1")
	ExpectText(t, c.Page("/wall"), "Only people on the")
	c.Staff("/settings", "title=Course") // a request that omits the setting
	ExpectText(t, refusedJoin(c, "name=Eve&new=1"), "Only people on the roster")
	ExpectText(t, refusedJoin(c, "name=Bell Ana"), "Are you Ana Bell?")
	c.NewClient().Join("Ana Bell")
	guest.Do(200, statusRoute, "")
}

func TestRosterOfAddresses(t *testing.T) {
	const roster = "sure=1&text=ana@example.org\nben@example.org"
	c := NewCourse(t, "roster-only=1&task="+ExerciseA)
	c.Staff("/people/roster", roster)
	ExpectText(t, refusedJoin(c, "name=Ana Bell"), `name="identifier"`)
	ExpectText(t, refusedJoin(c, "name=Ana Bell&identifier=eve@example.org&new=1"), "Only people on the roster")
	ana := c.NewClient().Join("Ana Bell&identifier=ANA@example.org")
	ana.Do(422, "POST /my/name", "name=Somebody Else")
	refusedJoin(c, "name=Eve&identifier=ana@example.org")
	ben := c.NewClient().Join("ben@example.org")
	ExpectText(t, ben.Do(200, "GET /my/", ""), "Save name")
	ben.Do(303, "POST /my/name", "name=Ben Cole")
	c.Staff("/people/roster", roster)
	if rows := c.Grade().Rows; len(rows) != 2 || rows[0].Name != "Ana Bell" || rows[1].Name != "Ben Cole" {
		t.Errorf("the people are %s", c.Page("/grades.csv"))
	}
}

func TestMovingWorkOffAWronglyClaimedName(t *testing.T) {
	for _, target := range []string{"Ben Cole", "Gus Guest"} {
		t.Run(target, func(t *testing.T) {
			c := NewCourse(t, "exam=1&"+examSettings)
			c.Staff("/people/roster", twoPeople)
			exported := c.Instructor.Do(200, "POST /class/w/"+c.ID+"/people/links", "")
			wrong := c.NewClient().Join("Ana Bell")
			c.Staff("/people/"+wrong.Learner+"/exam", "minutes=15")
			wrong.Do(200, examRoute, "{}")
			run := wrong.Save(wrong.Start(ExamTask).Commands(2))
			page, form := "/people/"+wrong.Learner+"/move-work", "name="+target
			refuse(c, page, "name=Ben Cole", "Someone else")
			if target == "Ben Cole" {
				form = "into=" + c.Grade().Rows[1].ID
			} else {
				c.Grade()
			}
			ExpectText(t, ask(c, page, form), "to "+target+"?")
			c.Staff(page, form)

			ExpectText(t, wrong.Do(200, statusRoute, ""), `"name":"`+target)
			expectClock(wrong, "", 28) // the extra time was Ana's
			wrong.Save(run.Commands(1))
			c.Staff("/exam/attempts", "change=end")
			c.Grade()
			ExpectText(t, c.Page("/grades.csv"), "Ana Bell,,0,", target+",3,3,")
			c.NewClient().Do(404, "GET /join/"+personalLink.FindStringSubmatch(exported)[1], "")
			ana := c.NewClient().Join("Ana Bell")
			ana.Do(200, examRoute, "{}")
			expectClock(ana, "", 45)
		})
	}
}

func TestRenaming(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	ana, ben := c.NewClient().Join("Anna"), c.NewClient().Join("Ben")
	refuse(c, "/people/"+ana.Learner+"/rename", "name=ben", "Someone else")
	c.Staff("/people/"+ana.Learner+"/rename", "name=Ana")
	ExpectText(t, ana.Do(200, statusRoute, "")+ben.Do(200, statusRoute, ""), `"name":"Ana"`, `"name":"Ben"`)
	ExpectText(t, refusedJoin(c, "name=ana"), "already joined")
	ExpectText(t, c.Page("/history"), "Renamed Anna to Ana")
}

func TestUndoingAMergeAfterErasureReturnsEachAllowance(t *testing.T) {
	c := NewCourse(t, "exam=1&"+examSettings)
	c.Staff("/sections", "title=Week")
	c.Staff("/people/roster", twoPeople)
	ana, ben := c.NewClient().Join("Ana Bell"), c.NewClient().Join("Ben Cole")
	c.Staff("/people/"+ana.Learner+"/exam", "minutes=5")
	c.Staff("/people/"+ben.Learner+"/exam", "minutes=15&attempts=1")
	c.Staff("/people/"+ben.Learner+"/until", "section="+c.Workshop().Sections[0].ID+"&until="+c.In(time.Hour))
	allowances := func() (all []string) {
		for _, row := range c.Grade().Rows {
			all = append(all, fmt.Sprint(row.Name, row.Group, row.ExtraMinutes, row.ExtraAttempts, row.Extensions()))
		}
		return all
	}
	want := allowances()
	c.Staff("/people/"+ben.Learner+"/merge", "into="+ana.Learner)
	ana.Do(303, "POST /my/delete", "")
	c.Staff("/people/"+c.Grade().Rows[0].Aliases()[0].ID+"/unmerge", "")
	if got := allowances(); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
