package class

import (
	"strings"
	"testing"
	"time"
)

func (c *course) expectItems(want string) {
	c.t.Helper()
	var keys []string
	for _, it := range c.workshop().items {
		keys = append(keys, it.Key())
	}
	if got := strings.Join(keys, " "); got != want {
		c.t.Errorf("the items are %q, want %q", got, want)
	}
}

func TestEditingItems(t *testing.T) {
	c := newCourse(t, "lesson=put-and-get")
	ana := c.client().join("Ana")
	for _, progress := range []string{"read", "opened"} {
		ana.do(200, "POST /api/v1/class/drafts/lesson:put-and-get", `{"text":"`+progress+`"}`)
	}
	expectText(t, ana.do(200, "GET /my/everything.json", ""), `"lessons":{"put-and-get":"read"}`)
	expectText(t, c.page("")+c.page("/grades"), "Lesson: Keys", "✓ done", "has no exercises")
	c.staff("/items/add", "exam=1&task="+exerciseB+"&task="+exerciseA)
	c.expectItems("lesson:put-and-get kill-the-leader put-and-get exam-task")
	c.staff("/items", "up=put-and-get")
	c.expectItems("lesson:put-and-get put-and-get kill-the-leader exam-task")
	c.staff("/items", "position:exam:=1&down=put-and-get")
	c.expectItems("exam-task lesson:put-and-get kill-the-leader put-and-get")

	r := ana.start(exerciseB)
	c.staff("/items/remove", "item="+exerciseB)
	ana.submit(r.commands(6))
	c.expectTotal(0)
	c.staff("/items/add", "task="+exerciseB)
	c.expectTotal(6)
}

func TestSectionsAndCopies(t *testing.T) {
	c := newCourse(t, "late=50&task="+exerciseA+"&task="+exerciseB)
	c.staff("/sections", "title=Week 1&due="+c.in(time.Hour))
	c.staff("/sections", "title=Week 2&opens="+c.in(2*time.Hour)+"&closes="+c.in(3*time.Hour))
	weeks := c.workshop().sections
	c.staff("/items", "section:"+exerciseB+"="+weeks[0].ID+"&section:"+exerciseA+"="+weeks[1].ID)
	c.expectItems("put-and-get kill-the-leader")
	ana := c.client().join("Ana")
	expectText(t, ana.do(200, "GET /my/", ""), "Week 2", "Not open yet")
	c.wait(4 * time.Hour)
	ana.submit(ana.start(exerciseA).commands(6))
	ana.submit(ana.start(exerciseB).commands(6))
	c.expectTotal(3)
	c.staff("/people/"+ana.learner+"/until", "section="+weeks[1].ID+"&until="+c.in(time.Hour))
	c.expectTotal(9)

	const term = 26 * 7 * 24 * time.Hour
	c.id = strings.Split(c.staff("/copy", "title=Next&start="+weeks[0].Due.Add(term).UTC().Format(time.RFC3339)), "/")[3]
	c.expectItems("put-and-get kill-the-leader")
	w := c.workshop()
	closes := w.window(w.item(exerciseA).Section, nil).Closes
	if w.Learners != 0 || w.Code == c.code || w.Late != 50 || !closes.Equal(weeks[1].Closes.Add(term)) {
		t.Errorf("the copy closes at %v: %+v", closes, w)
	}
}

func TestDestructiveActionsAskAndAreRecorded(t *testing.T) {
	c := newCourse(t, "task="+exerciseA)
	ana, ben := "/people/"+c.client().join("Ana").learner, c.client().join("Ben").learner
	for _, action := range []struct{ page, form, history string }{
		{ana + "/link", "", "Replaced the personal link of Ana"},
		{ana + "/free-space", "", "rejected runs of Ana"},
		{ana + "/merge", "into=" + ben, "Merged Ana into Ben"},
		{ana + "/delete", "", "Deleted Ben"},
		{ana + "/erase", "", "Erased a person"},
		{"/items/remove", "item=" + exerciseA, "Removed Kill the leader"},
		{"/closing", "", "Closed the workshop"},
		{"/archive", "", "Archived the workshop"},
	} {
		route, before := "POST /class/w/"+c.id+action.page, dump(t, c.store)
		expectText(t, c.instructor.do(200, route, "ask=1&"+action.form), "data-confirmation")
		if dump(t, c.store) != before {
			t.Errorf("%s did not wait for the answer", action.page)
		}
		c.instructor.send(route, action.form)
		expectText(t, c.page("/history"), action.history, "by Instructor")
	}
	c.staff("/erase", "")
	if left := dump(t, c.store); strings.Contains(left, c.id) || strings.Contains(left, ben) {
		t.Errorf("rows of an erased workshop remain:\n%s", left)
	}
}
