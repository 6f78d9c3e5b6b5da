package workshoptest

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/workstore"
	"quorumlab/server/workshop/web/handler"
)

// Course is a workshop on a server with a simulated clock. Nothing happens in the background.
type Course struct {
	T          *testing.T
	dir        string
	options    []func(*handler.Config)
	Now        time.Time
	Store      *store.Store
	Judge      grading.Judge // what judging calls
	Judging    *grading.Judging
	app        http.Handler
	Instructor *Client
	ID, Code   string
}

// NewCourse creates a workshop from the fields of the form for new workshops. Unless those say otherwise, it has no
// restrictions, and an exam that has tasks is open. With the field "defaults", it is as the form leaves it.
func NewCourse(t *testing.T, form string, options ...func(*handler.Config)) *Course {
	c := &Course{T: t, dir: t.TempDir(), Now: time.Date(2030, 1, 7, 9, 0, 0, 0, time.UTC), Judge: PointPerCommand}
	c.options = options
	c.Restart()
	return c.create(form)
}

// NewCourseOn is [NewCourse] on a store that the test has opened itself, and that keeps its own clock.
func NewCourseOn(t *testing.T, s *store.Store, form string) *Course {
	c := &Course{T: t, Store: s}
	c.app, c.Judging = Application(t, s, PointPerCommand, Discard)
	return c.create(form)
}

func (c *Course) create(form string) *Course {
	word, err := c.Store.SignIn.SetupLink(c.T.Context(), "Instructor")
	NoError(c.T, err)
	c.Instructor = c.NewClient()
	c.Instructor.Do(303, "POST /class/setup/"+word, "password=correct horse")
	defaults := strings.Contains(form, "defaults")
	if !defaults { // a checkbox is on if any of its values is 1, and a number has its first value
		form += "&sealed=0&withhold-exam=0&approve-erasure=0&exam-attempts=0"
	}
	c.ID = strings.TrimPrefix(c.Instructor.Do(303, "POST /class/new", "title=Course&"+form), "/class/w/")
	c.Code = c.Workshop().Code
	if !defaults && c.Workshop().HasExamTasks() {
		c.OpenExam()
	}
	return c
}

// OpenExam opens the exam with the dates that its section has.
func (c *Course) OpenExam() {
	c.T.Helper()
	dates, form := c.Workshop().ExamDates(), url.Values{}
	for field, date := range map[string]time.Time{"opens": dates.Opens, "due": dates.Due, "closes": dates.Closes} {
		if !date.IsZero() {
			form.Set(field, date.Format(time.RFC3339))
		}
	}
	c.Staff("/exam/open", form.Encode())
}

// NewSealedCourse is [NewCourse] with a sealed exam of [ExamTask], which is open.
func NewSealedCourse(t *testing.T, form string, options ...func(*handler.Config)) *Course {
	c := NewCourse(t, "exam=1&sealed=1&"+form, options...)
	c.Staff("/exam/tasks", "task="+ExamTask)
	c.OpenExam()
	return c
}

// ReleaseExam closes the exam, and releases its results.
func (c *Course) ReleaseExam() {
	c.T.Helper()
	c.Staff("/exam/close", "")
	c.Staff("/exam/results", "")
}

// Restart replaces the server by a new one on the same database.
func (c *Course) Restart() {
	if c.Store != nil {
		NoError(c.T, c.Store.Close())
	}
	c.Store = OpenStore(c.T, c.dir)
	c.Store.SetClock(func() time.Time { return c.Now })
	judge := func(ctx context.Context, client string, e *workshop.Edition, decode DecodeFunc) (any, error) {
		return c.Judge(ctx, client, e, decode)
	}
	c.app, c.Judging = Application(c.T, c.Store, judge, Discard, c.options...)
}

// Workshop loads the workshop as it is now.
func (c *Course) Workshop() *workshop.Workshop {
	w, err := c.Store.Records.WorkshopByID(c.T.Context(), c.ID)
	NoError(c.T, err)
	return w
}

// Wait advances the simulated clock.
func (c *Course) Wait(d time.Duration) { c.Now = c.Now.Add(d) }

// In returns the form value for a time relative to now.
func (c *Course) In(d time.Duration) string { return c.Now.Add(d).Format(time.RFC3339) }

// Staff submits a form as the instructor.
func (c *Course) Staff(page, form string) string {
	c.T.Helper()
	return c.Instructor.Do(303, "POST /class/w/"+c.ID+page, form)
}

// Page returns a page of the workshop as the instructor sees it.
func (c *Course) Page(page string) string {
	c.T.Helper()
	return c.Instructor.Do(200, "GET /class/w/"+c.ID+page, "")
}

// Grade lets learners pause, and verifies everything that is due.
func (c *Course) Grade() *workshop.Gradebook {
	c.Wait(workstore.GradeAfterLeaving)
	for handled, err := 1, error(nil); handled > 0; NoError(c.T, err) {
		handled, err = c.Store.Work.SubmitUnfinished(c.T.Context())
	}
	NoError(c.T, c.Judging.Drain(c.T.Context()))
	NoError(c.T, c.Judging.DrainRegrades(c.T.Context()))
	book, err := c.Store.Grades.Gradebook(c.T.Context(), c.Workshop())
	NoError(c.T, err)
	return book
}

// ExpectTotal checks the first person's total.
func (c *Course) ExpectTotal(want float64) {
	c.T.Helper()
	if got := c.Grade().Rows[0].Points; got != want {
		c.T.Errorf("the total is %v, want %v", got, want)
	}
}

// Client is a browser that does not follow redirects.
type Client struct {
	*Course
	Cookie, Learner, Link, Refresh, Referer string
	Receipt                                 string // of the latest response
	Authorization                           string
}

// NewClient returns a browser that is not signed in.
func (c *Course) NewClient() *Client { return &Client{Course: c} }

// Send returns the status, and the redirect's target or the body. A request takes one second.
func (b *Client) Send(route, body string) (int, string) {
	b.Wait(time.Second)
	w := httptest.NewRecorder()
	b.app.ServeHTTP(w, NewRequest(b.Cookie, route, body,
		"X-Quorumlab-Learner", b.Learner, "X-Quorumlab-Refresh", b.Refresh, "Referer", b.Referer,
		"Authorization", b.Authorization))
	for _, cookie := range w.Result().Cookies() {
		b.Cookie = cookie.Value
	}
	b.Receipt = w.Header().Get("X-Quorumlab-Receipt")
	return w.Code, cmp.Or(w.Header().Get("Location"), w.Body.String())
}

// Do is [Client.Send], and fails the test unless the response has the wanted status.
func (b *Client) Do(want int, route, body string) string {
	b.T.Helper()
	status, text := b.Send(route, body)
	if status != want {
		b.T.Fatalf("%s %s: status %d, want %d:\n%s", route, body, status, want, text)
	}
	return text
}

// Join joins the course under a name, with its ID if the roster has one, and returns the client. They may start the
// exam, as if staff had admitted them, but the history and the clock are unchanged.
func (b *Client) Join(name string) *Client {
	b.T.Helper()
	people, err := b.Store.Records.Learners(b.T.Context(), b.ID)
	NoError(b.T, err)
	for _, l := range people {
		if l.EntryNamed(name) != "" && l.RosterID() != "" {
			name += "&identifier=" + url.QueryEscape(l.Key)
		}
	}
	b.JoinUnadmitted(name)
	if connections[b.Store] != nil { // a test that opens its own store has no exam
		Execute(b.T, b.Store, "UPDATE learners SET admitted = 1 WHERE id = ?", b.Learner)
	}
	return b
}

// JoinUnadmitted only submits the join form.
func (b *Client) JoinUnadmitted(name string) *Client {
	b.T.Helper()
	_, b.Link, _ = strings.Cut(b.Do(303, "POST /join", "code="+b.Code+"&name="+name), "link=")
	l, err := b.Store.People.ByLink(b.T.Context(), b.Link)
	NoError(b.T, err)
	b.Learner = l.EntryID()
	return b
}

// Run is a run in a learner's browser.
type Run struct {
	ID  string
	Rec recording.Recording
}

// NewRun returns a run that has only loaded its exercise.
func NewRun(exercise string, seed uint64) *Run {
	r := &Run{ID: workshop.NewID()}
	if err := json.Unmarshal([]byte(RecordingText(exercise, seed, 1)), &r.Rec); err != nil {
		panic(err)
	}
	return r
}

// Start returns an empty run of the learner's own variant of an exercise.
func (b *Client) Start(exercise string) *Run {
	var own struct{ Seed uint64 }
	NoError(b.T, json.Unmarshal([]byte(b.Do(200, "GET /api/v1/class/exercises/"+exercise, "")), &own))
	return NewRun(exercise, own.Seed)
}

// Enter adds an input, given as JSON.
func (r *Run) Enter(input string) *Run {
	r.Rec.Ticks += 10
	r.Rec.Inputs = append(r.Rec.Inputs, recording.Input{Tick: r.Rec.Ticks, Data: json.RawMessage(input)})
	return r
}

// Commands adds n lines, each of which [PointPerCommand] gives a point.
func (r *Run) Commands(n int) *Run {
	for range n {
		r.Enter(`{"type":"line","session":1,"text":"echo ` + r.ID + ` > file"}`)
	}
	return r
}

// Update returns the request that saves all inputs of the run.
func (r *Run) Update() (route, body string) {
	begun := r.Rec
	begun.Inputs = nil
	return "POST /api/v1/class/work/" + begun.Exercise.ID,
		JSONText(Object{"run": r.ID, "begun": begun, "inputs": r.Rec.Inputs, "ticks": begun.Ticks, "take": true})
}

// Submission returns the request that submits the run.
func (r *Run) Submission() (route, body string) {
	return "POST /api/v1/class/runs/" + r.Rec.Exercise.ID, JSONText(r.Rec)
}

// Save uploads the inputs of a run in progress, and returns the run.
func (b *Client) Save(r *Run) *Run {
	b.T.Helper()
	route, body := r.Update()
	b.Do(200, route, body)
	return r
}

// Submit submits a run for grading.
func (b *Client) Submit(r *Run) {
	b.T.Helper()
	route, body := r.Submission()
	b.Do(202, route, body)
}

// SubmitTicks submits a passing run of [QueuedTask] with a given length.
func (b *Client) SubmitTicks(ticks int) {
	r := b.Start(QueuedTask).Commands(FullMarks)
	r.Rec.Ticks = ticks
	b.Submit(r)
}

// States lists the distinct states of all submissions.
func (c *Course) States() string {
	return strings.Join(Column(c.T, c.Store, "SELECT DISTINCT state FROM submissions ORDER BY state"), " ")
}

// GradeUntil runs graders in the background, as serve does, until all submissions are in a state.
func (c *Course) GradeUntil(state string, graders ...*grading.Judging) {
	c.T.Helper()
	ctx, stop := context.WithTimeout(c.T.Context(), 3*time.Minute)
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	for _, j := range graders {
		running.Go(func() { j.Grade(ctx) })
	}
	for ; c.States() != state; time.Sleep(20 * time.Millisecond) {
		if ctx.Err() != nil {
			c.T.Fatalf("the submissions are %s, want %s", c.States(), state)
		}
	}
}

// ExpectItems checks the keys of the workshop's items, in order and separated by spaces.
func (c *Course) ExpectItems(want string) {
	c.T.Helper()
	var keys []string
	for _, it := range c.Workshop().Items {
		keys = append(keys, it.Key())
	}
	if got := strings.Join(keys, " "); got != want {
		c.T.Errorf("the items are %q, want %q", got, want)
	}
}

// ImportFile imports a roster from the test data of package sheet.
func (c *Course) ImportFile(name string) {
	c.Staff("/people/roster", "sure=1&text="+url.QueryEscape(ReadFile(c.T, workshopDir, "sheet/testdata", name)))
}

// Present starts a presentation, and returns its paths for staff and learners.
func (c *Course) Present() (staff, learner string) {
	_, id, _ := strings.Cut(c.Staff("/live", "title=<b>Talk"), "present="+c.ID+"/")
	return "/class/w/" + c.ID + "/live/" + id, "/my/live/" + id
}

// ServedBy returns the same course on another server.
func (c *Course) ServedBy(s *store.Store) *Course {
	other := *c
	s.SetClock(c.Store.Now)
	other.Store = s
	other.app, _ = Application(c.T, s, PointPerCommand, Discard)
	return &other
}

// On returns the same browser, talking to another server.
func (b Client) On(server *Course) *Client {
	b.Course = server
	return &b
}

// TwoServers returns one course on two servers that share a database. It skips the test on SQLite.
func TwoServers(t *testing.T) (one, two *Course) {
	PostgresOnly(t)
	one = NewCourse(t, "task="+ExerciseA)
	return one, one.ServedBy(OpenStore(t, one.dir))
}

// Fill uploads large runs until the server refuses one, and returns that request and the response.
func (b *Client) Fill() (route, body, response string) {
	for range 100 {
		route, body = b.Start(ExerciseA).Enter(`{"type":"line","text":"` + strings.Repeat("x", 50_000) + `"}`).Update()
		if status, _ := b.Send(route, body); status != 200 {
			break
		}
	}
	return route, body, b.Do(507, route, body)
}
