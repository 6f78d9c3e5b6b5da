package build

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/test/resave"
	"quorumlab/internal/test/simtest"
)

func tracksOf(files resave.Files) ([]Track, error) {
	own := fstest.MapFS{}
	for name, text := range files {
		own[name] = &fstest.MapFile{Data: []byte(text)}
	}
	b := &builder{}
	b.Kit = &Kit{}
	b.Lessons = []content.Folder{{FS: coursefs.New(own, "my"), Name: "my", Own: true}}
	b.lessons = []*content.Lesson{{ID: "a"}, {ID: "b"}}
	b.exam = &content.Exam{}
	err := b.loadTracks()
	return b.tracks, err
}

func TestResavedTracksAreReadAlike(t *testing.T) {
	original := resave.Files{"tracks.yaml": "- id: one\n  title: One\n  exam: true\n  steps: [lesson: a]\n" +
		"- {id: two, title: Two, exam: false, steps: [lesson: b, lesson: a]}\n"}
	want, err := tracksOf(original)
	if err != nil || len(want) != 2 || !want[0].Exam || want[1].Exam {
		t.Fatalf("got %+v, %v", want, err)
	}
	for seed, end := simtest.Seeds(0, 50, 200); seed < end; seed++ {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		saved := resave.Course(r, original)
		if got, err := tracksOf(saved); !reflect.DeepEqual(got, want) {
			t.Errorf("%q: got %+v, %v", saved, got, err)
		}
		damaged, file, cause := resave.Damage(r, original)
		_, err := tracksOf(damaged)
		if err == nil || !strings.Contains(err.Error(), file+":") || !strings.Contains(err.Error(), cause) {
			t.Errorf("%q: got %v, want %q", damaged, err, cause)
		}
	}
}
