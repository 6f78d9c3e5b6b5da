package workshopserver

import (
	"strings"
	"testing"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

// TestAWorkshopHasTheTasksOfTodaysExam, and none that it had earlier.
func TestAWorkshopHasTheTasksOfTodaysExam(t *testing.T) {
	all := []*exercises.Exercise{{ID: "now", Kind: exercises.Exam}, {ID: "earlier", Kind: exercises.Exam}, {ID: "other"}}
	var got []string
	for _, task := range TasksOf(all, &content.Exam{ExamMeta: content.ExamMeta{Tasks: []string{"now"}}}) {
		if !task.Unlisted {
			got = append(got, task.ID)
		}
	}
	if strings.Join(got, " ") != "other now" {
		t.Errorf("got %q", got)
	}
}
