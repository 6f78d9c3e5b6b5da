package content

import (
	"bytes"
	"io/fs"
	"slices"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
	"go.abhg.dev/goldmark/anchor"
	"go.abhg.dev/goldmark/frontmatter"
	"go.abhg.dev/goldmark/toc"

	"quorumlab/internal/readable"
)

// Page is markdown made into HTML.
type Page struct {
	HTML     string    // safe to put into a page: raw HTML in the source is a problem
	Contents []Heading // of level two and three, nested
	Code     []Block   // every fenced block, in order
	Links    []Link    // every link, and every image that is not in Images, in order
	Images   []Image   // the files from a lesson's directory that it shows
	Terms    []string  // IDs of the glossary's words that are marked in it

	Questions []Question // the marked ones, in order
	Assumes   []string   // a lesson's direct prerequisites, by ID

	assumesLine   int               // for CheckAssumes
	estimated     bool              // the front matter has no minutes
	linkedImages  []Link            // those of Links that are images
	predictions   []asked           // for Check
	formerAnchors map[string]string // the current anchor for each former one
}

// Heading is one line of a table of contents.
type Heading struct {
	ID, Title string
	Children  []Heading
}

// Link is an address the text points to.
type Link struct {
	URL  string
	Line int // from 1
}

// Markdown renders a text that is not a lesson, such as an exercise's task:
// the same rules but for the front matter, which it must not have.
func Markdown(file string, source []byte) (*Page, error) {
	return renderPage(file, source, nil)
}

// renderPage is Markdown for a page whose headings had other anchors in an earlier release.
func renderPage(file string, source []byte, formerAnchors map[string]string) (*Page, error) {
	page, _, problems := render(file, source, false, terms{}, formerAnchors, nil)
	if len(problems) > 0 {
		return nil, problems
	}
	return &page, nil
}

func render(
	file string, source []byte, lesson bool, words terms, formerAnchors map[string]string, dir fs.FS,
) (Page, Meta, Problems) {
	source = fillVersions(source)
	run := &rendering{file: file, source: source, dir: dir, terms: words, page: Page{formerAnchors: formerAnchors}}
	md := run.markdown(lesson)
	pc := parser.NewContext()
	doc := md.Parser().Parse(text.NewReader(source), parser.WithContext(pc))
	var meta Meta
	if lesson {
		meta = run.meta(frontmatter.Get(pc))
	}
	run.inspect(doc)
	run.collectQuestions(doc)
	run.page.Contents = contents(doc, source)
	run.redirectAnchors(doc)
	var out bytes.Buffer
	if err := md.Renderer().Render(&out, source, doc); err != nil {
		run.problem(1, "%v", err)
	}
	run.page.HTML = keepWhole(inOrder(out.String()))
	run.checkControls()
	slices.SortStableFunc(run.problems, func(a, b Problem) int { return a.Line - b.Line })
	return run.page, meta, run.problems
}

// rendering is the work on one text; not for concurrent use.
type rendering struct {
	file       string
	source     []byte
	dir        fs.FS // where its images are; nil if it cannot have any
	wideImages []*ast.Image
	terms      terms
	excerpts   renderer.Renderer // created by the first call of excerpt
	page       Page
	problems   Problems
}

func (r *rendering) markdown(lesson bool) goldmark.Markdown {
	extensions := []goldmark.Extender{
		extension.Table,
		extension.Strikethrough,
		&anchor.Extender{Texter: anchor.Text("#"), Attributer: anchorAttributes{}},
	}
	if lesson {
		extensions = append(extensions, &frontmatter.Extender{Formats: []frontmatter.Format{rawYAML}})
	}
	return goldmark.New(
		goldmark.WithExtensions(extensions...),
		goldmark.WithParserOptions(
			parser.WithAutoHeadingID(),
			parser.WithInlineParsers(util.Prioritized(extension.NewTaskCheckBoxParser(), 0)),
			parser.WithASTTransformers(
				util.Prioritized(calloutTransformer{r}, 200),
				util.Prioritized(questionTransformer{r, lesson}, 205),
				util.Prioritized(predictTransformer{r}, 210),
				util.Prioritized(termTransformer{r}, 220),
			),
		),
		goldmark.WithRendererOptions(renderer.WithNodeRenderers(
			util.Prioritized(codeRenderer{r}, 100),
			util.Prioritized(calloutRenderer{r}, 100),
			util.Prioritized(questionRenderer{}, 100),
			util.Prioritized(answerRenderer{}, 100),
			util.Prioritized(termRenderer{}, 100),
			util.Prioritized(tableRenderer{}, 100),
			util.Prioritized(autoLinkRenderer{}, 100),
		)),
	)
}

// anchorAttributes name the link of a heading for people who do not see it.
type anchorAttributes struct{}

func (anchorAttributes) AnchorAttributes(h *anchor.HeaderInfo) map[string]string {
	return map[string]string{"class": "anchor", "aria-label": "Link to this section"}
}

// inOrder makes a page the same each time it is rendered: goldmark-anchor writes
// the attributes of a link as they come out of a map.
func inOrder(html string) string {
	return strings.ReplaceAll(html, `aria-label="Link to this section" class="anchor"`, `class="anchor" aria-label="Link to this section"`)
}

func (r *rendering) problem(line int, format string, args ...any) {
	r.problems = append(r.problems, Problem{r.file, line, readable.Sprintf(format, args...)})
}

// lineAt is the number of the line that holds byte offset.
func (r *rendering) lineAt(offset int) int {
	return 1 + bytes.Count(r.source[:min(offset, len(r.source))], []byte("\n"))
}

// lineOf is the line a node begins on, or that of what stands around it.
func (r *rendering) lineOf(n ast.Node) int {
	for ; n != nil; n = n.Parent() {
		if t, ok := n.(*ast.Text); ok {
			return r.lineAt(t.Segment.Start)
		}
		if n.Type() != ast.TypeInline && n.Lines() != nil && n.Lines().Len() > 0 {
			return r.lineAt(n.Lines().At(0).Start)
		}
	}
	return 1
}

// inspect collects links and finds what a page must not have.
func (r *rendering) inspect(doc ast.Node) {
	_ = ast.Walk(doc, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if entering {
			r.inspectNode(n)
		}
		return ast.WalkContinue, nil
	})
	for _, n := range r.wideImages {
		linkToFullSize(n)
	}
}

func (r *rendering) inspectNode(n ast.Node) {
	switch n := n.(type) {
	case *ast.RawHTML, *ast.HTMLBlock:
		r.problem(r.lineOf(n), "HTML is not allowed: use Markdown, or format <angle brackets> as `code`")
	case *ast.Heading:
		if n.Level == 1 {
			r.problem(r.lineOf(n), "headings must start at ##, because # is reserved for the page title")
		}
	case *ast.Paragraph, *ast.TextBlock:
		r.checkUnparsedImage(n)
		r.checkUnparsedHeadings(n)
	case *ast.Image:
		r.image(n)
	case *ast.Link:
		r.link(n.Destination, n)
	case *ast.AutoLink:
		r.link(n.URL(r.source), n)
	}
}

func (r *rendering) link(destination []byte, n ast.Node) {
	line := r.lineOf(n)
	if len(destination) == 0 {
		r.problem(line, "a link has no URL")
	} else if html.IsDangerousURL(destination) { // the renderer would drop it
		r.problem(line, "a page cannot link to %q; use an https: URL or a page of the site", string(destination))
	}
	r.page.Links = append(r.page.Links, Link{string(destination), line})
}

func contents(doc ast.Node, source []byte) []Heading {
	tree, err := toc.Inspect(doc, source, toc.MinDepth(2), toc.MaxDepth(3), toc.Compact(true))
	if err != nil {
		return nil // no walker of ours returns an error
	}
	return headings(tree.Items)
}

func headings(items toc.Items) []Heading {
	var hs []Heading
	for _, item := range items {
		title := strings.TrimSpace(string(item.Title))
		hs = append(hs, Heading{ID: string(item.ID), Title: title, Children: headings(item.Items)})
	}
	return hs
}
