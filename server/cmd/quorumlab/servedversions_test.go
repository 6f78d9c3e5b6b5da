package main

import (
	"bytes"
	"context"
	"net/http/httptest"
	"testing"

	"quorumlab/internal/course/exercises"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server"
	"quorumlab/server/site"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/store/labstore"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/workshopserver"
)

const ownExercise = "exercises/save-before-you-break/exercise.yaml"

func TestAnEditedExerciseIsGradedAsItWasServed_slow(t *testing.T) {
	needSite(t)
	files, err := site.Embedded()
	NoError(t, err)
	compiled, data := compileEngine(t, "auto"), t.TempDir()
	NoError(t, compiled.Wait(t.Context()))
	load := func(dir string) []*exercises.Exercise {
		all, err := course.LoadFolder(dir)
		NoError(t, err)
		return all
	}
	first, edited := load(ownDir), load(brokenCourse(t, ownExercise, "The write is", "The  write is"))
	stop := func() {}
	defer func() { stop() }()
	restart := func(whole []*exercises.Exercise) {
		stop()
		ctx, cancel := context.WithCancel(t.Context())
		rooms, err := workshopserver.Open(ctx, data, "", Discard)
		NoError(t, err)
		stop = func() { cancel(); rooms.Close() }
		compiled.Known.Store(&course.Known{Own: course.Judgeables(whole)})
		NoError(t, rooms.Start(ctx, &course.LabSource{}, &course.Custom{}, files, compiled))
	}
	expect := func(what string, rec *recording.Recording, status int, text string) {
		t.Helper()
		w := httptest.NewRecorder()
		r := httptest.NewRequest("POST", "/api/v1/verdicts", bytes.NewBufferString(JSONText(rec)))
		server.New(server.Config{Judge: compiled.Judge}).ServeHTTP(w, r)
		if w.Code != status || !bytes.Contains(w.Body.Bytes(), []byte(text)) {
			t.Errorf("%s: %d %s", what, w.Code, w.Body)
		}
	}

	// In a workshop, the edit comes between saving a run and submitting it.
	tasks := workshopserver.TasksOf(first, nil)
	room := &classroom{compiled: compiled}
	room.Course = NewCourse(t, "task="+first[0].ID, func(c *handler.Config) { c.Tasks = tasks })
	room.Judge, room.ana = compiled.JudgeClass, room.NewClient().Join("Ana")
	variant, seed := exercises.Personal(first[0].ID, room.ana.Learner, len(first[0].Variants))
	room.exercise, room.seed = first[0].Variants[variant], seed
	rec := room.solve()
	run := room.work(rec, noSteps, func() {})
	tasks = workshopserver.TasksOf(edited, nil)
	room.Restart()
	room.submit(run)

	compiled.Known.Store(&course.Known{Own: course.Judgeables(edited)})
	compiled.Versions = room.Store
	expect("only a workshop has it, like a private task", rec, 422, "a different version")

	restart(first)
	restart(nil)
	expect("withdrawn", rec, 422, "unknown exercise")
	restart(edited)
	expect("served earlier", rec, 200, `"passed":true,"complete":true`)
	rec.Inputs[0].Data = bytes.Replace(rec.Inputs[0].Data, []byte(`"points":2`), []byte(`"points":9`), 1)
	expect("another definition under a served hash", rec, 422, "a different version")
}

func TestServedBuiltInExercisesBelongToTheirLab(t *testing.T) {
	k, err := course.LoadKnown([]string{ownDir})
	NoError(t, err)
	db := OpenStore(t, t.TempDir())
	NoError(t, db.Labs.AddServed(t.Context(), grading.ServedVersions(k, "this")))
	for version, want := range map[labstore.ServedVersion]bool{
		{SHA256: k.Course[0].SHA256, Lab: "this"}:  true,
		{SHA256: k.Course[0].SHA256, Lab: "other"}: false,
		{SHA256: k.Own[1].SHA256, Lab: "other"}:    true,
	} {
		got, err := db.Labs.WasServed(t.Context(), version)
		if got != want || err != nil {
			t.Errorf("%v: %t, %v", version, got, err)
		}
	}
}
