package content

import (
	"strings"
	"testing"
)

func TestUnsafeBlockIsLabeledBeforeItsCommands(t *testing.T) {
	const command = " data-command=\"rm -r m1.etcd\n\">"
	for fence, want := range map[string]string{
		"sh":              `data-run` + command + `<pre`,
		"sh optional":     `data-run data-optional` + command + `<pre`,
		"sh unsafe":       `data-run` + command + `<figcaption class="run-unsafe">`,
		"sh norun unsafe": `data-copy` + command + `<figcaption class="run-unsafe">`,
		"sh unsafe norun": `data-copy` + command + `<figcaption class="run-unsafe">`,
	} {
		text := "Text.\n\n```" + fence + "\nrm -r m1.etcd\n```\n"
		page, err := Markdown("x.md", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(page.HTML, want) {
			t.Errorf("%s: expected %s in %s", fence, want, page.HTML)
		}
		if got := runFence.MatchString(text); got != page.Code[0].Run {
			t.Errorf("%s: counts as a first action: %v", fence, got)
		}
	}
	if _, err := Markdown("x.md", []byte("```yaml unsafe\na: 1\n```\n")); err == nil {
		t.Error("a yaml block has no label, but accepted the word")
	}
}
