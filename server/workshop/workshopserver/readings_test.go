package workshopserver

import (
	"reflect"
	"slices"
	"testing"

	"quorumlab/content"
	"quorumlab/server/internal/course"
	"quorumlab/server/internal/workshop/web/handler"
	. "quorumlab/server/internal/workshop/workshoptest"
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
