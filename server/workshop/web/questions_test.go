package web_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
)

const answerRoute = "POST /api/v1/class/answers/lesson:elections"

func choose(learner *Client, question string, choice int) {
	learner.T.Helper()
	learner.Wait(time.Second)
	learner.Do(200, answerRoute, fmt.Sprintf(`{"question":%q,"choice":%d,"right":true}`, question, choice))
}

// expectMissed compares the page's counts, in order.
func expectMissed(c *Course, query, want string) {
	c.T.Helper()
	got := regexp.MustCompile(`\d+ of \d+`).FindAllString(c.Page("/questions"+query), -1)
	if strings.Join(got, ", ") != want {
		c.T.Errorf("missed%s: got %q, want %q", query, got, want)
	}
}

func TestStaffSeeFirstAnswers(t *testing.T) {
	ExpectText(t, NewCourse(t, "task="+ExerciseA).Page("/questions"), "no lessons with questions")
	c := NewCourse(t, "lesson=elections")
	ExpectText(t, c.Page("/questions"), "No answers yet in: Elections.")
	ana, ben, cid := c.NewClient().Join("Ana"), c.NewClient().Join("Ben"), c.NewClient().Join("Cid")
	choose(ana, "1", 0)
	choose(ana, "qvotes", 2)
	choose(ana, "qvotes", 1) // the right choice, too late
	choose(ben, "qvotes", 2)
	choose(cid, "qvotes", 0)
	ben.Do(200, answerRoute, `{"question":"quorum","choice":3,"right":false}`)
	cid.Do(200, answerRoute, `{"question":"quorum","right":true}`)

	expectMissed(c, "", "3 of 3, 1 of 2, 0 of 1")
	page := c.Page("/questions")
	ExpectText(t, page, "2 learners chose:</strong> Five", "Not every member must vote.", "Correct: Three",
		`href="/lessons/elections/#votes"`, "Generated <code>quorum</code> puzzle", "Nobody missed it.")
	ExpectNoText(t, page, "Two is a minority.", "Ana", "No answers yet")
	c.Staff("/people/"+ana.Learner+"/group", "group=A")
	expectMissed(c, "?group=A", "1 of 1, 0 of 1")
	ExpectText(t, ben.Do(200, "GET /my/everything.json", ""), `{"lesson":"elections","question":"qvotes","choice":2,"right":false}`,
		`{"lesson":"elections","question":"quorum","choice":-1,"right":false}`)
}

func TestAnswersFollowThePerson(t *testing.T) {
	c := NewCourse(t, "lesson=elections")
	ana, again := c.NewClient().Join("Ana"), c.NewClient().Join("Ana Again")
	choose(again, "qvotes", 0)
	choose(ana, "qvotes", 1)
	c.Staff("/people/"+again.Learner+"/merge", "into="+ana.Learner)
	expectMissed(c, "", "1 of 1")
	NoError(t, c.Store.People.Unmerge(t.Context(), c.Workshop(), again.Learner))
	expectMissed(c, "", "1 of 2")
	c.Staff("/people/"+again.Learner+"/delete", "")
	expectMissed(c, "", "0 of 1")

	erased, err := c.Store.Records.Person(t.Context(), ana.Learner)
	NoError(t, err)
	NoError(t, c.Store.Erasure.ErasePerson(t.Context(), c.Workshop(), ana.Learner, "Erased a person"))
	if left, err := c.Store.Work.FirstAnswers(t.Context(), erased); err != nil || len(left) > 0 {
		t.Errorf("an erased person still has the answers %v: %v", left, err)
	}
}

func TestInvalidAnswersAreRefused(t *testing.T) {
	c := NewCourse(t, "lesson=elections&task="+ExerciseA)
	ana := c.NewClient().Join("Ana")
	for _, body := range []string{
		`{"question":"qnone","choice":0}`, `{"question":"qvotes","choice":3}`, `{"question":"qvotes","choice":-1}`,
		`{"question":"qvotes","right":true}`, `{"question":"quorum","choice":0}`, `{"question":7}`, `null`,
	} {
		ana.Do(422, answerRoute, body)
	}
	ana.Do(422, "POST /api/v1/class/answers/"+ExerciseA, `{"question":"1","choice":0}`)
	ana.Do(404, "POST /api/v1/class/answers/lesson:put-and-get", `{"question":"1","choice":0}`)
	expectMissed(c, "", "")
}
