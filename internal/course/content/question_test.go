package content

import (
	"reflect"
	"strings"
	"testing"
	"testing/fstest"
)

const (
	askQuestion = "> [!QUESTION]\n> Two of five fail. Do writes work?\n"
	wrongChoice = "> - [ ] They `fail`\n>   - Why: Three remain.\n"
	rightChoice = "> - [x] They continue\n>   - Why: *Three* is\n>     a quorum.\n"
	oneQuestion = askQuestion + wrongChoice + rightChoice
)

func mustRead(t *testing.T, text string) *Lesson {
	t.Helper()
	lesson, err := Read("x", "x.md", []byte(predictHead+text), false)
	if err != nil {
		t.Fatal(err)
	}
	return lesson
}

func TestMarkedQuestionsAreCollected(t *testing.T) {
	lesson := mustRead(t, "> [!PREDICT]\n> In words?\n\n> [!PREDICT]\n> Which?\n> - [x] a\n>   - Why: Because.\n> - [ ] b\n\n"+
		"```sh\nls\n```\n\n## Check yourself\n\n"+oneQuestion+"\n> [!PUZZLE] quorum\n")
	want := []Question{
		{Key: "2", Line: 11, HTML: "<p>Which?</p>\n<pre class=\"chroma\" translate=\"no\" tabindex=\"0\"><code>" +
			"<span class=\"line\"><span class=\"cl\">ls\n</span></span></code></pre>",
			Prompt: "<p>Which?</p>", Choices: []Choice{{"a", "Because.", true}, {"b", "", false}}},
		{Key: "q833d494e", Line: 23, Anchor: "check-yourself", HTML: "<p>Two of five fail. Do writes work?</p>",
			Prompt: "<p>Two of five fail. Do writes work?</p>", Choices: []Choice{
				{"They <code>fail</code>", "Three remain.", false}, {"They continue", "<em>Three</em> is\na quorum.", true}}},
		{Key: "quorum", Line: 31, Anchor: "check-yourself", Puzzle: "quorum"},
	}
	if !reflect.DeepEqual(lesson.Questions, want) {
		t.Errorf("got  %+v\nwant %+v", lesson.Questions, want)
	}
	for _, part := range []string{
		"<li data-right=\"\">a\n<div class=\"choice-why\" hidden>Because.</div></li>",
		"data-question=\"q833d494e\">\n<p class=\"callout-title\">Question 1</p>",
		"data-puzzle=\"quorum\">\n<p class=\"callout-title\">Question 2</p>",
		"<summary>Answer</summary>\n<dl>\n<dt data-choice=\"1\"><strong>Correct:</strong> <div>They continue</div></dt>",
	} {
		if !strings.Contains(lesson.HTML, part) {
			t.Errorf("the page lacks %s:\n%s", part, lesson.HTML)
		}
	}
	if len(lesson.Code) != 1 {
		t.Errorf("the lesson has one block, not %d", len(lesson.Code))
	}
}

func TestQuestionKeyFollowsTextAndChoices(t *testing.T) {
	key := mustRead(t, oneQuestion).Questions[0].Key
	for _, test := range []struct {
		name, text string
		same       bool
	}{
		{"another explanation", strings.Replace(oneQuestion, "Three remain", "Enough remain", 1), true},
		{"wrapped differently", strings.Replace(oneQuestion, "fail. Do", "fail.\n> Do", 1), true},
		{"another question", strings.Replace(oneQuestion, "Two", "Three", 1), false},
		{"another order", askQuestion + rightChoice + wrongChoice, false},
		{"another answer", strings.NewReplacer("[x]", "[ ]", "[ ]", "[x]").Replace(oneQuestion), false},
	} {
		if got := mustRead(t, test.text).Questions[0].Key; (got == key) != test.same {
			t.Errorf("%s: the key is %s, and was %s", test.name, got, key)
		}
	}
}

func TestAStatedKeyReplacesTheHash(t *testing.T) {
	for rest, title := range map[string]string{"": "Question 1", " Two `down`": "Two <code>down</code>"} {
		lesson := mustRead(t, strings.Replace(oneQuestion, "]", "] {id=q0123abcd}"+rest, 1))
		want := "data-question=\"q0123abcd\">\n<p class=\"callout-title\">" + title + "</p>"
		if lesson.Questions[0].Key != "q0123abcd" || !strings.Contains(lesson.HTML, want) {
			t.Errorf("expected %s:\n%s", want, lesson.HTML)
		}
	}
}

func TestErrorsInQuestions(t *testing.T) {
	for _, test := range []struct{ text, want string }{
		{askQuestion, "x.md:8: [!QUESTION]: expected one list of choices"},
		{"> [!QUESTION]\n" + wrongChoice + rightChoice, "x.md:8: [!QUESTION]: expected a question above the choices"},
		{askQuestion + rightChoice, "x.md:10: [!QUESTION]: expected 2 to 6 choices and one [x], not 1 and 1"},
		{askQuestion + wrongChoice + "> - [x] Yes\n", "x.md:12: [!QUESTION]: expected one indented `- Why: …`"},
		{askQuestion + wrongChoice + "> - [x] Yes\n>   - Why:\n", "x.md:12: [!QUESTION]: expected one indented"},
		{askQuestion + wrongChoice + "> - [x] Yes\n> - Why: So.\n", "x.md:13: [!QUESTION]: indent `- Why:`"},
		{askQuestion + wrongChoice + "> - [x]\n>   - Why: So.\n", "x.md:12: [!QUESTION]: a choice has no text"},
		{oneQuestion + "> -\n", "x.md:8: [!QUESTION]: start each choice with [ ]"},
		{askQuestion + "> ```sh\n> ls\n> ```\n" + wrongChoice + rightChoice, "x.md:10: [!QUESTION]: a block in a question cannot run"},
		{oneQuestion + "\n" + oneQuestion, "x.md:16: [!QUESTION]: repeats the one on line 8"},
		{strings.Replace(oneQuestion, "]", "] {id=1}", 1), `x.md:8: [!QUESTION]: id: expected q and eight hexadecimal digits`},
		{oneQuestion + "\n> [!QUESTION] {id=q833d494e}\n> And?\n" + wrongChoice + rightChoice, "x.md:16: [!QUESTION]: repeats"},
		{"> [!PUZZLE] sudoku\n", `x.md:8: [!PUZZLE]: expected one of quorum, partition, election, commit, overwrite after it, not "sudoku"`},
		{"> [!PUZZLE] quorum\n> Text.\n", "x.md:8: [!PUZZLE]: expected no text below it"},
		{"> [!PUZZLE] quorum\n\n> [!PUZZLE] quorum\n", "x.md:10: [!PUZZLE]: repeats the one on line 8"},
		{"- Item\n\n  > [!PUZZLE] quorum\n", "x.md:10: [!PUZZLE]: only allowed in a lesson, and not inside"},
	} {
		_, err := Read("x", "x.md", []byte(predictHead+test.text), false)
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s\ngot %v, expected %s", test.text, err, test.want)
		}
	}
	if _, err := Markdown("task.md", []byte(oneQuestion)); err == nil || !strings.Contains(err.Error(), "only allowed in a lesson") {
		t.Errorf("a question in a task: %v", err)
	}
}

func TestSearchQuotesNoChoiceOrExplanation(t *testing.T) {
	open, answers := Unanswered(mustRead(t, oneQuestion+"\n> [!PUZZLE] quorum\n\nBetween.\n\n"+
		"> [!PREDICT]\n> Which?\n> - [x] Alpha\n>   - Why: Because.\n> - [ ] Beta\n").HTML)
	for _, word := range []string{"They continue", "Three remain", "Correct", "JavaScript", "Alpha", "Because"} {
		if strings.Contains(open, word) || !strings.Contains(answers, word) {
			t.Errorf("%s can be quoted:\n%s", word, open)
		}
	}
	for _, word := range []string{"Do writes work?", "Between.", "Which?"} {
		if !strings.Contains(open, word) {
			t.Errorf("%s cannot be quoted:\n%s", word, open)
		}
	}
}

func TestSpoilerCheckIgnoresExplanations(t *testing.T) {
	lesson := mustRead(t, "They continue.\n\n> [!PREDICT]\n> And writes?\n"+wrongChoice+rightChoice)
	if problems := givenAway(lesson); !strings.Contains(problems.Error(), `the answer, "They continue"`) {
		t.Errorf("got %v", problems)
	}
}

func TestQuestionsAndExplanationsHaveNoGlossaryLinks(t *testing.T) {
	lessons, err := Load(fstest.MapFS{
		glossaryFile: {Data: []byte("---\ntitle: G\nsummary: S\n---\n\n## quorum\n\nA majority.\n\n## writes\n\nPuts.\n")},
		"x/lesson.md": {Data: []byte(predictHead + oneQuestion + "\n> [!PREDICT]\n> And writes?\n" + wrongChoice + rightChoice +
			"\nThat is a quorum.\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	html := lessons[0].HTML
	if strings.Count(html, `class="term"`) != 2 || !strings.Contains(html, `And <a class="term"`) ||
		!strings.Contains(html, `That is a <a class="term"`) {
		t.Errorf("expected links in the prediction and after it:\n%s", html)
	}
	if got := lessons[0].Questions[1].HTML; got != "<p>And writes?</p>" {
		t.Errorf("outside its lesson, the prediction is %s", got)
	}
}

func TestCheckYourselfAcceptsBothForms(t *testing.T) {
	for _, test := range []struct {
		body     string
		problems int
	}{
		{oneQuestion + "\n> [!PUZZLE] quorum\n", 0},
		{oneQuestion, 1},
		{numberedQuestions, 0},
		{strings.Replace(numberedQuestions, "2. Another one?", "", 1), 1},
		{strings.Replace(numberedQuestions, "Answers", "Well done", 1), 1},
	} {
		if problems := check(t, sampleChecking(t, test.body)); len(problems) != test.problems {
			t.Errorf("%s\ngot %v", test.body, problems)
		}
	}
}
