package class

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"quorumlab/exercises"
	"quorumlab/lab/recording"
)

const incidentItem = "on-call-medium"

// incidentEdition has three causes with two variants each.
func incidentEdition() (*Edition, error) {
	e, err := edition(incidentItem, "Incident")()
	variant := e.Variants[0]
	e.Incidents, e.Variants = []string{"a", "a", "b", "b", "c", "c"}, nil
	for i, cause := range e.Incidents {
		variant.Task, variant.Solution = cause, fmt.Sprint(i)
		e.Variants = append(e.Variants, variant)
	}
	return e, err
}

func TestLearnersGetDifferentIncidents(t *testing.T) {
	c := newCourse(t, "solutions=1&task="+incidentItem)
	causes, variants := map[string]bool{}, map[string]bool{}
	var neighbor *client
	for i := range 6 {
		learner := c.client().join(fmt.Sprint("Learner ", i))
		body := learner.do(200, "GET /api/v1/class/exercises/"+incidentItem, "")
		var got struct {
			Seed           uint64
			Task, Solution string
		}
		noError(t, json.Unmarshal([]byte(body), &got))
		causes[got.Task], variants[got.Solution] = true, true
		if len(causes) != min(i+1, 3) || len(variants) != i+1 || exercises.IncidentLevel(got.Seed) != incidentItem {
			t.Fatalf("learner %d got %+v; dealt so far: %v, %v", i, got, causes, variants)
		}
		c.restart()
		expectText(t, learner.do(200, "GET /api/v1/class/exercises/"+incidentItem, ""), body)
		expectText(t, learner.do(200, "GET /my/", ""), "/on-call/?learner=")
		route, run := learner.start(incidentItem).commands(1).submission()
		learner.do(202, route, run)
		if neighbor != nil {
			neighbor.do(422, route, run)
		}
		neighbor = learner
	}
}

func TestDebriefCountsAsSolutionForLaterRuns(t *testing.T) {
	c := newCourse(t, "task="+incidentItem)
	execute(t, c.store, "UPDATE workshops SET solution_cost = 100, partial_credit = 1")
	c.judge = func(ctx context.Context, _ string, e *Edition, decode func() (*recording.Recording, error)) (any, error) {
		verdict, err := pointPerCommand(ctx, "", e, decode)
		verdict.(map[string]any)["debrief"] = []struct{}{{}}
		return verdict, err
	}
	learner := c.client().join("Learner")
	learner.submit(learner.start(incidentItem).commands(2))
	c.wait(time.Minute)
	learner.submit(learner.start(incidentItem).commands(fullMarks))
	c.expectTotal(2)
}
