package site

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/server/site/headers"
)

func TestStaticHostsLetOnlyEmbeddedPagesBeFramed(t *testing.T) {
	embedded, err := Embedded()
	if errors.Is(err, ErrEmpty) {
		built.Missing(t, "the site")
	} else if err != nil {
		t.Fatal(err)
	}
	var files []string
	for _, f := range embedded.List.Files {
		files = append(files, f.Path)
	}
	rules := headers.FileFor(files)
	if rules != headers.File() {
		t.Errorf("update builtIn in package headers, and then netlify.toml. The site's pages need:\n%s", rules)
	}
	denying := regexp.MustCompile(`(?m)^(/.*)\n  X-Frame-Options: DENY$`).FindAllStringSubmatch(rules, -1)
	pages := map[bool]int{}
	for _, f := range embedded.List.Files {
		if !strings.HasPrefix(f.Type, "text/html") {
			continue
		}
		embedded := strings.HasPrefix(f.Path, headers.EmbedPrefix)
		pages[embedded]++
		for _, suffix := range []string{"", ".html", "index.html"} {
			url := strings.TrimSuffix(f.Path, suffix)
			denied := slices.ContainsFunc(denying, func(rule []string) bool {
				prefix, wildcard := strings.CutSuffix(rule[1], "*")
				return url == prefix || wildcard && strings.HasPrefix(url, prefix)
			})
			if denied == embedded {
				t.Errorf("%s: frames are denied: %t", url, denied)
			}
		}
	}
	if pages[true] == 0 || pages[false] == 0 {
		t.Errorf("the site has %d embedded pages and %d others", pages[true], pages[false])
	}
}
