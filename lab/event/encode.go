package event

import (
	"encoding/json"
	"sort"
	"strconv"
	"unicode/utf8"
)

// appendHeader opens an event's object. The generated Append methods add the other keys with the functions below, which
// omit zero values. They are several times faster than encoding/json, and the lab emits tens of thousands of events per second.
func appendHeader(b []byte, micros int64, t Type) []byte {
	b = append(b, `{"t":`...)
	b = strconv.AppendInt(b, micros, 10)
	b = append(b, `,"type":"`...)
	b = append(b, t...)
	return append(b, '"')
}

func appendOps(b []byte, name string, ops []Op) []byte {
	if len(ops) == 0 {
		return b
	}
	b = append(appendName(b, name), '[')
	for i := range ops {
		if i > 0 {
			b = append(b, ',')
		}
		b = ops[i].append(b)
	}
	return append(b, ']')
}

func appendName(b []byte, name string) []byte {
	b = append(b, ',', '"')
	b = append(b, name...)
	return append(b, '"', ':')
}

func appendUint(b []byte, name string, v uint64) []byte {
	if v == 0 {
		return b
	}
	return strconv.AppendUint(appendName(b, name), v, 10)
}

func appendInt(b []byte, name string, v int64) []byte {
	if v == 0 {
		return b
	}
	return strconv.AppendInt(appendName(b, name), v, 10)
}

func appendBool(b []byte, name string, v bool) []byte {
	if !v {
		return b
	}
	return append(appendName(b, name), "true"...)
}

func appendString(b []byte, name, v string) []byte {
	if v == "" {
		return b
	}
	return quote(appendName(b, name), v)
}

func appendStrings(b []byte, name string, v []string) []byte {
	if len(v) == 0 {
		return b
	}
	b = append(appendName(b, name), '[')
	for i, s := range v {
		if i > 0 {
			b = append(b, ',')
		}
		b = quote(b, s)
	}
	return append(b, ']')
}

func appendMap(b []byte, name string, m map[string]string) []byte {
	if len(m) == 0 {
		return b
	}
	keys := make([]string, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	sort.Strings(keys)
	b = append(appendName(b, name), '{')
	for i, k := range keys {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(quote(b, k), ':')
		b = quote(b, m[k])
	}
	return append(b, '}')
}

func appendSteps(b []byte, name string, steps []Step) []byte {
	if len(steps) == 0 {
		return b
	}
	text, err := json.Marshal(steps)
	if err != nil {
		panic("event: " + err.Error()) // strings and numbers always encode
	}
	return append(appendName(b, name), text...)
}

const hexDigits = "0123456789abcdef"

// quote appends s as a JSON string; bytes that are not UTF-8 become U+FFFD.
func quote(b []byte, s string) []byte {
	b = append(b, '"')
	start := 0
	for i := 0; i < len(s); {
		c := s[i]
		if c >= utf8.RuneSelf {
			r, size := utf8.DecodeRuneInString(s[i:])
			if r == utf8.RuneError && size == 1 {
				b = append(append(b, s[start:i]...), "\ufffd"...)
				start = i + 1
			}
			i += size
			continue
		}
		if c >= ' ' && c != '"' && c != '\\' {
			i++
			continue
		}
		b = append(b, s[start:i]...)
		switch c {
		case '"', '\\':
			b = append(b, '\\', c)
		case '\n':
			b = append(b, '\\', 'n')
		case '\r':
			b = append(b, '\\', 'r')
		case '\t':
			b = append(b, '\\', 't')
		default:
			b = append(b, '\\', 'u', '0', '0', hexDigits[c>>4], hexDigits[c&15])
		}
		i++
		start = i
	}
	return append(append(b, s[start:]...), '"')
}
