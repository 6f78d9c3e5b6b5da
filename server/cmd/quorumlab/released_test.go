package main

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server"
	"quorumlab/server/engine"
	"quorumlab/server/released"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop/grading"
)

// TestALabHasTheExercisesOfItsRelease and no others but an instructor's own.
func TestALabHasTheExercisesOfItsRelease(t *testing.T) {
	k, err := course.LoadKnown([]string{ownDir})
	if err != nil {
		t.Fatal(err)
	}
	if len(k.Own) == 0 {
		t.Fatal("the folder has no exercises")
	}
	today := strings.Repeat("0", 64)
	known := k.By(engine.NewLabs(engine.Lab{SHA256: today}, nil))
	for _, r := range released.All() {
		want := map[string]bool{}
		for _, e := range released.ExercisesOf(r.Lab.SHA256) {
			want[e.SHA256] = true
		}
		for _, e := range k.Own {
			want[e.SHA256] = true
		}
		got, err := known(r.Lab.SHA256)
		if err != nil || len(got) != len(want) {
			t.Fatalf("%s: %d exercises, expected %d: %v", r.Made, len(got), len(want), err)
		}
		for _, e := range got {
			if !want[e.SHA256] {
				t.Errorf("%s: %s is no exercise of this release", r.Made, e.Spec.ID)
			}
		}
	}
	if all, err := known(today); err != nil || len(all) != len(k.Course)+len(k.Own) {
		t.Errorf("today's lab: %d exercises, expected %d: %v", len(all), len(k.Course)+len(k.Own), err)
	}
	if _, err := known(strings.Repeat("1", 64)); err == nil {
		t.Error("a lab that nobody has is known")
	}
}

// goldenExercise is a run of an exercise that the oldest release has recorded.
func goldenExercise(t *testing.T) []byte {
	t.Helper()
	releases := released.All()
	text, err := os.ReadFile(filepath.Join("../../released", releases[len(releases)-1].Commit[:7], released.RunsFile))
	if err != nil {
		t.Fatal(err)
	}
	for line := range bytes.Lines(text) {
		var run released.Run
		if err := json.Unmarshal(line, &run); err != nil {
			t.Fatal(err)
		}
		if run.Name == "exercise" {
			return run.Recording
		}
	}
	t.Fatal("there is no run of that name")
	return nil
}

// TestARunOfAnEarlierReleaseIsJudged_slow by the command line and by a server, whose
// own lab is another; one of a lab that nobody has gets one sentence.
func TestARunOfAnEarlierReleaseIsJudged_slow(t *testing.T) {
	withLab(t)
	run := goldenExercise(t)
	dir := t.TempDir()
	file, unknown, other := filepath.Join(dir, "run.json"), filepath.Join(dir, "unknown.json"), filepath.Join(dir, "other.wasm")
	var rec struct{ Lab string }
	if err := json.Unmarshal(run, &rec); err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string][]byte{
		file: run, other: []byte("\x00asm of another lab"), unknown: bytes.Replace(run, []byte(rec.Lab), []byte(strings.Repeat("1", 64)), 1),
	} {
		if err := os.WriteFile(name, text, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	out, _, err := quorumlab(t, "", "--lab", other, "grade", file)
	if err != nil || !strings.Contains(out, "kill-the-leader: passed, 4 of 4 points") {
		t.Errorf("%v\n%s", err, out)
	}
	out, _, err = quorumlab(t, "", "--lab", other, "grade", unknown)
	if err == nil || !strings.Contains(out, "not graded (wrong-lab)\n  lab: the recording was made by lab 111111111111…") {
		t.Errorf("%v\n%s", err, out)
	}

	known, err := course.LoadKnown(nil)
	if err != nil {
		t.Fatal(err)
	}
	compiled := grading.StartVerifier(t.Context(), &course.LabSource{File: labFile}, nil, known, grading.VerifierOptions{Replays: 1}, slog.New(slog.DiscardHandler))
	app := server.New(server.Config{Static: nil, Judge: compiled.Judge})
	r := httptest.NewRequest("POST", "/api/v1/verdicts", bytes.NewReader(run))
	r.Header.Set("Content-Type", "application/json")
	w := httptest.NewRecorder()
	app.ServeHTTP(w, r)
	if w.Code != 200 || !strings.Contains(w.Body.String(), `"lab":"`+rec.Lab+`"`) || !strings.Contains(w.Body.String(), `"passed":true`) {
		t.Errorf("%d %s", w.Code, w.Body)
	}
}
