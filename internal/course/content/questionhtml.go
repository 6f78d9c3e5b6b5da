package content

import (
	"fmt"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/util"
)

// How the parts of a question start that would reveal its answer, or mislead when quoted alone; see [Unanswered].
const (
	choicesOpen = `<ul class="choices">`
	keyOpens    = `<details class="question-key">`
	puzzleOpens = `<div class="callout puzzle"`
)

// questionRenderer writes explanations.
type questionRenderer struct{}

// RegisterFuncs implements renderer.NodeRenderer.
func (questionRenderer) RegisterFuncs(reg renderer.NodeRendererFuncRegisterer) {
	reg.Register(kindExplanation, func(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
		if inQuestion(n) {
			return ast.WalkSkipChildren, nil // it is in the question's key
		}
		return writeTag(w, `<div class="choice-why" hidden>`, "</div>", entering)
	})
}

// calloutEnd returns the last element of a question or puzzle, and "" for other callouts. A question's key shows the
// answer without JavaScript and on paper, and static/src/page/questions/lesson.tsx reads the choices from it.
func (r *rendering) calloutEnd(c *callout) string {
	if c.kind == puzzleKind {
		return "<p class=\"puzzle-note\">This question is generated in your browser, and needs JavaScript.</p>\n"
	}
	lists := choiceLists(c)
	if c.kind != questionKind || len(lists) != 1 {
		return ""
	}
	var right, wrong strings.Builder
	for i, choice := range r.renderChoices(lists[0]) {
		to, label := &wrong, "Incorrect:"
		if choice.Right {
			to, label = &right, "Correct:"
		}
		fmt.Fprintf(to, "<dt data-choice=\"%d\"><strong>%s</strong> <div>%s</div></dt>\n<dd>%s</dd>\n",
			i, label, choice.HTML, choice.Why)
	}
	return keyOpens + "<summary>Answer</summary>\n<dl>\n" + right.String() + wrong.String() + "</dl>\n</details>\n"
}

// excerpt renders nodes for use outside their lesson, without Run buttons and glossary links. It reports no problems,
// because rendering the lesson itself does.
func (r *rendering) excerpt(nodes []ast.Node) string {
	if r.excerpts == nil {
		scratch := &rendering{source: r.source}
		r.excerpts = scratch.markdown(false).Renderer()
		r.excerpts.AddOptions(renderer.WithNodeRenderers(util.Prioritized(excerptRenderer{scratch}, 0)))
	}
	var out strings.Builder
	for _, n := range nodes {
		_ = r.excerpts.Render(&out, r.source, n)
	}
	return strings.TrimSpace(out.String())
}

type excerptRenderer struct{ *rendering }

// RegisterFuncs implements renderer.NodeRenderer.
func (er excerptRenderer) RegisterFuncs(reg renderer.NodeRendererFuncRegisterer) {
	reg.Register(kindTermMark, func(util.BufWriter, []byte, ast.Node, bool) (ast.WalkStatus, error) {
		return ast.WalkContinue, nil
	})
	reg.Register(ast.KindFencedCodeBlock, func(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		return ast.WalkSkipChildren, highlight(w, codeRenderer(er).block(n.(*ast.FencedCodeBlock)))
	})
}
