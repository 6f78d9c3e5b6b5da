package web_test

import (
	"regexp"
	"testing"

	. "quorumlab/internal/test/workshoptest"
)

func TestCopiedRunsOfAProgram(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	submit := func(name, lastRequest string, delay int) {
		learner := c.NewClient().Join(name)
		run := learner.Start(ExerciseA).Enter(`{"type":"expose","port":2379}`).Enter(`{"type":"connect","id":1,"host":"m1"}`)
		feed := func(body string) { run.Enter(JSONText(Object{"type": "feed", "id": 1, "body": []byte(body)})) }
		feed("get")
		feed("put")
		feed("get")
		run.Rec.Ticks += delay
		feed(lastRequest)
		learner.Submit(run.Enter(`{"type":"hangup","id":1}`).Enter(`{"type":"finish"}`))
	}
	submit("Original", "put", 0)
	submit("Copy", "put", 0)
	submit("OtherBytes", "txn", 0)
	submit("OneTickLater", "put", 1)

	page := c.Page("/statistics")
	ExpectText(t, page, "Original, Copy</span>")
	ExpectNoText(t, page, "OtherBytes", "OneTickLater")
	link := regexp.MustCompile(`/compare\?runs=[^"]+`).FindString(page)
	ExpectText(t, c.Page(link), "3 bytes, SHA-256 2998b3232d29e8dc…")
}
