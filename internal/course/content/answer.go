package content

import (
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/util"
)

// answer is what a text says behind a prediction, up to the next heading: what
// happens, and why. It is folded until the learner has committed to an answer
// or skips the question.
type answer struct{ ast.BaseBlock }

var kindAnswer = ast.NewNodeKind("Answer")

func (a *answer) Kind() ast.NodeKind { return kindAnswer }

func (a *answer) Dump(source []byte, level int) { ast.DumpHelper(a, source, level, nil, nil) }

// Between the first and the last of these stands an answer; see Unanswered.
const (
	answerOpens   = `<details class="answer">`
	answerSummary = "<summary>Continue without a prediction</summary>\n"
	answerCloses  = "</details>"
)

// foldAnswer folds what stands behind a prediction. The block that is to run
// stays in sight; a prediction further down lies inside, as it goes on from
// this one's answer.
func foldAnswer(c *callout) {
	doc, last := c.Parent(), ast.Node(c)
	if _, runs := c.AttributeString("data-runs"); runs {
		last = c.NextSibling()
	}
	folded := &answer{}
	for n := last.NextSibling(); n != nil && n.Kind() != ast.KindHeading; {
		next := n.NextSibling()
		folded.AppendChild(folded, n) // takes it from the text
		n = next
	}
	if folded.HasChildren() {
		doc.InsertAfter(doc, last, folded)
	}
}

// before is the node that a reader meets before n, be n the first of an answer.
func before(n ast.Node) ast.Node {
	if n.PreviousSibling() == nil && n.Parent() != nil && n.Parent().Kind() == kindAnswer {
		return n.Parent().PreviousSibling()
	}
	return n.PreviousSibling()
}

// answerRenderer writes answers as parts that open without a script.
type answerRenderer struct{}

// RegisterFuncs implements renderer.NodeRenderer.
func (answerRenderer) RegisterFuncs(reg renderer.NodeRendererFuncRegisterer) {
	reg.Register(kindAnswer, func(w util.BufWriter, _ []byte, _ ast.Node, entering bool) (ast.WalkStatus, error) {
		return writeTag(w, answerOpens+answerSummary, answerCloses+"\n", entering)
	})
}

// concealed matches the start tag of an element that [Unanswered] removes.
var concealed = regexp.MustCompile(strings.Join([]string{answerOpens, choicesOpen, keyOpens, puzzleOpens}, "|"))

// Unanswered cuts a page's HTML in two: what may be quoted to a reader who has
// answered nothing yet, and what the answers say. Choices count as answers,
// because a wrong one would read as a fact outside its question.
func Unanswered(html string) (open, answers string) {
	var inSight, folded strings.Builder
	for {
		found := concealed.FindStringIndex(html)
		if found == nil {
			inSight.WriteString(html)
			return inSight.String(), strings.ReplaceAll(folded.String(), answerSummary, "")
		}
		start := found[0]
		inSight.WriteString(html[:start])
		end := start + endOfElement(html[start:])
		folded.WriteString(html[start:end])
		html = html[end:]
	}
}

// endOfElement is where the element ends that html begins with; others like it
// may lie inside. Its start tag must have an attribute.
func endOfElement(html string) int {
	opening, _, _ := strings.Cut(html, " ")
	closing := "</" + opening[1:] + ">"
	at, depth := 0, 0
	for {
		opens, closes := strings.Index(html[at:], opening), strings.Index(html[at:], closing)
		switch {
		case closes < 0:
			return len(html)
		case opens >= 0 && opens < closes:
			at += opens + len(opening)
			depth++
		default:
			at += closes + len(closing)
			if depth--; depth == 0 {
				return at
			}
		}
	}
}
