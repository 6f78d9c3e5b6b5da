package build

import (
	"strings"
	"testing"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

func TestExercisesOfALesson(t *testing.T) {
	b := &builder{parts: parts{exercises: map[string]*exercise{}}}
	for id, lesson := range map[string]string{"c": "one", "a": "one", "b": "one", "z": "two"} {
		b.exercises[id] = &exercise{Exercise: Exercise{ID: id}, lesson: lesson, lessonAt: "exercises/" + id + "/exercise.yaml:2"}
	}
	b.exercises["exam"] = &exercise{Exercise: Exercise{ID: "exam"}, lesson: "one", config: ConfigExercise{Kind: exercises.Exam}}
	for named, want := range map[string]string{"": "a b c", "b": "b a c", "z": "z a b c"} {
		var got []string
		for _, e := range b.ofLesson(&content.Lesson{ID: "one", Meta: content.Meta{Exercise: named}}) {
			got = append(got, e.ID)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("exercise: %q: got %q, expected %s", named, got, want)
		}
	}
	b.lessons = []*content.Lesson{{ID: "one"}}
	if err := b.checkExercises(); err == nil || !strings.Contains(err.Error(), `exercises/z/exercise.yaml:2: lesson: unknown lesson "two"`) {
		t.Errorf("got %v", err)
	}
}

func TestCourseMap(t *testing.T) {
	two := []CardExercise{{ID: "a", Minutes: 5}, {ID: "b", Minutes: 6}}
	parts, totals := courseMap([]Card{{ID: "1", Part: "Foundations", Minutes: 10}, {ID: "2", Part: "Foundations", Minutes: 10, Exercises: two}, {ID: "3", Part: "Consensus", Minutes: 60, Exercises: two[:1]}})
	if len(parts) != 2 || parts[0].Minutes != 31 || parts[0].ExerciseCount != 2 || len(parts[0].Lessons) != 2 || parts[1].Number != 2 || parts[1].Summary == "" {
		t.Errorf("parts: %+v", parts)
	}
	if got := parts[0].Lessons[1].Figures; got != (Figures{Exercises: 2, Minutes: 21}) {
		t.Errorf("a lesson with two exercises: %+v", got)
	}
	if totals != (Totals{Lessons: 3, Exercises: 2, Minutes: 91, Hours: 2}) {
		t.Errorf("totals: %+v", totals)
	}
}

func TestProgramsAreNoStepsOfAPackage(t *testing.T) {
	b := &builder{parts: parts{exercises: map[string]*exercise{
		"typed":   {Exercise: Exercise{ID: "typed"}, lesson: "one"},
		"program": {Exercise: Exercise{ID: "program", Program: true}, lesson: "one"},
	}}}
	b.Kit, b.lessons = &Kit{}, []*content.Lesson{{ID: "one"}}
	if steps := b.wholeCourse().Steps; len(steps) != 2 || steps[1].Exercise != "typed" {
		t.Errorf("want the lesson and the typed exercise, got %+v", steps)
	}
}
