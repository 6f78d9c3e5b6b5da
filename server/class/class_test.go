package class

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server"
	"quorumlab/server/verdict"
)

const frame = `<html><title>Quorum Lab</title><main><div id="class-content">nothing</div></main></html>`

// room is a server with workshops, and people at it.
type room struct {
	t     *testing.T
	url   string
	store *Store
}

// pass is a judge that lets every run pass.
func pass(_ context.Context, _ string, _ *Edition, decode func() (*recording.Recording, error)) (any, error) {
	rec, err := decode()
	if err != nil {
		return nil, err
	}
	return map[string]any{"passed": len(rec.Inputs) > 0, "points": 2 * len(rec.Inputs), "of": 6}, nil
}

// edition makes an exercise with two steps, of which everybody has the same version.
func edition(id, title string) func() (*Edition, error) {
	return func() (*Edition, error) {
		return &Edition{ID: id, Title: title, Lesson: "elections", Minutes: 5, Points: 6, Steps: []string{"One", "Two"},
			Variants: []Variant{{SHA256: strings.Repeat("a", 64), Spec: json.RawMessage(`{"id":"` + id + `"}`), Task: "<p>Do it.</p>", Explain: "<p>Why.</p>", Solution: "etcdctl put a b"}}}, nil
	}
}

// tryScript says that a script holds if it is "good".
func tryScript(_ context.Context, _ string, _ *Edition, script string, first uint64) (*ScriptVerdict, error) {
	if first == 0 {
		return nil, errors.New("there is no seed 0")
	}
	if script == "good" {
		return &ScriptVerdict{Passed: true, Points: 6, Of: 6, Holds: 10, Seeds: 10}, nil
	}
	return &ScriptVerdict{Points: 2, Of: 6, Holds: 4, Seeds: 10, Why: "safety"}, nil
}

func newRoom(t *testing.T, judge Judge) *room { return newRoomIn(t, t.TempDir(), judge) }

func newRoomIn(t *testing.T, dir string, judge Judge) *room {
	store := openStore(t, dir)
	log := slog.New(slog.NewTextHandler(io.Discard, nil))
	app, judging := application(t, store, judge, log)
	h := httptest.NewServer(app)
	ctx, end := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() { judging.Run(ctx); close(ended) }()
	t.Cleanup(func() { h.Close(); end(); <-ended })
	return &room{t, h.URL, store}
}

// application returns a whole server without the static site, and its grader, which is not running.
func application(t *testing.T, store *Store, judge Judge, log *slog.Logger) (http.Handler, *Judging) {
	judging := NewJudging(store, judge, tryScript, log)
	rooms, err := New(Config{Store: store, Judging: judging, Frame: []byte(frame), Log: log, Tasks: []Task{
		{ID: "kill-the-leader", Title: "Kill the leader", Lesson: "elections", Minutes: 5, Level: 1, Edition: edition("kill-the-leader", "Kill the leader")},
		{ID: "put-and-get", Title: "<b>Put</b>", Lesson: "put-and-get", Minutes: 5, Level: 1, Edition: edition("put-and-get", "<b>Put</b>")},
		{ID: "exam-task", Title: "Exam task", Lesson: "elections", Exam: true, Edition: examEdition},
		{ID: incidentItem, Title: "Incident", Lesson: "monitoring", Edition: incidentEdition},
	}, Lessons: []Reading{{ID: "elections", Title: "Elections"}, {ID: "put-and-get", Title: "Keys"}}})
	if err != nil {
		t.Fatal(err)
	}
	verdicts := func(ctx context.Context, client string, decode func() (*recording.Recording, error)) (any, error) {
		return judge(ctx, client, nil, decode)
	}
	return server.New(server.Config{Static: http.NotFoundHandler(), Judge: verdicts, Class: rooms.Mount, Log: log}), judging
}

// visitor is a browser.
type visitor struct {
	*room
	http.Client
}

func (r *room) visitor() *visitor {
	jar, err := cookiejar.New(nil)
	if err != nil {
		r.t.Fatal(err)
	}
	return &visitor{r, http.Client{Jar: jar}}
}

func (v *visitor) read(response *http.Response, err error) (status int, body string) {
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

func (v *visitor) get(path string) (int, string) { return v.read(v.Get(v.url + path)) }

func (v *visitor) post(path string, fields ...string) (int, string) {
	form := url.Values{}
	for i := 0; i+1 < len(fields); i += 2 {
		form.Add(fields[i], fields[i+1])
	}
	return v.read(v.PostForm(v.url+path, form))
}

// instructor signs in by a link of their own.
func (r *room) instructor(name string) *visitor {
	word, err := r.store.SetupLink(r.t.Context(), name)
	if err != nil {
		r.t.Fatal(err)
	}
	v := r.visitor()
	if status, body := v.post("/class/setup/"+word, "password", "correct horse"); status != 200 || !strings.Contains(body, "New workshop") {
		r.t.Fatalf("%s is not in: %d %s", name, status, body)
	}
	return v
}

var anID = regexp.MustCompile(`/class/w/([a-z0-9]+)/wall`)

func (v *visitor) workshop(title string, tasks ...string) (id, code string) {
	fields := []string{"title", title}
	for _, task := range tasks {
		fields = append(fields, "task", task)
	}
	_, body := v.post("/class/new", fields...)
	found := anID.FindStringSubmatch(body)
	if found == nil {
		v.t.Fatalf("there is no board: %s", body)
	}
	all, err := v.store.workshopByID(v.t.Context(), found[1])
	if err != nil {
		v.t.Fatal(err)
	}
	return all.ID, all.Code
}

func run(exercise string, seed uint64, inputs int) string {
	rec := recording.Recording{Format: 1, Lab: strings.Repeat("b", 64), World: recording.World{Members: 3}, Seed: seed, Ticks: 100, Inputs: []recording.Input{},
		Exercise: &recording.Exercise{ID: exercise, SHA256: strings.Repeat("a", 64)}}
	for range inputs {
		rec.Inputs = append(rec.Inputs, recording.Input{Tick: 1, Data: json.RawMessage(`{"type":"eof","session":1}`)})
	}
	text, err := json.Marshal(rec)
	if err != nil {
		panic(err)
	}
	return string(text)
}

// run is one of the visitor's own version.
func (v *visitor) run(exercise string, inputs int) string {
	v.t.Helper()
	var own struct{ Seed uint64 }
	if _, body := v.get("/api/v1/class/exercises/" + exercise); json.Unmarshal([]byte(body), &own) != nil || own.Seed == 0 {
		v.t.Fatalf("%s: %s", exercise, body)
	}
	return run(exercise, own.Seed, inputs)
}

func (v *visitor) handIn(exercise, text string) (int, string) {
	return v.read(v.Post(v.url+"/api/v1/class/runs/"+exercise, "application/json", strings.NewReader(text)))
}

// TestAWorkshop goes from the first link to the gradebook.
func TestAWorkshop(t *testing.T) {
	r := newRoom(t, pass)
	ada := r.instructor("Ada")
	id, code := ada.workshop("etcd, Tuesday", "kill-the-leader", "put-and-get")
	if _, wall := ada.get("/class/w/" + id + "/wall"); !strings.Contains(wall, code[:3]+" "+code[3:]) || !strings.Contains(wall, "<svg") {
		t.Errorf("the wall has no code: %s", wall)
	}
	bob := r.visitor()
	if _, body := bob.post("/join", "code", "nothing", "name", "Bob"); !strings.Contains(body, "No workshop has this code") || !strings.Contains(body, `value="Bob"`) {
		t.Errorf("a wrong code: %s", body)
	}
	_, mine := bob.post("/join", "code", " "+strings.ToLower(code[:3])+"-"+code[3:], "name", "=Bob  <i>")
	if !strings.Contains(mine, "Kill the leader") || !strings.Contains(mine, "/join/") || !strings.Contains(mine, "=Bob &lt;i&gt;") || strings.Contains(mine, "<b>Put") {
		t.Errorf("Bob's page: %s", mine)
	}
	if status, body := bob.handIn("kill-the-leader", bob.run("kill-the-leader", 3)); status != 202 {
		t.Errorf("a run: %d %s", status, body)
	}
	waitFor(t, "the run is verified", func() bool {
		_, body := bob.get("/api/v1/class/runs")
		return strings.Contains(body, `"kill-the-leader":"passed"`)
	})
	if _, board := ada.get("/class/w/" + id); !strings.Contains(board, `"glance is-passed"`) {
		t.Errorf("the board: %s", board)
	}
	if _, grades := ada.get("/class/w/" + id + "/grades"); !strings.Contains(grades, `leader">6</a>`) {
		t.Errorf("the grades: %s", grades)
	}
	if _, stats := ada.get("/class/w/" + id + "/statistics"); !strings.Contains(stats, "1 of 1") {
		t.Errorf("the statistics: %s", stats)
	}
	link := regexp.MustCompile(`http://[^"]+/join/[a-z0-9]+`).FindString(mine)
	phone := r.visitor()
	if _, body := phone.read(phone.Get(link)); !strings.Contains(body, "Passed and verified: 6 of 6 points") {
		t.Errorf("on another device: %s", body)
	}
	learner, err := r.store.Learners(t.Context(), id)
	if err != nil || len(learner) != 1 {
		t.Fatal(learner, err)
	}
	if status, body := ada.post("/class/w/"+id+"/mark", "learner", learner[0].ID, "exercise", "put-and-get", "points", "4"); status != 422 || !strings.Contains(body, "Enter a reason") {
		t.Errorf("a mark without a reason: %d %s", status, body)
	}
	ada.post("/class/w/"+id+"/mark", "learner", learner[0].ID, "exercise", "put-and-get", "points", "4", "reason", "shown at the wall")
	if _, csv := ada.get("/class/w/" + id + "/grades.csv"); csv != "\ufeffName,Kill the leader,<b>Put</b>,Total,Learner ID,Roster ID,Email address\r\n'=Bob <i>,6,4,10,"+learner[0].ID+",,\r\n" {
		t.Errorf("grades: %q", csv)
	}
	ada.post("/class/w/" + id + "/closing")
	if status, body := bob.handIn("kill-the-leader", bob.run("kill-the-leader", 2)); status != 202 {
		t.Errorf("after the end: %d %s", status, body)
	}
	if _, body := r.visitor().post("/join", "code", code, "name", "Late"); !strings.Contains(body, "This workshop is closed") {
		t.Errorf("late: %s", body)
	}
}

// TestWhatIsHandedIn holds runs to the learner's own exercise, and keeps each once.
func TestWhatIsHandedIn(t *testing.T) {
	r := newRoom(t, func(ctx context.Context, client string, e *Edition, decode func() (*recording.Recording, error)) (any, error) {
		if rec, err := decode(); err == nil && len(rec.Inputs) == 9 {
			return nil, verdict.Refuse(verdict.CodeCrash, "the world ends in a panic")
		}
		return pass(ctx, client, e, decode)
	})
	id, code := r.instructor("Ada").workshop("W", "kill-the-leader")
	bob := r.visitor()
	bob.post("/join", "code", code, "name", "Bob")
	for _, c := range []struct {
		name, exercise, text string
		status               int
		says                 string
	}{
		{"no run", "kill-the-leader", "{}", 422, "not a valid run"},
		{"nothing", "kill-the-leader", "", 422, "the file is empty"},
		{"another exercise", "kill-the-leader", run("put-and-get", 7, 1), 422, "another exercise"},
		{"somebody else's seed", "kill-the-leader", run("kill-the-leader", 8, 1), 422, "not of your own version"},
		{"an exercise of another workshop", "put-and-get", run("put-and-get", 7, 1), 404, "not part of your workshop"},
		{"too long", "kill-the-leader", strings.Repeat(" ", recording.MaxBytes+1), 413, "at most"},
		{"good", "kill-the-leader", bob.run("kill-the-leader", 1), 202, "waiting"},
		{"the world ends", "kill-the-leader", bob.run("kill-the-leader", 9), 202, "waiting"},
	} {
		if status, body := bob.handIn(c.exercise, c.text); status != c.status || !strings.Contains(body, c.says) {
			t.Errorf("%s: %d %s; expected %d and %q", c.name, status, body, c.status, c.says)
		}
	}
	waitFor(t, "both are judged", func() bool {
		_, _, err := r.store.Next(t.Context(), func(string, string) bool { return false })
		return err == ErrNone
	})
	bob.handIn("kill-the-leader", bob.run("kill-the-leader", 1)) // again
	all, err := r.store.Standings(t.Context(), &Workshop{ID: id}, "")
	if err != nil || len(all) != 1 {
		t.Fatal(all, err)
	}
	for _, one := range all {
		if st := one["kill-the-leader"]; st.Tries != 2 || !st.Passed || st.Points != 2 {
			t.Errorf("%+v; expected two tries, of which one passed with 2 points", st)
		}
	}
}

// TestASlowRunKeepsNobodyWaiting: one that is never done is put off, and the others go on.
func TestASlowRunKeepsNobodyWaiting(t *testing.T) {
	r := newRoom(t, func(ctx context.Context, client string, e *Edition, decode func() (*recording.Recording, error)) (any, error) {
		rec, err := decode()
		if err == nil && len(rec.Inputs) == 9 {
			return nil, &verdict.Error{Code: verdict.CodeTimeLimit, Message: "it takes too long"}
		} else if err == nil && len(rec.Inputs) == 8 {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		return pass(ctx, client, e, decode)
	})
	_, code := r.instructor("Ada").workshop("W", "kill-the-leader")
	for i, name := range []string{"Slow", "Endless", "Bob"} {
		v := r.visitor()
		v.post("/join", "code", code, "name", name)
		v.handIn("kill-the-leader", v.run("kill-the-leader", 9-i))
		if name == "Bob" {
			v.handIn("kill-the-leader", v.run("kill-the-leader", 1))
			waitFor(t, "Bob's runs are verified", func() bool { _, body := v.get("/api/v1/class/runs"); return strings.Contains(body, "passed") })
		}
	}
}

// TestDeleted: nothing is kept of somebody who was deleted and erased.
func TestDeleted(t *testing.T) {
	r := newRoom(t, pass)
	ada := r.instructor("Ada")
	id, code := ada.workshop("Ada's", "kill-the-leader")
	bob := r.visitor()
	bob.post("/join", "code", code, "name", "Bob")
	bob.handIn("kill-the-leader", bob.run("kill-the-leader", 1))
	people, err := r.store.Learners(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	ada.post("/class/w/" + id + "/people/" + people[0].ID + "/delete")
	if _, body := bob.get("/my/"); !strings.Contains(body, "Join a workshop") {
		t.Errorf("Bob was deleted, and reads: %s", body)
	}
	ada.post("/class/w/" + id + "/people/" + people[0].ID + "/erase")
	if n := len(column(t, r.store, "SELECT id FROM submissions")); n != 0 {
		t.Errorf("%d runs of somebody who was deleted are kept", n)
	}
}

func TestPasswords(t *testing.T) {
	r := newRoom(t, pass)
	ctx := t.Context()
	first, err := r.store.SetupLink(ctx, "Ada")
	if err != nil {
		t.Fatal(err)
	}
	second, err := r.store.SetupLink(ctx, "Ada")
	if err != nil {
		t.Fatal(err)
	}
	v := r.visitor()
	if status, _ := v.get("/class/setup/" + first); status != 404 {
		t.Errorf("a link that was replaced: %d, expected 404", status)
	}
	if _, body := v.post("/class/setup/"+second, "password", "short"); !strings.Contains(body, "at least 10 characters") {
		t.Errorf("a short password: %s", body)
	}
	v.post("/class/setup/"+second, "password", "correct horse")
	if status, _ := r.visitor().post("/class/setup/"+second, "password", "correct horse"); status != 404 {
		t.Errorf("a link that was used: %d, expected 404", status)
	}
	for _, c := range []struct{ name, password, says string }{
		{"Ada", "wrong horse", "is wrong"}, {"Eve", "correct horse", "is wrong"}, {" Ada ", "correct horse", "New workshop"},
	} {
		if _, body := r.visitor().post("/class/sign-in", "name", c.name, "password", c.password); !strings.Contains(body, c.says) {
			t.Errorf("%s with %q: %s; expected %q", c.name, c.password, body, c.says)
		}
	}
}

func TestGuessingIsSlowedDown(t *testing.T) {
	slow := attempts{failed: map[string][]time.Time{}}
	now := time.Unix(0, 0)
	for range mayFail {
		slow.fail("x", now)
	}
	if slow.may("x", now) || !slow.may("y", now) || !slow.may("x", now.Add(remembered+time.Second)) {
		t.Error("who guesses is not slowed down, or somebody else is, or for ever")
	}
}

// TestTheDatabase is opened again with all that is in it, copied while it is used, and not
// touched if it is of a later release.
func TestTheDatabase(t *testing.T) {
	folder, ctx := t.TempDir(), t.Context()
	s, err := Open(ctx, folder)
	if err != nil {
		t.Fatal(err)
	}
	w, err := s.NewWorkshop(ctx, "ada", Rules{Title: "W"}, "lab", nil, []*Edition{{ID: "a"}, {ID: "b"}})
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Backup(ctx, folder+"/copy.sqlite"); err != nil {
		t.Fatal(err)
	}
	if err := s.Backup(ctx, folder+"/copy.sqlite"); err == nil {
		t.Error("a backup was overwritten")
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if s, err = Open(ctx, folder); err != nil {
		t.Fatal(err)
	}
	if again, err := s.Workshop(ctx, "ada", w.ID); err != nil || strings.Join(again.Tasks, " ") != "a b" {
		t.Errorf("%+v, %v", again, err)
	}
	if _, err := s.writePool().Exec("INSERT INTO goose_db_version (version_id, is_applied) VALUES (999, 1)"); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(ctx, folder); err == nil || !strings.Contains(err.Error(), "later release") {
		t.Errorf("a database of a later release: %v", err)
	}
}

// TestRunbook hands in a script, which counts by the seeds it holds on.
func TestRunbook(t *testing.T) {
	r := newRoom(t, pass)
	ctx := t.Context()
	of := r.instructor("Ada")
	ada := column(t, r.store, "SELECT id FROM instructors")[0]
	w, err := r.store.NewWorkshop(ctx, ada, Rules{Title: "W"}, "lab", nil, []*Edition{{ID: "book", Title: "Book", Points: 6, Script: true}, {ID: "hands", Title: "Hands", Points: 6}})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, exercise, body string
		status               int
		points               string
	}{
		{"Bob", "book", `{"script":"good"}`, 202, "6"}, {"Eve", "book", `{"script":"half"}`, 202, "2"},
		{"Nothing", "book", `{"script":" "}`, 422, ""}, {"Hands", "hands", `{"script":"good"}`, 422, ""}, {"Long", "book", `{"script":"` + strings.Repeat("x", maxScript+1) + `"}`, 422, ""},
	} {
		v := r.visitor()
		v.post("/join", "code", w.Code, "name", c.name)
		if status, body := v.read(v.Post(v.url+"/api/v1/class/scripts/"+c.exercise, "application/json", strings.NewReader(c.body))); status != c.status {
			t.Errorf("%s: %d %s", c.name, status, body)
		}
	}
	waitFor(t, "both are judged", func() bool {
		_, csv := of.get("/class/w/" + w.ID + "/grades.csv")
		return strings.Contains(csv, "Bob,6,,6") && strings.Contains(csv, "Eve,2,,2") && strings.Contains(csv, "Long,,,0")
	})
}

// TestAChangedExercise: a run is judged by the exercise that the workshop began with, also
// when the server has another one under its name by now.
func TestAChangedExercise(t *testing.T) {
	r := newRoom(t, func(ctx context.Context, client string, e *Edition, decode func() (*recording.Recording, error)) (any, error) {
		kept, err := e.Exercise()
		if err != nil || kept.Spec.Title != "As it was" || kept.ForSeed(1).SHA256 != strings.Repeat("a", 64) {
			return nil, verdict.Refuse(verdict.CodeUnknownExercise, "judged by %+v (%v)", kept, err)
		}
		return pass(ctx, client, e, decode)
	})
	spec := json.RawMessage(`{"id":"kill-the-leader","title":"As it was","world":{"members":3},"steps":[{"id":"a","title":"A","until":"leader","points":6}]}`)
	w, err := r.store.NewWorkshop(t.Context(), "ada", Rules{Title: "W"}, "lab", nil, []*Edition{{ID: "kill-the-leader", Points: 6, Variants: []Variant{{SHA256: strings.Repeat("a", 64), Spec: spec}}}})
	if err != nil {
		t.Fatal(err)
	}
	bob := r.visitor()
	bob.post("/join", "code", w.Code, "name", "Bob")
	bob.handIn("kill-the-leader", bob.run("kill-the-leader", 1))
	waitFor(t, "the run is judged", func() bool { _, body := bob.get("/api/v1/class/runs"); return !strings.Contains(body, "waiting") })
	if _, body := bob.get("/api/v1/class/runs"); !strings.Contains(body, `"kill-the-leader":"passed"`) {
		_, mine := bob.get("/my/")
		t.Errorf("%s\n%s", body, mine)
	}
}
