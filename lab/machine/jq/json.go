package jq

//lint:file-ignore ST1005 jq's own words

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// Writer writes values as JSON.
type Writer struct {
	Compact  bool
	Indent   string // of one level, if not Compact
	Sorted   bool   // keys in alphabetical order
	ASCII    bool   // other characters as \u escapes
	Coloured bool
	out      []byte
}

// Append gives the JSON of a value behind b.
func (w *Writer) Append(b []byte, v any) []byte {
	w.out = b
	w.value(v, 0)
	return w.out
}

// Colours of jq's own: null, false and true, numbers, strings, arrays, objects, keys.
func colour(v value) string {
	return [...]string{"1;30", "0;39", "0;39", "0;39", "0;32", "1;39", "1;39"}[rank(v)]
}

func (w *Writer) paint(code, text string) {
	if w.Coloured {
		text = "\x1b[" + code + "m" + text + "\x1b[0m"
	}
	w.out = append(w.out, text...)
}

func (w *Writer) line(depth int) {
	if !w.Compact {
		w.out = append(w.out, '\n')
		for range depth {
			w.out = append(w.out, w.Indent...)
		}
	}
}

// maxDepth bounds how deep values may be nested.
const maxDepth = 1000

func (w *Writer) value(v value, depth int) {
	if depth > maxDepth {
		w.out = append(w.out, "<skipped: too deep>"...)
		return
	}
	switch v := v.(type) {
	case []any:
		w.list(v, depth)
	case *object:
		w.object(v, depth)
	default:
		w.paint(colour(v), w.scalar(v))
	}
}

func (w *Writer) scalar(v value) string {
	switch v := v.(type) {
	case nil:
		return "null"
	case bool:
		return strconv.FormatBool(v)
	case string:
		return w.quote(v)
	case literal:
		return v.text
	}
	return formatNumber(v.(float64))
}

func formatNumber(f float64) string {
	switch {
	case f != f:
		return "null"
	case math.IsInf(f, 0):
		f = math.Copysign(math.MaxFloat64, f)
	case math.Abs(f) < 1e18 && (math.Abs(f) >= 1e-4 || f == 0):
		return strconv.FormatFloat(f, 'f', -1, 64)
	}
	return strconv.FormatFloat(f, 'e', -1, 64)
}

func (w *Writer) list(list []any, depth int) {
	code := colour(list)
	if len(list) == 0 {
		w.paint(code, "[]")
		return
	}
	w.paint(code, "[")
	for i, one := range list {
		if i > 0 {
			w.paint(code, ",")
		}
		w.line(depth + 1)
		w.value(one, depth+1)
	}
	w.line(depth)
	w.paint(code, "]")
}

func (w *Writer) object(o *object, depth int) {
	code := colour(o)
	if len(o.keys) == 0 {
		w.paint(code, "{}")
		return
	}
	keys := o.keys
	if w.Sorted {
		keys = o.sorted()
	}
	w.paint(code, "{")
	for i, key := range keys {
		if i > 0 {
			w.paint(code, ",")
		}
		w.line(depth + 1)
		w.paint("34;1", w.quote(key))
		w.paint(code, ":")
		if !w.Compact {
			w.out = append(w.out, ' ')
		}
		w.value(o.at[key], depth+1)
	}
	w.line(depth)
	w.paint(code, "}")
}

func (w *Writer) quote(s string) string {
	var b strings.Builder
	b.WriteByte('"')
	for _, c := range s {
		at := strings.IndexRune("\"\\\n\t\r\b\f", c)
		switch {
		case at >= 0:
			b.WriteByte('\\')
			b.WriteByte(`"\ntrbf`[at])
		case c > 0xffff && w.ASCII:
			high, low := utf16.EncodeRune(c)
			fmt.Fprintf(&b, `\u%04x\u%04x`, high, low)
		case c < ' ' || c == 0x7f || c > 0x7f && w.ASCII:
			fmt.Fprintf(&b, `\u%04x`, c)
		default:
			b.WriteRune(c)
		}
	}
	b.WriteByte('"')
	return b.String()
}

// Reader reads JSON values that follow each other in a text.
type Reader struct {
	Text string
	at   int
}

// Lines tells how many lines were begun so far, as errors of programs tell it.
func (r *Reader) Lines() int { return strings.Count(r.Text[:r.at], "\n") }

// Next gives the next value; ok is false at the end.
func (r *Reader) Next() (v any, ok bool, err error) {
	if r.blanks(); r.at == len(r.Text) {
		return nil, false, nil
	}
	v, err = r.value(0)
	if r.at < len(r.Text) && r.Text[r.at] == '\n' {
		r.at++
	}
	return v, err == nil, err
}

// Line gives the next line as a string, as jq -R reads its input.
func (r *Reader) Line() (v any, ok bool, err error) {
	if r.at == len(r.Text) {
		return nil, false, nil
	}
	line, _, _ := strings.Cut(r.Text[r.at:], "\n")
	r.at = min(len(r.Text), r.at+len(line)+1)
	return line, true, nil
}

func (r *Reader) blanks() {
	for r.at < len(r.Text) && strings.IndexByte(" \t\r\n", r.Text[r.at]) >= 0 {
		r.at++
	}
}

func (r *Reader) wrong(text string) error {
	if r.at >= len(r.Text) {
		text += " at EOF"
	}
	before := r.Text[:min(r.at+1, len(r.Text))]
	line := strings.Count(before, "\n") + 1
	return fmt.Errorf("%s at line %d, column %d", text, line, len(before)-1-strings.LastIndexByte(before, '\n'))
}

func (r *Reader) value(depth int) (value, error) {
	r.blanks()
	if r.at == len(r.Text) {
		return nil, r.wrong("Unfinished JSON term")
	}
	if depth > maxDepth {
		return nil, r.wrong("Exceeds depth limit for parsing")
	}
	switch c := r.Text[r.at]; c {
	case '"':
		return r.string()
	case '[', '{':
		return r.list(c, depth)
	case ']', '}', ':', ',':
		return nil, r.wrong(map[byte]string{']': "Unmatched ']'", '}': "Unmatched '}'", ':': "':' not as part of an object",
			',': "Expected value before ','"}[c])
	}
	return r.word()
}

func (r *Reader) word() (value, error) {
	start := r.at
	for r.at < len(r.Text) && strings.IndexByte(" \t\r\n[]{}:,\"", r.Text[r.at]) < 0 {
		r.at++
	}
	switch word := r.Text[start:r.at]; word {
	case "null":
		return nil, nil
	case "true", "false":
		return word == "true", nil
	case "nan", "NaN":
		return math.NaN(), nil
	default:
		if v, ok := parseNumber(word); ok {
			return v, nil
		}
	}
	if strings.IndexByte("ntf", r.Text[start]) >= 0 {
		return nil, r.wrong("Invalid literal")
	}
	return nil, r.wrong("Invalid numeric literal")
}

func parseNumber(word string) (value, bool) {
	if strings.Trim(word, "0123456789+-.eE") != "" {
		return nil, false
	}
	f, err := strconv.ParseFloat(word, 64)
	if err != nil && !math.IsInf(f, 0) {
		return nil, false
	}
	if digits := strings.TrimPrefix(word, "-"); len(digits) > 15 && strings.Trim(digits, "0123456789") == "" && digits[0] != '0' {
		return literal{word, f}, true
	}
	return f, true
}

func (r *Reader) list(open byte, depth int) (value, error) {
	var list []any
	o := newObject(0)
	shut := open + 2 // ] and } stand two behind [ and {
	r.at++
	for first := true; ; first = false {
		r.blanks()
		switch {
		case r.at == len(r.Text):
			return nil, r.wrong("Unfinished JSON term")
		case r.Text[r.at] == shut:
			r.at++
			if open == '{' {
				return o, nil
			}
			return append([]any{}, list...), nil
		case !first && r.Text[r.at] != ',':
			return nil, r.wrong("Expected separator between values")
		case !first:
			r.at++
			r.blanks()
			if r.at < len(r.Text) && r.Text[r.at] == shut {
				return nil, r.wrong(map[byte]string{'[': "Expected another array element", '{': "Objects must consist of key:value pairs"}[open])
			}
		}
		v, err := r.value(depth + 1)
		if err != nil {
			return nil, err
		}
		if open == '[' {
			list = append(list, v)
			continue
		}
		key, ok := v.(string)
		if !ok {
			return nil, r.wrong("Object keys must be strings")
		}
		if r.blanks(); r.at == len(r.Text) || r.Text[r.at] != ':' {
			return nil, r.wrong("Objects must consist of key:value pairs")
		}
		r.at++
		if v, err = r.value(depth + 1); err != nil {
			return nil, err
		}
		o.set(key, v)
	}
}

func (r *Reader) string() (value, error) {
	end := r.at + 1
	for end < len(r.Text) && r.Text[end] != '"' {
		if r.Text[end] == '\\' {
			end++
		}
		end++
	}
	if end >= len(r.Text) {
		r.at = len(r.Text)
		return nil, r.wrong("Unfinished string")
	}
	s, err := unquote(r.Text[r.at+1 : end])
	if r.at = end + 1; err != nil {
		return nil, r.wrong(err.Error())
	}
	return s, nil
}

// unquote reads the escapes of a JSON string.
func unquote(s string) (string, error) {
	if !strings.Contains(s, `\`) {
		return string([]rune(s)), nil
	}
	var b strings.Builder
	for i := 0; i < len(s); i++ {
		if s[i] != '\\' {
			b.WriteByte(s[i])
			continue
		}
		if i++; i == len(s) {
			return "", fmt.Errorf("Expected escape character at end of string")
		}
		if at := strings.IndexByte(`"\/ntrbf`, s[i]); at >= 0 {
			b.WriteByte("\"\\/\n\t\r\b\f"[at])
			continue
		}
		c := hex4(s, i)
		if c < 0 {
			return "", fmt.Errorf("Invalid escape")
		}
		i += 4
		if utf16.IsSurrogate(c) {
			if low := hex4(s, i+2); low >= 0 && s[i+1] == '\\' {
				c, i = utf16.DecodeRune(c, low), i+6
			} else {
				c = utf8.RuneError
			}
		}
		b.WriteRune(c)
	}
	return string([]rune(b.String())), nil
}

// hex4 reads uXXXX at i; -1 if that is not there.
func hex4(s string, i int) rune {
	if i+5 > len(s) || s[i] != 'u' {
		return -1
	}
	n, err := strconv.ParseUint(s[i+1:i+5], 16, 32)
	if err != nil {
		return -1
	}
	return rune(n)
}
