package content

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
)

// wantProblem expects no error if want is empty.
func wantProblem(t *testing.T, input string, err error, want string) {
	t.Helper()
	if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("%.80q: got %.300v, want %q", input, err, want)
	}
}

func TestMarkdownThatWouldBeMisreadIsRefused(t *testing.T) {
	for first, want := range map[string]string{
		"```bash":                     "x.md:3: a `bash` block would not run",
		"```console":                  "",
		"```shell":                    "would not run",
		"```SH":                       "would not run",
		"##Sources":                   "x.md:3: this heading would be shown as text",
		">\u00a0[!PREDICT]\n> Which?": "x.md:3: this callout would be shown as text",
		"##\u00a0Sources":             "x.md:3: this heading would be shown as text",
		"```text\nOK\n## Next":        "x.md:3: this block contains a heading or another block",
		"```yaml\na: b\n```sh":        "x.md:3: this block contains a heading or another block",
		"[a](file:///notes.txt)":      `x.md:3: a page cannot link to "file:///notes.txt"`,
		"<JavaScript:alert(1)>":       "x.md:3: a page cannot link to",
		"a\x1b[2Jb":                   "x.md:3: this line has a control character (U+001B)",
		"```sh\necho \u009b":          "x.md:4: this line has a control character (U+009B)",
		"a&#x1b;b":                    "a reference such as &#27; stands for a control character",
		"````text\n## Next\n```sh":    "",
		"\\##Sources":                 "",
		"```sh":                       "",
		"```sh norun":                 "",
		"```yaml":                     "",
		"```\n##comment":              "",
	} {
		_, err := Markdown("x.md", []byte("Text.\n\n"+first+"\nls\n"))
		wantProblem(t, first, err, want)
	}
}

func customLesson(fields string) *fstest.MapFile {
	return &fstest.MapFile{Data: []byte("---\n" + fields + "\nsummary: S.\n---\nText.\n")}
}

func TestFrontMatterIsUsedOrRefused(t *testing.T) {
	const valid = "title: A\norder: 1\n"
	for fields, want := range map[string]string{
		"title: Member #2\norder: 1\npart: Ours":            `lesson.md:2: front matter: YAML drops "#2"`,
		`title: "A\e"` + "\norder: 1\npart: Ours":           "lesson.md:2: front matter: this value has a control character",
		"title: A\norder: 1.5\npart: Ours":                  `expected an integer, not "1.5"`,
		valid + "part: Ours\ntopology: stacked\nmembers: 5": "members: remove this field",
		valid + "part: Ours\nsites: [a=2, b=1]\nrtt: 80":    "needs a unit",
		valid + "part: “operations”":                        "write exactly Operations",
		valid + "part: Foundation":                          "write exactly Foundations",
		valid + "part: Kuberentes":                          "write exactly Kubernetes",
		valid + "part: Concensus":                           "write exactly Consensus",
		valid + "part: our Team":                            `"Our team" is almost "our Team"`,
		valid + "part: Operators":                           "",
		valid + "part: Operations 2":                        "",
	} {
		files := fstest.MapFS{"a/lesson.md": customLesson(fields), "b/lesson.md": customLesson("title: B\norder: 2\npart: Our team")}
		_, err := Course(Folder{FS: files, Own: true})
		wantProblem(t, fields, err, want)
	}
}

func TestErrorsDoNotRepeatAllTheInput(t *testing.T) {
	long := strings.Repeat("a", 100_000)
	for _, text := range []string{"```sh " + long + "\nls", "![a](" + long + ")", strings.Repeat("##a\n\n", 2000)} {
		if _, err := Markdown("x.md", []byte(text)); err == nil || len(err.Error()) > 5000 {
			t.Errorf("%.20q: got an error of %d bytes", text, len(fmt.Sprint(err)))
		}
	}
}
