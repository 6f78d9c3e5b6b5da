package jq

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode/utf8"
)

// Values are nil, bool, float64, literal, string, []any and *object. None of
// them is ever changed once another may hold it.
type value = any

// literal is a whole number with more digits than a float64 keeps (member IDs
// are such): it is printed as it was read, and counts as its float64.
type literal struct {
	text string
	near float64
}

// object keeps its keys in the order in which they came.
type object struct {
	keys []string
	at   map[string]value
}

func newObject(room int) *object {
	return &object{make([]string, 0, room), make(map[string]value, room)}
}

func (o *object) set(key string, v value) {
	if _, ok := o.at[key]; !ok {
		o.keys = append(o.keys, key)
	}
	o.at[key] = v
}

func (o *object) clone() *object {
	c := newObject(len(o.keys) + 1)
	for _, key := range o.keys {
		c.set(key, o.at[key])
	}
	return c
}

func (o *object) sorted() []string {
	keys := slices.Clone(o.keys)
	slices.Sort(keys)
	return keys
}

func number(v value) (float64, bool) {
	switch v := v.(type) {
	case float64:
		return v, true
	case literal:
		return v.near, true
	}
	return 0, false
}

// kinds are the types in the order in which values of them are sorted.
var kinds = []string{"null", "boolean", "boolean", "number", "string", "array", "object"}

func rank(v value) int {
	switch v := v.(type) {
	case nil:
		return 0
	case bool:
		if v {
			return 2
		}
		return 1
	case string:
		return 4
	case []any:
		return 5
	case *object:
		return 6
	}
	return 3
}

func kindOf(v value) string { return kinds[rank(v)] }

func truthy(v value) bool { return v != nil && v != false }

// compare orders any two values.
func compare(a, b value) int {
	if x, y := rank(a), rank(b); x != y {
		return x - y
	}
	switch a := a.(type) {
	case string:
		return strings.Compare(a, b.(string))
	case []any:
		return slices.CompareFunc(a, b.([]any), compare)
	case *object:
		b := b.(*object)
		x, y := a.sorted(), b.sorted()
		if order := slices.Compare(x, y); order != 0 {
			return order
		}
		for _, key := range x {
			if order := compare(a.at[key], b.at[key]); order != 0 {
				return order
			}
		}
		return 0
	case nil, bool:
		return 0
	}
	x, _ := number(a)
	y, _ := number(b)
	switch {
	case x < y || x != x:
		return -1
	case x == y:
		return 0
	}
	return 1
}

// thrown is an error that a program may catch.
type thrown struct{ v value }

func (t thrown) Error() string {
	if text, ok := t.v.(string); ok {
		return text
	}
	return encode(t.v) + " (not a string)"
}

func fail(format string, args ...any) error { return thrown{fmt.Sprintf(format, args...)} }

// told names a value in an error: its type, and the beginning of its text.
func told(v value) string {
	text := encode(v)
	if len(text) > 11 {
		cut := 10
		for !utf8.RuneStart(text[cut]) {
			cut--
		}
		text = text[:cut] + "..."
	}
	return kindOf(v) + " (" + text + ")"
}

func encode(v value) string {
	w := Writer{Compact: true}
	w.value(v, 0)
	return string(w.out)
}

// text is what @text and string interpolation make of a value.
func text(v value) string {
	if s, ok := v.(string); ok {
		return s
	}
	return encode(v)
}

// whole gives a number that serves as an index.
func whole(f float64) int {
	if f != f {
		return 0
	}
	return int(math.Floor(max(-1<<40, min(f, 1<<40))))
}
