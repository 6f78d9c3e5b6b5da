package workshoptest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/store"
)

// Frame is the smallest page into which workshop pages fit.
const Frame = `<html><title>Quorum Lab</title><main><div id="class-content">nothing</div></main></html>`

// PassAll is a judge that lets every run pass.
func PassAll(_ context.Context, _ string, _ *workshop.Edition, decode func() (*recording.Recording, error)) (any, error) {
	rec, err := decode()
	if err != nil {
		return nil, err
	}
	return map[string]any{"passed": len(rec.Inputs) > 0, "points": 2 * len(rec.Inputs), "of": 6}, nil
}

// EditionFunc returns the loader of an exercise with two steps and one variant.
func EditionFunc(id, title string) func() (*workshop.Edition, error) {
	return func() (*workshop.Edition, error) {
		spec := json.RawMessage(`{"id":"` + id + `","title":"Task","world":{"members":3},"version":2,` +
			`"steps":[{"id":"one","title":"One","until":"leader","final":true,"points":6}]}`)
		return &workshop.Edition{ID: id, Title: title, Lesson: "elections", Minutes: 5, Points: 6, Steps: []string{"One", "Two"},
			Variants: []workshop.Variant{{SHA256: strings.Repeat("a", 64), Spec: spec,
				Task: "<p>Do it.</p>", Explain: "<p>Why.</p>", Solution: "etcdctl put a b"}}}, nil
	}
}

// GradeScript is a script judge that passes only the script "good".
func GradeScript(
	_ context.Context, _ string, _ *workshop.Edition, script string, first uint64,
) (*grading.ScriptVerdict, error) {
	if first == 0 {
		return nil, errors.New("there is no seed 0")
	}
	if script == "good" {
		return &grading.ScriptVerdict{Passed: true, Points: 6, Of: 6, Holds: 10, Seeds: 10}, nil
	}
	return &grading.ScriptVerdict{Points: 2, Of: 6, Holds: 4, Seeds: 10, Why: "safety"}, nil
}

// RecordingText returns a recording of an exercise as JSON, with a number of inputs that do nothing.
func RecordingText(exercise string, seed uint64, inputs int) string {
	rec := recording.Recording{Format: 1, Lab: strings.Repeat("b", 64), World: recording.World{Members: 3}, Seed: seed,
		Ticks: 100, Inputs: []recording.Input{},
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

// The exercises that [Application] offers, and the points that each is worth.
const (
	ExerciseA = "kill-the-leader"
	ExerciseB = "put-and-get"
	ExamTask  = "exam-task"
	FullMarks = 6
)

// ExamEdition returns the exercise [ExamTask].
func ExamEdition() (*workshop.Edition, error) {
	e, err := EditionFunc(ExamTask, "Exam task")()
	e.Exam = true
	return e, err
}

// PointPerCommand grades a run by its number of commands.
func PointPerCommand(
	_ context.Context, _ string, _ *workshop.Edition, decode func() (*recording.Recording, error),
) (any, error) {
	rec, err := decode()
	if err != nil {
		return nil, err
	}
	points := min(len(workshop.CommandsIn(rec)), FullMarks)
	return map[string]any{"passed": points == FullMarks, "points": points, "of": FullMarks}, nil
}

// QueuedTask is the exercise of the tests of the grading queue.
const QueuedTask = "kill-the-leader"

// DecodeFunc is how a judge gets its recording.
type DecodeFunc = func() (*recording.Recording, error)

// IncidentItem is the incident that [Application] offers.
const IncidentItem = "on-call-medium"

// incidentEdition has three causes with two variants each.
func incidentEdition() (*workshop.Edition, error) {
	e, err := EditionFunc(IncidentItem, "Incident")()
	variant := e.Variants[0]
	e.Incidents, e.Variants = []string{"a", "a", "b", "b", "c", "c"}, nil
	for i, cause := range e.Incidents {
		variant.Task, variant.Solution = cause, fmt.Sprint(i)
		e.Variants = append(e.Variants, variant)
	}
	return e, err
}

// StoreLab stores content as a lab and returns its SHA-256.
func StoreLab(t *testing.T, s *store.Store, content string) string {
	t.Helper()
	compressed, err := workshop.Compress([]byte(content))
	NoError(t, err)
	NoError(t, s.Labs.AddLab(t.Context(), compressed))
	return workshop.Hash(content)
}

// ReleasedWorkshop is the ID of the workshop in [ReleasedData].
const ReleasedWorkshop = "bsavo2kuf4cprmtd"

// workshopDir is server/workshop, which has the fixtures. Each test starts in the directory of its package.
var workshopDir = func() string {
	dir, _ := os.Getwd()
	for dir != filepath.Dir(dir) && filepath.Base(dir) != "server" {
		dir = filepath.Dir(dir)
	}
	return filepath.Join(dir, "workshop")
}()

// ReleasedDir has the database and the exports of release c7c4cfd. It ends with a slash.
var ReleasedDir = workshopDir + "/upgradetest/testdata/c7c4cfd/"

// ReleasedData returns a data directory with the database of release c7c4cfd.
func ReleasedData(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	_, err := store.Restore(t.Context(), dir, ReleasedDir+DatabaseFile)
	NoError(t, err)
	return dir
}

// RunID is the ID of the run in [NewsOf].
const RunID = "run0run0run0run0"

// NewsOf returns an update of the run [RunID], whose first input has the place from.
func NewsOf(from int, inputs ...string) map[string]any {
	texts := []json.RawMessage{}
	for i, text := range inputs {
		texts = append(texts, json.RawMessage(fmt.Sprintf(`[%d,{"type":"line","session":1,"text":%q}]`, 10*(from+i), text)))
	}
	return map[string]any{"run": RunID, "from": from, "inputs": texts, "ticks": 10 * (from + len(inputs)), "passed": 1,
		"steps": 2,
		"begun": json.RawMessage(RecordingText("kill-the-leader", 7, 0))}
}

// With sets a field of a JSON object, and returns the object.
func With(what map[string]any, name string, value any) map[string]any {
	what[name] = value
	return what
}
