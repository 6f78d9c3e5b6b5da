package web_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

const checkReceipts = "POST /api/v1/class/receipts"

// confirmed is an upload that a browser has a receipt for.
type confirmed struct {
	from                 *Client
	route, body, receipt string
}

func confirm(from *Client) func(route, body string) *confirmed {
	return func(route, body string) *confirmed {
		from.T.Helper()
		if status, text := from.Send(route, body); from.Receipt == "" {
			from.T.Fatalf("%s has no receipt: %d %s", route, status, text)
		}
		return &confirmed{from, route, body, from.Receipt}
	}
}

func (u *confirmed) resend() {
	*u = *confirm(u.from)(u.route, u.body)
}

func expectFate(t *testing.T, want string, uploads ...*confirmed) {
	t.Helper()
	for _, u := range uploads {
		var fates map[string][]string
		request := JSONText(Object{"receipts": []string{"from a later release", u.receipt}})
		NoError(t, json.Unmarshal([]byte(u.from.Do(200, checkReceipts, request)), &fates))
		got := "stored"
		for fate, receipts := range fates {
			if slices.Equal(receipts, []string{u.receipt}) {
				got = fate
			}
		}
		if got != want {
			t.Errorf("%s (%s) is %s, want %s", u.route, u.receipt, got, want)
		}
	}
}

func startExam(t *testing.T, learner *Client) (finish string) {
	var status struct {
		Exam struct{ Attempt struct{ ID string } }
	}
	NoError(t, json.Unmarshal([]byte(learner.Do(200, "POST /api/v1/class/exam", "{}")), &status))
	return JSONText(Object{"finish": status.Exam.Attempt.ID})
}

func TestWorkAfterABackupIsReportedLostUntilItIsSentAgain(t *testing.T) {
	const (
		draft  = "POST /api/v1/class/drafts/" + ExerciseB
		lesson = "POST /api/v1/class/drafts/lesson:elections"
	)
	c := NewCourse(t, "lesson=elections&task="+ExerciseA+"&task="+ExerciseB+"&task="+ExamTask)
	runbook, err := EditionFunc(ExerciseB, "Runbook")()
	NoError(t, err)
	runbook.Script = true
	packed, err := workshop.Compress([]byte(JSONText(runbook)))
	NoError(t, err)
	Execute(t, c.Store, "UPDATE tasks SET edition = ? WHERE exercise = ?", packed, ExerciseB)
	c.Restart() // editions are cached
	ana := c.NewClient().Join("Ana")
	send, run, finish := confirm(ana), ana.Start(ExerciseA).Commands(1), startExam(t, ana)
	before := []*confirmed{
		send(run.Update()), send(run.Submission()), send(draft, `{"text":"first"}`), send(lesson, `{"text":"opened"}`),
	}
	restore := Snapshot(t, c.Store)
	after := []*confirmed{
		send(run.Commands(FullMarks).Update()), send(run.Submission()), send(ana.Start(ExerciseA).Update()),
		send(draft, `{"text":"second"}`), send(lesson, `{"text":"read"}`), send("POST /api/v1/class/exam", finish),
		send("POST /api/v1/class/scripts/"+ExerciseB, `{"script":"good"}`),
	}
	expectFate(t, "stored", slices.Concat(before, after)...)

	restore()
	c.ExpectTotal(1)
	expectFate(t, "stored", before...)
	expectFate(t, "lost", after...)
	for _, u := range after {
		u.resend()
	}
	expectFate(t, "stored", slices.Concat(before, after)...)
	c.ExpectTotal(2 * FullMarks)
}

func TestInputsAreLostIfAnotherDeviceContinuedFromTheBackup(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	ana := c.NewClient().Join("Ana")
	run := ana.Save(ana.Start(ExerciseA).Commands(1))
	other := *run
	other.Rec.Inputs, other.Rec.Ticks = slices.Clone(run.Rec.Inputs), 5000
	restore := Snapshot(t, c.Store)
	lost := confirm(ana)(run.Commands(1).Update())
	restore()
	ana.Save(other.Commands(2))
	expectFate(t, "lost", lost)
}

func TestErasedRunsAreNotReportedLost(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	run := ana.Start(ExerciseA).Commands(1)
	erased := []*confirmed{confirm(ana)(run.Update()), confirm(ana)(run.Submission())}
	Execute(t, c.Store, "UPDATE submissions SET state = 'refused'")
	c.Staff("/people/"+ana.Learner+"/merge", "into="+ben.Learner)
	c.Staff("/people/"+ben.Learner+"/free-space", "")
	expectFate(t, "obsolete", erased...)
	c.Staff("/people/"+ana.Learner+"/unmerge", "")
	expectFate(t, "obsolete", erased...)

	restore := Snapshot(t, c.Store)
	later := confirm(ana)(ana.Start(ExerciseA).Commands(1).Update())
	restore()
	expectFate(t, "lost", later)
}

func TestABrowserLearnsThatItsLearnerDoesNotExist(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	ana, erased := c.NewClient().Join("Ana"), c.NewClient().Join("Cid")
	restore := Snapshot(t, c.Store)
	ben, phone := c.NewClient().Join("Ben"), c.NewClient()
	phone.Do(303, "GET /join/"+ana.Link, "")
	phone.Learner = ana.Learner
	restore()
	erased.Do(303, "POST /my/delete", "")
	ben.Do(410, checkReceipts, "{}")
	erased.Do(410, checkReceipts, "{}")
	phone.Do(401, checkReceipts, "{}")
}

func TestARunOfALostExamAttemptNeedsApproval(t *testing.T) {
	c := NewCourse(t, "task="+ExamTask)
	Execute(t, c.Store, "UPDATE workshops SET exam_attempts = 0") // even if attempts are not required
	ana := c.NewClient().Join("Ana")
	restore := Snapshot(t, c.Store)
	finish := startExam(t, ana)
	run := confirm(ana)(ana.Start(ExamTask).Commands(FullMarks).Submission())
	end := confirm(ana)("POST /api/v1/class/exam", finish)
	restore()
	expectFate(t, "obsolete", end)
	expectFate(t, "lost", run)
	ana.Do(422, run.route, run.body)
	run.route += "?attempt=" + strings.Fields(end.receipt)[1]
	run.resend()
	c.ExpectTotal(0)
	ExpectText(t, c.Page("/review"), "not part of an allowed exam attempt")
	c.Staff("/review", "decision=accept&run="+strings.Fields(run.receipt)[1])
	c.ExpectTotal(FullMarks)
}

func TestTheEndOfAnAttemptWithPausesAndReopenings(t *testing.T) {
	c := NewCourse(t, "task="+ExamTask)
	ana := c.NewClient().Join("Ana")
	finish := startExam(t, ana)
	c.Staff("/exam/attempts", "change=pause")
	restore := Snapshot(t, c.Store)
	end := confirm(ana)("POST /api/v1/class/exam", finish)
	restore()
	expectFate(t, "lost", end)
	end.resend()
	expectFate(t, "stored", end)
	c.Staff("/exam/attempts", "change=reopen&person="+ana.Learner)
	expectFate(t, "obsolete", end) // sending it again would end the reopened attempt
}
