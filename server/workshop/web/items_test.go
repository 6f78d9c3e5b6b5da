package web_test

import (
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

func TestEditingItems(t *testing.T) {
	c := NewCourse(t, "lesson=put-and-get")
	ana := c.NewClient().Join("Ana")
	for _, progress := range []string{"read", "opened"} {
		ana.Do(200, "POST /api/v1/class/drafts/lesson:put-and-get", `{"text":"`+progress+`"}`)
	}
	ExpectText(t, ana.Do(200, "GET /my/everything.json", ""), `"lessons":{"put-and-get":"read"}`)
	ExpectText(t, c.Page("")+c.Page("/grades"), "Lesson: Keys", `title="done"`, "has no exercises")
	c.Staff("/items/add", "exam=1&task="+ExerciseB+"&task="+ExerciseA)
	c.ExpectItems("lesson:put-and-get kill-the-leader put-and-get exam-task")
	c.Staff("/items", "up=put-and-get")
	c.ExpectItems("lesson:put-and-get put-and-get kill-the-leader exam-task")
	c.Staff("/items", "position:exam:=1&down=put-and-get")
	c.ExpectItems("exam-task lesson:put-and-get kill-the-leader put-and-get")

	r := ana.Start(ExerciseB)
	c.Staff("/items/remove", "item="+ExerciseB)
	ana.Submit(r.Commands(6))
	c.ExpectTotal(0)
	c.Staff("/items/add", "task="+ExerciseB)
	c.ExpectTotal(6)
}

func TestAssigningModules(t *testing.T) {
	c := NewCourse(t, "module=basics&task="+ExerciseA, func(config *handler.Config) {
		config.Modules = []handler.Module{
			{ID: "basics", Title: "Basics", Track: "Raft", Units: []string{"lesson:put-and-get", "gone", "exam-task", ExerciseA}},
			{ID: "leaders", Title: "Leaders", Track: "Raft", Units: []string{ExerciseA, "lesson:elections", ExerciseB}},
		}
	})
	expect := func(want string) {
		t.Helper()
		w := c.Workshop()
		var got []string
		for _, it := range w.Items {
			got = append(got, w.Section(it.Section).Title+"/"+it.Key())
		}
		if strings.Join(got, " ") != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
	const basics = "Basics/lesson:put-and-get Basics/kill-the-leader"
	expect(basics)
	if page := c.Page("/items/add"); strings.Contains(page, `value="basics"`) || !strings.Contains(page, `value="leaders"`) {
		t.Errorf("only modules with something to add must be offered:\n%s", page)
	}
	c.Instructor.Do(422, "POST /class/w/"+c.ID+"/items/add", "module=none&task="+ExerciseB)
	c.Staff("/items/add", "module=leaders&task="+ExerciseB)
	expect(basics + " Leaders/lesson:elections Leaders/put-and-get")
	ExpectText(t, c.Page("/history"), "Added module Leaders")

	c.Staff("/items/remove", "item="+ExerciseB)
	c.Staff("/items/add", "module=leaders&section="+c.Workshop().Sections[0].ID)
	expect(basics + " Basics/put-and-get Leaders/lesson:elections")
}

func TestItemsAfterTheCourseChanges(t *testing.T) {
	change := func(*handler.Config) {}
	c := NewCourse(t, "lesson=put-and-get&task="+ExerciseA, func(config *handler.Config) { change(config) })
	ana := c.NewClient().Join("Ana")
	pages := func() string {
		c.Restart()
		return c.Page("/items") + ana.Do(200, "GET /my/", "")
	}
	if got := pages(); strings.Contains(got, "this server") || strings.Contains(got, "different version") {
		t.Errorf("a notice without a change:\n%s", got)
	}
	change = func(config *handler.Config) {
		config.Tasks[0].Lesson = "health"
		config.Tasks[0].Edition = func() (*workshop.Edition, error) {
			e, err := EditionFunc(ExerciseA, "Kill the leader")()
			e.Variants[0].Task = "<p>Edited.</p>"
			return e, err
		}
	}
	ExpectText(t, pages(), `href="/exercises/kill-the-leader/?learner=`, "different version of 1 exercise")
	change = func(config *handler.Config) { config.Tasks, config.Lessons = nil, nil }
	ExpectText(t, pages(), "(kill-the-leader) is no longer in", "(put-and-get) is no longer in", "leader is missing from")
}

func TestSectionsAndCopies(t *testing.T) {
	c := NewCourse(t, "late=50&task="+ExerciseA+"&task="+ExerciseB)
	c.Staff("/sections", "title=Week 1&due="+c.In(time.Hour))
	c.Staff("/sections", "title=Week 2&opens="+c.In(2*time.Hour)+"&closes="+c.In(3*time.Hour))
	weeks := c.Workshop().Sections
	c.Staff("/items", "section:"+ExerciseB+"="+weeks[0].ID+"&section:"+ExerciseA+"="+weeks[1].ID)
	c.ExpectItems("put-and-get kill-the-leader")
	ana := c.NewClient().Join("Ana")
	ExpectText(t, ana.Do(200, "GET /my/", ""), "Week 2", "Not open yet")
	c.Wait(4 * time.Hour)
	ana.Submit(ana.Start(ExerciseA).Commands(6))
	ana.Submit(ana.Start(ExerciseB).Commands(6))
	c.ExpectTotal(3)
	c.Staff("/people/"+ana.Learner+"/until", "section="+weeks[1].ID+"&until="+c.In(time.Hour))
	c.ExpectTotal(9)

	const term = 26 * 7 * 24 * time.Hour
	c.ID = strings.Split(c.Staff("/copy", "title=Next&start="+weeks[0].Due.Add(term).UTC().Format(time.RFC3339)), "/")[3]
	c.ExpectItems("put-and-get kill-the-leader")
	w := c.Workshop()
	closes := w.Window(w.Item(ExerciseA).Section, nil).Closes
	if w.Learners != 0 || w.Code == c.Code || w.Late != 50 || !closes.Equal(weeks[1].Closes.Add(term)) {
		t.Errorf("the copy closes at %v: %+v", closes, w)
	}
}

func TestDestructiveActionsAskAndAreRecorded(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	ana, ben := "/people/"+c.NewClient().Join("Ana").Learner, c.NewClient().Join("Ben").Learner
	for _, action := range []struct{ page, form, history string }{
		{ana + "/link", "", "Replaced the personal link of Ana"},
		{ana + "/free-space", "", "rejected runs of Ana"},
		{ana + "/merge", "into=" + ben, "Merged Ana into Ben"},
		{ana + "/delete", "", "Deleted Ben"},
		{ana + "/erase", "", "Erased a person"},
		{"/items/remove", "item=" + ExerciseA, "Removed Kill the leader"},
		{"/closing", "", "Closed the workshop"},
		{"/archive", "", "Archived the workshop"},
	} {
		route, before := "POST /class/w/"+c.ID+action.page, Dump(t, c.Store)
		ExpectText(t, c.Instructor.Do(200, route, "ask=1&"+action.form), "data-confirmation")
		if Dump(t, c.Store) != before {
			t.Errorf("%s did not wait for the answer", action.page)
		}
		c.Instructor.Send(route, action.form)
		ExpectText(t, c.Page("/history"), action.history, "by Instructor")
	}
	c.Staff("/erase", "")
	if left := Dump(t, c.Store); strings.Contains(left, c.ID) || strings.Contains(left, ben) {
		t.Errorf("rows of an erased workshop remain:\n%s", left)
	}
}
