package exercises_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

// introduced lists what no earlier lesson teaches, and an exercise's hint therefore explains itself.
var introduced = map[string][]string{
	"full-disk-wrong-clock":  {"du"},
	"move-the-leader":        {"lab stop"},
	"one-way-cut":            {"lab cut", "--one-way"},
	"repair-the-network":     {"--line-numbers"},
	"restore-without-effect": {"findmnt"},
	"slow-follower":          {"--clients", "--writes"},
	"split-the-vote":         {"lab timeouts"},
}

var (
	codeSpan   = regexp.MustCompile("`[^`]+`")
	lessonLink = regexp.MustCompile(`\]\(/lessons/([a-z-]+)/`)
	// vocabulary matches a long flag, a subcommand, or a program that has arguments and starts a span or follows a pipe.
	vocabulary = regexp.MustCompile(" (--[a-z][a-z-]*[a-z])\\b|\\b((?:lab|etcdctl|crictl) [a-z]+)\\b|(?:`|\\| )([a-z]+) [-/'$]")
	// byPosition matches the selection of a table's column, whose position differs between versions of etcd.
	byPosition = regexp.MustCompile(`\bcut -|\bawk .*\$\d`)
)

// A hint may use what its task, its lesson, an earlier lesson, or a lesson that its step's hints link to has taught.
func TestHintsUseWhatWasTaught(t *testing.T) {
	lessons, err := content.Load(content.Embedded())
	if err != nil {
		t.Fatal(err)
	}
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	indexOf := func(id string) int {
		return slices.IndexFunc(lessons, func(l *content.Lesson) bool { return l.ID == id })
	}
	for _, e := range all {
		for _, step := range e.Spec.Steps {
			hints := strings.Join(step.Hints, "\n")
			read := slices.Clone(lessons[:indexOf(e.Lesson)+1])
			for _, link := range lessonLink.FindAllStringSubmatch(hints, -1) {
				read = append(read, lessons[indexOf(link[1])])
			}
			for _, code := range codeSpan.FindAllString(hints, -1) {
				if byPosition.MatchString(code) {
					t.Errorf("%s: %s depends on the position of a column", e.ID, code)
				}
				for _, word := range untaught(code, e, read) {
					t.Errorf("%s: %s uses %q, which has not been taught; rewrite it, or link to its lesson", e.ID, code, word)
				}
			}
		}
	}
}

func untaught(code string, e *exercises.Exercise, read []*content.Lesson) (words []string) {
	for _, match := range vocabulary.FindAllStringSubmatch(code, -1) {
		word := strings.Join(match[1:], "")
		teaches := func(l *content.Lesson) bool { return hasWord(l.Text, word) }
		if !hasWord(e.Task, word) && !slices.Contains(introduced[e.ID], word) && !slices.ContainsFunc(read, teaches) {
			words = append(words, word)
		}
	}
	return words
}

func hasWord(text, word string) bool {
	if strings.ContainsAny(word, "- ") {
		return strings.Contains(text, word)
	}
	return slices.ContainsFunc([]string{"`", "\n", " ", "(", "'"}, func(before string) bool {
		return strings.Contains(text, before+word+" ")
	})
}
