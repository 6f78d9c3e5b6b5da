package http1

import (
	"maps"
	"net/http"
	"slices"
	"strings"
)

// Field is one line of a header.
type Field struct{ Name, Value string }

// Header is the fields of a message in the order in which they stand.
type Header []Field

// Get gives the first field of that name, whatever its case, or "".
func (h Header) Get(name string) string {
	for _, f := range h {
		if strings.EqualFold(f.Name, name) {
			return f.Value
		}
	}
	return ""
}

// Has tells whether there is a field of that name.
func (h Header) Has(name string) bool {
	return slices.ContainsFunc(h, func(f Field) bool { return strings.EqualFold(f.Name, name) })
}

// Set replaces the fields of that name by one, or adds it.
func (h *Header) Set(name, value string) {
	for i, f := range *h {
		if strings.EqualFold(f.Name, name) {
			(*h)[i].Value = value
			return
		}
	}
	*h = append(*h, Field{name, value})
}

// Delete removes the fields of that name.
func (h *Header) Delete(name string) {
	*h = slices.DeleteFunc(*h, func(f Field) bool { return strings.EqualFold(f.Name, name) })
}

// Append writes the fields as lines.
func (h Header) Append(dst []byte) []byte {
	for _, f := range h {
		dst = append(dst, f.Name...)
		dst = append(dst, ": "...)
		dst = append(dst, f.Value...)
		dst = append(dst, "\r\n"...)
	}
	return dst
}

// headerOf converts a header of net/http, sorted by name.
func headerOf(fields http.Header) (h Header) {
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		for _, value := range fields[name] {
			h = append(h, Field{name, value})
		}
	}
	return h
}
