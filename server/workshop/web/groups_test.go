package web_test

import (
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
)

func TestGroupFiltersAndDates(t *testing.T) {
	c := NewCourse(t, "exam=1&late=50&task="+ExerciseA+"&due=2030-01-07T10:00&closes=2030-01-07T11:00")
	c.Staff("/people/roster", twoPeople)
	for _, page := range []string{"", "/people", "/grades", "/exam", "/grades.csv", "/grades.json", "/grades.canvas.csv"} {
		filtered := c.Page(page + "?group=Blue")
		ExpectText(t, filtered, "Ben Cole")
		ExpectNoText(t, filtered, "Ana Bell")
	}
	refuse(c, "/groups/dates", "group=Blue&due=2030-01-08T10:00", "closing date must not be before")
	c.Staff("/groups/dates", "group=Blue&due=2030-01-08T10:00&closes=2030-01-08T11:00")
	ana := c.NewClient().Join("Ana Bell")
	c.Wait(5 * time.Hour)
	ben := c.NewClient().Join("Ben Cole")
	ExpectText(t, c.Page("/settings"), "Open now", "Close now")
	ana.Do(422, examRoute, "{}")
	ben.Do(200, examRoute, "{}")
	for _, b := range []*Client{ana, ben} {
		b.Submit(b.Start(ExerciseA).Commands(6))
	}
	if rows := c.Grade().Rows; rows[0].Points != 0 || rows[1].Points != 6 {
		t.Errorf("the totals are %v and %v, want 0 and 6", rows[0].Points, rows[1].Points)
	}
	if gone, err := c.Store.Erasure.Expire(t.Context(), c.Now); gone != 0 || err != nil {
		t.Errorf("retention erased a workshop that is open to a group: %v", err)
	}
	ExpectText(t, ask(c, "/people/"+ben.Learner+"/group", "group=Red"), "Ended by closing", "<td>6</td><td>no grade</td>")
	c.Staff("/people/"+ana.Learner+"/group", "group=Blue")
	c.Staff("/people/roster", "sure=1&text=Name,ID number\nAna Bell,1") // without groups
	c.ExpectTotal(6)
	ana.Do(200, examRoute, "{}")
	c.Staff("/people/"+ana.Learner+"/group", "group=Blue")
	refuse(c, "/exam/attempts", "change=end&group=Red", "No one has started")
	c.Staff("/groups/dates", "group=Blue")
	c.ExpectTotal(0)
	expectClock(ben, "closing", 0)
}

func TestWeightsAndSubtotals(t *testing.T) {
	c := NewCourse(t, "exam=1&task="+ExerciseA+"&task="+ExerciseB)
	c.Staff("/sections", "title=Week")
	week := c.Workshop().Sections[0].ID
	c.Staff("/items", "section:"+ExerciseB+"="+week+"&section:exam:="+week)
	ana := c.NewClient().Join("Ana")
	for points, exercise := range map[int]string{6: ExerciseA, 2: ExerciseB, 3: ExamTask} {
		ana.Submit(ana.Start(exercise).Commands(points))
	}
	c.Grade()
	ExpectText(t, c.Page("/grades"), "Exam subtotal", `<td class="subtotal">3</td>`, "grades.csv?subtotals=1")
	refuse(c, "/weights", "weight:=10&weight:exam:=60", "add up to 70%")
	c.Staff("/weights", "weight:=10&weight:"+week+"=30&weight:exam:=60")
	c.Staff("/sections", "title=Week&section="+week)
	ExpectText(t, c.Page("/grades.csv?subtotals=1"),
		",Group,Subtotal: No section,Subtotal: Week,Subtotal: Exam,Weighted total (%)\r\n", ",,6,2,3,50\r\n")
	ExpectNoText(t, c.Page("/grades.csv")+c.Page("/grades.json"), "ubtotal", "eighted")

	original := c.ID
	c.ID = c.Staff("/copy", "title=Copy")[len("/class/w/"):][:len(c.ID)]
	ExpectText(t, c.Page("/weights"), `value="10"`, `value="30"`, `value="60"`)
	c.ID = original
	c.Staff("/items/remove", "item=exam:")
	ExpectText(t, c.Page("/grades"), "add up to 40%", `<td class="weighted">50</td>`)
}
