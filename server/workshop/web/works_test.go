package web_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
)

// TestARunGoesOn on the server input by input, and on another device from there.
func TestARunGoesOn(t *testing.T) {
	r := NewRoom(t, PassAll)
	_, code := r.NewInstructor("Ada").NewWorkshop("W", "kill-the-leader")
	bob, eve := r.NewVisitor(), r.NewVisitor()
	_, mine := bob.SendForm("/join", "code", code, "name", "Bob")
	eve.SendForm("/join", "code", code, "name", "Eve")
	if status, _ := bob.Visit("/api/v1/class/work/kill-the-leader"); status != 204 {
		t.Errorf("nothing was begun: %d", status)
	}
	phone := r.NewVisitor()
	_, rest, _ := strings.Cut(mine, `value="`+r.URL+`/join/`)
	link, _, _ := strings.Cut(rest, `"`)
	phone.Visit("/join/" + link)
	long := strings.Repeat("x", 5<<20)
	for _, c := range []struct {
		name   string
		who    *Visitor
		what   map[string]any
		status int
		says   string
	}{
		{"the first", bob, NewsOf(0, "a", "b"), 200, `"have":2`},
		{"again", bob, NewsOf(0, "a", "b"), 200, `"have":2`},
		{"with more", bob, NewsOf(1, "b", "c"), 200, `"have":3`},
		{"time alone", bob, With(NewsOf(3), "ticks", 99), 200, `"have":3`},
		{"other inputs at the same place", bob, NewsOf(2, "x", "y"), 409, `"code":"diverged"`},
		{"a gap", bob, NewsOf(5, "f"), 409, `"code":"gap"`},
		{"somebody else's run", eve, NewsOf(3, "x"), 404, "no such"},
		{"another device", phone, NewsOf(3, "d"), 409, `"code":"device"`},
		{"it takes over", phone, With(NewsOf(3, "d"), "take", true), 200, `"have":4`},
		{"the first device", bob, NewsOf(4, "e"), 409, `"code":"device"`},
		{"no input", bob, With(NewsOf(4), "inputs", []int{1}), 422, "not a valid update"},
		{"no name", bob, With(NewsOf(4), "run", "../x"), 422, "not a valid update"},
		{"nothing of ours", bob, With(With(NewsOf(0), "run", "other0other0other0"), "begun", map[string]any{}), 422, "not a valid update"},
		{"too long", bob, NewsOf(4, long), 413, "too long"},
	} {
		if status, body := c.who.SendNews(c.what); status != c.status || !strings.Contains(body, c.says) {
			t.Errorf("%s: %d %s; expected %d and %s", c.name, status, body, c.status, c.says)
		}
	}
	for name, v := range map[string]*Visitor{"phone": phone, "laptop": bob} {
		_, body := v.Visit("/api/v1/class/work/kill-the-leader")
		var got struct {
			Here      bool
			Recording struct {
				Inputs []json.RawMessage
				Ticks  int
			}
		}
		if err := json.Unmarshal([]byte(body), &got); err != nil || len(got.Recording.Inputs) != 4 || got.Recording.Ticks != 99 || got.Here != (name == "phone") {
			t.Errorf("on the %s: %s", name, body)
		}
	}
}

// TestLate changes dates after runs have come, and the marks follow.
func TestLate(t *testing.T) {
	r := NewRoom(t, PassAll)
	ctx := context.Background()
	ada := r.NewInstructor("Ada")
	id, code := ada.NewWorkshop("W", "kill-the-leader")
	bob := r.NewVisitor()
	bob.SendForm("/join", "code", code, "name", "Bob")
	bob.SubmitRun("kill-the-leader", bob.OwnRun("kill-the-leader", 3))
	WaitFor(t, "it is verified", func() bool { _, body := bob.Visit("/api/v1/class/runs"); return strings.Contains(body, "passed") })
	people, err := r.Store.Records.Learners(ctx, id)
	if err != nil {
		t.Fatal(err)
	}
	hour := func(n int) string { return time.Now().Add(time.Duration(n) * time.Hour).UTC().Format(time.RFC3339) }
	for _, c := range []struct {
		name   string
		do     func()
		points float64
	}{
		{"no dates", func() {}, 6},
		{"an hour late", func() { ada.SendForm("/class/w/"+id+"/settings", "title", "W", "due", hour(-1), "late", "25") }, 1.5},
		{"with a date of his own", func() { ada.SendForm("/class/w/"+id+"/people/"+people[0].ID+"/until", "until", hour(1)) }, 6},
		{"without it again", func() { ada.SendForm("/class/w/"+id+"/people/"+people[0].ID+"/until", "until", "") }, 1.5},
		{"by hand", func() {
			ada.SendForm("/class/w/"+id+"/mark", "learner", people[0].ID, "exercise", "kill-the-leader", "points", "5", "reason", "the train was late")
		}, 5},
		{"what was verified again", func() { ada.SendForm("/class/w/"+id+"/mark", "learner", people[0].ID, "exercise", "kill-the-leader") }, 1.5},
	} {
		c.do()
		w, err := r.Store.Records.WorkshopByID(ctx, id)
		if err != nil {
			t.Fatal(err)
		}
		if book, err := r.Store.Grades.Gradebook(ctx, w); err != nil || book.Rows[0].Points != c.points {
			t.Errorf("%s: %v points (%v), expected %v", c.name, book.Rows[0].Points, err, c.points)
		}
	}
	if _, page := ada.Visit("/class/w/" + id + "/settings"); !strings.Contains(page, "late work (%) from 0 to 25") || !strings.Contains(page, "Bob has until") {
		t.Errorf("the history: %s", page)
	}
}
