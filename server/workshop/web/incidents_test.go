package web_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"quorumlab/internal/course/exercises"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

func TestLearnersGetDifferentIncidents(t *testing.T) {
	c := NewCourse(t, freeSolutions+"&task="+IncidentItem)
	causes, variants := map[string]bool{}, map[string]bool{}
	var neighbor *Client
	for i := range 6 {
		learner := c.NewClient().Join(fmt.Sprint("Learner ", i))
		body := learner.Do(200, "GET /api/v1/class/exercises/"+IncidentItem, "")
		var got struct {
			Seed           uint64
			Task, Solution string
		}
		NoError(t, json.Unmarshal([]byte(body), &got))
		NoError(t, json.Unmarshal([]byte(learner.Do(200, "POST /api/v1/class/solutions/"+IncidentItem, "{}")), &got))
		causes[got.Task], variants[got.Solution] = true, true
		if len(causes) != min(i+1, 3) || len(variants) != i+1 || exercises.IncidentLevel(got.Seed) != IncidentItem {
			t.Fatalf("learner %d got %+v; dealt so far: %v, %v", i, got, causes, variants)
		}
		c.Restart()
		ExpectText(t, learner.Do(200, "GET /api/v1/class/exercises/"+IncidentItem, ""), body)
		ExpectText(t, learner.Do(200, "GET /my/", ""), "/on-call/?learner=")
		route, run := learner.Start(IncidentItem).Commands(1).Submission()
		learner.Do(202, route, run)
		if neighbor != nil {
			neighbor.Do(422, route, run)
		}
		neighbor = learner
	}
}

const escalate = `{"type":"line","session":1,"text":"lab escalate"}`

// incidentCourse ends an incident with a debrief once it is passed or escalated.
func incidentCourse(t *testing.T, form string) (*Course, *Client) {
	c := NewCourse(t, form+"&task="+IncidentItem)
	c.Judge = func(ctx context.Context, _ string, e *workshop.Edition, decode DecodeFunc) (any, error) {
		rec, err := decode()
		if err != nil {
			return nil, err
		}
		commands := workshop.CommandsIn(rec)
		points := min(len(commands), FullMarks)
		verdict := Object{"passed": points == FullMarks, "points": points, "of": FullMarks, "experience": workshop.Experience{}}
		if points == FullMarks || points > 0 && commands[len(commands)-1].Text == "lab escalate" {
			verdict["debrief"] = []Object{{}}
		}
		return verdict, nil
	}
	return c, c.NewClient().Join("Ana")
}

func TestARetryAfterADebriefIsANewIncident(t *testing.T) {
	c, ana := incidentCourse(t, "solutions=1")
	causes := map[string]bool{}
	var first *Run
	for range 3 {
		var got struct{ Task string }
		NoError(t, json.Unmarshal([]byte(ana.Do(200, "GET /api/v1/class/exercises/"+IncidentItem, "")), &got))
		if causes[got.Task] {
			t.Fatalf("the cause %s was dealt twice", got.Task)
		}
		causes[got.Task] = true
		run := ana.Start(IncidentItem).Commands(1).Enter(escalate)
		first = cmp.Or(first, run)
		ana.Submit(run) // the next one does not wait for its result
	}
	c.ExpectTotal(2)
	ana.Submit(NewRun(IncidentItem, first.Rec.Seed).Commands(FullMarks))
	c.ExpectTotal(2)
	ExpectText(t, ana.Do(200, "GET /my/", ""), "after its debrief")
	ExpectNoText(t, ana.Do(200, "GET /my/", "")+c.Page("/grades"), "Passed", "review<")

	fourth := ana.Save(ana.Start(IncidentItem).Commands(3))
	c.ExpectTotal(3)
	ana.Submit(fourth.Commands(3))
	c.ExpectTotal(FullMarks)
	ExpectNoText(t, ana.Do(200, "GET /my/", ""), "after its debrief")

	// The debrief of an incident that has ended needs its own text and repair.
	ended := fmt.Sprint(IncidentItem, "?incident=", first.Rec.Seed)
	ExpectText(t, ana.Do(200, "GET /api/v1/class/exercises/"+ended, ""), fmt.Sprint(`"seed":`, first.Rec.Seed))
	const repair = "POST /api/v1/class/solutions/"
	if ana.Do(200, repair+ended, "{}") == ana.Do(200, repair+IncidentItem, "{}") {
		t.Error("an ended incident has the repair of the current one")
	}
	ana.Do(404, "GET /api/v1/class/exercises/"+IncidentItem+"?incident=1", "")

	correct(c, IncidentItem+".0", "form=check&step=one&find=leader&replace=quorum_lost")
	ExpectNoText(t, c.Page("/grades"), "for review")
}

func TestABranchFromBeforeADebriefEarnsNothing(t *testing.T) {
	for _, partial := range []string{"0", "1"} {
		c, ana := incidentCourse(t, "partial="+partial)
		run := ana.Save(ana.Start(IncidentItem).Commands(1))
		branch := &Run{ID: workshop.NewID(), Rec: run.Rec}
		branch.Rec.Inputs = slices.Clone(run.Rec.Inputs)
		ana.Save(run.Enter(escalate)) // the browser never submits it
		ana.Submit(ana.Save(branch.Commands(FullMarks)))
		c.ExpectTotal(2)
	}
}

func TestAnIncidentCanBeRestartedUntilItsDebrief(t *testing.T) {
	c, ana := incidentCourse(t, "partial=1")
	seed := ana.Save(ana.Start(IncidentItem).Commands(1)).Rec.Seed
	c.ExpectTotal(1)
	again := ana.Start(IncidentItem)
	if again.Rec.Seed != seed {
		t.Error("a pause dealt a new incident")
	}
	ana.Submit(again.Commands(FullMarks))
	c.ExpectTotal(FullMarks)
}

func TestAStoredRetryOfAnIncidentKeepsItsGrade(t *testing.T) {
	c, ana := incidentCourse(t, "partial=0")
	first := ana.Save(ana.Start(IncidentItem).Enter(escalate))
	ana.Submit(NewRun(IncidentItem, first.Rec.Seed).Commands(FullMarks))
	Execute(t, c.Store, "UPDATE submissions SET incident = 0") // as an earlier release stored it
	c.ExpectTotal(FullMarks)
	Execute(t, c.Store, "UPDATE submissions SET incident = 0, debriefed = 0")
	if ana.Start(IncidentItem).Rec.Seed == first.Rec.Seed {
		t.Error("the same incident was dealt again")
	}
}
