package grading_test

import (
	"fmt"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

func TestALearnerSeesTheirPlaceInTheQueue(t *testing.T) {
	c := NewCourse(t, "task="+QueuedTask)
	var last *Client
	for i := range 9 {
		last = c.NewClient().Join(fmt.Sprint("Learner ", i))
		last.SubmitTicks(500)
		c.Wait(time.Second)
	}
	status := func() string { return last.Do(200, "GET /api/v1/class/runs", "") }
	gradeOne := func() {
		run, err := c.Store.Queue.NextReady(t.Context(), nil)
		NoError(t, err)
		run.State = workshop.StateJudged
		NoError(t, StoreResult(t.Context(), c.Store, &run.Submission))
		c.Wait(7 * time.Second) // and each request takes one
	}
	c.Wait(time.Minute)
	for _, position := range []int{9, 8, 7} {
		ExpectText(t, status(), fmt.Sprintf(`"queue":{"position":%d,"text"`, position))
		gradeOne()
	}
	ExpectText(t, status(), `"position":6,"seconds":48`)
	ExpectText(t, last.Do(200, "GET /my/", ""), "number 6 in the grading queue. Expect the result in about 50 seconds.")

	// Once the graders have stopped, their earlier speed promises nothing.
	for range 15 {
		c.Wait(10 * time.Second)
		status()
	}
	ExpectText(t, status(), `"queue":{"position":6,"text"`)

	// A postponed run holds nobody up.
	run, err := c.Store.Queue.NextReady(t.Context(), nil)
	NoError(t, err)
	NoError(t, c.Store.Queue.PostponeRun(t.Context(), run, workshop.ErrUnsupported))
	c.Wait(time.Second)
	ExpectText(t, status(), `"position":5`)

	for range 6 {
		gradeOne()
	}
	ExpectNoText(t, status(), `"queue"`)
}
