package content

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
)

// lessonsIn is a folder of lessons, each told as "id part order".
func lessonsIn(lessons ...string) fstest.MapFS {
	folder := fstest.MapFS{}
	for _, told := range lessons {
		f := strings.Fields(told)
		part := strings.ReplaceAll(f[1], "_", " ")
		text := fmt.Sprintf("---\ntitle: %s\npart: %s\norder: %s\nminutes: 5\nsummary: S.\n---\n\nThe quorum.\n", f[0], part, f[2])
		folder[f[0]+"/lesson.md"] = &fstest.MapFile{Data: []byte(text)}
	}
	return folder
}

func TestOwnLessonsStandInTheCourse(t *testing.T) {
	course := Folder{FS: lessonsIn("a Foundations 1", "b Foundations 2", "c Consensus 3", "d Kubernetes 4")}
	for _, test := range []struct {
		name string
		own  []string
		want string
	}{
		{"none", nil, "a b c d"},
		{"behind the one with its order", []string{"own Foundations 1"}, "a own b c d"},
		{"last in its part", []string{"own Foundations 99"}, "a b own c d"},
		{"first in its part", []string{"own Consensus 1"}, "a b own c d"},
		{"a part without lessons", []string{"own Operations 9"}, "a b c own d"},
		{"in the place of another", []string{"c Foundations 1"}, "a c b d"},
		{"parts of one's own, by their smallest order", []string{"x Zoo 9", "y Zoo 2", "z Our_house 3"}, "a b c d y x z"},
		{"one order in two parts", []string{"x Foundations 1", "y Consensus 1"}, "a x b y c d"},
	} {
		lessons, err := Course(course, Folder{FS: lessonsIn(test.own...), Own: true})
		got := ""
		for _, l := range lessons {
			got += " " + l.ID
		}
		if err != nil || got != " "+test.want {
			t.Errorf("%s: got%s, expected %s (%v)", test.name, got, test.want, err)
		}
	}
}

func TestMistakesOfOwnLessons(t *testing.T) {
	course := Folder{FS: lessonsIn("a Foundations 1"), Name: "content"}
	for _, test := range []struct {
		name string
		own  []string
		want string
	}{
		{"one order twice", []string{"x Zoo 1", "y Zoo 1"}, "my/lessons/y/lesson.md:1: order: 1 is already used by x"},
		{"no part", []string{"x _ 1"}, "my/lessons/x/lesson.md:1: part: expected one of Foundations, Consensus, Operations, Kubernetes, or a custom name"},
		{"a folder's name", []string{"My_lesson Zoo 1"}, "my/lessons/My_lesson/lesson.md:1: the directory name is the lesson ID: expected"},
		{"two at once", []string{"x _ 1", "y _ 2"}, "a custom name\nmy/lessons/y/lesson.md:1: part:"},
	} {
		_, err := Course(course, Folder{FS: lessonsIn(test.own...), Name: "my/lessons", Own: true})
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, expected %s", test.name, err, test.want)
		}
	}
	if _, err := Course(Folder{FS: lessonsIn("x Zoo 1")}); err == nil || !strings.Contains(err.Error(), `Kubernetes, not "Zoo"`) {
		t.Errorf("a lesson of the course with a part of its own: %v", err)
	}
}

// TestOwnLessonsHaveTheCoursesGlossary, though their folder has none.
func TestOwnLessonsHaveTheCoursesGlossary(t *testing.T) {
	course := lessonsIn("a Foundations 1")
	course["reference/glossary.md"] = &fstest.MapFile{Data: []byte("---\ntitle: G\nsummary: S.\n---\n\n## Quorum\n\nA majority.\n")}
	lessons, err := Course(Folder{FS: course}, Folder{FS: lessonsIn("x Zoo 1"), Own: true})
	if err != nil || !strings.Contains(lessons[1].HTML, `data-term="quorum"`) {
		t.Errorf("%v in %v", err, lessons)
	}
}
