package build

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

func TestBuiltInTracksFollowTheRules(t *testing.T) {
	b := &builder{}
	b.Kit = &Kit{}
	b.Lessons = []content.Folder{{FS: content.Embedded(), Name: "content"}}
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	b.exercises = map[string]*exercise{}
	for _, e := range all {
		b.exercises[e.ID] = &exercise{Exercise: Exercise{ID: e.ID, Minutes: e.Minutes}, lesson: e.Lesson}
		if e.Summary == "" {
			t.Errorf("%s: summary: a built-in exercise needs a line for the catalog", e.File())
		}
	}
	if b.lessons, err = content.Course(b.Lessons...); err != nil {
		t.Fatal(err)
	}
	if err := b.loadTracks(); err != nil || len(b.tracks) == 0 {
		t.Fatalf("%d tracks: %v", len(b.tracks), err)
	}
	for _, problem := range b.advice {
		t.Error(problem)
	}
	for _, track := range b.tracks {
		t.Logf("%s: %d minutes", track.ID, track.Minutes)
		if len(track.Modules) == 0 && track.Minutes > maxModuleMinutes {
			t.Errorf("track %q takes %d minutes; divide it into modules", track.ID, track.Minutes)
		}
		for _, m := range track.Modules {
			t.Logf("  %s: %d", m.ID, m.Figures().Minutes)
		}
	}
	if raft := b.tracks[0]; raft.Minutes < 20 || raft.Minutes > 30 {
		t.Errorf("%q takes %d minutes", raft.Title, raft.Minutes)
	}
}

// withTracks has lessons a, b (which assumes a) and c (which assumes b) of 30 minutes each. Each has an exercise of
// one minute: xa, xb and xc. xb2 also belongs to b, and task is an exam task.
func withTracks(t *testing.T, tracks string, own bool) *builder {
	t.Helper()
	b := &builder{}
	b.Kit = &Kit{}
	b.Lessons = []content.Folder{{FS: fstest.MapFS{content.TracksFile: {Data: []byte(tracks)}}, Own: own}}
	b.exercises = map[string]*exercise{}
	var assumes []string
	for _, id := range []string{"a", "b", "c"} {
		b.lessons = append(b.lessons, &content.Lesson{ID: id, Meta: content.Meta{Minutes: 30}, Page: content.Page{Assumes: assumes}})
		assumes = []string{id}
	}
	for id, lesson := range map[string]string{"xa": "a", "xb": "b", "xb2": "b", "xc": "c", "task": "a"} {
		b.exercises[id] = &exercise{Exercise: Exercise{ID: id, Minutes: 1}, lesson: lesson}
	}
	if err := b.loadTracks(); err != nil {
		t.Fatal(err)
	}
	return b
}

// trackOf writes a track with the modules m1, m2 and so on.
func trackOf(modules ...string) string {
	text := "- id: t\n  title: T\n  modules:\n"
	for i, steps := range modules {
		text += fmt.Sprintf("  - {id: m%d, title: M, outcome: O, steps: [%s]}\n", i+1, steps)
	}
	return text
}

func TestAdviceOnTracks(t *testing.T) {
	for _, test := range []struct {
		tracks string
		own    bool
		want   string
	}{
		{trackOf("lesson: a, exercise: xa", "lesson: b, lesson: c, exercise: xc"), false, ""},
		{trackOf("lesson: a, lesson: b, lesson: c, exercise: xc"), true, `tracks.yaml:1: module "m1" takes 91 minutes`},
		{trackOf("lesson: a"), true, `module "m1" ends with the lesson "a"`},
		{trackOf("lesson: b, exercise: xb", "lesson: a, exercise: xa"), true, `"b" assumes "a", which comes later`},
		{trackOf("exercise: xa", "lesson: a, exercise: xb"), true, `the exercise "xa" precedes its lesson`},
		{trackOf("lesson: b, exercise: xb"), false, `"b" assumes "a"; add that lesson`},
		{trackOf("lesson: b, exercise: xb"), true, ""},
		{"- {id: t, title: T, steps: [lesson: b, lesson: a]}", false, "which comes later"},
		{"- {id: t, title: T, steps: [lesson: b, lesson: a]}", true, ""},
	} {
		advice := withTracks(t, test.tracks, test.own).advice
		if len(advice) != b2i(test.want != "") || !strings.Contains(fmt.Sprint(advice), test.want) {
			t.Errorf("%s(own: %v): got %v, want %q", test.tracks, test.own, advice, test.want)
		}
	}
}

func TestTheCatalogListsEachExerciseInOneGroup(t *testing.T) {
	b := withTracks(t, trackOf("lesson: a, lesson: b, exercise: xa", "exercise: xb"), true)
	var entries []CatalogEntry
	for _, id := range []string{"xa", "xb", "xb2", "xc", "task"} {
		entries = append(entries, CatalogEntry{CardExercise: CardExercise{ID: id}})
	}
	entries[4].Kind = exercises.Exam
	got := ""
	for _, group := range b.groupCatalog(entries) {
		got += "|"
		if group.Module != nil {
			got += group.Module.ID + ":"
		}
		for _, entry := range group.Entries {
			got += " " + entry.ID
		}
	}
	if want := "|m1: xa xb2|m2: xb| xc| task"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAPackageOfOneModule(t *testing.T) {
	b := withTracks(t, trackOf("lesson: a, exercise: xa", "lesson: b, lesson: c, exercise: xc"), true)
	if assumes := b.tracks[0].Modules[1].Assumes; len(assumes) != 1 || assumes[0].ID != "a" {
		t.Errorf("the second module assumes %v, want a", assumes)
	}
	b.Packaging = &Packaging{Module: "t"}
	if err := b.preparePackage(); fmt.Sprint(err) != `unknown module "t"; the modules are m1, m2` {
		t.Errorf("got %v", err)
	}
	b.Packaging.Module = "m2"
	if err := b.preparePackage(); err != nil || b.packaged.ID != "m2" || len(b.packaged.Steps) != 3 {
		t.Fatalf("got %+v, %v", b.packaged, err)
	}
	if outside, inside := b.prerequisitesOf(b.lessons[1]), b.prerequisitesOf(b.lessons[2]); outside != nil || len(inside) != 1 {
		t.Errorf("got the prerequisites %v and %v, want only the one that is a step", outside, inside)
	}
}
