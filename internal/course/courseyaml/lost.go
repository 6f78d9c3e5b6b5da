package courseyaml

import (
	"regexp"
	"slices"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/readable"
)

// scriptFields may contain control characters, such as the keys for an editor. No page shows them.
var scriptFields = []string{"start", "fault", "scenario", "check", "confirm"}

// A comment without a space, as in "Member #2", is more likely a part of the text.
var attachedComment = regexp.MustCompile(`^#[^\s#]`)

// checkComment refuses a text that a # has cut short, or has left empty. In the second case, the key has the comment.
func (r *resolver) checkComment(key, n *yaml.Node) {
	comment := n.LineComment
	if isEmpty(n) && key != nil {
		comment += key.LineComment
	}
	isPlainText := n.Kind == yaml.ScalarNode && n.Style == 0 && (n.Tag == "!!str" || n.Value == "")
	if isPlainText && attachedComment.MatchString(comment) {
		r.fail(n, "YAML drops %q as a comment; put quotes around the value, or a space after the #", comment)
	}
}

// checkControls refuses the control characters that an escape such as "\e" has put into a text.
func (r *resolver) checkControls(n *yaml.Node, field string) {
	if char, at := readable.FindControl(n.Value); at >= 0 && !slices.Contains(scriptFields, field) {
		r.fail(n, "this value has a control character (%U), which a page cannot show; remove it", char)
	}
}
