package content

import (
	"os"
	"strings"
	"testing"
)

// sample is the lesson that the guide for authors tells them to copy.
func sample(t *testing.T) string {
	t.Helper()
	guide, err := os.ReadFile("../../../content/README.md")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(guide), "## Example lesson\n")
	part, _, _ := strings.Cut(rest, "\n## Front matter")
	var text strings.Builder
	for line := range strings.Lines(part) {
		if indented, ok := strings.CutPrefix(line, "    "); ok {
			text.WriteString(indented)
		} else if strings.TrimSpace(line) == "" && text.Len() > 0 {
			text.WriteString("\n")
		}
	}
	return text.String()
}

// numberedQuestions is the form of "Check yourself" that released versions require.
const numberedQuestions = "1. A question?\n2. Another one?\n\n> [!SUCCESS] Answers\n> 1. An answer.\n"

// sampleChecking is the sample with another text under "Check yourself".
func sampleChecking(t *testing.T, body string) string {
	t.Helper()
	head, rest, _ := strings.Cut(sample(t), "## Check yourself\n")
	_, tail, _ := strings.Cut(rest, "\n## ")
	return head + "## Check yourself\n\n" + body + "\n## " + tail
}

func check(t *testing.T, text string) Problems {
	t.Helper()
	lesson, err := Read("sample", "sample/lesson.md", []byte(text), false)
	if err != nil {
		t.Fatal(err)
	}
	pages, err := AllPages()
	if err != nil {
		t.Fatal(err)
	}
	return Check([]*Lesson{lesson}, pages...)
}

func TestTheGuidesSamplePasses(t *testing.T) {
	for _, problem := range check(t, sample(t)) {
		t.Error(problem)
	}
}

// TestEveryRequirementIsLookedFor_slow breaks the sample in one way after the other.
func TestEveryRequirementIsLookedFor_slow(t *testing.T) {
	covered := map[string]bool{}
	for _, test := range []struct{ requirement, old, new string }{
		{"part", "part: Kubernetes\n", ""},
		{"minutes", "minutes: 5", "minutes: 4"},
		{"minutes", "minutes: 5", "minutes: 13"},
		{"length", "minutes: 5\nmembers: 3\nsummary: One sentence for the course map.\n---\n\nAfter this lesson you can",
			"summary: S\n---\n\nAfter this lesson you can\n\n```sh\nls\n```\n" + strings.Repeat("word ", 5000)},
		{"objectives", "After this lesson you can", "We will now"},
		{"first action", "Begin with one:", "\n\n## Begin with one"},
		{"first action", "Begin with one:", strings.Repeat("word ", wordsToFirstBlock)},
		{"prediction", "[!PREDICT]", "[!NOTE]"},
		{"check", "> [!PUZZLE] quorum", ""},
		{"production", "## In production", "## Elsewhere"},
		{"sources", "<https://etcd.io/docs/v3.6/learning/data_model/>", "a book"},
		{"link to /lessons/none/", "a real cluster", "[a real cluster](/lessons/none/)"},
		{"link to /lessons/sample/#none", "a real cluster", "[a real cluster](/lessons/sample/#none)"},
	} {
		name, _, _ := strings.Cut(test.requirement, ":")
		covered[name] = true
		problems := check(t, strings.Replace(sample(t), test.old, test.new, 1))
		if len(problems) != 1 || !strings.HasPrefix(problems[0].Text, test.requirement+": ") {
			t.Errorf("%s, with %q for %q: got %v", test.requirement, test.new, test.old, problems)
		}
	}
	for _, r := range requirements {
		if !covered[r.name] {
			t.Errorf("%s: nothing shows that it is looked for", r.name)
		}
	}
}

func TestLinksThatLeadSomewhere(t *testing.T) {
	text := strings.Replace(sample(t), "a real cluster",
		"[a](/lab/), [b](/lessons/sample/), [c](/lessons/sample/#check-yourself), [d](#sources), [e](https://etcd.io/), [f](#exercise-two-keys), [g](/reference/glossary/#quorum)", 1)
	text = strings.Replace(text, "minutes: 5", "minutes: 5\nexercise: two-keys", 1)
	for _, problem := range check(t, text) {
		t.Error(problem)
	}
}

func TestOutputBelongsToTheBlockBeforeIt(t *testing.T) {
	const head = "---\ntitle: T\norder: 1\nminutes: 5\nsummary: S\n---\n\n"
	for _, test := range []struct {
		name, text string
		want       bool
	}{
		{"right behind", "```sh\ntrue\n```\n```text\nx\n```\n", true},
		{"an empty line between", "```sh\ntrue\n```\n\n```text\nx\n```\n", true},
		{"words between", "```sh\ntrue\n```\n\nIt says:\n\n```text\nx\n```\n", false},
		{"of a block that is not run", "```sh norun\ntrue\n```\n```text\nx\n```\n", false},
		{"another language", "```sh\ntrue\n```\n```yaml\nx: 1\n```\n", false},
	} {
		lesson, err := Read("x", "x.md", []byte(head+test.text), false)
		if err != nil {
			t.Fatal(err)
		}
		if got := lesson.Code[0].Output != nil; got != test.want {
			t.Errorf("%s: it is taken for output: %v", test.name, got)
		}
	}
}

func TestOutputAndAnswersAreFolded(t *testing.T) {
	lesson, err := Read("sample", "sample/lesson.md", []byte(sampleChecking(t, numberedQuestions)), false)
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range []string{
		"<details class=\"shown\"><summary>Expected output</summary>\n<pre",
		"<details class=\"callout success\">\n<summary class=\"callout-title\">Answers</summary>\n<ol>",
		"</ol>\n</details>",
	} {
		if !strings.Contains(lesson.HTML, part) {
			t.Errorf("the page lacks %s:\n%s", part, lesson.HTML)
		}
	}
	if strings.Count(lesson.HTML, "<details") != 4 {
		t.Errorf("expected two outputs, what follows a prediction, and the answers to be folded:\n%s", lesson.HTML)
	}
}

func TestSpacingDoesNotHideARequiredPart(t *testing.T) {
	for _, change := range [][2]string{
		{"\n", " \n"},
		{"## Sources", "## Sources\u00a0"},
		{"## In production", " ##  In Production ##"},
		{"this lesson you", "this lesson \nyou"},
		{"```sh", "``` sh"},
		{"> [!", ">[!"},
		{"- etcd,", "* etcd,"},
	} {
		lesson, err := Read("x", "x.md", []byte(strings.ReplaceAll(sample(t), change[0], change[1])), false)
		if problems := Check([]*Lesson{lesson}); err != nil || len(problems) > 0 {
			t.Errorf("%q: %v, %v", change, err, problems)
		}
	}
}

func TestStyleIsAdviceForCustomLessons(t *testing.T) {
	const text = "---\ntitle: T\npart: Operations\norder: 1\nminutes: 30\nsummary: S\n---\n\n[Broken](/none/)\n"
	for own, want := range map[bool][2]int{true: {1, 7}, false: {8, 0}} {
		lesson, err := Read("x", "x.md", []byte(text), own)
		if err != nil {
			t.Fatal(err)
		}
		if got := [2]int{len(Check([]*Lesson{lesson})), len(Advice(lesson))}; got != want {
			t.Errorf("own %v: got %v errors and pieces of advice, want %v", own, got, want)
		}
	}
}
