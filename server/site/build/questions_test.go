package build

import (
	"testing"

	"quorumlab/content"
)

func TestQuestionBank(t *testing.T) {
	b := &builder{files: files{}}
	b.lessons = []*content.Lesson{{ID: "one", Page: content.Page{Questions: []content.Question{
		{Key: "1", HTML: "Which?", Choices: []content.Choice{{HTML: "a", Why: `a href="#top"`, Right: true}}},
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
