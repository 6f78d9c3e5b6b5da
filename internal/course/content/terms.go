package content

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// glossaryFile holds the words that texts explain in passing.
const glossaryFile = "reference/glossary.md"

// GlossaryAddress is where a site has that page.
const GlossaryAddress = "/reference/glossary/"

// plainWords are in the glossary and too common to be marked
// wherever they stand.
var plainWords = []string{"etcd", "log", "unknown", "version", "watch"}

// terms finds the glossary's words in a text. The zero value finds none.
type terms struct {
	longest int               // the length of the longest form, in bytes
	byForm  map[string]string // from a form in lower case to a term's ID
}

// readTerms gives the terms of a folder of lessons; none if it has no glossary.
func readTerms(lessons Folder) (terms, error) {
	if _, err := fs.Stat(lessons.FS, glossaryFile); err != nil {
		return terms{}, nil
	}
	glossary, err := Glossary(lessons)
	return newTerms(glossary), err
}

func newTerms(glossary []Term) terms {
	t := terms{byForm: map[string]string{}}
	for _, term := range glossary {
		if slices.Contains(plainWords, strings.ToLower(term.Name)) {
			continue
		}
		for _, form := range forms(strings.ToLower(term.Name)) {
			t.byForm[form] = term.ID
			t.longest = max(t.longest, len(form))
		}
	}
	return t
}

// find returns the byte ranges of the terms in a text. A term starts and ends at a word boundary, and the longest one
// wins. A regular expression with hundreds of alternatives would take most of the time of rendering a lesson.
func (t terms) find(text string) (found [][2]int) {
	var boundaries []int
	for i := range len(text) + 1 {
		if (i > 0 && isWordByte(text[i-1])) != (i < len(text) && isWordByte(text[i])) {
			boundaries = append(boundaries, i)
		}
	}
	end := 0
	for i, start := range boundaries {
		if start < end {
			continue
		}
		for _, stop := range boundaries[i+1:] {
			if stop-start > t.longest {
				break
			}
			if t.byForm[strings.ToLower(text[start:stop])] != "" {
				end = stop
			}
		}
		if end > start {
			found = append(found, [2]int{start, end})
		}
	}
	return found
}

func isWordByte(b byte) bool {
	return b == '_' || '0' <= b && b <= '9' || 'a' <= b && b <= 'z' || 'A' <= b && b <= 'Z'
}

// forms are how a word may stand in a sentence: quorum, quorums; apply,
// applies, applied; commit, committed.
func forms(word string) []string {
	all := []string{word}
	switch last := word[len(word)-1]; {
	case last == 'y' && !strings.ContainsAny(word[len(word)-2:len(word)-1], "aeiou"):
		stem := word[:len(word)-1]
		all = append(all, stem+"ies", stem+"ied")
	case last == 'e':
		all = append(all, word+"s", word+"d")
	case strings.HasSuffix(word, "it"):
		all = append(all, word+"s", word+"ted")
	case last == 'x' || last == 's':
		all = append(all, word+"es")
	case last >= 'a' && last <= 'z':
		all = append(all, word+"s", word+"ed")
	}
	return all
}

// termMark is a word that the glossary explains, on its first use in a section.
type termMark struct {
	ast.BaseInline
	id string
}

var kindTermMark = ast.NewNodeKind("TermMark")

func (m *termMark) Kind() ast.NodeKind { return kindTermMark }

func (m *termMark) Dump(source []byte, level int) {
	ast.DumpHelper(m, source, level, map[string]string{"id": m.id}, nil)
}

// termTransformer marks the first use of each term below each heading of level
// two, and above the first of them.
type termTransformer struct{ *rendering }

// Transform implements parser.ASTTransformer.
func (tt termTransformer) Transform(doc *ast.Document, _ text.Reader, _ parser.Context) {
	if tt.terms.longest == 0 {
		return
	}
	seen := map[string]bool{}
	for n := doc.FirstChild(); n != nil; n = n.NextSibling() {
		if heading, ok := n.(*ast.Heading); ok && heading.Level == 2 {
			seen = map[string]bool{}
		}
		for _, t := range plainTexts(n) {
			tt.mark(t, seen)
		}
	}
}

// plainTexts are the texts below a node that are neither code nor a link, nor
// a heading.
func plainTexts(n ast.Node) []*ast.Text {
	var texts []*ast.Text
	_ = ast.Walk(n, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		switch n := n.(type) {
		case *ast.CodeSpan, *ast.Link, *ast.AutoLink, *ast.Image, *ast.Heading, *ast.FencedCodeBlock, *calloutTitle:
			return ast.WalkSkipChildren, nil
		case *explanation: // hidden at first, so a term's first use there would leave the visible text without a mark
			return ast.WalkSkipChildren, nil
		case *ast.List:
			if c, ok := n.Parent().(*callout); ok && c.kind == predictKind { // a link would take the click from its choice
				return ast.WalkSkipChildren, nil
			}
		case *callout:
			if n.kind == questionKind { // a definition could reveal the answer
				return ast.WalkSkipChildren, nil
			}
		case *ast.Text:
			if entering {
				texts = append(texts, n)
			}
		}
		return ast.WalkContinue, nil
	})
	return texts
}

// mark splits a text at each term that was not seen before.
func (tt termTransformer) mark(t *ast.Text, seen map[string]bool) {
	for _, at := range tt.terms.find(string(t.Segment.Value(tt.source))) {
		start, stop := t.Segment.Start+at[0], t.Segment.Start+at[1]
		id := tt.terms.byForm[strings.ToLower(string(tt.source[start:stop]))]
		if seen[id] {
			continue
		}
		seen[id] = true
		tt.use(id)
		t = splitOut(t, start, stop, id)
		tt.mark(t, seen)
		return
	}
}

// use notes that a page has a term.
func (r *rendering) use(id string) {
	if !slices.Contains(r.page.Terms, id) {
		r.page.Terms = append(r.page.Terms, id)
	}
}

// splitOut puts bytes start to stop of a text into a mark and gives the text
// behind it.
func splitOut(t *ast.Text, start, stop int, id string) *ast.Text {
	rest := ast.NewTextSegment(text.NewSegment(stop, t.Segment.Stop))
	rest.SetSoftLineBreak(t.SoftLineBreak())
	rest.SetHardLineBreak(t.HardLineBreak())
	t.SetSoftLineBreak(false)
	t.SetHardLineBreak(false)
	t.Segment.Stop = start
	mark := &termMark{id: id}
	mark.AppendChild(mark, ast.NewTextSegment(text.NewSegment(start, stop)))
	parent := t.Parent()
	parent.InsertAfter(parent, t, mark)
	parent.InsertAfter(parent, mark, rest)
	return rest
}

// termRenderer writes a mark as a link to the glossary, which the page turns
// into a pop-up.
type termRenderer struct{}

// RegisterFuncs implements renderer.NodeRenderer.
func (termRenderer) RegisterFuncs(reg renderer.NodeRendererFuncRegisterer) {
	reg.Register(kindTermMark, func(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
		id := n.(*termMark).id
		return writeTag(w, fmt.Sprintf(`<a class="term" href="%s#%s" data-term="%s">`, GlossaryAddress, id, id), "</a>", entering)
	})
}
