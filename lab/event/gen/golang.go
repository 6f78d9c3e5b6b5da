package main

import (
	"bytes"
	"cmp"
	"fmt"
	"go/format"
	"slices"
	"strings"
)

// The order of keys is part of the event hash. A key that is not listed follows the others, so a new one needs no entry.
var encoderOrder = strings.Fields(`id member from to msg why term first index logTerm entries commit granted ok bytes used rev
	hash method key client what end error unknown value serializable ops peer state role verb text keys latencyMicros
	jitterMicros lossPermille fsyncMicros timeoutMicros heartbeatMicros port full corrupt wiped path body session n code stream
	cwd cursor start candidates members learners addresses epoch seed leader title step expected seen at passed points of
	seconds commands unavailableMs revealed steps`)

// The order of Event's fields, in which encoding/json writes the events that `quorumlab up` summarizes.
var structOrder = strings.Fields(`id member peer from to msg client method state role what verb why text error term index first
	logTerm entries commit granted ok unknown bytes used rev key end value hash keys serializable ops latencyMicros jitterMicros
	lossPermille fsyncMicros timeoutMicros heartbeatMicros port full corrupt wiped path body session n code stream cwd cursor
	start candidates members learners addresses epoch seed leader title step steps expected seen at passed points of seconds
	commands unavailableMs revealed`)

func inOrder(order []string, fields []field) []field {
	rank := func(f field) int {
		if i := slices.Index(order, f.key); i >= 0 {
			return i
		}
		return len(order)
	}
	return slices.SortedFunc(slices.Values(fields), func(a, b field) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.key, b.key))
	})
}

// flatName returns the name of a key's field in Event.
func flatName(key string) string {
	return cmp.Or(map[string]string{"id": "ID", "ok": "OK", "candidates": "Offers"}[key], capitalize(key))
}

// constant returns the name of the event's Type.
func (d *declaration) constant() string {
	if d.name == "StepEvent" {
		return "StepState" // Step is a struct
	}
	return strings.TrimSuffix(d.name, "Event")
}

func (s *schema) goCode() ([]byte, error) {
	var flat []field
	for key, goType := range s.keys {
		flat = append(flat, field{name: flatName(key), key: key, goType: goType})
	}
	w := bytes.NewBufferString(header + "package event\n\n// The types of events.\nconst (\n")
	for _, d := range s.events() {
		fmt.Fprintf(w, "%s Type = %q // see [%s]\n", d.constant(), d.jsonType(), d.name)
	}
	w.WriteString(`)

		// Event is an event of any type, with one field for each JSON key. The declaration of its Type says which fields
		// are set, and what they mean. An event must not be changed after it was emitted.
		type Event struct {
		T int64 ` + "`json:\"t\"` // microseconds of virtual time since boot\nType Type `json:\"type\"`\n\n")
	for _, f := range inOrder(structOrder, flat) {
		fmt.Fprintf(w, "%s %s `json:\"%s,omitempty\"`\n", f.name, f.goType, f.key)
	}
	w.WriteString("}\n\n")

	s.writeEncoders(w, flat)
	for _, d := range s.events() {
		fmt.Fprintf(w, "// Flat returns the event as an [Event], without a time.\nfunc (e %s) Flat() Event {\n", d.name)
		fmt.Fprintf(w, "return Event{\nType: %s,\n", d.constant())
		for _, f := range d.fields {
			fmt.Fprintf(w, "%s: e.%s,\n", flatName(f.key), f.name)
		}
		w.WriteString("}\n}\n\n")
	}
	return format.Source(w.Bytes())
}

func (s *schema) writeEncoders(w *bytes.Buffer, flat []field) {
	const end = "return append(b, '}')\n}\n\n"
	encode := func(f field, name string) { fmt.Fprintf(w, "b = "+kinds[f.goType].encode+"\n", f.key, "e."+name) }
	frequent := slices.DeleteFunc(s.events(), func(d *declaration) bool { return !d.frequent })

	w.WriteString(`// Append appends the event as one JSON object, without a newline.
		func (e *Event) Append(b []byte) []byte {
		b = appendHeader(b, e.T, e.Type)
		switch e.Type {` + "\n")
	for _, d := range frequent {
		fmt.Fprintf(w, "case %s:\n", d.constant())
		for _, f := range inOrder(encoderOrder, d.encodedFields()) {
			encode(f, flatName(f.key))
		}
	}
	w.WriteString("default:\n")
	for _, f := range inOrder(encoderOrder, flat) {
		encode(f, f.name)
	}
	w.WriteString("}\n" + end)

	for _, d := range frequent {
		w.WriteString("// Append writes the same as [Event.Append], without the cost of Flat.\n")
		fmt.Fprintf(w, "func (e *%s) Append(b []byte, micros int64) []byte {\n", d.name)
		fmt.Fprintf(w, "b = appendHeader(b, micros, %s)\n", d.constant())
		for _, f := range inOrder(encoderOrder, d.encodedFields()) {
			encode(f, f.name)
		}
		w.WriteString(end)
	}

	w.WriteString("func (e *Op) append(b []byte) []byte {\n")
	separator := "{"
	for _, f := range s.find("Op").fields {
		if f.optional {
			encode(f, f.name)
			continue
		}
		fmt.Fprintf(w, "b = quote(append(b, `%s%q:`...), e.%s)\n", separator, f.key, f.name)
		separator = ","
	}
	w.WriteString(end)
}
