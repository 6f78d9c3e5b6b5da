package web_test

import (
	"regexp"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
)

func TestTabsShowTheCurrentGroup(t *testing.T) {
	c := NewCourse(t, "sealed=1&task="+ExerciseA)
	link := regexp.MustCompile(`<a href="[^"]*"( aria-current)?[^>]*>([\w ]+)</a>`)
	expect := func(page, want string) {
		t.Helper()
		var names []string
		for _, match := range link.FindAllStringSubmatch(regexp.MustCompile(`(?s)<nav.*?</nav>`).FindString(c.Page(page)), -1) {
			names = append(names, strings.Replace(match[1], " aria-current", "*", 1)+match[2])
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("%q has the tabs %q, want %q", page, got, want)
		}
	}
	expect("", "*Board Grades People Content Settings *Progress Questions Live Join")
	expect("/review", "Board *Grades People Content Settings Gradebook *Review Weights Statistics Corrections")
	expect("/lms", "Board *Grades People Content Settings Gradebook Review Weights *LMS Statistics Corrections")
	expect("/staff", "Board Grades *People Content Settings Learners Groups *Staff")
	expect("/items", "Board Grades People *Content Settings")
	c.Staff("/items/add", "exam=1")
	expect("/wall", "*Board Grades People Content Settings Progress Questions Exam Live *Join")
	expect("/items", "Board Grades People *Content Settings *Items Exam tasks")
}
