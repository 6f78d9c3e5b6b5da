package exercises

import (
	"fmt"
	"strings"

	"gopkg.in/yaml.v3"

	"quorumlab/lab/event"
)

// source is where an author wrote a script, or the destination of a file.
type source struct {
	field, file, text string
	line              int
	literal           bool // its lines are those of the file
}

// located also records where a script is.
func (y *yamlReader) located(field string, v value) value {
	return value{v.form, func(n *yaml.Node) {
		v.read(n)
		e := y.reader.exercise
		e.sources = append(e.sources, source{
			field: field, file: y.file, text: strings.TrimRight(n.Value, "\n"),
			line: y.position(n).Line, literal: n.Style == yaml.LiteralStyle,
		})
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
		if !s.literal {
			offset = 0
		}
		where, longest = fmt.Sprintf("%s:%d: %s", s.file, s.line+offset, s.field), len(s.text)
	}
	return where
}
