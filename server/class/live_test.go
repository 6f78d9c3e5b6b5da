package class

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/live"
)

const someID, anotherID = "0123456789abcdef", "fedcba9876543210"

func firstUpdate() *presenterUpdate {
	return &presenterUpdate{
		Tab: someID, Take: true, Run: someID, Begun: &newTestRun(exerciseA, 1).rec, Tick: 100,
		Scene: &scene{Speed: 1, Poll: &poll{ID: someID, Text: "Is there a quorum?", Choices: []string{"Yes", "No"}, Correct: "No"}},
	}
}

func pollAnswer(text string) string { return jsonText(object{"poll": someID, "answer": text}) }

// addLiveRows starts a presentation and, if private is set, adds rows that only the learner and staff may read.
func addLiveRows(t *testing.T, s *Store, w *Workshop, learner string, private bool) string {
	id, err := s.startPresentation(t.Context(), w, "Talk", "")
	noError(t, err)
	p, err := s.presentation(t.Context(), w.ID, id)
	noError(t, err)
	noError(t, s.updatePresentation(t.Context(), p, w.Instructor, firstUpdate()))
	if later := time.Now().Add(time.Hour).UnixMicro(); private {
		execute(t, s, "INSERT INTO hands VALUES (?, 'a secret', ?)", learner, later)
		execute(t, s, "INSERT INTO watchers VALUES (?, ?, ?)", learner, w.Instructor, later)
		execute(t, s, "INSERT INTO notes VALUES (?, 'note', ?, ?, 1, 'a secret', 1, 0)", learner, w.Instructor, aRun)
		execute(t, s, "INSERT INTO poll_answers VALUES (?, ?, ?, 'a secret')", id, someID, learner)
	}
	return id
}

// present starts a presentation, and returns its paths for staff and learners.
func (c *course) present() (staff, learner string) {
	_, id, _ := strings.Cut(c.staff("/live", "title=<b>Talk"), "present="+c.id+"/")
	return "/class/w/" + c.id + "/live/" + id, "/my/live/" + id
}

func expectNoText(t *testing.T, text string, unwanted ...string) {
	t.Helper()
	for _, part := range unwanted {
		if strings.Contains(text, part) {
			t.Errorf("unexpected %q in:\n%s", part, text)
		}
	}
}

func TestPresentationSurvivesRepeatsAndRestarts(t *testing.T) {
	c := newCourse(t, "task="+exerciseA)
	learner, u := c.client().join("Learner"), firstUpdate()
	staff, own := c.present()
	send := func(status int) string { return c.instructor.do(status, "POST "+staff+"/update.json", jsonText(u)) }
	line := func(tick int) recording.Input {
		return recording.Input{Tick: tick, Data: fmt.Appendf(nil, `{"type":"line","text":"at %d"}`, tick)}
	}
	u.Inputs = []recording.Input{line(50)}
	send(200)
	u.Inputs = append(u.Inputs, line(100)) // the first response was lost
	send(200)
	c.restart()
	u = &presenterUpdate{Tab: someID, Run: someID, From: 2, Tick: 150, Look: 7}
	send(200)
	var frame live.Frame
	noError(t, json.Unmarshal([]byte(learner.do(200, "GET "+own+"/stream.json?count=1&run="+someID, "")), &frame))
	if at := frame.Cursor; at.Inputs != 2 || at.Tick != 150 || at.Look != 7 || frame.Begun != nil || len(frame.Inputs) != 1 {
		t.Errorf("resumed with %+v", frame)
	}
	u.From = 3
	expectText(t, send(200), "restart")
	u.From, u.Inputs = 2, []recording.Input{line(99)} // followers have passed this tick
	expectText(t, send(200), "restart")
	u.Tab, u.Inputs = anotherID, nil
	send(409)
	u.Take, u.End = true, true
	send(200)
	send(410)
	expectText(t, learner.do(200, "GET "+own+"/recording.json?run="+someID, ""), "at 50", "at 100", `"ticks":150`)
	expectText(t, learner.do(200, "GET /my/", ""), "&lt;b&gt;Talk", "replay=")
	c.expectTotal(0)
}

func TestPollIsAnonymousAndHidesItsAnswer(t *testing.T) {
	c, u := newCourse(t, "task="+exerciseA), firstUpdate()
	one, two := c.client().join("Learner One"), c.client().join("Learner Two")
	staff, own := c.present()
	c.instructor.do(200, "POST "+staff+"/update.json", jsonText(u))
	answer := "POST " + own + "/answer.json"
	one.do(200, answer, pollAnswer("Yes"))
	one.do(200, answer, pollAnswer("No"))
	two.do(200, answer, pollAnswer("No"))
	two.do(422, answer, pollAnswer("Maybe"))
	const results = `"results":[{"answer":"No","count":2}]`
	projector := c.instructor.do(200, "GET "+staff+"/stream.json?presenter", "")
	expectText(t, projector, results)
	expectNoText(t, projector, "Learner", one.learner)
	expectNoText(t, one.do(200, "GET "+own+"/stream.json", "")+one.do(200, "GET "+own+"/recording.json", ""), "correct", "results")

	u.Scene.Poll.Closed = true
	c.instructor.do(200, "POST "+staff+"/update.json", jsonText(u))
	two.do(422, answer, pollAnswer("Yes"))
	c.restart()
	expectText(t, one.do(200, "GET "+own+"/stream.json", ""), results, `"correct":"No"`)
	u.Scene.Poll.Text = strings.Repeat("é", maxPollLength+1)
	expectText(t, c.instructor.do(422, "POST "+staff+"/update.json", jsonText(u)), "at most 1000 characters")
}

func TestHelpingOneLearner(t *testing.T) {
	c := newCourse(t, "task="+exerciseA+"&task="+incidentItem)
	one, two := c.client().join("Learner One"), c.client().join("Learner Two")
	const raise, status = "POST /my/hand.json", "GET /my/help.json"
	one.do(200, raise, `{"raised":true}`)
	expectText(t, two.do(200, raise, `{"raised":true}`), `"place":2`)
	expectText(t, one.do(200, raise, `{"raised":true,"message":"<i>\u0000stuck"}`), `"place":1`)
	one.do(422, raise, jsonText(object{"raised": true, "message": strings.Repeat("x", maxHandLength+1)}))
	expectText(t, c.page(""), "2 raised hands", "&lt;i&gt;stuck")

	person, run := "/class/w/"+c.id+"/people/"+one.learner, one.save(one.start(exerciseA).commands(1))
	c.instructor.do(200, "POST "+person+"/watch.json", "{}")
	expectText(t, one.do(200, status, ""), `"watchers":["Instructor"]`)
	expectText(t, c.instructor.do(200, "GET "+person+"/stream.json", ""), "echo "+run.id)
	c.wait(watchLease)
	c.instructor.do(409, "GET "+person+"/stream.json", "")

	note := object{"id": someID, "message": "Look here", "run": run.id, "tick": 105, "lower": true}
	c.instructor.do(200, "POST "+person+"/note.json", jsonText(note))
	c.instructor.do(200, "POST "+person+"/note.json", jsonText(note))
	if got := one.do(200, status, ""); strings.Count(got, "Look here") != 1 || strings.Contains(got, `"hand"`) {
		t.Errorf("got %s", got)
	}
	expectText(t, two.do(200, status, ""), `"place":1`)
	expectText(t, one.do(200, "GET /my/notes/"+someID+"/run.json", ""), `"tick":105`, "echo "+run.id)
	expectNoText(t, one.do(200, "POST /my/notes/"+someID+"/dismiss.json", "{}"), "Look here")

	note["id"], note["run"] = anotherID, one.save(one.start(incidentItem).commands(1)).id
	c.instructor.do(200, "POST "+person+"/note.json", jsonText(note))
	one.do(404, "GET /my/notes/"+anotherID+"/run.json", "")

	one.do(303, "POST /my/delete", "")
	expectNoText(t, dump(t, c.store), "Look here", one.learner)
}
