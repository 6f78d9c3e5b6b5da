package build

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/internal/course/content"
)

func TestACourseSelectsLessons(t *testing.T) {
	file := func(text string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(text)} }
	builtIn := fstest.MapFS{
		"a/lesson.md": {}, "b/lesson.md": {}, "c/lesson.md": {},
		content.TracksFile: file("[{id: ta, title: T, steps: [lesson: a]}, {id: tb, title: T, steps: [lesson: a, lesson: b]}, " +
			"{id: grown, title: T, steps: [lesson: b, lesson: a], original: [lesson: a]}]"),
	}
	for _, test := range []struct {
		site, tracks string
		change       func(*builder)
		want         string // the steps of the whole course and the tracks, or the start of the error
	}{
		{site: "name: N", want: "a/ b/ /exercises/x/ c/ ta tb grown."},
		{site: "lessons: [c, a]", want: "a/ c/ ta grown."},
		{site: "lessons: []", change: func(b *builder) { b.lessons[2].Own = true }, want: "c/."},
		{site: "lessons: []", change: func(b *builder) { b.exercises["x"].own = true }, want: "b/ /exercises/x/."},
		{site: "lessons: [c]", change: func(b *builder) { b.lessons[2].Exercise = "x" }, want: "c/ /exercises/x/."},
		{site: "lessons: []", tracks: "[{id: my, title: T, steps: [exercise: x]}]", want: "b/ /exercises/x/ my."},
		{site: "\nlessons: []", want: "my/site.yaml:2: lessons: the course would be empty"},
		{site: "lessons:\n- a\n- d", want: `my/site.yaml:3: lessons: unknown lesson "d"; the lessons are a, b, c`},
		{site: "lessons: a, b", want: "my/site.yaml:1: lessons: expected a list"},
	} {
		own := fstest.MapFS{content.BrandFile: file(test.site)}
		if test.tracks != "" {
			own[content.TracksFile] = file(test.tracks)
		}
		b := &builder{}
		b.Kit, b.Lessons = &Kit{}, []content.Folder{{FS: builtIn}, {FS: own, Name: "my", Own: true}}
		b.lessons = []*content.Lesson{{ID: "a"}, {ID: "b"}, {ID: "c"}}
		b.exercises = map[string]*exercise{"x": {Exercise: Exercise{ID: "x", URL: "/exercises/x/"}, lesson: "b"}}
		if test.change != nil {
			test.change(b)
		}
		err := b.addBrand()
		if err == nil {
			err = b.selectLessons()
		}
		var names []string
		for _, step := range b.wholeCourse().Steps {
			names = append(names, strings.TrimPrefix(step.URL, "/lessons/"))
		}
		for _, track := range b.tracks {
			names = append(names, track.ID)
		}
		if got := strings.Join(names, " ") + "."; (err != nil || got != test.want) &&
			!strings.HasPrefix(fmt.Sprint(err), test.want) {
			t.Errorf("%q: got %q, %v; want %q", test.site, got, err, test.want)
		}
	}
}

func TestNavigationSkipsAnUnlistedLesson(t *testing.T) {
	b := &builder{}
	b.Kit, b.unlisted = &Kit{}, map[string]bool{"b": true}
	b.lessons = []*content.Lesson{{ID: "a"}, {ID: "b"}, {ID: "c"}}
	if next := b.lesson(b.lessons[0]).Next; next.ID != "c" || next.Number != 2 {
		t.Errorf("the first lesson leads to %+v", next)
	}
	if page := b.lesson(b.lessons[1]); page.Number != 0 || page.Previous != nil || page.Next != nil {
		t.Errorf("the unlisted lesson has a place in the course: %+v", page)
	}
	if counted, linkable := len(b.outline().Lessons), len(b.config(nil).Lessons); counted != 2 || linkable != 3 {
		t.Errorf("progress counts %d lessons and explanations know %d, want 2 and 3", counted, linkable)
	}
}
