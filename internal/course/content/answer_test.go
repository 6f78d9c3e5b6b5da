package content

import (
	"strings"
	"testing"
)

// TestWhatFollowsAPredictionIsFolded shows by words what is in sight before
// anybody has answered, and what is not.
func TestWhatFollowsAPredictionIsFolded(t *testing.T) {
	for _, test := range []struct{ name, text, open, folded string }{
		{"up to the next heading", "Above.\n\n> [!PREDICT]\n> Asked?\n\nTold.\n\nWhy.\n\n## Next\n\nBelow.\n", "Above. Asked? Next Below.", "Told. Why."},
		{"up to a small heading", "> [!PREDICT]\n> Asked?\n\nTold.\n\n### Next\n\nBelow.\n", "Asked? Next Below.", "Told."},
		{"the block that runs stays, its output does not", "> [!PREDICT]\n> Asked?\n\n```sh\ncommand\n```\n```text\noutput\n```\n\nTold.\n", "Asked? command", "output Told."},
		{"a block behind words is part of the answer", "> [!PREDICT]\n> Asked?\n\nTold.\n\n```sh\ncommand\n```\n", "Asked?", "Told. command"},
		{"a second question goes on from the first", "> [!PREDICT]\n> One?\n\nFirst.\n\n> [!PREDICT]\n> Two?\n\nSecond.\n\n## Next\n", "One? Next", "First. Two? Second."},
		{"nothing behind it", "> [!PREDICT]\n> Asked?\n\n## Next\n\nBelow.\n", "Asked? Next Below.", ""},
		{"other folded parts stay where they are", "> [!SUCCESS] Answers\n> One.\n\n> [!PREDICT]\n> Asked?\n\n> [!SUCCESS] Answers\n> Two.\n\nTold.\n\n## Next\n", "One. Asked? Next", "Two. Told."},
	} {
		lesson, err := Read("x", "x.md", []byte(predictHead+test.text), false)
		if err != nil {
			t.Fatal(err)
		}
		open, folded := Unanswered(lesson.HTML)
		for _, word := range strings.Fields(test.open) {
			if !strings.Contains(open, word) || strings.Contains(folded, word) {
				t.Errorf("%s: %s is not in sight:\n%s", test.name, word, lesson.HTML)
			}
		}
		for _, word := range strings.Fields(test.folded) {
			if strings.Contains(open, word) || !strings.Contains(folded, word) {
				t.Errorf("%s: %s is in sight:\n%s", test.name, word, lesson.HTML)
			}
		}
		if opened, closed := strings.Count(lesson.HTML, "<details"), strings.Count(lesson.HTML, "</details>"); opened != closed {
			t.Errorf("%s: %d parts are opened and %d closed", test.name, opened, closed)
		}
	}
}

func TestAnOutputIsKnownInsideOfAnAnswer(t *testing.T) {
	lesson, err := Read("x", "x.md", []byte(predictHead+"> [!PREDICT]\n> Asked?\n\n```sh\nls\n```\n```text\na\n```\n"), false)
	if err != nil || len(lesson.Code) != 2 || lesson.Code[0].Output == nil || lesson.Code[0].Output.Text != "a\n" {
		t.Errorf("%v, %+v", err, lesson.Code)
	}
}

func TestAnswersGivenAway(t *testing.T) {
	const ask, choices = "> [!PREDICT]\n> How many?\n", "> - [ ] two of them\n> - [x] all three\n"
	for _, test := range []struct{ name, text, want string }{
		{"in a sentence above", "It takes all\nthree.\n\nMore.\n\n" + ask + choices, `x.md:13: [!PREDICT]: the answer, "all three", appears before the question; move it after the question`},
		{"in a heading further down", ask + choices + "\n## All three agree\n", `the answer, "all three"`},
		{"in code", "It is `all three`.\n\n" + ask + choices, `the answer, "all three"`},
		{"beside the others", "Two of them, or all three?\n\n" + ask + choices, ""},
		{"in another part", "All three.\n\n## Next\n\n" + ask + choices, ""},
		{"behind it", ask + choices + "\nAll three.\n", ""},
		{"one word, right above", "There are three.\n\n" + ask + "> - [ ] two\n> - [x] three\n", `the answer, "three"`},
		{"one word, further up", "There are three.\n\nText.\n\n" + ask + "> - [ ] two\n> - [x] three\n", ""},
		{"in an output that was shown", "```sh\nls | wc -l\n```\n```text\n42\n```\n\n" + ask + "> - [ ] 41\n> - [x] 42\n", `the answer, "42"`},
		{"a free one, in the sentence above", "The revision is 42 now.\n\n" + ask + "\n```sh\nrevision\n```\n```text\n42\n```\n", `the answer, "42"`},
		{"a free one, not told", "Write it again.\n\n" + ask + "\n```sh\nrevision\n```\n```text\n42\n```\n", ""},
		{"OK says nothing", "It said OK.\n\n" + ask + "\n```sh\nput\n```\n```text\nOK\n```\n", ""},
		{"an output that nobody can know", "It took a while: … seconds.\n\n" + ask + "\n```sh\nput\n```\n```text\n… seconds\n```\n", ""},
	} {
		lesson, err := Read("x", "x.md", []byte(predictHead+test.text), false)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		if problems := givenAway(lesson); len(problems) > 0 {
			got = problems.Error()
		}
		if (test.want == "") != (got == "") || !strings.Contains(got, test.want) {
			t.Errorf("%s: got %q, expected %q", test.name, got, test.want)
		}
	}
}
