package class

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/recording"
)

const (
	exerciseA = "kill-the-leader"
	exerciseB = "put-and-get"
	examTask  = "exam-task"
	fullMarks = 6
)

func examEdition() (*Edition, error) {
	e, err := edition(examTask, "Exam task")()
	e.Exam = true
	return e, err
}

// pointPerCommand grades a run by its number of commands.
func pointPerCommand(_ context.Context, _ string, _ *Edition, decode func() (*recording.Recording, error)) (any, error) {
	rec, err := decode()
	if err != nil {
		return nil, err
	}
	points := min(len(commandsIn(rec)), fullMarks)
	return map[string]any{"passed": points == fullMarks, "points": points, "of": fullMarks}, nil
}

// course is a workshop on a server with a simulated clock. Nothing happens in the background.
type course struct {
	t          *testing.T
	dir        string
	now        time.Time
	store      *Store
	judge      Judge // what judging calls
	judging    *Judging
	app        http.Handler
	instructor *client
	id, code   string
}

func newCourse(t *testing.T, form string) *course {
	c := &course{t: t, dir: t.TempDir(), now: time.Date(2030, 1, 7, 9, 0, 0, 0, time.UTC), judge: pointPerCommand}
	c.restart()
	word, err := c.store.SetupLink(t.Context(), "Instructor")
	noError(t, err)
	c.instructor = c.client()
	c.instructor.do(303, "POST /class/setup/"+word, "password=correct horse")
	c.id = strings.TrimPrefix(c.instructor.do(303, "POST /class/new", "title=Course&"+form), "/class/w/")
	c.code = c.workshop().Code
	return c
}

func (c *course) restart() {
	if c.store != nil {
		noError(c.t, c.store.Close())
	}
	c.store = openStore(c.t, c.dir)
	c.store.setClock(func() time.Time { return c.now })
	judge := func(ctx context.Context, client string, e *Edition, decode decodeFunc) (any, error) {
		return c.judge(ctx, client, e, decode)
	}
	c.app, c.judging = application(c.t, c.store, judge, discard)
}

func (c *course) workshop() *Workshop {
	w, err := c.store.workshopByID(c.t.Context(), c.id)
	noError(c.t, err)
	return w
}

func (c *course) wait(d time.Duration) { c.now = c.now.Add(d) }

// in returns the form value for a time relative to now.
func (c *course) in(d time.Duration) string { return c.now.Add(d).Format(time.RFC3339) }

// staff submits a form as the instructor.
func (c *course) staff(page, form string) string {
	c.t.Helper()
	return c.instructor.do(303, "POST /class/w/"+c.id+page, form)
}

func (c *course) page(page string) string {
	c.t.Helper()
	return c.instructor.do(200, "GET /class/w/"+c.id+page, "")
}

// grade lets learners pause, and verifies everything that is due.
func (c *course) grade() *Gradebook {
	c.wait(gradeAfterLeaving)
	for handled, err := 1, error(nil); handled > 0; noError(c.t, err) {
		handled, err = c.store.submitUnfinished(c.t.Context())
	}
	noError(c.t, c.judging.drain(c.t.Context()))
	book, err := c.store.Gradebook(c.t.Context(), c.workshop())
	noError(c.t, err)
	return book
}

// expectTotal checks the first person's total.
func (c *course) expectTotal(want float64) {
	c.t.Helper()
	if got := c.grade().Rows[0].Points; got != want {
		c.t.Errorf("the total is %v, want %v", got, want)
	}
}

func expectText(t *testing.T, text string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from:\n%s", want, text)
		}
	}
}

// client is a browser that does not follow redirects.
type client struct {
	*course
	cookie, learner, link, refresh string
}

func (c *course) client() *client { return &client{course: c} }

// send returns the status, and the redirect's target or the body. A request takes one second.
func (b *client) send(route, body string) (int, string) {
	b.wait(time.Second)
	w := httptest.NewRecorder()
	b.app.ServeHTTP(w, newRequest(b.cookie, route, body, "X-Quorumlab-Learner", b.learner, "X-Quorumlab-Refresh", b.refresh))
	for _, cookie := range w.Result().Cookies() {
		b.cookie = cookie.Value
	}
	return w.Code, cmp.Or(w.Header().Get("Location"), w.Body.String())
}

func (b *client) do(want int, route, body string) string {
	b.t.Helper()
	status, text := b.send(route, body)
	if status != want {
		b.t.Fatalf("%s %s: status %d, want %d:\n%s", route, body, status, want, text)
	}
	return text
}

func (b *client) join(name string) *client {
	b.t.Helper()
	_, b.link, _ = strings.Cut(b.do(303, "POST /join", "code="+b.code+"&name="+name), "link=")
	l, err := b.store.ByLink(b.t.Context(), b.link)
	noError(b.t, err)
	b.learner = l.entryID()
	return b
}

// testRun is a run in a learner's browser.
type testRun struct {
	id  string
	rec recording.Recording
}

func newTestRun(exercise string, seed uint64) *testRun {
	r := &testRun{id: newID()}
	if err := json.Unmarshal([]byte(run(exercise, seed, 1)), &r.rec); err != nil {
		panic(err)
	}
	return r
}

func (b *client) start(exercise string) *testRun {
	var own struct{ Seed uint64 }
	noError(b.t, json.Unmarshal([]byte(b.do(200, "GET /api/v1/class/exercises/"+exercise, "")), &own))
	return newTestRun(exercise, own.Seed)
}

func (r *testRun) enter(input string) *testRun {
	r.rec.Ticks += 10
	r.rec.Inputs = append(r.rec.Inputs, recording.Input{Tick: r.rec.Ticks, Data: json.RawMessage(input)})
	return r
}

func (r *testRun) commands(n int) *testRun {
	for range n {
		r.enter(`{"type":"line","session":1,"text":"echo ` + r.id + ` > file"}`)
	}
	return r
}

func jsonText(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return string(text)
}

func (r *testRun) update() (route, body string) {
	begun := r.rec
	begun.Inputs = nil
	return "POST /api/v1/class/work/" + begun.Exercise.ID,
		jsonText(object{"run": r.id, "begun": begun, "inputs": r.rec.Inputs, "ticks": begun.Ticks, "take": true})
}

func (r *testRun) submission() (route, body string) {
	return "POST /api/v1/class/runs/" + r.rec.Exercise.ID, jsonText(r.rec)
}

func (b *client) save(r *testRun) *testRun {
	b.t.Helper()
	route, body := r.update()
	b.do(200, route, body)
	return r
}

func (b *client) submit(r *testRun) {
	b.t.Helper()
	route, body := r.submission()
	b.do(202, route, body)
}

// object is a JSON object.
type object = map[string]any
