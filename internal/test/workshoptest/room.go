package workshoptest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"

	"quorumlab/lab/recording"
	"quorumlab/server"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/web"
	"quorumlab/server/workshop/web/handler"
)

// Room is a server on loopback that uses the real clock.
type Room struct {
	t     *testing.T
	URL   string
	Store *store.Store
}

// NewRoom starts a server with an empty database. prepare runs before anything else uses the store.
func NewRoom(t *testing.T, judge grading.Judge, prepare ...func(*store.Store)) *Room {
	return NewRoomIn(t, t.TempDir(), judge, prepare...)
}

// NewRoomIn starts a server on a data directory. It grades in the background until the test ends.
func NewRoomIn(t *testing.T, dir string, judge grading.Judge, prepare ...func(*store.Store)) *Room {
	s := OpenStore(t, dir)
	for _, apply := range prepare {
		apply(s)
	}
	log := slog.New(slog.NewTextHandler(io.Discard, nil))
	app, judging := Application(t, s, judge, log)
	h := httptest.NewServer(app)
	ctx, end := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() { CollectAndGrade(ctx, judging); close(ended) }()
	t.Cleanup(func() { h.Close(); end(); <-ended })
	return &Room{t, h.URL, s}
}

// CollectAndGrade does a server's background grading until ctx ends. It returns only when the store is no longer in use.
func CollectAndGrade(ctx context.Context, judging *grading.Judging) {
	var collecting sync.WaitGroup
	collecting.Go(func() { judging.Collect(ctx) })
	judging.Grade(ctx)
	collecting.Wait()
}

// Application returns a whole server without the static site, and its grader, which is not running.
func Application(
	t *testing.T, s *store.Store, judge grading.Judge, log *slog.Logger, options ...func(*handler.Config),
) (http.Handler, *grading.Judging) {
	judging := grading.NewJudging(s, judge, GradeScript, log)
	config := handler.Config{Store: s, Judging: judging, Frame: []byte(Frame), Log: log, Tasks: []handler.Task{
		{ID: "kill-the-leader", Title: "Kill the leader", Lesson: "elections", Minutes: 5, Level: 1,
			Edition: EditionFunc("kill-the-leader", "Kill the leader")},
		{ID: "put-and-get", Title: "<b>Put</b>", Lesson: "put-and-get", Minutes: 5, Level: 1,
			Edition: EditionFunc("put-and-get", "<b>Put</b>")},
		{ID: "exam-task", Title: "Exam task", Lesson: "elections", Exam: true, Edition: ExamEdition},
		{ID: IncidentItem, Title: "Incident", Lesson: "monitoring", Edition: incidentEdition},
	}, Lessons: []handler.Reading{{ID: "elections", Title: "Elections"}, {ID: "put-and-get", Title: "Keys"}}}
	config.Questions = questionsOf
	for _, apply := range options {
		apply(&config)
	}
	rooms, err := web.New(config)
	if err != nil {
		t.Fatal(err)
	}
	verdicts := func(ctx context.Context, client string, decode func() (*recording.Recording, error)) (any, error) {
		return judge(ctx, client, nil, decode)
	}
	return server.New(server.Config{Static: http.NotFoundHandler(), Judge: verdicts, Class: rooms.Mount, Log: log}), judging
}

// Visitor is a browser that stores cookies and follows redirects.
type Visitor struct {
	*Room
	http.Client
}

// NewVisitor returns a browser that is not signed in.
func (r *Room) NewVisitor() *Visitor {
	jar, err := cookiejar.New(nil)
	if err != nil {
		r.t.Fatal(err)
	}
	return &Visitor{r, http.Client{Jar: jar}}
}

// Read returns the status and body of a response.
func (v *Visitor) Read(response *http.Response, err error) (status int, body string) {
	v.t.Helper()
	if err != nil {
		v.t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		v.t.Fatal(err)
	}
	return response.StatusCode, string(text)
}

// Visit returns the status and body of a page, after redirects.
func (v *Visitor) Visit(path string) (int, string) { return v.Read(v.Get(v.URL + path)) }

// SendForm submits a form from pairs of a name and a value, and returns the response after redirects.
func (v *Visitor) SendForm(path string, fields ...string) (int, string) {
	form := url.Values{}
	for i := 0; i+1 < len(fields); i += 2 {
		form.Add(fields[i], fields[i+1])
	}
	return v.Read(v.PostForm(v.URL+path, form))
}

// NewInstructor creates an account, and returns a browser that is signed in to it.
func (r *Room) NewInstructor(name string) *Visitor {
	word, err := r.Store.SignIn.SetupLink(r.t.Context(), name)
	if err != nil {
		r.t.Fatal(err)
	}
	v := r.NewVisitor()
	if status, body := v.SendForm("/class/setup/"+word, "password", "correct horse"); status != 200 ||
		!strings.Contains(body, "New workshop") {
		r.t.Fatalf("%s is not in: %d %s", name, status, body)
	}
	return v
}

var anID = regexp.MustCompile(`/class/w/([a-z0-9]+)/wall`)

// NewWorkshop creates a workshop with some exercises.
func (v *Visitor) NewWorkshop(title string, tasks ...string) (id, code string) {
	fields := []string{"title", title}
	for _, task := range tasks {
		fields = append(fields, "task", task)
	}
	_, body := v.SendForm("/class/new", fields...)
	found := anID.FindStringSubmatch(body)
	if found == nil {
		v.t.Fatalf("there is no board: %s", body)
	}
	all, err := v.Store.Records.WorkshopByID(v.t.Context(), found[1])
	if err != nil {
		v.t.Fatal(err)
	}
	return all.ID, all.Code
}

// OwnRun returns a recording of the visitor's own variant of an exercise, with a number of inputs.
func (v *Visitor) OwnRun(exercise string, inputs int) string {
	v.t.Helper()
	var own struct{ Seed uint64 }
	if _, body := v.Visit("/api/v1/class/exercises/" + exercise); json.Unmarshal([]byte(body), &own) != nil || own.Seed == 0 {
		v.t.Fatalf("%s: %s", exercise, body)
	}
	return RecordingText(exercise, own.Seed, inputs)
}

// SubmitRun submits a recording, and returns the response.
func (v *Visitor) SubmitRun(exercise, text string) (int, string) {
	return v.Read(v.Post(v.URL+"/api/v1/class/runs/"+exercise, "application/json", strings.NewReader(text)))
}

// ImportRoster imports a roster without a preview.
func (v *Visitor) ImportRoster(id, text string) (int, string) {
	return v.SendForm("/class/w/"+id+"/people/roster", "text", text, "sure", "1")
}

// TypedRun is [Visitor.OwnRun] with lines that are a number of ticks apart.
func (v *Visitor) TypedRun(exercise string, pause int, lines ...string) string {
	v.t.Helper()
	var rec recording.Recording
	if err := json.Unmarshal([]byte(v.OwnRun(exercise, 0)), &rec); err != nil {
		v.t.Fatal(err)
	}
	for i, text := range lines {
		rec.Inputs = append(rec.Inputs, recording.Input{
			Tick: i * pause, Data: json.RawMessage(fmt.Sprintf(`{"type":"line","session":1,"text":%q}`, text)),
		})
	}
	rec.Ticks = 1000
	text, err := json.Marshal(rec)
	if err != nil {
		v.t.Fatal(err)
	}
	return string(text)
}

// SendNews uploads an update from [NewsOf], and returns the response.
func (v *Visitor) SendNews(what map[string]any) (int, string) {
	text, err := json.Marshal(what)
	if err != nil {
		v.t.Fatal(err)
	}
	return v.Read(v.Post(v.URL+"/api/v1/class/work/kill-the-leader", "application/json", strings.NewReader(string(text))))
}
