package content

import (
	"strings"
	"testing"
)

func TestWarnings(t *testing.T) {
	for first, want := range map[string]string{
		"```bash":                     "x.md:3: a `bash` block has no Run button",
		"```console":                  "only `sh` runs",
		"```shell":                    "only `sh` runs",
		"```SH":                       "only `sh` runs",
		"##Sources":                   "x.md:3: this heading is shown as text",
		">\u00a0[!PREDICT]\n> Which?": "x.md:3: this callout is shown as text",
		"##\u00a0Sources":             "x.md:3: this heading is shown as text",
		"```text\nOK\n## Next":        "x.md:3: this block contains a heading",
		"```sh":                       "",
		"```sh norun":                 "",
		"```yaml":                     "",
		"```\n##comment":              "",
	} {
		page, err := Markdown("x.md", []byte("Text.\n\n"+first+"\nls\n"))
		if err != nil {
			t.Fatal(err)
		}
		if got := page.Warnings("x.md").Error(); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%q: got %q, want %q", first, got, want)
		}
		if got := page.ImageWarnings("x.md"); len(got) > 0 {
			t.Errorf("%q would stop a SCORM export: %v", first, got)
		}
	}
}

func TestFrontMatterWarnings(t *testing.T) {
	for fields, want := range map[string]string{
		"title: Member #2\npart: Operations": "x.md:2: front matter: title: YAML drops the text",
		"title: A\npart: “operations”":       "x.md:1: part: this starts a new part",
	} {
		lesson, err := Read("x", "x.md", []byte("---\n"+fields+"\norder: 1\nminutes: 1\nsummary: S.\n---\n"), true)
		if err != nil {
			t.Fatal(err)
		}
		if got := lesson.Warnings("x.md"); len(got) != 1 || !strings.HasPrefix(got[0].Error(), want) {
			t.Errorf("%q: got %v, want %s", fields, got, want)
		}
	}
}
