// Package courseyaml has the rules and the errors for all YAML that the author of a course writes: exercise.yaml,
// site.yaml, tracks.yaml and front matter. A spelling either has the meaning that its author sees, or is an error.
package courseyaml

import (
	"bytes"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/readable"
)

// Error is an error in a text. Line and Column count from 1, and Column is 0 if it is unknown.
type Error struct {
	Line, Column int
	Text         string
}

// At returns an error at the position of a node.
func At(n *yaml.Node, format string, args ...any) Error {
	return Error{n.Line, n.Column, readable.Sprintf(format, args...)}
}

// Aliases may add maxAliasBytes to a text, counting nodeBytes for each value. Files can be uploaded, and a few lines
// of nested aliases can stand for gigabytes.
const (
	maxAliasBytes = 128 << 10
	nodeBytes     = 16
)

// versionDirective is valid YAML, but yaml.v4 only accepts version 1.1 in it.
var versionDirective = regexp.MustCompile(`(?m)\A((?:(?:#.*)?\n)*%YAML +1\.)2\b`)

// Parse returns the one document in a text. It has no aliases, merge keys or duplicate keys, but nodes may be shared.
// The root is nil if the text is empty or its structure is invalid. Pass the errors to [WithCause].
func Parse(text []byte) (root *yaml.Node, errs []Error) {
	text = versionDirective.ReplaceAll(text, []byte("${1}1"))
	roots, err := documents(text)
	if located, ok := errors.AsType[*yaml.LoadError](err); ok && len(roots) == 1 {
		// The error is in a second document. If that begins well, the --- above it is the cause.
		lines := bytes.SplitAfter(text, []byte("\n"))
		roots, _ = documents(bytes.Join(lines[:min(max(located.Mark.Line-1, 0), len(lines))], nil))
	}
	if err != nil && (len(roots) < 2 || roots[1].Kind == yaml.ScalarNode) {
		return nil, []Error{explainSyntax(text, err)}
	}
	if len(roots) == 0 {
		return nil, nil
	}
	r := resolver{sizes: map[*yaml.Node]int{}}
	for line := range strings.Lines(string(text)) {
		r.lines = append(r.lines, []rune(line))
	}
	root, _ = r.resolve(roots[0], "")
	if len(roots) > 1 {
		r.fail(roots[1], "this starts a second YAML document, which would be ignored; remove the --- above it")
	}
	if r.endless {
		return nil, r.errs
	}
	return root, r.errs
}

// documents returns the roots of the documents that are not empty, up to the first syntax error.
func documents(text []byte) (roots []*yaml.Node, err error) {
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for {
		var document yaml.Node
		if err := decoder.Decode(&document); errors.Is(err, io.EOF) {
			return roots, nil
		} else if err != nil {
			return roots, err
		}
		if root := document.Content[0]; !isEmpty(root) {
			roots = append(roots, root)
		}
	}
}

type resolver struct {
	lines   [][]rune
	sizes   map[*yaml.Node]int // of the anchors that are resolved
	added   int                // by aliases
	endless bool               // the tree has a cycle or is too large, so nobody may walk it
	errs    []Error
}

func (r *resolver) fail(n *yaml.Node, format string, args ...any) {
	r.errs = append(r.errs, At(n, format, args...))
}

// resolve returns the node that n stands for, and its size. field is the name of the field that contains it.
func (r *resolver) resolve(n *yaml.Node, field string) (*yaml.Node, int) {
	if n.Kind == yaml.AliasNode {
		return r.follow(n)
	}
	if n.Kind == yaml.ScalarNode {
		r.checkTag(n)
		r.checkPasted(n, field)
		r.checkControls(n, field)
	}
	size := nodeBytes + len(n.Value)
	for i, child := range n.Content {
		within := field
		switch {
		case n.Kind == yaml.SequenceNode:
			r.checkComment(nil, child)
		case i%2 == 1:
			r.checkComment(n.Content[i-1], child)
			if field != varyField {
				within = n.Content[i-1].Value
			}
		}
		resolved, childSize := r.resolve(child, within)
		n.Content[i] = resolved
		size += childSize
	}
	if n.Kind == yaml.MappingNode && !r.endless {
		r.merge(n)
	}
	if n.Anchor != "" {
		r.sizes[n] = size
	}
	return n, size
}

// follow relies on an anchor preceding its aliases: one that is not resolved yet must contain the alias.
func (r *resolver) follow(alias *yaml.Node) (*yaml.Node, int) {
	size, resolved := r.sizes[alias.Alias]
	r.added += size
	switch {
	case r.endless:
	case !resolved:
		r.fail(alias, "the alias *%s must follow the end of its anchor's value, in the same document",
			readable.Text(alias.Value))
	case r.added > maxAliasBytes:
		r.fail(alias, "aliases may add at most %s to a file", readable.Bytes(maxAliasBytes))
	default:
		return alias.Alias, size
	}
	r.endless = true
	return alias, 0
}

// merge removes duplicate keys, which are errors, and replaces << with the fields that the mapping does not set.
func (r *resolver) merge(mapping *yaml.Node) {
	var fields, sources []*yaml.Node
	seen := map[string]bool{}
	for pair := range slices.Chunk(mapping.Content, 2) {
		key, value := pair[0], pair[1]
		switch {
		case seen[key.Value] && key.Kind == yaml.ScalarNode:
			r.fail(key, "duplicate field %s", readable.Text(key.Value))
			continue
		case key.Tag != "!!merge":
			fields = append(fields, key, value)
		case value.Kind == yaml.SequenceNode:
			sources = value.Content
		default:
			sources = []*yaml.Node{value}
		}
		seen[key.Value] = true
	}
	for _, source := range sources {
		if source.Kind != yaml.MappingNode {
			r.fail(source, "<<: expected an alias of a mapping, or a list of them")
			continue
		}
		for pair := range slices.Chunk(source.Content, 2) {
			if key := pair[0]; !seen[key.Value] {
				seen[key.Value] = true
				fields = append(fields, pair...)
			}
		}
	}
	mapping.Content = fields
}

// checkTag refuses a value that starts with !, except for a standard tag. YAML drops that word, which would turn
// `check: ! grep x` into its opposite. yaml.v4 keeps no trace of a single !, so this looks at the text.
func (r *resolver) checkTag(n *yaml.Node) {
	if n.Tag == "!!binary" && n.Decode(&n.Value) == nil {
		n.Tag = "!!str"
	}
	if n.Line > len(r.lines) || n.Column > len(r.lines[n.Line-1]) {
		return
	}
	source := r.lines[n.Line-1][n.Column-1:]
	if n.Anchor != "" {
		source = source[min(len("& ")+len(n.Anchor), len(source)):]
	}
	if len(source) > 1 && source[0] == '!' && source[1] != '!' {
		r.fail(n, "YAML reads a leading ! as a tag, and drops it; put quotes around the value")
	}
}
