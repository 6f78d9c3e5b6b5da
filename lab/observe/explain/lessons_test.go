package explain

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestLessonSectionsExist(t *testing.T) {
	source, err := os.ReadFile("lessons.go")
	links := regexp.MustCompile(`"/lessons/([a-z-]+)/#([a-z-]+)"`).FindAllStringSubmatch(string(source), -1)
	if err != nil || len(links) != strings.Count(string(source), " = ") {
		t.Fatalf("lessons.go has a constant that is not a link to a section: %v", err)
	}
	for _, link := range links {
		lesson, err := os.ReadFile("../../../content/" + link[1] + "/lesson.md")
		heading := regexp.MustCompile(`(?im)^## ` + strings.ReplaceAll(link[2], "-", `\W+`) + `$`)
		if err != nil || !heading.Match(lesson) {
			t.Errorf("%s does not exist: %v", link[0], err)
		}
	}
}
