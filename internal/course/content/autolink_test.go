package content

import (
	"strings"
	"testing"
)

func TestAnAutoLinkShowsNoHTTPSScheme(t *testing.T) {
	for source, want := range map[string]string{
		"<https://etcd.io/docs/?a=1&b=2>": `<a href="https://etcd.io/docs/?a=1&amp;b=2">etcd.io/docs/?a=1&amp;b=2</a>`,
		"<http://localhost:2379/health>":  `<a href="http://localhost:2379/health">http://localhost:2379/health</a>`,
		"<ops@example.org>":               `<a href="mailto:ops@example.org">ops@example.org</a>`,
	} {
		if page, _ := Markdown("x.md", []byte(source)); !strings.Contains(page.HTML, want) {
			t.Errorf("%s became %s", source, page.HTML)
		}
	}
}
