package content

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// A question is a callout with choices, each of which has an explanation. A puzzle is a question that the browser
// generates. Unlike a prediction, neither hides the text after it.
//
//	> [!QUESTION]
//	> Two of five members fail. What happens to writes?
//	> - [ ] They fail
//	>   - Why: Three of five is still a majority.
//	> - [x] They continue
//	>   - Why: A write needs three members, and three remain.
//
//	> [!PUZZLE] quorum
const (
	questionKind = "question"
	puzzleKind   = "puzzle"
)

// puzzleKinds must match PuzzleKind in static/src/core/question.ts.
var puzzleKinds = []string{"quorum", "partition", "election", "commit", "overwrite"}

// Question is a marked question of a lesson: a [!QUESTION], a [!PUZZLE], or a [!PREDICT] with choices.
type Question struct {
	// Key is unique in the lesson: a prediction's number, a puzzle's kind, or "q" and a hash of a question's text and
	// choices, unless the question states its key as {id=KEY}. Stored answers refer to LESSON.KEY.
	Key     string
	Line    int
	Anchor  string // of the heading above it; empty before the first heading
	Puzzle  string // the kind of a puzzle, which has neither HTML nor Choices
	HTML    string // for a prediction, followed by the block that it is about
	Prompt  string // HTML without that block
	Choices []Choice
}

// Choice is one answer to a [Question].
type Choice struct {
	HTML  string
	Why   string // HTML; a prediction's choice may have none
	Right bool
}

// questionTransformer validates questions and puzzles, and gives them their keys.
type questionTransformer struct {
	*rendering
	lesson bool
}

// Transform implements parser.ASTTransformer. It needs the callouts, and must run before predictions fold any of them.
func (qt questionTransformer) Transform(doc *ast.Document, _ text.Reader, _ parser.Context) {
	lines := map[string]int{} // by key
	for i, c := range callouts(doc, questionKind, puzzleKind) {
		if !qt.lesson || c.Parent() != doc {
			qt.problem(c.line, "%s: only allowed in a lesson, and not inside a list or another callout", c.mark())
		}
		if c.kind == puzzleKind {
			c.key = qt.puzzle(c)
		} else {
			c.key = qt.question(c)
			if stated := qt.takeStatedKey(c); stated != "" {
				c.key = stated
			}
		}
		if first, repeated := lines[c.key]; repeated && c.key != "" {
			qt.problem(c.line, "%s: repeats the one on line %d", c.mark(), first)
		}
		lines[c.key] = c.line
		c.SetAttributeString("data-"+c.kind, []byte(c.key))
		if title := c.FirstChild(); !title.HasChildren() {
			title.AppendChild(title, ast.NewString(fmt.Appendf(nil, "Question %d", i+1)))
		}
	}
}

// callouts returns the callouts of some kinds at any depth, in order.
func callouts(doc ast.Node, kinds ...string) (all []*callout) {
	_ = ast.Walk(doc, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if c, ok := n.(*callout); ok && entering && slices.Contains(kinds, c.kind) {
			all = append(all, c)
		}
		return ast.WalkContinue, nil
	})
	return all
}

// puzzle returns the key of a puzzle, or "" if its kind is unknown. The kind is written in place of a title.
func (qt questionTransformer) puzzle(c *callout) string {
	title := c.FirstChild()
	kind := textOf(title, qt.source)
	title.RemoveChildren(title)
	if c.ChildCount() > 1 {
		qt.problem(c.line, "[!PUZZLE]: expected no text below it, because the browser generates the question")
	}
	if !slices.Contains(puzzleKinds, kind) {
		qt.problem(c.line, "[!PUZZLE]: expected one of %s after it, not %q", strings.Join(puzzleKinds, ", "), kind)
		return ""
	}
	return kind
}

// question returns the key of a question, or "" if it has no choices. Explanations are not hashed, so that improving
// one keeps the learners' answers. The order of the choices is, because a workshop stores answers by index.
func (qt questionTransformer) question(c *callout) string {
	for _, child := range children(c) {
		list, ok := child.(*ast.List)
		if ok && slices.ContainsFunc(children(list), func(item ast.Node) bool { return checkbox(item) != nil }) {
			qt.choices(c, list)
		}
	}
	qt.refuseRunnable(c)
	lists := choiceLists(c)
	if len(lists) != 1 {
		qt.problem(c.line, "[!QUESTION]: expected one list of choices, such as `- [ ] wrong` and `- [x] right`")
		return ""
	}
	asks := prompt(c)
	if len(asks) == 0 {
		qt.problem(c.line, "[!QUESTION]: expected a question above the choices")
	}
	hash := sha256.New()
	fmt.Fprintln(hash, strings.Fields(textOfAll(asks, qt.source)))
	for _, choice := range children(lists[0]) {
		says, why := choiceParts(choice)
		switch {
		case qt.isWhy(choice): // already reported as not indented
		case textOfAll(says, qt.source) == "":
			qt.problem(qt.itemLine(c, choice), "[!QUESTION]: a choice has no text")
		case textOfAll(why, qt.source) == "":
			qt.problem(qt.itemLine(c, choice), "[!QUESTION]: expected one indented `- Why: …` under this choice")
		}
		fmt.Fprintln(hash, isRight(choice), strings.Fields(textOfAll(says, qt.source)))
	}
	return fmt.Sprintf("q%x", hash.Sum(nil)[:4])
}

var (
	statedKeyMark = regexp.MustCompile(`^\{id=([^}\s]*)\}[ \t]*`)
	questionKey   = regexp.MustCompile(`^q[0-9a-f]{8}$`)
)

// takeStatedKey removes {id=KEY} from the start of a question's title and returns KEY, or "" if there is none. It lets
// a reworded question keep the answers that learners gave to its earlier wording.
func (qt questionTransformer) takeStatedKey(c *callout) string {
	title := c.FirstChild()
	first, ok := title.FirstChild().(*ast.Text)
	if !ok {
		return ""
	}
	mark := statedKeyMark.FindSubmatch(qt.source[first.Segment.Start:])
	if mark == nil {
		return ""
	}
	end := first.Segment.Start + len(mark[0])
	for _, child := range children(title) {
		part, ok := child.(*ast.Text)
		if !ok {
			break
		}
		if part.Segment.Stop > end {
			part.Segment.Start = max(part.Segment.Start, end)
			break
		}
		title.RemoveChild(title, part)
	}
	if !questionKey.Match(mark[1]) {
		qt.problem(c.line, "[!QUESTION]: id: expected q and eight hexadecimal digits, as in {id=q833d494e}, not %q", mark[1])
	}
	return string(mark[1])
}

// refuseRunnable reports blocks that would run: the review shows a question without its lesson's cluster.
func (qt questionTransformer) refuseRunnable(c *callout) {
	_ = ast.Walk(c, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if block, ok := n.(*ast.FencedCodeBlock); ok && entering && runs(block, qt.source) {
			qt.problem(qt.lineAt(block.Info.Segment.Start), "[!QUESTION]: a block in a question cannot run; use ```sh norun")
		}
		return ast.WalkContinue, nil
	})
}

// prompt returns what a callout asks: everything but its title and its choices.
func prompt(c *callout) []ast.Node {
	return slices.DeleteFunc(children(c)[1:], isChoiceList)
}

// inQuestion reports whether n is part of a [!QUESTION].
func inQuestion(n ast.Node) bool {
	for ; n != nil; n = n.Parent() {
		if c, ok := n.(*callout); ok && c.kind == questionKind {
			return true
		}
	}
	return false
}

// collectQuestions fills Page.Questions. Images must already have their published addresses.
func (r *rendering) collectQuestions(doc ast.Node) {
	anchor := ""
	_ = ast.Walk(doc, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if id, ok := n.AttributeString("id"); ok && n.Kind() == ast.KindHeading {
			anchor = string(id.([]byte))
		}
		c, ok := n.(*callout)
		if !ok || !entering || c.key == "" {
			return ast.WalkContinue, nil
		}
		q := Question{Key: c.key, Line: c.line, Anchor: anchor}
		switch lists := choiceLists(c); {
		case c.kind == puzzleKind:
			q.Puzzle = c.key
		case len(lists) == 1:
			q.Prompt = keepWhole(r.excerpt(prompt(c)))
			q.HTML = q.Prompt
			if _, runs := c.AttributeString("data-runs"); runs {
				q.HTML = keepWhole(r.excerpt(append(prompt(c), c.NextSibling())))
			}
			for _, choice := range r.renderChoices(lists[0]) {
				q.Choices = append(q.Choices, Choice{keepWhole(choice.HTML), keepWhole(choice.Why), choice.Right})
			}
		default:
			return ast.WalkContinue, nil // the learner assesses this prediction
		}
		r.page.Questions = append(r.page.Questions, q)
		return ast.WalkContinue, nil
	})
}

func (r *rendering) renderChoices(list ast.Node) (all []Choice) {
	for _, choice := range children(list) {
		says, why := choiceParts(choice)
		all = append(all, Choice{HTML: r.excerpt(says), Why: r.excerpt(why), Right: isRight(choice)})
	}
	return all
}
