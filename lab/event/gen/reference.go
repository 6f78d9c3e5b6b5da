package main

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
)

const (
	tableStart = `<!-- Code generated from lab/event/%s by "` + command + `". DO NOT EDIT. -->` + "\n"
	tableEnd   = "<!-- End of generated code. -->\n"
)

// reference replaces the table of each file that declares events, and leaves the rest of the page as it is.
func (s *schema) reference(page []byte) ([]byte, error) {
	tables := map[string][]byte{}
	for _, d := range s.structs {
		file := s.files[d.name]
		tables[file] = s.appendRows(tables[file], d)
	}
	for file, rows := range tables {
		start := fmt.Appendf(nil, tableStart, file)
		before, rest, _ := bytes.Cut(page, start)
		_, after, ok := bytes.Cut(rest, []byte(tableEnd))
		if !ok {
			return nil, fmt.Errorf("%s needs these lines where the events of %s belong:\n%s%s", referenceFile, file, start, tableEnd)
		}
		heading := []byte("\n| Type | Field | Meaning |\n| --- | --- | --- |\n")
		page = slices.Concat(before, start, heading, rows, []byte("\n"+tableEnd), after)
	}
	return page, nil
}

func (s *schema) appendRows(b []byte, d *declaration) []byte {
	const typeLink = "[`%s`](../../lab/event/%s)"
	title := "**`" + d.jsonType() + "`**"
	if !d.isEvent() {
		title = "Item of `" + d.jsonType() + "s`"
	}
	if d.like != "" {
		return fmt.Appendf(b, "| %s | Those of `%s` | %s |\n", title, s.find(d.like).jsonType(), s.resolve(d, d.doc, typeLink))
	}
	b = fmt.Appendf(b, "| %s | | %s |\n", title, s.resolve(d, d.doc, typeLink))
	for _, f := range d.encodedFields() {
		meaning := s.resolve(d, f.doc, typeLink)
		if len(f.enum) > 0 {
			label := "Values"
			if f.goType == "[]Op" {
				label = "Operations"
			} else if len(f.enum) == 1 {
				label = "Value"
			}
			meaning += " " + label + ": `" + strings.Join(f.enum, "`, `") + "`."
		}
		b = fmt.Appendf(b, "| | `%s` | %s |\n", f.key, meaning)
	}
	return b
}
