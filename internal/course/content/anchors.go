package content

import (
	"bytes"
	"maps"
	"regexp"
	"slices"

	"github.com/yuin/goldmark/ast"
)

// topAnchor is the redirect target that means the start of the lesson.
const topAnchor = "top"

var anchorID = regexp.MustCompile(`^[a-z0-9_-]+$`)

// redirectAnchors inserts an empty element for each former anchor in the front matter into the heading that replaced
// it. Old links then work without scripts.
func (r *rendering) redirectAnchors(doc ast.Node) {
	headings := map[string]ast.Node{}
	var intro ast.Node
	for n := doc.FirstChild(); n != nil; n = n.NextSibling() {
		if id, ok := n.AttributeString("id"); ok && n.Kind() == ast.KindHeading {
			headings[string(id.([]byte))] = n
		}
		if intro == nil && (n.Kind() == ast.KindParagraph || n.Kind() == ast.KindHeading) {
			intro = n
		}
	}
	for _, former := range slices.Sorted(maps.Keys(r.page.formerAnchors)) {
		current := r.page.formerAnchors[former]
		target := headings[current]
		if target == nil && current == topAnchor {
			target = intro
		}
		line := r.lineAt(max(0, bytes.Index(r.source, []byte(former+":"))))
		switch {
		case !anchorID.MatchString(former):
			r.problem(line, "anchors: %q must consist of lowercase letters, digits and hyphens", former)
		case headings[former] != nil:
			r.problem(line, "anchors: %q is still the anchor of a heading", former)
		case target == nil:
			r.problem(line, "anchors: %s: no heading has the anchor %q", former, current)
		default:
			marker := ast.NewString([]byte(`<span id="` + former + `"></span>`))
			marker.SetCode(true) // rendered without escaping
			target.InsertBefore(target, target.FirstChild(), marker)
		}
	}
}
