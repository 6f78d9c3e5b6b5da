package jq

import (
	"fmt"
	"strings"
)

// kind of a node of a program.
type kind byte

const (
	kIdentity  kind = iota
	kLiteral        // v
	kString         // list: texts and expressions in turn; name: the format
	kFormat         // name: @base64
	kIndex          // a[b]
	kSlice          // a[b:c]; b and c may be nil
	kIterate        // a[]
	kTry            // try a catch b
	kPipe           // a | b
	kComma          // a, b
	kBinary         // a name b
	kAssign         // a name b
	kNegate         // -a
	kArray          // [a]; a may be nil
	kObject         // list: keys and values in turn
	kVariable       // $name
	kCall           // name(list)
	kBind           // a as list | b
	kReduce         // reduce a as list (b; c)
	kForeach        // foreach a as list (b; c; d)
	kIf             // if a then b else c
	kLabel          // label $name | a
	kDefine         // def name(params): a; b
	kPattern        // [list] or {list}: what `as` takes apart; name is [ or {
	kRecursive      // ..
)

type node struct {
	kind       kind
	name       string
	v          value
	a, b, c, d *node
	list       []*node
	params     []string
	quiet      bool // an index that may fail: .a?
}

// SyntaxError is a program that cannot be compiled.
type SyntaxError struct{ Text string }

func (e *SyntaxError) Error() string { return e.Text }

type parser struct {
	text  string
	at    int // where the next token is looked for
	start int // of the token
	kind  byte
	token string
	depth int
	known *names
}

// names are the functions and variables that may be used at a place.
type names struct {
	up   *names
	name string // f/1 or $x
}

func (n *names) has(name string) bool {
	for ; n != nil; n = n.up {
		if n.name == name {
			return true
		}
	}
	return false
}

// Kinds of tokens beside operators, whose kind is their first byte.
const (
	tEnd     = 0
	tInvalid = 1
	tName    = 'a'
	tField   = 'f'
	tNumber  = '0'
	tString  = '"'
	tFormat  = '@'
	tVar     = '$'
)

// parse makes a program of its text; it panics with a *SyntaxError.
func parse(text string, known *names) *node {
	p := &parser{text: text, known: known}
	p.next()
	var n *node
	if p.kind == tEnd {
		n = &node{}
	} else {
		n = p.pipe()
	}
	if p.kind != tEnd {
		p.unexpected("")
	}
	return n
}

func (p *parser) failAt(format string, args ...any) {
	line := 1 + strings.Count(p.text[:min(p.start, len(p.text))], "\n")
	panic(&SyntaxError{fmt.Sprintf("%s at <top-level>, line %d:\n%s", fmt.Sprintf(format, args...), line, p.text)})
}

func (p *parser) unexpected(wanted string) {
	what := "'" + p.token + "'"
	switch p.kind {
	case tEnd:
		what = "$end"
	case tName:
		if what = p.token; !reserved(p.token) {
			what = "IDENT"
		}
	case tField:
		what = "FIELD"
	case tNumber:
		what = "LITERAL"
	case tString:
		what = "QQSTRING_START"
	case tInvalid:
		what = "INVALID_CHARACTER"
	}
	if wanted != "" {
		what += ", expecting " + wanted
	}
	p.failAt("syntax error, unexpected %s (Unix shell quoting issues?)", what)
}

func reserved(name string) bool {
	return strings.Contains(" as def module import include if then else elif end and or not reduce foreach try catch label ", " "+name+" ") && name != "not"
}

const (
	letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_"
	digits  = "0123456789"
)

// span tells how many bytes from i on are in a set.
func span(text string, i int, set string) int {
	return len(text) - i - len(strings.TrimLeft(text[i:], set))
}

func (p *parser) next() {
	for p.at < len(p.text) {
		if n := span(p.text, p.at, " \t\r\n"); n > 0 {
			p.at += n
		} else if p.text[p.at] == '#' {
			for p.at < len(p.text) && p.text[p.at] != '\n' {
				p.at++
			}
		} else {
			break
		}
	}
	p.start = p.at
	if p.at == len(p.text) {
		p.kind, p.token = tEnd, ""
		return
	}
	rest := p.text[p.at:]
	size := 1
	p.kind = rest[0]
	second := byte(0)
	if len(rest) > 1 {
		second = rest[1]
	}
	switch c := rest[0]; {
	case c == '"':
		p.kind = tString
	case strings.IndexByte(letters, c) >= 0:
		p.kind, size = tName, span(rest, 0, letters+digits)
		for strings.HasPrefix(rest[size:], "::") {
			size += 2 + span(rest, size+2, letters+digits)
		}
	case strings.IndexByte(digits, c) >= 0 || c == '.' && second != 0 && strings.IndexByte(digits, second) >= 0:
		p.kind, size = tNumber, span(rest, 0, digits+".")
		if size < len(rest) && rest[size]|0x20 == 'e' {
			exponent := size + 1 + span(rest, size+1, "+-")
			if n := span(rest, exponent, digits); n > 0 {
				size = exponent + n
			}
		}
	case c == '.' && second != 0 && strings.IndexByte(letters, second) >= 0:
		p.kind, size = tField, 1+span(rest, 1, letters+digits)
	case (c == '$' || c == '@') && second != 0 && strings.IndexByte(letters, second) >= 0:
		size = 1 + span(rest, 1, letters+digits)
	default:
		for _, operator := range []string{"//=", "|=", "+=", "-=", "*=", "/=", "%=", "==", "!=", "<=", ">=", "//", ".."} {
			if strings.HasPrefix(rest, operator) {
				size = len(operator)
				break
			}
		}
		if strings.IndexByte(".[]{}()|,:;=<>+-*/%?!$", c) < 0 || rest[:size] == "!" {
			p.kind = tInvalid
		}
	}
	p.token = rest[:size]
	p.at += size
}

func (p *parser) is(token string) bool {
	return p.token == token && p.kind != tString && p.kind != tEnd
}

func (p *parser) take(token string) bool {
	if p.is(token) {
		p.next()
		return true
	}
	return false
}

func (p *parser) want(token string) {
	if !p.take(token) {
		p.unexpected("'" + token + "'")
	}
}

func (p *parser) deeper() func() {
	if p.depth++; p.depth > 200 {
		p.failAt("syntax error: nested too deep")
	}
	return func() { p.depth-- }
}

// pipe reads def, |, `as` and label, which bind least.
func (p *parser) pipe() *node {
	defer p.deeper()()
	known := p.known
	defer func() { p.known = known }()
	if p.is("def") {
		d := p.define()
		d.b = p.pipe()
		return d
	}
	if p.take("label") {
		name := p.variable()
		p.want("|")
		p.known = &names{p.known, "*" + name}
		return &node{kind: kLabel, name: name, a: p.pipe()}
	}
	left := p.binary(0)
	if p.take("|") {
		return &node{kind: kPipe, a: left, b: p.pipe()}
	}
	return left
}

func (p *parser) define() *node {
	p.next()
	d := &node{kind: kDefine, name: p.token}
	if p.kind != tName {
		p.unexpected("IDENT")
	}
	outer := p.known
	p.next()
	if p.take("(") {
		for {
			d.params = append(d.params, p.token)
			if p.kind != tName && p.kind != tVar {
				p.unexpected("IDENT or '$'")
			}
			p.next()
			if !p.take(";") {
				break
			}
		}
		p.want(")")
	}
	p.want(":")
	signature := fmt.Sprintf("%s/%d", d.name, len(d.params))
	p.known = &names{outer, signature}
	for _, param := range d.params {
		if strings.HasPrefix(param, "$") {
			p.known = &names{p.known, param}
		}
		p.known = &names{p.known, strings.TrimPrefix(param, "$") + "/0"}
	}
	d.a = p.pipe()
	p.want(";")
	p.known = &names{outer, signature}
	return d
}

func (p *parser) variable() string {
	name := p.token
	if p.kind != tVar || len(name) < 2 {
		p.unexpected("'$'")
	}
	p.next()
	return name
}

// pattern reads what stands behind `as`: $x, [$a, $b] or {a: $x, $b}.
func (p *parser) pattern() *node {
	defer p.deeper()()
	n := &node{kind: kPattern, name: p.token}
	switch {
	case p.kind == tVar:
		n = &node{kind: kVariable, name: p.variable()}
		p.known = &names{p.known, n.name}
	case p.take("["):
		for {
			n.list = append(n.list, p.pattern())
			if !p.take(",") {
				break
			}
		}
		p.want("]")
	case p.take("{"):
		for {
			key, bound := p.key()
			var part *node
			if bound != nil {
				p.known = &names{p.known, bound.name}
			}
			if p.take(":") {
				part = p.pattern()
			} else if bound == nil {
				p.unexpected("':'")
			}
			n.list = append(n.list, key, bound, part)
			if !p.take(",") {
				break
			}
		}
		p.want("}")
	default:
		p.unexpected("'$' or '[' or '{'")
	}
	return n
}

// key reads a key of an object; $name is a variable that names itself.
func (p *parser) key() (key, variable *node) {
	token := p.token
	switch {
	case p.kind == tVar:
		name := p.variable()
		return &node{kind: kLiteral, v: name[1:]}, &node{kind: kVariable, name: name}
	case p.kind == tName:
		p.next()
		return &node{kind: kLiteral, v: token}, nil
	case p.kind == tString || p.kind == tFormat || p.kind == tNumber:
		return p.primary(), nil
	case p.take("("):
		key = p.pipe()
		p.want(")")
		return key, nil
	}
	p.unexpected("'}'")
	return nil, nil
}

// levels of binary operators, the weakest first.
func level(token string) (n int, right, single bool) {
	switch token {
	case ",":
		return 1, false, false
	case "//":
		return 2, true, false
	case "=", "|=", "+=", "-=", "*=", "/=", "%=", "//=":
		return 3, false, true
	case "or":
		return 4, false, false
	case "and":
		return 5, false, false
	case "==", "!=", "<", "<=", ">", ">=":
		return 6, false, true
	case "+", "-":
		return 7, false, false
	case "*", "/", "%":
		return 8, false, false
	}
	return 0, false, false
}

func (p *parser) binary(least int) *node {
	left := p.postfix(true)
	for {
		operator := p.token
		n, right, single := level(operator)
		if n == 0 || n <= least || p.kind == tString {
			return left
		}
		p.next()
		next := n
		if right {
			next = n - 1
		}
		known := p.known
		b := p.binary(next)
		p.known = known
		kind := kBinary
		switch n {
		case 1:
			kind = kComma
		case 3:
			kind = kAssign
		}
		left = &node{kind: kind, name: operator, a: left, b: b}
		if again, _, _ := level(p.token); single && again == n {
			p.unexpected("")
		}
	}
}

// postfix reads a term with what follows it, and `as` if that may follow.
func (p *parser) postfix(as bool) *node {
	defer p.deeper()()
	var n *node
	if p.take("-") {
		n = &node{kind: kNegate, a: p.postfix(false)}
	} else {
		n = p.primary()
	}
	for {
		switch {
		case p.kind == tField:
			n = &node{kind: kIndex, a: n, b: &node{kind: kLiteral, v: p.token[1:]}}
			p.next()
		case p.is("."):
			p.next()
			if p.kind == tString || p.kind == tFormat {
				n = &node{kind: kIndex, a: n, b: p.primary()}
			} else if !p.is("[") {
				p.unexpected("FORMAT or QQSTRING_START")
			}
		case p.is("["):
			n = p.brackets(n)
		case p.is("?"):
			if n.kind >= kIndex && n.kind <= kIterate && !n.quiet {
				n.quiet = true // the last step may fail, and no other
			} else {
				n = &node{kind: kTry, a: n}
			}
			p.next()
		case as && p.is("as"):
			p.next()
			known := p.known
			bind := &node{kind: kBind, a: n, list: []*node{p.pattern()}}
			p.want("|")
			bind.b = p.pipe()
			p.known = known
			return bind
		default:
			return n
		}
	}
}

// brackets reads [], [i], [i:j], [i:] and [:j].
func (p *parser) brackets(of *node) *node {
	p.want("[")
	if p.take("]") {
		return &node{kind: kIterate, a: of}
	}
	n := &node{kind: kIndex, a: of}
	if !p.is(":") {
		n.b = p.pipe()
	}
	if p.take(":") {
		n.kind = kSlice
		if !p.is("]") {
			n.c = p.pipe()
		}
	}
	p.want("]")
	return n
}

func (p *parser) primary() *node {
	token := p.token
	switch p.kind {
	case tNumber:
		v, ok := parseNumber(token)
		if !ok {
			p.unexpected("")
		}
		p.next()
		return &node{kind: kLiteral, v: v}
	case tString:
		return p.string("")
	case tFormat:
		p.next()
		if p.kind == tString {
			return p.string(token)
		}
		return &node{kind: kFormat, name: token}
	case tField:
		p.next()
		return &node{kind: kIndex, a: &node{}, b: &node{kind: kLiteral, v: token[1:]}}
	case tVar:
		if token = p.variable(); token == "$__loc__" {
			o := newObject(2)
			o.set("file", "<top-level>")
			o.set("line", float64(1+strings.Count(p.text[:p.start], "\n")))
			return &node{kind: kLiteral, v: o}
		}
		if !p.known.has(token) && token != "$ENV" {
			p.failAt("%s is not defined", token)
		}
		return &node{kind: kVariable, name: token}
	case tName:
		return p.word()
	}
	switch {
	case p.take("("):
		n := p.pipe()
		if p.want(")"); p.is("?") {
			p.next()
			return &node{kind: kTry, a: n}
		}
		return n
	case p.take("["):
		n := &node{kind: kArray}
		if !p.is("]") {
			n.a = p.pipe()
		}
		p.want("]")
		return n
	case p.take("{"):
		return p.object()
	case p.take(".."):
		return &node{kind: kRecursive}
	case p.take("."):
		if p.kind == tString || p.kind == tFormat {
			return &node{kind: kIndex, a: &node{}, b: p.primary()}
		}
		return &node{}
	}
	p.unexpected("")
	return nil
}

func (p *parser) object() *node {
	n := &node{kind: kObject}
	for !p.is("}") {
		key, v := p.key()
		switch {
		case v != nil:
			if !p.known.has(v.name) {
				p.failAt("%s is not defined", v.name)
			}
		case p.take(":"):
			v = p.objectValue()
		case key.kind == kLiteral || key.kind == kString:
			v = &node{kind: kIndex, a: &node{}, b: key}
		default:
			p.unexpected("':'")
		}
		n.list = append(n.list, key, v)
		if !p.take(",") {
			break
		}
	}
	if !p.is("}") {
		p.unexpected("'}'")
	}
	p.next()
	return n
}

// objectValue is everything up to the comma: terms joined by |.
func (p *parser) objectValue() *node {
	n := p.binary(1)
	if p.take("|") {
		return &node{kind: kPipe, a: n, b: p.objectValue()}
	}
	return n
}

// word reads what begins with a name: a keyword's form, or a call.
func (p *parser) word() *node {
	name := p.token
	switch name {
	case "if":
		p.next()
		return p.condition()
	case "try":
		p.next()
		n := &node{kind: kTry, a: p.postfix(false)}
		if p.take("catch") {
			n.b = p.postfix(false)
		}
		return n
	case "reduce", "foreach":
		return p.fold(name)
	case "def":
		d := p.define()
		d.b = p.pipe()
		return d
	case "label":
		return p.pipe()
	case "break":
		p.next()
		label := p.variable()
		if !p.known.has("*" + label) {
			p.failAt("$*label-%s is not defined", label[1:])
		}
		return &node{kind: kCall, name: "break", params: []string{"*" + label}}
	case "null", "true", "false":
		p.next()
		return &node{kind: kLiteral, v: map[string]value{"null": nil, "true": true, "false": false}[name]}
	}
	if reserved(name) {
		p.unexpected("")
	}
	at := p.start
	p.next()
	n := &node{kind: kCall, name: name}
	if p.take("(") {
		for {
			n.list = append(n.list, p.pipe())
			if !p.take(";") {
				break
			}
		}
		p.want(")")
	}
	if n.name = fmt.Sprintf("%s/%d", name, len(n.list)); !p.known.has(n.name) && !builtin(n.name) {
		p.start = at
		p.failAt("%s is not defined", n.name)
	}
	return n
}

func (p *parser) condition() *node {
	n := &node{kind: kIf, a: p.pipe()}
	p.want("then")
	n.b = p.pipe()
	switch {
	case p.take("elif"):
		n.c = p.condition()
		return n
	case p.take("else"):
		n.c = p.pipe()
	}
	p.want("end")
	return n
}

func (p *parser) fold(name string) *node {
	p.next()
	known := p.known
	n := &node{kind: kReduce, a: p.postfix(false)}
	p.want("as")
	n.list = []*node{p.pattern()}
	p.want("(")
	n.b = p.pipe()
	p.want(";")
	n.c = p.pipe()
	if name == "foreach" {
		if n.kind = kForeach; p.take(";") {
			n.d = p.pipe()
		}
	}
	p.want(")")
	p.known = known
	return n
}

// string reads a string, whose \( ) hold programs.
func (p *parser) string(format string) *node {
	n := &node{kind: kString, name: format}
	from := p.at
	for {
		if p.at >= len(p.text) {
			p.kind = tEnd
			p.unexpected("")
		}
		switch c := p.text[p.at]; {
		case c == '"' || c == '\\' && strings.HasPrefix(p.text[p.at:], `\(`):
			piece, err := unquote(p.text[from:p.at])
			if err != nil {
				p.failAt("syntax error, unexpected INVALID_CHARACTER (%v)", err)
			}
			n.list = append(n.list, &node{kind: kLiteral, v: piece})
			if c == '"' {
				p.at++
				p.next()
				if len(n.list) == 1 {
					return n.list[0]
				}
				return n
			}
			p.at += 2
			p.next()
			n.list = append(n.list, p.pipe())
			if !p.is(")") {
				p.unexpected("")
			}
			from = p.at
		case c == '\\':
			p.at += 2
		default:
			p.at++
		}
	}
}
