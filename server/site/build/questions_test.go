package build

import (
	"strings"
	"testing"

	"quorumlab/internal/course/content"
)

func TestQuestionBank(t *testing.T) {
	b := &builder{files: files{}}
	b.lessons = []*content.Lesson{{ID: "one", Page: content.Page{Questions: []content.Question{
		{Key: "1", HTML: "Which? ls", Prompt: "Which?", Choices: []content.Choice{{HTML: "a", Why: `a href="#top"`, Right: true}}},
		{Key: "quorum", Anchor: "check", Puzzle: "quorum"},
	}}}}
	if err := b.addQuestions(); err != nil {
		t.Fatal(err)
	}
	const want = `[{"id":"one.1","lesson":"one","anchor":"","question":{"html":"Which?","choices":` +
		`[{"html":"a","why":"a href=\"/lessons/one/#top\"","right":true}]}},` +
		`{"id":"one.quorum","lesson":"one","anchor":"check","puzzle":"quorum"}]`
	if got := string(b.files[b.questions].data); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestACustomPredictionKeepsItsBlock(t *testing.T) {
	entry := bankEntryOf(&content.Lesson{Own: true}, content.Question{HTML: "Which? ls", Prompt: "Which?"})
	if entry.Question.HTML != "Which? ls" {
		t.Errorf("got %q", entry.Question.HTML)
	}
}

func TestTheReviewCanAskARetiredQuestion(t *testing.T) {
	b := &builder{files: files{}}
	b.lessons = []*content.Lesson{{ID: "ports"}}
	if err := b.addQuestions(); err != nil {
		t.Fatal(err)
	}
	const id = "ports.qdfa57618"
	if bank := string(b.files[b.questions].data); !strings.Contains(bank, id) {
		t.Errorf("the bank lacks %s: %s", id, bank)
	}
	lesson := b.outline().Lessons[0]
	if len(lesson.Questions) != 0 || strings.Join(lesson.Retired, " ") != id {
		t.Errorf("expected only the retired question %s in the outline: %+v", id, lesson)
	}
}
