package courseyaml

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

var (
	scriptFields = []string{"start", "fault", "scenario", "check", "confirm"}
	// A curly quote that begins a word in a script, outside straight quotes and comments.
	curlyInScript = regexp.MustCompile(`^(?:[^"'#]|"[^"]*"|'[^']*')*(^|[ =])[“‘„]`)
	// A comment without a space, as in "Member #2", is more likely a part of the text.
	attachedComment = regexp.MustCompile(`^#[^\s#]`)
)

// Warnings lists what is valid in a text, but probably not what its author meant. Released courses can contain it.
func Warnings(text []byte) (warnings []Error) {
	root, _ := Parse(text) // loading the file reports its errors
	var visit func(n *yaml.Node, field string)
	visit = func(n *yaml.Node, field string) {
		if n.Kind == yaml.ScalarNode {
			warnings = append(warnings, valueWarnings(n, field)...)
		}
		for i, child := range n.Content {
			if n.Kind != yaml.MappingNode {
				visit(child, field)
			} else if i%2 == 1 {
				visit(child, n.Content[i-1].Value)
			}
		}
	}
	if root != nil {
		visit(root, "")
	}
	return warnings
}

func valueWarnings(n *yaml.Node, field string) (warnings []Error) {
	if n.Style == 0 && slices.Contains(proseFields, field) && attachedComment.MatchString(n.LineComment) {
		warnings = append(warnings, At(n, "%s: YAML drops the text from # on; put quotes around the value", field))
	}
	if !slices.Contains(scriptFields, field) {
		return warnings
	}
	first := n.Line
	if n.Style == yaml.LiteralStyle { // its text starts below the |
		first++
	}
	for i, line := range strings.Split(n.Value, "\n") {
		if curlyInScript.MatchString(line) {
			text := field + `: the shell reads a curly quote as text; replace it with a straight quote (")`
			warnings = append(warnings, Error{Line: first + i, Text: text})
		}
	}
	return warnings
}
