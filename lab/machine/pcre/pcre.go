// Package pcre matches Perl's regular expressions with what package regexp
// cannot do: looking ahead and behind, \K, back-references and possessive
// loops. It goes back and forth as Perl does, within a bound.
package pcre

import (
	"errors"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Regex is a compiled expression; one goroutine at a time uses it.
type Regex struct {
	root  *item
	names []string // of the groups; 0 is the whole
	steps int
	text  string
	spans []int
	from  int // where the match counts from (\K)
}

// item is a node of the expression.
type item struct {
	op       byte
	subs     []*item
	set      []rune // pairs of first and last
	char     rune
	min, max int
	n        int // of a group
	fold     bool
	negated  bool
	behind   bool
	how      byte // of a loop: '?' lazy, '+' possessive
}

// The ops. Others are assertions, by their letter: ^ $ b B A z Z K.
const (
	opChar     = 'c'
	opSet      = 's'
	opSequence = ','
	opEither   = '|'
	opGroup    = '('
	opLoop     = '*'
	opLook     = '='
	opAtomic   = '>'
	opRefer    = '\\'
)

// ErrTooLong says that an expression takes too long for a text.
var ErrTooLong = errors.New("exceeded PCRE's backtracking limit")

// maxSteps bounds one match.
const maxSteps = 1 << 20

// Names gives the names of the groups, "" for those without; the first is the
// whole match.
func (r *Regex) Names() []string { return r.names }

// Match finds the first match that begins at from or later: pairs of offsets as
// package regexp gives them, nil if there is none.
func (r *Regex) Match(text string, from int) ([]int, error) {
	r.text, r.steps = text, 0
	for at := from; at <= len(text); {
		r.spans = make([]int, 2*len(r.names))
		for i := range r.spans {
			r.spans[i] = -1
		}
		r.from = at
		if r.match(r.root, at, func(end int) bool { r.spans[1] = end; return true }) {
			r.spans[0] = r.from
			return r.spans, nil
		}
		if r.steps > maxSteps {
			return nil, ErrTooLong
		}
		_, size := utf8.DecodeRuneInString(text[at:])
		at += max(1, size)
	}
	return nil, nil
}

// match tries an item at a place, and then what follows.
func (r *Regex) match(x *item, at int, then func(int) bool) bool {
	if r.steps++; r.steps > maxSteps {
		return false
	}
	switch x.op {
	case opChar, opSet:
		size := r.single(x, at)
		return size > 0 && then(at+size)
	case opSequence:
		return r.sequence(x.subs, at, then)
	case opEither:
		for _, sub := range x.subs {
			if r.match(sub, at, then) {
				return true
			}
		}
		return false
	case opGroup:
		return r.group(x, at, then)
	case opLoop:
		if sub := x.subs[0]; sub.op == opChar || sub.op == opSet {
			return r.run(x, at, then)
		}
		return r.loop(x, 0, at, then)
	case opLook:
		return r.look(x, at) != x.negated && then(at)
	case opAtomic:
		end := -1
		return r.match(x.subs[0], at, func(i int) bool { end = i; return true }) && then(end)
	case opRefer:
		from, to := r.spans[2*x.n], r.spans[2*x.n+1]
		if from < 0 || to-from > len(r.text)-at {
			return false
		}
		again := r.text[at : at+to-from]
		return (again == r.text[from:to] || x.fold && strings.EqualFold(again, r.text[from:to])) && then(at+to-from)
	case 'K':
		old := r.from
		if r.from = at; then(at) {
			return true
		}
		r.from = old
		return false
	}
	return r.asserts(x.op, at) && then(at)
}

// asserts tells whether ^, $, \b and so on hold at a place.
func (r *Regex) asserts(op byte, at int) bool {
	word := func(i int) bool { return i >= 0 && i < len(r.text) && within(perl('w'), rune(r.text[i])) }
	switch op {
	case 'A':
		return at == 0
	case 'z':
		return at == len(r.text)
	case 'Z':
		return r.text[at:] == "" || r.text[at:] == "\n"
	case '^':
		return at == 0 || r.text[at-1] == '\n'
	case '$':
		return at == len(r.text) || r.text[at] == '\n'
	}
	return (word(at-1) != word(at)) == (op == 'b')
}

func (r *Regex) sequence(list []*item, at int, then func(int) bool) bool {
	if len(list) == 0 {
		return then(at)
	}
	return r.match(list[0], at, func(at int) bool { return r.sequence(list[1:], at, then) })
}

func (r *Regex) group(x *item, at int, then func(int) bool) bool {
	from, to := r.spans[2*x.n], r.spans[2*x.n+1]
	if r.match(x.subs[0], at, func(end int) bool {
		a, b := r.spans[2*x.n], r.spans[2*x.n+1]
		r.spans[2*x.n], r.spans[2*x.n+1] = at, end
		if then(end) {
			return true
		}
		r.spans[2*x.n], r.spans[2*x.n+1] = a, b
		return false
	}) {
		return true
	}
	r.spans[2*x.n], r.spans[2*x.n+1] = from, to
	return false
}

func (r *Regex) look(x *item, at int) bool {
	if !x.behind {
		return r.match(x.subs[0], at, func(int) bool { return true })
	}
	for from := at; from >= 0; from-- {
		if r.match(x.subs[0], from, func(end int) bool { return end == at }) {
			return true
		}
	}
	return false
}

// run repeats a single character without calling itself for each.
func (r *Regex) run(x *item, at int, then func(int) bool) bool {
	count, end := 0, at
	more := func() bool {
		size := 0
		if count < x.max {
			size = r.single(x.subs[0], end)
		}
		end += size
		count += min(size, 1)
		r.steps++
		return size > 0
	}
	for (count < x.min || x.how != '?') && more() {
	}
	for count >= x.min && r.steps <= maxSteps {
		if then(end) {
			return true
		}
		switch x.how {
		case '+':
			return false
		case '?':
			if !more() {
				return false
			}
		default:
			if count == 0 {
				return false
			}
			_, size := utf8.DecodeLastRuneInString(r.text[at:end])
			end -= size
			count--
		}
	}
	return false
}

func (r *Regex) loop(x *item, count, at int, then func(int) bool) bool {
	again := func() bool {
		return count < x.max && r.match(x.subs[0], at, func(end int) bool {
			return (end > at || count < x.min) && r.loop(x, count+1, end, then)
		})
	}
	switch {
	case count < x.min:
		return again()
	case x.how == '?':
		return then(at) || again()
	}
	return again() || then(at)
}

// single tells how many bytes a character takes that matches; 0 if none does.
func (r *Regex) single(x *item, at int) int {
	if at >= len(r.text) {
		return 0
	}
	c, size := rune(r.text[at]), 1
	if c >= utf8.RuneSelf {
		c, size = utf8.DecodeRuneInString(r.text[at:])
	}
	var ok bool
	switch {
	case x.op == opChar:
		ok = c == x.char || x.fold && unicode.ToLower(c) == unicode.ToLower(x.char)
	default:
		ok = within(x.set, c) || x.fold && (within(x.set, unicode.ToLower(c)) || within(x.set, unicode.ToUpper(c)))
		ok = ok != x.negated
	}
	if !ok {
		return 0
	}
	return size
}

func within(set []rune, c rune) bool {
	for i := 0; i < len(set); i += 2 {
		if c >= set[i] && c <= set[i+1] {
			return true
		}
	}
	return false
}
