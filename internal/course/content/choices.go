package content

import (
	"bytes"
	"strings"

	"github.com/yuin/goldmark/ast"
	extension "github.com/yuin/goldmark/extension/ast"
)

const (
	minChoices = 2
	maxChoices = 6

	whyMark = "Why:"
)

// explanation is the text of a choice's `- Why:` item. It is the last child of that choice.
type explanation struct{ ast.BaseBlock }

var kindExplanation = ast.NewNodeKind("Explanation")

func (e *explanation) Kind() ast.NodeKind { return kindExplanation }

func (e *explanation) Dump(source []byte, level int) { ast.DumpHelper(e, source, level, nil, nil) }

// choices turns the checkboxes of a list in c into attributes of its items, and their `- Why:` items into explanations.
func (r *rendering) choices(c *callout, list *ast.List) {
	list.SetAttributeString("class", []byte("choices"))
	right := 0
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		box := checkbox(item)
		switch {
		case box == nil && r.isWhy(item):
			r.problem(r.itemLine(c, item), "%s: indent `- Why:` by two spaces, under its choice", c.mark())
			continue
		case box == nil:
			r.problem(r.itemLine(c, item), "%s: start each choice with [ ], and the correct one with [x]", c.mark())
			continue
		case box.IsChecked:
			right++
			item.SetAttributeString("data-right", []byte(""))
		}
		box.Parent().RemoveChild(box.Parent(), box)
		r.takeExplanation(item)
	}
	if n := list.ChildCount(); n < minChoices || n > maxChoices || right != 1 {
		r.problem(r.itemLine(c, list.FirstChild()), "%s: expected %d to %d choices and one [x], not %d and %d",
			c.mark(), minChoices, maxChoices, n, right)
	}
}

// itemLine is the line of a list item in c. An empty item has no position, so it gets that of c.
func (r *rendering) itemLine(c *callout, item ast.Node) int {
	return max(c.line, r.lineOf(item.FirstChild()))
}

// checkbox returns the checkbox with which a list item starts, or nil.
func checkbox(item ast.Node) *extension.TaskCheckBox {
	if !item.HasChildren() {
		return nil
	}
	box, _ := item.FirstChild().FirstChild().(*extension.TaskCheckBox)
	return box
}

func (r *rendering) isWhy(item ast.Node) bool {
	if !item.HasChildren() {
		return false
	}
	start, ok := item.FirstChild().FirstChild().(*ast.Text)
	return ok && bytes.HasPrefix(start.Value(r.source), []byte(whyMark))
}

// takeExplanation replaces the `- Why:` item of a choice. Any other nested list stays a part of the choice, as
// released versions allow.
func (r *rendering) takeExplanation(choice ast.Node) {
	list, ok := choice.LastChild().(*ast.List)
	if !ok || list.ChildCount() != 1 || !r.isWhy(list.FirstChild()) {
		return
	}
	item, why := list.FirstChild(), &explanation{}
	start := item.FirstChild().FirstChild().(*ast.Text)
	start.Segment.Start += len(whyMark)
	start.Segment = start.Segment.TrimLeftSpace(r.source)
	for item.HasChildren() {
		why.AppendChild(why, item.FirstChild()) // removes it from the item
	}
	choice.ReplaceChild(choice, list, why)
}

// choiceLists returns the lists of a callout that [rendering.choices] has read.
func choiceLists(c *callout) (lists []ast.Node) {
	for child := c.FirstChild(); child != nil; child = child.NextSibling() {
		if isChoiceList(child) {
			lists = append(lists, child)
		}
	}
	return lists
}

func isChoiceList(n ast.Node) bool {
	_, has := n.AttributeString("class")
	return has && n.Kind() == ast.KindList
}

func isRight(choice ast.Node) bool {
	_, right := choice.AttributeString("data-right")
	return right
}

// choiceParts separates what a choice says from its explanation.
func choiceParts(choice ast.Node) (says, why []ast.Node) {
	says = children(choice)
	if last, ok := choice.LastChild().(*explanation); ok {
		return says[:len(says)-1], children(last)
	}
	return says, nil
}

func children(n ast.Node) (all []ast.Node) {
	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		all = append(all, child)
	}
	return all
}

// textOfAll is [textOf] for several nodes.
func textOfAll(nodes []ast.Node, source []byte) string {
	var texts []string
	for _, n := range nodes {
		texts = append(texts, textOf(n, source))
	}
	return strings.TrimSpace(strings.Join(texts, "\n"))
}
