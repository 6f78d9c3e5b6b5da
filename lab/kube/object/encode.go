package object

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
)

// first are the fields that stand before the others, as they do in the types of the real
// API: of an object, and of its metadata.
var first = map[string]int{
	"kind": 1, "apiVersion": 2, "metadata": 3, "spec": 5, "data": 5, "status": 6, "message": 7, "reason": 8, "details": 9, "code": 10,
	"name": 1, "generateName": 2, "namespace": 3, "uid": 4, "resourceVersion": 5, "generation": 6, "creationTimestamp": 7,
	"deletionTimestamp": 8, "deletionGracePeriodSeconds": 9, "labels": 10, "annotations": 11, "ownerReferences": 12, "finalizers": 13, "managedFields": 14,
}

// Encode writes an object as the API server does: without blanks, the best-known fields
// first. The same object always gives the same bytes.
func (o Object) Encode() []byte { return encode(make([]byte, 0, leaseBytes), Map(o), 0) }

// leaseBytes is room for a Lease, the object that is written most often.
const leaseBytes = 512

// entry is a field of a map. Entries are written in order of rank, then name.
type entry struct {
	rank  int
	name  string
	value any
}

// Encode writes any value, maps by the names of their fields.
func Encode(v any) []byte { return encode(nil, v, 2) }

// encode orders the fields of the outermost map and of metadata by first, others by name.
func encode(b []byte, v any, depth int) []byte {
	switch v := v.(type) {
	case Object:
		return encode(b, Map(v), depth)
	case Map:
		fields := make([]entry, 0, 8)
		for name, value := range v {
			field := entry{name: name, value: value}
			if depth < 2 {
				field.rank = rank(name)
			}
			fields = append(fields, field)
		}
		slices.SortFunc(fields, func(a, b entry) int {
			if a.rank != b.rank {
				return a.rank - b.rank
			}
			return strings.Compare(a.name, b.name)
		})
		b = append(b, '{')
		for i, field := range fields {
			if i > 0 {
				b = append(b, ',')
			}
			b = append(text(b, field.name), ':')
			below := 2
			if depth == 0 && field.name == "metadata" {
				below = 1
			}
			b = encode(b, field.value, below)
		}
		return append(b, '}')
	case List:
		b = append(b, '[')
		for i, one := range v {
			if i > 0 {
				b = append(b, ',')
			}
			b = encode(b, one, 2)
		}
		return append(b, ']')
	case string:
		return text(b, v)
	case int64:
		return strconv.AppendInt(b, v, 10)
	case bool:
		return strconv.AppendBool(b, v)
	case nil:
		return append(b, "null"...)
	}
	other, err := json.Marshal(v)
	if err != nil {
		panic(err) // only what JSON has goes in
	}
	return append(b, other...)
}

func rank(field string) int {
	if n := first[field]; n != 0 {
		return n
	}
	return 4
}

// text writes a string; the API server does not escape <, > and &.
func text(b []byte, s string) []byte {
	for i := range len(s) {
		if c := s[i]; c < ' ' || c == '"' || c == '\\' || c >= 0x7f {
			return escaped(b, s)
		}
	}
	return append(append(append(b, '"'), s...), '"')
}

func escaped(b []byte, s string) []byte {
	const digits = "0123456789abcdef"
	b = append(b, '"')
	for _, r := range s {
		switch {
		case r == '"' || r == '\\':
			b = append(b, '\\', byte(r))
		case r == '\n':
			b = append(b, `\n`...)
		case r == '\t':
			b = append(b, `\t`...)
		case r == '\r':
			b = append(b, `\r`...)
		case r < ' ':
			b = append(b, '\\', 'u', '0', '0', digits[r>>4], digits[r&15])
		default:
			b = append(b, string(r)...)
		}
	}
	return append(b, '"')
}
