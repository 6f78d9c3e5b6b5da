package web_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/live"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/web/liveweb"
)

const someID, anotherID = "0123456789abcdef", "fedcba9876543210"

func firstUpdate() *workshop.PresenterUpdate {
	return &workshop.PresenterUpdate{
		Tab: someID, Take: true, Run: someID, Begun: &NewRun(ExerciseA, 1).Rec, Tick: 100,
		Scene: &workshop.Scene{Speed: 1, Poll: &workshop.Poll{ID: someID, Text: "Is there a quorum?", Choices: []string{"Yes", "No"}, Correct: "No"}},
	}
}

func pollAnswer(text string) string { return JSONText(Object{"poll": someID, "answer": text}) }

// addLiveRows starts a presentation and, if private is set, adds rows that only the learner and staff may read.
func addLiveRows(t *testing.T, s *store.Store, w *workshop.Workshop, learner string, private bool) string {
	id, err := s.Live.StartPresentation(t.Context(), w, "Talk", "")
	NoError(t, err)
	p, err := s.Live.Presentation(t.Context(), w.ID, id)
	NoError(t, err)
	NoError(t, s.Live.UpdatePresentation(t.Context(), p, w.Instructor, firstUpdate()))
	if later := time.Now().Add(time.Hour).UnixMicro(); private {
		Execute(t, s, "INSERT INTO hands VALUES (?, 'a secret', ?)", learner, later)
		Execute(t, s, "INSERT INTO watchers VALUES (?, ?, ?)", learner, w.Instructor, later)
		Execute(t, s, "INSERT INTO notes VALUES (?, 'note', ?, ?, 1, 'a secret', 1, 0)", learner, w.Instructor, RunID)
		Execute(t, s, "INSERT INTO poll_answers VALUES (?, ?, ?, 'a secret')", id, someID, learner)
	}
	return id
}

func TestPresentationSurvivesRepeatsAndRestarts(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	learner, u := c.NewClient().Join("Learner"), firstUpdate()
	staff, own := c.Present()
	send := func(status int) string { return c.Instructor.Do(status, "POST "+staff+"/update.json", JSONText(u)) }
	line := func(tick int) recording.Input {
		return recording.Input{Tick: tick, Data: fmt.Appendf(nil, `{"type":"line","text":"at %d"}`, tick)}
	}
	u.Inputs = []recording.Input{line(50)}
	send(200)
	u.Inputs = append(u.Inputs, line(100)) // the first response was lost
	send(200)
	c.Restart()
	u = &workshop.PresenterUpdate{Tab: someID, Run: someID, From: 2, Tick: 150, Look: 7}
	send(200)
	var frame live.Frame
	NoError(t, json.Unmarshal([]byte(learner.Do(200, "GET "+own+"/stream.json?count=1&run="+someID, "")), &frame))
	if at := frame.Cursor; at.Inputs != 2 || at.Tick != 150 || at.Look != 7 || frame.Begun != nil || len(frame.Inputs) != 1 {
		t.Errorf("resumed with %+v", frame)
	}
	u.From = 3
	ExpectText(t, send(200), "restart")
	u.From, u.Inputs = 2, []recording.Input{line(99)} // followers have passed this tick
	ExpectText(t, send(200), "restart")
	u.Tab, u.Inputs = anotherID, nil
	send(409)
	u.Take, u.End = true, true
	send(200)
	send(410)
	ExpectText(t, learner.Do(200, "GET "+own+"/recording.json?run="+someID, ""), "at 50", "at 100", `"ticks":150`)
	ExpectText(t, learner.Do(200, "GET /my/", ""), "&lt;b&gt;Talk", "replay=")
	c.ExpectTotal(0)
}

func TestRecordingHasPausesAndHighlights(t *testing.T) {
	c, u := NewCourse(t, "task="+ExerciseA), firstUpdate()
	learner := c.NewClient().Join("Learner")
	staff, own := c.Present()
	send := func(tick int, look int64, playing bool, highlight ...string) {
		u.Tick, u.Look, u.Scene.Playing, u.Scene.Highlight = tick, look, playing, highlight
		c.Instructor.Do(200, "POST "+staff+"/update.json", JSONText(u))
	}
	recorded := func() (cues []string) {
		var part struct{ Cues []workshop.Cue }
		body := learner.Do(200, "GET "+own+"/recording.json?run="+someID, "")
		ExpectNoText(t, body, "correct")
		NoError(t, json.Unmarshal([]byte(body), &part))
		for _, cue := range part.Cues {
			cues = append(cues, fmt.Sprint(cue.Tick, cue.Look, cue.Playing, cue.Highlight))
		}
		return cues
	}
	send(100, 0, true)
	send(500, 0, true) // only time has passed
	send(600, 0, false)
	send(600, 0, false) // the first response was lost
	send(600, 7, false)
	send(600, 7, false, "m2")
	send(600, 0, true)
	c.Restart()
	const want = "100 0 true [], 600 0 false [], 600 7 false [], 600 7 false [m2], 600 0 true []"
	if got := strings.Join(recorded(), ", "); got != want {
		t.Errorf("got the cues %s, want %s", got, want)
	}

	// At the limit, the presentation continues without further cues.
	Execute(t, c.Store, "UPDATE presented_runs SET cues = ?", "[]"+strings.Repeat(" ", workshop.MaxCueBytes))
	send(700, 0, false)
	if got := recorded(); len(got) != 0 {
		t.Errorf("stored %v over the limit", got)
	}
}

func TestPollIsAnonymousAndHidesItsAnswer(t *testing.T) {
	c, u := NewCourse(t, "task="+ExerciseA), firstUpdate()
	one, two := c.NewClient().Join("Learner One"), c.NewClient().Join("Learner Two")
	staff, own := c.Present()
	c.Instructor.Do(200, "POST "+staff+"/update.json", JSONText(u))
	answer := "POST " + own + "/answer.json"
	one.Do(200, answer, pollAnswer("Yes"))
	one.Do(200, answer, pollAnswer("No"))
	two.Do(200, answer, pollAnswer("No"))
	two.Do(422, answer, pollAnswer("Maybe"))
	const results = `"results":[{"answer":"No","count":2}]`
	projector := c.Instructor.Do(200, "GET "+staff+"/stream.json?presenter", "")
	ExpectText(t, projector, results)
	ExpectNoText(t, projector, "Learner", one.Learner)
	ExpectNoText(t, one.Do(200, "GET "+own+"/stream.json", "")+one.Do(200, "GET "+own+"/recording.json", ""), "correct", "results")

	u.Scene.Poll.Closed = true
	c.Instructor.Do(200, "POST "+staff+"/update.json", JSONText(u))
	two.Do(422, answer, pollAnswer("Yes"))
	c.Restart()
	ExpectText(t, one.Do(200, "GET "+own+"/stream.json", ""), results, `"correct":"No"`)
	u.Scene.Poll.Text = strings.Repeat("é", workshop.MaxPollLength+1)
	ExpectText(t, c.Instructor.Do(422, "POST "+staff+"/update.json", JSONText(u)), "at most 1000 characters")
}

func TestHelpingOneLearner(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA+"&task="+IncidentItem)
	one, two := c.NewClient().Join("Learner One"), c.NewClient().Join("Learner Two")
	const raise, status = "POST /my/hand.json", "GET /my/help.json"
	one.Do(200, raise, `{"raised":true}`)
	ExpectText(t, two.Do(200, raise, `{"raised":true}`), `"place":2`)
	ExpectText(t, one.Do(200, raise, `{"raised":true,"message":"<i>\u0000stuck"}`), `"place":1`)
	one.Do(422, raise, JSONText(Object{"raised": true, "message": strings.Repeat("x", workshop.MaxHandLength+1)}))
	ExpectText(t, c.Page(""), "2 raised hands", "&lt;i&gt;stuck")

	person, run := "/class/w/"+c.ID+"/people/"+one.Learner, one.Save(one.Start(ExerciseA).Commands(1))
	c.Instructor.Do(200, "POST "+person+"/watch.json", "{}")
	ExpectText(t, one.Do(200, status, ""), `"watchers":["Instructor"]`)
	ExpectText(t, c.Instructor.Do(200, "GET "+person+"/stream.json", ""), "echo "+run.ID)
	c.Wait(liveweb.WatchLease)
	c.Instructor.Do(409, "GET "+person+"/stream.json", "")

	note := Object{"id": someID, "message": "Look here", "run": run.ID, "tick": 105, "lower": true}
	c.Instructor.Do(200, "POST "+person+"/note.json", JSONText(note))
	c.Instructor.Do(200, "POST "+person+"/note.json", JSONText(note))
	if got := one.Do(200, status, ""); strings.Count(got, "Look here") != 1 || strings.Contains(got, `"hand"`) {
		t.Errorf("got %s", got)
	}
	ExpectText(t, two.Do(200, status, ""), `"place":1`)
	ExpectText(t, one.Do(200, "GET /my/notes/"+someID+"/run.json", ""), `"tick":105`, "echo "+run.ID)
	ExpectNoText(t, one.Do(200, "POST /my/notes/"+someID+"/dismiss.json", "{}"), "Look here")

	note["id"], note["run"] = anotherID, one.Save(one.Start(IncidentItem).Commands(1)).ID
	c.Instructor.Do(200, "POST "+person+"/note.json", JSONText(note))
	one.Do(404, "GET /my/notes/"+anotherID+"/run.json", "")

	one.Do(303, "POST /my/delete", "")
	ExpectNoText(t, Dump(t, c.Store), "Look here", one.Learner)
}

func TestThePresenterSeesHandsAndFollowers(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	one, two := c.NewClient().Join("Learner One"), c.NewClient().Join("Learner Two")
	staff, own := c.Present()
	one.Do(200, "POST /my/hand.json", `{"raised":true,"message":"Too fast"}`)
	c.Instructor.Do(200, "GET "+staff+"/stream.json", "")
	for _, follower := range []*Client{one, one, two} {
		ExpectNoText(t, follower.Do(200, "GET "+own+"/stream.json", ""), "Too fast", "followers")
	}
	ExpectText(t, c.Instructor.Do(200, "GET "+staff+"/stream.json?presenter", ""), `"followers":2`, "Learner One", "Too fast")
	ExpectText(t, c.Page("/live"), "2 learners following")
}
