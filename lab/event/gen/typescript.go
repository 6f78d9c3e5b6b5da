package main

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
)

// lineWidth is that of biome.json. The output is formatted as Biome would, so generating needs only Go.
const lineWidth = 120

func (s *schema) typeScript() []byte {
	w := bytes.NewBufferString(header + `/** What every event has. A field that is zero, false or empty is omitted. All numbers are integers. */
interface Base<Type extends string> {
  readonly type: Type;
  /** Microseconds of virtual time since boot. */
  readonly t: number;
}

`)
	for _, d := range s.structs {
		s.writeInterface(w, d)
	}
	var names []string
	for _, d := range s.events() {
		names = append(names, d.name)
	}
	writeUnion(w, "", "export type Event =", names)
	return w.Bytes()
}

func (s *schema) writeInterface(w *bytes.Buffer, d *declaration) {
	const typeLink = "%s (lab/event/%s)"
	writeComment(w, "", s.resolve(d, d.doc, typeLink))
	fmt.Fprintf(w, "export interface %s ", d.name)
	if d.like != "" {
		fmt.Fprintf(w, "extends Base<%q>, Omit<%s, \"type\"> {}\n\n", d.jsonType(), d.like)
		return
	}
	if d.isEvent() {
		fmt.Fprintf(w, "extends Base<%q> ", d.jsonType())
	}
	w.WriteString("{\n")
	var namedEnums bytes.Buffer
	for _, f := range d.encodedFields() {
		var values []string
		for _, value := range f.enum {
			values = append(values, strconv.Quote(value))
		}
		switch {
		case len(values) == 0:
			values = []string{kinds[f.goType].typeScript}
		case f.goType == "[]Op":
			values = []string{"readonly (Op & { readonly op: " + strings.Join(values, " | ") + " })[]"}
		case f.enumName != "":
			writeUnion(&namedEnums, "", "export type "+f.enumName+" =", values)
			namedEnums.WriteString("\n")
			values = []string{f.enumName}
		}
		property := "readonly " + f.key
		if f.optional {
			property += "?"
		}
		writeComment(w, "  ", s.resolve(d, f.doc, typeLink))
		writeUnion(w, "  ", property+":", values)
	}
	w.WriteString("}\n\n" + namedEnums.String())
}

func writeUnion(w *bytes.Buffer, indent, start string, members []string) {
	line := indent + start + " " + strings.Join(members, " | ") + ";"
	if len(line) > lineWidth {
		separator := "\n" + indent + "  | "
		line = indent + start + separator + strings.Join(members, separator) + ";"
	}
	w.WriteString(line + "\n")
}

func writeComment(w *bytes.Buffer, indent, text string) {
	if line := indent + "/** " + text + " */"; len(line) <= lineWidth {
		w.WriteString(line + "\n")
		return
	}
	w.WriteString(indent + "/**\n")
	line := indent + " *"
	for word := range strings.FieldsSeq(text) {
		if len(line)+1+len(word) > lineWidth {
			w.WriteString(line + "\n")
			line = indent + " *"
		}
		line += " " + word
	}
	w.WriteString(line + "\n" + indent + " */\n")
}
