package class

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"
)

const aRun = "run0run0run0run0"

// news is what a browser says of a run of its own.
func news(from int, inputs ...string) map[string]any {
	texts := []json.RawMessage{}
	for i, text := range inputs {
		texts = append(texts, json.RawMessage(fmt.Sprintf(`[%d,{"type":"line","session":1,"text":%q}]`, 10*(from+i), text)))
	}
	return map[string]any{"run": aRun, "from": from, "inputs": texts, "ticks": 10 * (from + len(inputs)), "passed": 1, "steps": 2,
		"begun": json.RawMessage(run("kill-the-leader", 7, 0))}
}

func (v *visitor) tell(what map[string]any) (int, string) {
	text, err := json.Marshal(what)
	if err != nil {
		v.t.Fatal(err)
	}
	return v.read(v.Post(v.url+"/api/v1/class/work/kill-the-leader", "application/json", strings.NewReader(string(text))))
}

func with(what map[string]any, name string, value any) map[string]any {
	what[name] = value
	return what
}

// TestARunGoesOn on the server input by input, and on another device from there.
func TestARunGoesOn(t *testing.T) {
	r := newRoom(t, pass)
	_, code := r.instructor("Ada").workshop("W", "kill-the-leader")
	bob, eve := r.visitor(), r.visitor()
	_, mine := bob.post("/join", "code", code, "name", "Bob")
	eve.post("/join", "code", code, "name", "Eve")
	if status, _ := bob.get("/api/v1/class/work/kill-the-leader"); status != 204 {
		t.Errorf("nothing was begun: %d", status)
	}
	phone := r.visitor()
	_, rest, _ := strings.Cut(mine, `value="`+r.url+`/join/`)
	link, _, _ := strings.Cut(rest, `"`)
	phone.get("/join/" + link)
	long := strings.Repeat("x", 5<<20)
	for _, c := range []struct {
		name   string
		who    *visitor
		what   map[string]any
		status int
		says   string
	}{
		{"the first", bob, news(0, "a", "b"), 200, `"have":2`},
		{"again", bob, news(0, "a", "b"), 200, `"have":2`},
		{"with more", bob, news(1, "b", "c"), 200, `"have":3`},
		{"time alone", bob, with(news(3), "ticks", 99), 200, `"have":3`},
		{"other inputs at the same place", bob, news(2, "x", "y"), 409, `"code":"diverged"`},
		{"a gap", bob, news(5, "f"), 409, `"code":"gap"`},
		{"somebody else's run", eve, news(3, "x"), 404, "no such"},
		{"another device", phone, news(3, "d"), 409, `"code":"device"`},
		{"it takes over", phone, with(news(3, "d"), "take", true), 200, `"have":4`},
		{"the first device", bob, news(4, "e"), 409, `"code":"device"`},
		{"no input", bob, with(news(4), "inputs", []int{1}), 422, "not a valid update"},
		{"no name", bob, with(news(4), "run", "../x"), 422, "not a valid update"},
		{"nothing of ours", bob, with(with(news(0), "run", "other0other0other0"), "begun", map[string]any{}), 422, "not a valid update"},
		{"too long", bob, news(4, long), 413, "too long"},
	} {
		if status, body := c.who.tell(c.what); status != c.status || !strings.Contains(body, c.says) {
			t.Errorf("%s: %d %s; expected %d and %s", c.name, status, body, c.status, c.says)
		}
	}
	for name, v := range map[string]*visitor{"phone": phone, "laptop": bob} {
		_, body := v.get("/api/v1/class/work/kill-the-leader")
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

// TestGlance judges how somebody is doing, by what was heard and when.
func TestGlance(t *testing.T) {
	now := time.Unix(1_000_000, 0)
	ago := func(minutes int) time.Time { return now.Add(-time.Duration(minutes) * time.Minute) }
	e := &Edition{Minutes: 10, Steps: []string{"a", "b", "c"}}
	at := func(typed, moved, seen int) *Work {
		return &Work{Passed: 1, Typed: ago(typed), Moved: ago(moved), Seen: ago(seen)}
	}
	for _, c := range []struct {
		name     string
		standing *Standing
		work     *Work
		latest   bool
		is, why  string
	}{
		{"not begun", nil, nil, false, "none", ""},
		{"at it", nil, at(0, 9, 0), true, "working", ""},
		{"silent", nil, at(6, 9, 0), true, "stuck", "No input for 6 min"},
		{"long at a step", nil, at(0, 11, 0), true, "stuck", "At step 2 for 11 min"},
		{"gone", nil, at(0, 30, 4), true, "away", ""},
		{"at another exercise", nil, at(9, 30, 9), false, "begun", ""},
		{"handed in", &Standing{Waiting: 1}, at(9, 30, 9), true, "waiting", ""},
		{"passed", &Standing{Passed: true, Waiting: 1}, at(9, 30, 9), true, "passed", ""},
	} {
		if g := glance(now, e, c.standing, c.work, 1, c.latest); g.Is != c.is || g.Why != c.why {
			t.Errorf("%s: %s (%s), expected %s (%s)", c.name, g.Is, g.Why, c.is, c.why)
		}
	}
}

// TestLate changes dates after runs have come, and the marks follow.
func TestLate(t *testing.T) {
	r := newRoom(t, pass)
	ctx := context.Background()
	ada := r.instructor("Ada")
	id, code := ada.workshop("W", "kill-the-leader")
	bob := r.visitor()
	bob.post("/join", "code", code, "name", "Bob")
	bob.handIn("kill-the-leader", bob.run("kill-the-leader", 3))
	waitFor(t, "it is verified", func() bool { _, body := bob.get("/api/v1/class/runs"); return strings.Contains(body, "passed") })
	people, err := r.store.Learners(ctx, id)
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
		{"an hour late", func() { ada.post("/class/w/"+id+"/settings", "title", "W", "due", hour(-1), "late", "25") }, 1.5},
		{"with a date of his own", func() { ada.post("/class/w/"+id+"/people/"+people[0].ID+"/until", "until", hour(1)) }, 6},
		{"without it again", func() { ada.post("/class/w/"+id+"/people/"+people[0].ID+"/until", "until", "") }, 1.5},
		{"by hand", func() {
			ada.post("/class/w/"+id+"/mark", "learner", people[0].ID, "exercise", "kill-the-leader", "points", "5", "reason", "the train was late")
		}, 5},
		{"what was verified again", func() { ada.post("/class/w/"+id+"/mark", "learner", people[0].ID, "exercise", "kill-the-leader") }, 1.5},
	} {
		c.do()
		w, err := r.store.workshopByID(ctx, id)
		if err != nil {
			t.Fatal(err)
		}
		if book, err := r.store.Gradebook(ctx, w); err != nil || book.Rows[0].Points != c.points {
			t.Errorf("%s: %v points (%v), expected %v", c.name, book.Rows[0].Points, err, c.points)
		}
	}
	if _, page := ada.get("/class/w/" + id + "/settings"); !strings.Contains(page, "late work (%) from 0 to 25") || !strings.Contains(page, "Bob has until") {
		t.Errorf("the history: %s", page)
	}
}
