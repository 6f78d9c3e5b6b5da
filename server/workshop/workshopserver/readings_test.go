package workshopserver

import (
	"reflect"
	"slices"
	"testing"

	"quorumlab/internal/course/content"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop/web/handler"
)

func TestReadingsMatchTheRenderedLessons(t *testing.T) {
	lessons, err := content.Course(course.LessonsOf(&course.Custom{})...)
	NoError(t, err)
	readings, questions, err := readingsOf(&course.Custom{})
	if err != nil || len(readings) != len(lessons) {
		t.Fatalf("%d readings for %d lessons: %v", len(readings), len(lessons), err)
	}
	for i, l := range lessons {
		want := handler.Reading{ID: l.ID, Title: l.Title, Minutes: l.Minutes}
		all := slices.Concat(l.Questions, content.RetiredQuestions(l))
		if readings[i] != want || !reflect.DeepEqual(questions(l.ID), all) {
			t.Errorf("got %v with %d questions, want %v with %d", readings[i], len(questions(l.ID)), want, len(all))
		}
	}
}
