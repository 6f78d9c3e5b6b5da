package content

import (
	"os"
	"strings"
	"testing"
)

func fixture(t *testing.T) *Lesson {
	t.Helper()
	lessons, err := Load(os.DirFS("testdata"))
	if err != nil {
		t.Fatal(err)
	}
	if len(lessons) != 1 {
		t.Fatalf("expected the one lesson of testdata, not %d", len(lessons))
	}
	return lessons[0]
}

func TestLessonIsRendered(t *testing.T) {
	lesson := fixture(t)
	for _, part := range []string{
		`<h2 id="write-a-key">Write a key <a`,
		`href="#write-a-key">#</a>`,
		`"><pre class="chroma" translate="no" tabindex="0"><code>`,
		`<div class="callout tip" role="note">`,
		`<p class="callout-title">The word <code>put</code> answers <strong>OK</strong></p>`,
		"<p>It does so when a majority has it on disk.\nNot earlier.</p>",
		`<p class="callout-title">Danger</p>`,
		"<blockquote>\n<p>An ordinary quotation.</p>\n</blockquote>",
		"<div class=\"table\" tabindex=\"0\"><table>\n<thead>\n<tr>\n<th>column</th>",
		"plain &lt; text",
	} {
		if !strings.Contains(lesson.HTML, part) {
			t.Errorf("the page lacks %s", part)
		}
	}
	if n := strings.Count(lesson.HTML, "data-run"); n != 1 {
		t.Errorf("expected one block with a Run button, not %d", n)
	}
	if strings.Contains(lesson.HTML, "style=") || strings.Contains(lesson.HTML, "[!") {
		t.Errorf("a style attribute or a callout's mark was left:\n%s", lesson.HTML)
	}
}

func TestLessonIsRenderedTheSameEachTime(t *testing.T) {
	first := fixture(t).HTML
	for range 20 {
		if again := fixture(t).HTML; again != first {
			t.Fatalf("two renderings differ:\n%s\n%s", first, again)
		}
	}
}

// TestSpacesAfterFrontMatter: editors leave spaces where nobody sees them.
func TestSpacesAfterFrontMatter(t *testing.T) {
	for _, text := range []string{"---\ntitle: T\n--- \t\nText", "---  \ntitle: T\n---\nText"} {
		if got := string(fenced([]byte(text))); got != "---\ntitle: T\n---\nText" {
			t.Errorf("%q becomes %q", text, got)
		}
	}
	if text := "Text\n\n--- \n"; string(fenced([]byte(text))) != text {
		t.Error("a text without front matter is changed")
	}
}

func TestLessonTellsOfItself(t *testing.T) {
	lesson := fixture(t)
	if lesson.ID != "first-steps" || lesson.Title != "First steps" || lesson.Minutes != 4 || lesson.Exercise != "kill-the-leader" {
		t.Errorf("front matter: %+v", lesson.Meta)
	}
	if len(lesson.Contents) != 2 || lesson.Contents[0].Title != "Write a key" || len(lesson.Contents[0].Children) != 1 {
		t.Errorf("contents: %+v", lesson.Contents)
	}
	if len(lesson.Links) != 1 || lesson.Links[0] != (Link{"/lab/", 10}) {
		t.Errorf("links: %+v", lesson.Links)
	}
}

func TestBlocksCarryTheirLine(t *testing.T) {
	lesson := fixture(t)
	blocks := Blocks(lesson)
	if len(blocks) != 1 || blocks[0].Line != 15 || !strings.HasPrefix(blocks[0].Text, "etcdctl put name") {
		t.Errorf("runnable blocks: %+v", blocks)
	}
	if len(lesson.Code) != 4 || lesson.Code[3].Line != 47 {
		t.Errorf("all blocks: %+v", lesson.Code)
	}
}

func TestMistakesNameFileAndLine(t *testing.T) {
	const head = "---\ntitle: T\norder: 1\nminutes: 1\nsummary: S\n---\n"
	for _, test := range []struct{ name, text, want string }{
		{"no front matter", "Hello.\n", "x.md:1: the file must start with front matter"},
		{"unknown field", "---\ntitle: T\ntitel: T\n---\n", "x.md:3: front matter: unknown field titel; valid fields are title, part,"},
		{"not a number", "---\ntitle: T\norder: one\n---\n", "x.md:3: front matter: expected an integer, not \"one\""},
		{"two at once", "---\ntitel: T\ntls: perhaps\n---\n", "titel; valid fields are title, part, order, minutes, exercise, members, tls, topology, workers, summary, sites, rtt, anchors, controls, assumes\nx.md:3: front matter: expected true or false, not \"perhaps\""},
		{"a colon", "---\ntitle: A: b\n---\n", "x.md:2: front matter: YAML reads the punctuation"},
		{"brackets", "---\ntitle: [Draft]\n---\n", "x.md:2: front matter: expected a string, not a list"},
		{"no YAML", "---\ntitle: [\n---\n", "x.md:2: front matter: this value has no closing ]"},
		{"no summary", "---\ntitle: T\norder: 1\nminutes: 1\n---\n", "x.md:1: summary: expected"},
		{"callout", head + "\n> [!HINT] Look\n", "x.md:8: [!HINT]: expected NOTE, TIP"},
		{"HTML", head + "\nA <b>bold</b> word\n", "x.md:8: HTML is not allowed"},
		{"HTML block", head + "\n<div>\nx\n</div>\n", "x.md:8: HTML is not allowed"},
		{"title twice", head + "\n# T\n", "x.md:8: headings must start at ##"},
		{"language", head + "\n```klingon\nx\n```\n", "x.md:8: ```klingon: unknown language"},
		{"word after sh", head + "\n```sh nurun\nx\n```\n", "x.md:8: expected a language or `sh norun`"},
		{"empty block", head + "\n```sh\n```\n", "x.md:8: an empty block"},
		{"image", head + "\n![](a.png)\n", "x.md:8: an image needs alt text"},
		{"link", head + "\n[a]()\n", "x.md:8: a link has no URL"},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, err := Read("x", "x.md", []byte(test.text), false)
			if err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("got %v, expected %s", err, test.want)
			}
		})
	}
}

func TestTwoLessonsCannotShareAPlace(t *testing.T) {
	a := &Lesson{ID: "a", File: "a.md", Meta: Meta{Order: 2}}
	b := &Lesson{ID: "b", File: "b.md", Meta: Meta{Order: 2}}
	if problems := sameOrder([]*Lesson{a, b}); len(problems) != 1 || problems[0].Error() != "b.md:1: order: 2 is already used by a" {
		t.Errorf("got %v", problems)
	}
}

func TestTaskIsRenderedWithoutFrontMatter(t *testing.T) {
	page, err := Markdown("task.md", []byte("Kill it.\n\n```sh\nlab kill m1\n```\n"))
	if err != nil || !strings.Contains(page.HTML, "data-run") {
		t.Errorf("got %v, %v", page, err)
	}
}

func TestStyleSheetIsLightAndDark(t *testing.T) {
	css := CSS()
	for _, part := range []string{"\n.chroma .nb { color", "prefers-color-scheme: dark", `:root[data-theme="dark"] .chroma`} {
		if !strings.Contains(css, part) {
			t.Errorf("the style sheet lacks %s", part)
		}
	}
	if strings.Contains(css, "background") {
		t.Error("the style sheet sets backgrounds: they are the page's")
	}
}

func TestEmbeddedLessonsHaveNoMistakes(t *testing.T) {
	if _, err := Load(Embedded()); err != nil {
		t.Fatal(err)
	}
}
