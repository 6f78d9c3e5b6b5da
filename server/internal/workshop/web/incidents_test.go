package web_test

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"quorumlab/exercises"
	"quorumlab/lab/recording"
	"quorumlab/server/internal/workshop"
	. "quorumlab/server/internal/workshop/workshoptest"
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

func TestDebriefCountsAsSolutionForLaterRuns(t *testing.T) {
	c := NewCourse(t, "task="+IncidentItem)
	Execute(t, c.Store, "UPDATE workshops SET solution_cost = 100, partial_credit = 1")
	c.Judge = func(ctx context.Context, _ string, e *workshop.Edition, decode func() (*recording.Recording, error)) (any, error) {
		verdict, err := PointPerCommand(ctx, "", e, decode)
		verdict.(map[string]any)["debrief"] = []struct{}{{}}
		return verdict, err
	}
	learner := c.NewClient().Join("Learner")
	learner.Submit(learner.Start(IncidentItem).Commands(2))
	c.Wait(time.Minute)
	learner.Submit(learner.Start(IncidentItem).Commands(FullMarks))
	c.ExpectTotal(2)
}
