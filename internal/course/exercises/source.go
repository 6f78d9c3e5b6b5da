package exercises

import (
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/lab/event"
)

// source is where an author wrote a script, or the destination of a file.
type source struct {
	field, file, text string
	line              int
	folded            []string // the file from that line on, if YAML joins the lines of the script
}

// located also records where a script is.
func (y *yamlReader) located(field string, v value) value {
	return value{v.form, func(n *yaml.Node) {
		v.read(n)
		e := y.reader.exercise
		s := source{field: field, file: y.file, text: strings.TrimRight(n.Value, "\n"), line: y.position(n).Line}
		if n.Style != yaml.LiteralStyle {
			s.folded = y.lines[min(s.line, len(y.lines))-1:]
		}
		e.sources = append(e.sources, s)
	}}
}

// Locate returns the origin of a script event as "FILE:LINE: FIELD". An incident joins the scripts of its causes with
// built-in ones, and for a line of those it returns "".
func (e *Exercise) Locate(failure *event.Event) string {
	where, longest := "", 0
	for _, s := range e.sources {
		before, _, found := strings.Cut(failure.Body, s.text)
		offset := failure.N - 1 - strings.Count(before, "\n")
		if !found || s.field != failure.What || offset < 0 || offset > strings.Count(s.text, "\n") || len(s.text) <= longest {
			continue
		}
		if s.folded != nil {
			offset = max(0, slices.IndexFunc(s.folded, func(line string) bool { return strings.Contains(line, failure.Value) }))
		}
		where, longest = fmt.Sprintf("%s:%d: %s", s.file, s.line+offset, s.field), len(s.text)
	}
	return where
}
