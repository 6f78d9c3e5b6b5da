package content

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	extension "github.com/yuin/goldmark/extension/ast"
)

// asked is a prediction with what its reader has seen by then.
type asked struct {
	line  int
	right string   // of its choices; empty if the answer is free
	wrong []string // the others
	shown string   // what the block behind it prints, as the text has it

	above string // the text from the last heading on
	last  string // the piece right above
}

// predictions notes each prediction of a text, before answers are folded.
func predictions(doc ast.Node, r *rendering) []asked {
	var all []asked
	above, last := "", ""
	for n := doc.FirstChild(); n != nil; n = n.NextSibling() {
		c, isCallout := n.(*callout)
		switch {
		case n.Kind() == ast.KindHeading:
			above, last = "", ""
		case isCallout && c.kind == predictKind:
			a := asked{line: c.line, above: above, last: last, shown: r.printed(c)}
			a.readChoices(c, r.source)
			all = append(all, a)
		default:
			last = textOf(n, r.source)
			above += last + "\n"
		}
	}
	return all
}

func (a *asked) readChoices(c *callout, source []byte) {
	for _, list := range choiceLists(c) {
		for _, choice := range children(list) {
			says, _ := choiceParts(choice)
			if isRight(choice) {
				a.right = textOfAll(says, source)
			} else {
				a.wrong = append(a.wrong, textOfAll(says, source))
			}
		}
	}
}

// printed is what the text shows as the output of the block behind a prediction.
func (r *rendering) printed(c *callout) string {
	block, ok := c.NextSibling().(*ast.FencedCodeBlock)
	if !ok || !runs(block, r.source) {
		return ""
	}
	if output, ok := block.NextSibling().(*ast.FencedCodeBlock); ok && strings.Join(fenceWords(output, r.source), " ") == "text" {
		return textOf(output, r.source)
	}
	return ""
}

// textOf is what a reader reads in a node; lines of blocks stay lines.
func textOf(n ast.Node, source []byte) string {
	var text strings.Builder
	_ = ast.Walk(n, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		switch n := n.(type) {
		case *ast.Text:
			if entering {
				text.Write(n.Segment.Value(source))
				if n.SoftLineBreak() || n.HardLineBreak() {
					text.WriteByte(' ')
				}
			}
		case *ast.FencedCodeBlock:
			if entering {
				text.Write(n.Lines().Value(source))
			}
		case *extension.TableCell, *ast.Paragraph, *ast.TextBlock:
			if !entering {
				text.WriteByte('\n')
			}
		}
		return ast.WalkContinue, nil
	})
	return strings.TrimSpace(text.String())
}

// givenAway finds predictions whose answer a reader has read by then. outline
// are title, summary and headings, which stand above all.
func givenAway(l *Lesson) Problems {
	outline := l.Title + "\n" + l.Summary
	for _, h := range l.Contents {
		outline += "\n" + h.Title
	}
	var problems Problems
	for _, a := range l.predictions {
		if what := a.toldBy(outline); what != "" {
			problems = append(problems, Problem{l.File, a.line, fmt.Sprintf("[!PREDICT]: the answer, %q, appears "+
				"before the question; move it after the question", what)})
		}
	}
	return problems
}

// toldBy is the answer if it stands where it must not. A choice of one word and
// an output are looked for right above the question only: "three" stands
// everywhere, and one error may follow on another.
func (a asked) toldBy(outline string) string {
	above := a.above + "\n" + outline
	if len(phrase(a.right)) > 0 && !strings.Contains(strings.TrimSpace(phrase(a.right)), " ") {
		above = a.last
	}
	if a.right != "" && tells(above, a.right) && !anyTold(above, a.wrong) {
		return a.right
	}
	if printed := telling(a.shown); len(printed) > 1 && tells(a.last, printed) {
		return printed
	}
	return ""
}

// telling is what a shown output says beyond OK.
func telling(shown string) string {
	var lines []string
	for line := range strings.Lines(shown) {
		if line = strings.TrimSpace(line); line != "" && line != "OK" && !strings.Contains(line, "…") {
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, " ")
}

func anyTold(text string, all []string) bool {
	for _, one := range all {
		if tells(text, one) {
			return true
		}
	}
	return false
}

func tells(text, words string) bool { return strings.Contains(phrase(text), phrase(words)) }

var word = regexp.MustCompile(`[\p{L}\p{N}]+`)

// phrase is a text as words between single blanks, to be found in another.
func phrase(text string) string {
	return " " + strings.Join(word.FindAllString(strings.ToLower(text), -1), " ") + " "
}
