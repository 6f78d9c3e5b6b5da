// Package docs tests the manual against the repository.
package docs

import (
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/text"
)

var (
	repository = os.DirFS("..")

	// repositoryPath matches a word that starts with a source directory. Build output is not checked.
	repositoryPath = regexp.MustCompile(`^(\./)?(\.ci|content|docs|exercises|grader|internal|lab|server|static|wasm)/`)
	// placeholder matches paths that the reader supplies, such as content/NAME or exercises/my-exercise.
	placeholder = regexp.MustCompile(`/(my-|[A-Z]+(/|\.sh|$))`)
	notInAnchor = regexp.MustCompile(`[^\pL\pN_ -]`)
)

func TestLinksAndPathsExist(t *testing.T) {
	guides := glob(t, "*/README.md", "internal/test/README.md", "*/testdata/*/README.md")
	for _, name := range append(glob(t, "*.md", "docs/*.md", "docs/*/*.md"), guides...) {
		for _, target := range brokenReferences(t, repository, name) {
			t.Errorf("%s refers to %s, which does not exist", name, target)
		}
	}
}

func TestIndexLinksToEveryPage(t *testing.T) {
	var linked []string
	for _, link := range parse(t, repository, "docs/README.md").links {
		linked = append(linked, path.Join("docs", link))
	}
	for _, name := range glob(t, "*.md", "docs/*/*.md") {
		if name != "README.md" && !slices.Contains(linked, name) {
			t.Errorf("docs/README.md does not link to %s", name)
		}
	}
}

func TestBrokenReferencesAreFound(t *testing.T) {
	for source, want := range map[string]string{
		"[a](../lab/a.md#layers-of-lab) [b](../lab/a.md#layers-of-lab-1) [c](https://example.org/x)": "",
		"`go test ./lab/...` `lab/*.md` `content/NAME` `dist/site` `[a](gone.md)`":                   "",

		"[a](gone.md)":                    "gone.md",
		"![a](gone.png)":                  "gone.png",
		"[a](../lab/a.md#gone)":           "../lab/a.md#gone",
		"[a](#note)\n```\n# note\n```":    "#note",
		"| a |\n| - |\n| `lab/gone.go` |": "lab/gone.go",
		"```\ngo test ./lab/gone\n```":    "lab/gone",
		"    cat 'lab/*.txt'":             "lab/*.txt",
	} {
		files := fstest.MapFS{
			"docs/page.md": {Data: []byte(source)},
			"lab/a.md":     {Data: []byte("# Layers of `lab/`\n## Layers of lab\n")},
		}
		if got := strings.Join(brokenReferences(t, files, "docs/page.md"), " "); got != want {
			t.Errorf("%q: got %q, want %q", source, got, want)
		}
	}
}

// brokenReferences returns a page's relative links, and the repository paths in its code, that have no target.
func brokenReferences(t *testing.T, files fs.FS, name string) []string {
	t.Helper()
	p := parse(t, files, name)
	broken := slices.DeleteFunc(p.links, func(link string) bool { return linkExists(t, files, name, link) })
	for _, word := range p.codeWords {
		word = strings.TrimRight(strings.TrimLeft(word, `'"(`), `'"),.:;`)
		if !repositoryPath.MatchString(word) || placeholder.MatchString(word) {
			continue
		}
		if matches, _ := fs.Glob(files, path.Clean(word)); len(matches) == 0 {
			broken = append(broken, path.Clean(word))
		}
	}
	return broken
}

// linkExists assumes that external links are valid, so that the test needs no network.
func linkExists(t *testing.T, files fs.FS, from, link string) bool {
	t.Helper()
	u, err := url.Parse(link)
	if err != nil || u.IsAbs() {
		return err == nil
	}
	target := from
	if u.Path != "" {
		target = path.Join(path.Dir(from), u.Path)
	}
	if _, err := fs.Stat(files, target); err != nil {
		return false
	}
	return u.Fragment == "" || parse(t, files, target).anchors[u.Fragment]
}

type page struct {
	links, codeWords []string
	anchors          map[string]bool
}

func parse(t *testing.T, files fs.FS, name string) *page {
	t.Helper()
	source := []byte(read(t, files, name))
	p := &page{anchors: map[string]bool{}}
	p.collect(goldmark.New(goldmark.WithExtensions(extension.Table)).Parser().Parse(text.NewReader(source)), source)
	return p
}

func (p *page) collect(node ast.Node, source []byte) {
	switch n := node.(type) {
	case *ast.Link:
		p.links = append(p.links, string(n.Destination))
	case *ast.Image:
		p.links = append(p.links, string(n.Destination))
	case *ast.Heading:
		p.addAnchor(string(n.Lines().Value(source)))
	case *ast.CodeBlock, *ast.FencedCodeBlock:
		p.codeWords = append(p.codeWords, strings.Fields(string(n.Lines().Value(source)))...)
	case *ast.Text:
		if n.Parent().Kind() == ast.KindCodeSpan {
			p.codeWords = append(p.codeWords, strings.Fields(string(n.Value(source)))...)
		}
	}
	for child := node.FirstChild(); child != nil; child = child.NextSibling() {
		p.collect(child, source)
	}
}

// addAnchor derives an anchor from a heading as GitHub does, numbering duplicates.
func (p *page) addAnchor(heading string) {
	base := strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
	anchor := base
	for n := 1; p.anchors[anchor]; n++ {
		anchor = fmt.Sprintf("%s-%d", base, n)
	}
	p.anchors[anchor] = true
}

func glob(t *testing.T, patterns ...string) []string {
	t.Helper()
	var names []string
	for _, pattern := range patterns {
		matches, _ := fs.Glob(repository, pattern)
		if len(matches) == 0 {
			t.Fatalf("no file matches %s", pattern)
		}
		names = append(names, matches...)
	}
	return names
}

func read(t *testing.T, files fs.FS, name string) string {
	t.Helper()
	data, err := fs.ReadFile(files, name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}
