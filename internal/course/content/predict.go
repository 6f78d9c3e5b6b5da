package content

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/yuin/goldmark/ast"
	extension "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// A prediction is a callout `> [!PREDICT]`: a question, and below it perhaps a
// list of choices of which one is right:
//
//	> [!PREDICT]
//	> After which one does the write fail?
//	> - [ ] after the third
//	> - [x] after the fourth
//	>   - Why: an optional explanation, as in a question
//
// Without choices the learner answers in words. The page has the learner
// commit to an answer, runs the block that stands right behind, and compares.
// What the text says behind it is folded until then: see answer.
const predictKind = "predict"

const (
	predictRun  = "Predict before you run"
	predictRead = "Predict before you read on" // no block stands behind
)

// predictTransformer numbers the predictions of a text and reads their choices.
type predictTransformer struct{ *rendering }

// Transform implements parser.ASTTransformer; callouts have been made before.
func (pt predictTransformer) Transform(doc *ast.Document, _ text.Reader, _ parser.Context) {
	var all []*callout
	for node := doc.FirstChild(); node != nil; node = node.NextSibling() {
		if c, ok := node.(*callout); ok && c.kind == predictKind {
			all = append(all, c)
			pt.prediction(c, len(all))
		}
	}
	pt.strayBoxes(doc)
	pt.page.predictions = predictions(doc, pt.rendering)
	for _, c := range slices.Backward(all) {
		foldAnswer(c)
	}
}

func (pt predictTransformer) prediction(c *callout, n int) {
	c.key = strconv.Itoa(n)
	c.SetAttributeString("data-predict", []byte(c.key))
	title := predictRead
	if next, ok := c.NextSibling().(*ast.FencedCodeBlock); ok && runs(next, pt.source) {
		title = predictRun
		c.SetAttributeString("data-runs", []byte(""))
	}
	if heading := c.FirstChild(); heading.ChildCount() == 0 {
		heading.AppendChild(heading, ast.NewString([]byte(title)))
	}
	if c.ChildCount() < 2 {
		pt.problem(c.line, "[!PREDICT]: expected a question below it")
	}
	for child := c.FirstChild(); child != nil; child = child.NextSibling() {
		if list, ok := child.(*ast.List); ok {
			pt.choices(c, list)
		}
	}
}

// strayBoxes finds boxes outside of predictions, where nobody could tick them.
func (pt predictTransformer) strayBoxes(doc ast.Node) {
	_ = ast.Walk(doc, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if box, ok := n.(*extension.TaskCheckBox); ok && entering {
			pt.problem(pt.lineOf(box.NextSibling()), "checkboxes are only allowed in a [!PREDICT] block or a [!QUESTION]")
		}
		return ast.WalkContinue, nil
	})
}

// attributes are those of a callout's tag, in the order they were set.
func attributes(n ast.Node) string {
	out := ""
	for _, a := range n.Attributes() {
		out += fmt.Sprintf(" %s=%q", a.Name, a.Value)
	}
	return out
}
