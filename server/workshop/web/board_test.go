package web_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

func TestTheBoardSendsOnlyChangedRows(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	roster := "Name"
	for i := range handler.PageSize + 5 {
		roster += fmt.Sprintf("\nPerson %02d", i)
	}
	c.Staff("/people/roster", "sure=1&text="+roster)
	expectRows := func(query string, want int, texts ...string) {
		t.Helper()
		page := c.Page(query)
		if got := strings.Count(page, `<th scope="row">`); got != want {
			t.Errorf("%d rows were sent, want %d", got, want)
		}
		ExpectText(t, page, texts...)
		c.Instructor.Refresh = ""
		for _, match := range regexp.MustCompile(`data-version="(\w+)"`).FindAllStringSubmatch(page, -1) {
			c.Instructor.Refresh += " " + match[1]
		}
	}
	expectRows("?q=54+PERSON", 1, "Person 54")
	expectRows("?show=online", 0, "No one matches")
	expectRows("?page=9", 5, "51–55 of 55")
	expectRows("", handler.PageSize, "0 joined")
	expectRows("", 0)
	learner := c.NewClient().Join("Person 07")
	r := learner.Save(learner.Start(ExerciseA))
	expectRows("", 1, "1 joined", "is-working")
	c.Wait(workshop.SilentAfter)
	learner.Save(r)
	expectRows("", 1, "1 stuck", "is-stuck")
	learner.Submit(learner.Save(learner.Start(ExerciseA).Commands(6)))
	expectRows("", 1, "verifying", "2 tries")
	c.Grade()
	expectRows("", 1, `title="done, 2 tries"`)
	learner.Do(200, "POST /my/hand.json", `{"raised":true}`)
	expectRows("", 1, `class="has-hand"`, "Hand raised")
	c.Instructor.Refresh = ""
	expectRows("?show=hand", 1, "Person 07")
}

func TestTheBoardSendsRowsAgainForAnotherSection(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.Staff("/sections", "title=Week 1")
	section := c.Workshop().Sections[0].ID
	c.Staff("/items/add", "lesson=elections&task="+ExerciseB+"&section="+section)
	c.NewClient().Join("Ana")
	page := c.Page("")
	ExpectText(t, page, `colspan="1"><div title="No section">`, `colspan="2"><div title="Week 1">`)
	c.Instructor.Refresh = tags(page, "data-version")[0]["data-version"]
	if cells := strings.Count(c.Page("?section="+section), `class="glance`); cells != 2 {
		t.Errorf("%d cells were sent, want 2", cells)
	}
}
