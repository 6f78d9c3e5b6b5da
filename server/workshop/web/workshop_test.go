package web_test

import (
	"context"
	"regexp"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/verify/verdict"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/workweb"
)

// TestAWorkshop goes from the first link to the gradebook.
func TestAWorkshop(t *testing.T) {
	r := NewRoom(t, PassAll)
	ada := r.NewInstructor("Ada")
	id, code := ada.NewWorkshop("etcd, Tuesday", "kill-the-leader", "put-and-get")
	if _, wall := ada.Visit("/class/w/" + id + "/wall"); !strings.Contains(wall, code[:3]+" "+code[3:]) || !strings.Contains(wall, "<svg") {
		t.Errorf("the wall has no code: %s", wall)
	}
	bob := r.NewVisitor()
	if _, body := bob.SendForm("/join", "code", "nothing", "name", "Bob"); !strings.Contains(body, "No workshop has this code") || !strings.Contains(body, `value="Bob"`) {
		t.Errorf("a wrong code: %s", body)
	}
	_, mine := bob.SendForm("/join", "code", " "+strings.ToLower(code[:3])+"-"+code[3:], "name", "=Bob  <i>")
	if !strings.Contains(mine, "Kill the leader") || !strings.Contains(mine, "/join/") || !strings.Contains(mine, "=Bob &lt;i&gt;") || strings.Contains(mine, "<b>Put") {
		t.Errorf("Bob's page: %s", mine)
	}
	if status, body := bob.SubmitRun("kill-the-leader", bob.OwnRun("kill-the-leader", 3)); status != 202 {
		t.Errorf("a run: %d %s", status, body)
	}
	WaitFor(t, "the run is verified", func() bool {
		_, body := bob.Visit("/api/v1/class/runs")
		return strings.Contains(body, `"kill-the-leader":"passed"`)
	})
	if _, board := ada.Visit("/class/w/" + id); !strings.Contains(board, `"glance is-passed"`) {
		t.Errorf("the board: %s", board)
	}
	if _, grades := ada.Visit("/class/w/" + id + "/grades"); !strings.Contains(grades, `leader">6</a>`) {
		t.Errorf("the grades: %s", grades)
	}
	if _, stats := ada.Visit("/class/w/" + id + "/statistics"); !strings.Contains(stats, "1 of 1") {
		t.Errorf("the statistics: %s", stats)
	}
	link := regexp.MustCompile(`http://[^"]+/join/[a-z0-9]+`).FindString(mine)
	phone := r.NewVisitor()
	if _, body := phone.Read(phone.Get(link)); !strings.Contains(body, "Passed and verified: 6 of 6 points") {
		t.Errorf("on another device: %s", body)
	}
	learner, err := r.Store.Records.Learners(t.Context(), id)
	if err != nil || len(learner) != 1 {
		t.Fatal(learner, err)
	}
	if status, body := ada.SendForm("/class/w/"+id+"/mark", "learner", learner[0].ID, "exercise", "put-and-get", "points", "4"); status != 422 || !strings.Contains(body, "Enter a reason") {
		t.Errorf("a mark without a reason: %d %s", status, body)
	}
	ada.SendForm("/class/w/"+id+"/mark", "learner", learner[0].ID, "exercise", "put-and-get", "points", "4", "reason", "shown at the wall")
	if _, csv := ada.Visit("/class/w/" + id + "/grades.csv"); csv != "\ufeffName,Kill the leader,<b>Put</b>,Total,Learner ID,Roster ID,Email address\r\n'=Bob <i>,6,4,10,"+learner[0].ID+",,\r\n" {
		t.Errorf("grades: %q", csv)
	}
	ada.SendForm("/class/w/" + id + "/closing")
	if status, body := bob.SubmitRun("kill-the-leader", bob.OwnRun("kill-the-leader", 2)); status != 202 {
		t.Errorf("after the end: %d %s", status, body)
	}
	if _, body := r.NewVisitor().SendForm("/join", "code", code, "name", "Late"); !strings.Contains(body, "This workshop is closed") {
		t.Errorf("late: %s", body)
	}
}

// TestWhatIsHandedIn holds runs to the learner's own exercise, and keeps each once.
func TestWhatIsHandedIn(t *testing.T) {
	r := NewRoom(t, func(ctx context.Context, client string, e *workshop.Edition, decode func() (*recording.Recording, error)) (any, error) {
		if rec, err := decode(); err == nil && len(rec.Inputs) == 9 {
			return nil, verdict.Refuse(verdict.CodeCrash, "the world ends in a panic")
		}
		return PassAll(ctx, client, e, decode)
	})
	id, code := r.NewInstructor("Ada").NewWorkshop("W", "kill-the-leader")
	bob := r.NewVisitor()
	bob.SendForm("/join", "code", code, "name", "Bob")
	for _, c := range []struct {
		name, exercise, text string
		status               int
		says                 string
	}{
		{"no run", "kill-the-leader", "{}", 422, "not a valid run"},
		{"nothing", "kill-the-leader", "", 422, "the file is empty"},
		{"another exercise", "kill-the-leader", RecordingText("put-and-get", 7, 1), 422, "another exercise"},
		{"somebody else's seed", "kill-the-leader", RecordingText("kill-the-leader", 8, 1), 422, "not of your own version"},
		{"an exercise of another workshop", "put-and-get", RecordingText("put-and-get", 7, 1), 404, "not part of your workshop"},
		{"too long", "kill-the-leader", strings.Repeat(" ", recording.MaxBytes+1), 413, "at most"},
		{"good", "kill-the-leader", bob.OwnRun("kill-the-leader", 1), 202, "waiting"},
		{"the world ends", "kill-the-leader", bob.OwnRun("kill-the-leader", 9), 202, "waiting"},
	} {
		if status, body := bob.SubmitRun(c.exercise, c.text); status != c.status || !strings.Contains(body, c.says) {
			t.Errorf("%s: %d %s; expected %d and %q", c.name, status, body, c.status, c.says)
		}
	}
	WaitFor(t, "both are judged", func() bool { return AllGraded(t, r.Store) })
	bob.SubmitRun("kill-the-leader", bob.OwnRun("kill-the-leader", 1)) // again
	people, err := r.Store.Records.Learners(t.Context(), id)
	NoError(t, err)
	all, err := r.Store.Grades.StandingsOf(t.Context(), &workshop.Workshop{ID: id}, people...)
	if err != nil || len(all) != 1 {
		t.Fatal(all, err)
	}
	for _, one := range all {
		if st := one["kill-the-leader"]; st.Tries != 2 || !st.Passed || st.Points != 2 {
			t.Errorf("%+v; expected two tries, of which one passed with 2 points", st)
		}
	}
}

// TestDeleted: nothing is kept of somebody who was deleted and erased.
func TestDeleted(t *testing.T) {
	r := NewRoom(t, PassAll)
	ada := r.NewInstructor("Ada")
	id, code := ada.NewWorkshop("Ada's", "kill-the-leader")
	bob := r.NewVisitor()
	bob.SendForm("/join", "code", code, "name", "Bob")
	bob.SubmitRun("kill-the-leader", bob.OwnRun("kill-the-leader", 1))
	people, err := r.Store.Records.Learners(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	ada.SendForm("/class/w/" + id + "/people/" + people[0].ID + "/delete")
	if _, body := bob.Visit("/my/"); !strings.Contains(body, "Join a workshop") {
		t.Errorf("Bob was deleted, and reads: %s", body)
	}
	ada.SendForm("/class/w/" + id + "/people/" + people[0].ID + "/erase")
	if n := len(Column(t, r.Store, "SELECT id FROM submissions")); n != 0 {
		t.Errorf("%d runs of somebody who was deleted are kept", n)
	}
}

func TestPasswords(t *testing.T) {
	r := NewRoom(t, PassAll)
	ctx := t.Context()
	first, err := r.Store.SignIn.SetupLink(ctx, "Ada")
	if err != nil {
		t.Fatal(err)
	}
	second, err := r.Store.SignIn.SetupLink(ctx, "Ada")
	if err != nil {
		t.Fatal(err)
	}
	v := r.NewVisitor()
	if status, _ := v.Visit("/class/setup/" + first); status != 404 {
		t.Errorf("a link that was replaced: %d, expected 404", status)
	}
	if _, body := v.SendForm("/class/setup/"+second, "password", "short"); !strings.Contains(body, "at least 10 characters") {
		t.Errorf("a short password: %s", body)
	}
	v.SendForm("/class/setup/"+second, "password", "correct horse")
	if status, _ := r.NewVisitor().SendForm("/class/setup/"+second, "password", "correct horse"); status != 404 {
		t.Errorf("a link that was used: %d, expected 404", status)
	}
	for _, c := range []struct{ name, password, says string }{
		{"Ada", "wrong horse", "is wrong"}, {"Eve", "correct horse", "is wrong"}, {" Ada ", "correct horse", "New workshop"},
	} {
		if _, body := r.NewVisitor().SendForm("/class/sign-in", "name", c.name, "password", c.password); !strings.Contains(body, c.says) {
			t.Errorf("%s with %q: %s; expected %q", c.name, c.password, body, c.says)
		}
	}
}

// TestRunbook hands in a script, which counts by the seeds it holds on.
func TestRunbook(t *testing.T) {
	r := NewRoom(t, PassAll)
	ctx := t.Context()
	of := r.NewInstructor("Ada")
	ada := Column(t, r.Store, "SELECT id FROM instructors")[0]
	w, err := AddWorkshop(ctx, r.Store, ada, workshop.Rules{Title: "W"}, "lab", []*workshop.Edition{{ID: "book", Title: "Book", Points: 6, Script: true}, {ID: "hands", Title: "Hands", Points: 6}})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, exercise, body string
		status               int
		points               string
	}{
		{"Bob", "book", `{"script":"good"}`, 202, "6"}, {"Eve", "book", `{"script":"half"}`, 202, "2"},
		{"Nothing", "book", `{"script":" "}`, 422, ""}, {"Hands", "hands", `{"script":"good"}`, 422, ""}, {"Long", "book", `{"script":"` + strings.Repeat("x", workweb.MaxScript+1) + `"}`, 422, ""},
	} {
		v := r.NewVisitor()
		v.SendForm("/join", "code", w.Code, "name", c.name)
		if status, body := v.Read(v.Post(v.URL+"/api/v1/class/scripts/"+c.exercise, "application/json", strings.NewReader(c.body))); status != c.status {
			t.Errorf("%s: %d %s", c.name, status, body)
		}
	}
	WaitFor(t, "both are judged", func() bool {
		_, csv := of.Visit("/class/w/" + w.ID + "/grades.csv")
		return strings.Contains(csv, "Bob,6,,6") && strings.Contains(csv, "Eve,2,,2") && strings.Contains(csv, "Long,,,0")
	})
}
