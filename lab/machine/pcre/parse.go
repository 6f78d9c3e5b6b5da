package pcre

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// parser reads an expression.
type parser struct {
	rest  string
	flags string // letters of i, m, s and x
	names []string
	depth int
}

// Compile reads an expression; flags are letters of i, m, s and x.
func Compile(expr, flags string) (r *Regex, err error) {
	p := &parser{rest: expr, flags: flags, names: []string{""}}
	defer func() {
		if cause, ok := recover().(wrong); ok {
			r, err = nil, errors.New(string(cause))
		}
	}()
	root := p.either()
	if p.rest != "" {
		p.fail("unmatched closing parenthesis")
	}
	p.check(root)
	return &Regex{root: root, names: p.names}, nil
}

// wrong is what a parser panics with; only Compile recovers it.
type wrong string

func (p *parser) fail(format string, args ...any) { panic(wrong(fmt.Sprintf(format, args...))) }

// check finds references to groups that do not exist.
func (p *parser) check(x *item) {
	if x.op == opRefer && x.n >= len(p.names) {
		p.fail("reference to non-existent subpattern")
	}
	for _, sub := range x.subs {
		p.check(sub)
	}
}

func (p *parser) has(flag string) bool { return strings.Contains(p.flags, flag) }

func (p *parser) take(text string) bool {
	rest, ok := strings.CutPrefix(p.rest, text)
	p.rest = rest
	return ok
}

func (p *parser) either() *item {
	if p.depth++; p.depth > 200 {
		p.fail("parentheses are too deeply nested")
	}
	flags := p.flags
	x := &item{op: opEither}
	for {
		x.subs = append(x.subs, p.sequence())
		if !p.take("|") {
			break
		}
	}
	p.flags = flags
	p.depth--
	if len(x.subs) == 1 {
		return x.subs[0]
	}
	return x
}

func (p *parser) sequence() *item {
	x := &item{op: opSequence}
	for p.rest != "" && p.rest[0] != '|' && p.rest[0] != ')' {
		if p.has("x") && strings.IndexByte(" \t\n#", p.rest[0]) >= 0 {
			if p.rest[0] == '#' {
				_, p.rest, _ = strings.Cut(p.rest, "\n")
			} else {
				p.rest = p.rest[1:]
			}
			continue
		}
		if one := p.atom(); one != nil {
			x.subs = append(x.subs, p.repeated(one))
		}
	}
	return x
}

// repeated reads *, +, ? and {n,m} behind an item.
func (p *parser) repeated(x *item) *item {
	for {
		loop := &item{op: opLoop, subs: []*item{x}, max: math.MaxInt}
		switch {
		case p.take("*"):
		case p.take("+"):
			loop.min = 1
		case p.take("?"):
			loop.max = 1
		case !p.counted(loop):
			return x
		}
		if strings.IndexByte("cs,|(=>\\*", x.op) < 0 {
			p.fail("quantifier does not follow a repeatable item")
		}
		if p.take("?") {
			loop.how = '?'
		} else if p.take("+") {
			loop.how = '+'
		}
		if x = loop; loop.how == '+' {
			x = &item{op: opAtomic, subs: []*item{loop}}
		}
	}
}

func (p *parser) counted(loop *item) bool {
	inner, rest, ok := strings.Cut(p.rest, "}")
	if !ok || !strings.HasPrefix(inner, "{") {
		return false
	}
	from, to, ranged := strings.Cut(inner[1:], ",")
	n, err := strconv.Atoi(from)
	if err != nil {
		return false
	}
	loop.min, loop.max = n, n
	if ranged {
		if loop.max = math.MaxInt; to != "" {
			if loop.max, err = strconv.Atoi(to); err != nil {
				return false
			}
		}
	}
	if loop.max < n {
		p.fail("numbers out of order in {} quantifier")
	}
	p.rest = rest
	return true
}

func (p *parser) atom() *item {
	c, size := utf8.DecodeRuneInString(p.rest)
	p.rest = p.rest[size:]
	switch c {
	case '.':
		x := &item{op: opSet, negated: true}
		if !p.has("s") {
			x.set = []rune{'\n', '\n'}
		}
		return x
	case '^':
		if p.has("m") {
			return &item{op: '^'}
		}
		return &item{op: 'A'}
	case '$':
		if p.has("m") {
			return &item{op: '$'}
		}
		return &item{op: 'Z'}
	case '[':
		return p.class()
	case '(':
		return p.parenthesis()
	case '\\':
		return p.escape()
	case '*', '+', '?':
		p.fail("quantifier does not follow a repeatable item")
	}
	return p.char(c)
}

func (p *parser) char(c rune) *item { return &item{op: opChar, char: c, fold: p.has("i")} }

func (p *parser) parenthesis() *item {
	x := &item{op: opGroup}
	switch {
	case !p.take("?"):
		x.n = p.name("")
	case p.take("#"):
		_, p.rest, _ = strings.Cut(p.rest, ")")
		return nil
	case p.take(":"):
		x.op = opSequence
	case p.take(">"):
		x.op = opAtomic
	case strings.HasPrefix(p.rest, "=") || strings.HasPrefix(p.rest, "!") || strings.HasPrefix(p.rest, "<=") || strings.HasPrefix(p.rest, "<!"):
		x.op, x.behind = opLook, p.take("<")
		x.negated = p.rest[0] == '!'
		p.rest = p.rest[1:]
	case p.take("P<"), p.take("<"), p.take("'"):
		end := strings.IndexAny(p.rest, ">'")
		if end < 1 {
			p.fail("syntax error in subpattern name (missing terminator?)")
		}
		x.n = p.name(p.rest[:end])
		p.rest = p.rest[end+1:]
	default:
		return p.inline()
	}
	x.subs = []*item{p.either()}
	if !p.take(")") {
		p.fail("missing closing parenthesis")
	}
	return x
}

func (p *parser) name(name string) int {
	p.names = append(p.names, name)
	return len(p.names) - 1
}

// inline reads (?i) and (?i:...).
func (p *parser) inline() *item {
	end := strings.IndexAny(p.rest, ":)")
	if end < 0 || strings.Trim(p.rest[:end], "imsx-U") != "" {
		p.fail("unrecognized character after (? or (?-")
	}
	on, off, _ := strings.Cut(p.rest[:end], "-")
	flags := p.flags
	p.flags = strings.Map(func(c rune) rune {
		if strings.ContainsRune(off, c) {
			return -1
		}
		return c
	}, p.flags+on)
	ends := p.rest[end]
	p.rest = p.rest[end+1:]
	if ends == ')' {
		return nil
	}
	x := p.either()
	p.flags = flags
	if !p.take(")") {
		p.fail("missing closing parenthesis")
	}
	return x
}

// perl gives the characters of \d, \w and \s.
func perl(letter rune) []rune {
	switch letter {
	case 'd':
		return []rune{'0', '9'}
	case 'w':
		return []rune{'0', '9', 'A', 'Z', '_', '_', 'a', 'z'}
	case 's':
		return []rune{'\t', '\r', ' ', ' '}
	case 'h':
		return []rune{'\t', '\t', ' ', ' '}
	}
	return nil
}

// opposite gives all characters that are not in a sorted set.
func opposite(set []rune) []rune {
	out := []rune{0}
	for i := 0; i < len(set); i += 2 {
		out = append(out, set[i]-1, set[i+1]+1)
	}
	return append(out, unicode.MaxRune)
}

func (p *parser) escape() *item {
	if p.rest == "" {
		p.fail("\\ at end of pattern")
	}
	c, size := utf8.DecodeRuneInString(p.rest)
	if set := perl(unicode.ToLower(c)); set != nil {
		p.rest = p.rest[size:]
		return &item{op: opSet, set: set, negated: unicode.IsUpper(c)}
	}
	switch {
	case strings.ContainsRune("bBAzZK", c):
		p.rest = p.rest[size:]
		return &item{op: byte(c)}
	case c >= '1' && c <= '9':
		digits := p.rest[:len(p.rest)-len(strings.TrimLeft(p.rest, "0123456789"))]
		p.rest = p.rest[len(digits):]
		n, _ := strconv.Atoi(digits)
		return &item{op: opRefer, n: n, fold: p.has("i")}
	case c == 'k' && len(p.rest) > 2:
		end := strings.IndexAny(p.rest[2:], ">}'")
		n := -1
		if end > 0 {
			n = slices.Index(p.names, p.rest[2:2+end])
		}
		if n < 0 {
			p.fail("reference to non-existent subpattern")
		}
		p.rest = p.rest[3+end:]
		return &item{op: opRefer, n: n, fold: p.has("i")}
	case c == 'Q':
		text, rest, _ := strings.Cut(p.rest[1:], `\E`)
		p.rest = regexp.QuoteMeta(text) + rest
		return nil
	case c == 'R':
		p.rest = p.rest[1:]
		return &item{op: opSet, set: []rune{'\n', '\r'}}
	}
	return p.char(p.escaped())
}

// escaped reads a character that is written with a backslash.
func (p *parser) escaped() rune {
	c, size := utf8.DecodeRuneInString(p.rest)
	p.rest = p.rest[size:]
	if at := strings.IndexRune("ntrfvae0", c); at >= 0 {
		return rune("\n\t\r\f\v\a\x1b\x00"[at])
	}
	if c != 'x' && c != 'u' {
		return c
	}
	digits := p.rest[:min(2, len(p.rest))]
	if inner, rest, ok := strings.Cut(p.rest, "}"); ok && strings.HasPrefix(inner, "{") {
		digits, p.rest = inner[1:], rest
	} else {
		p.rest = p.rest[len(digits):]
	}
	n, err := strconv.ParseUint(digits, 16, 21)
	if err != nil {
		p.fail("a hexadecimal number is needed after \\x")
	}
	return rune(n)
}

var posix = map[string][]rune{
	"alpha": {'A', 'Z', 'a', 'z'}, "digit": {'0', '9'}, "alnum": {'0', '9', 'A', 'Z', 'a', 'z'}, "upper": {'A', 'Z'}, "lower": {'a', 'z'},
	"space": {'\t', '\r', ' ', ' '}, "blank": {'\t', '\t', ' ', ' '}, "punct": {'!', '/', ':', '@', '[', '`', '{', '~'},
	"xdigit": {'0', '9', 'A', 'F', 'a', 'f'}, "word": {'0', '9', 'A', 'Z', '_', '_', 'a', 'z'}, "cntrl": {0, 31, 127, 127},
	"print": {' ', '~'}, "graph": {'!', '~'},
}

// class reads a set in brackets.
func (p *parser) class() *item {
	x := &item{op: opSet, fold: p.has("i")}
	x.negated = p.take("^")
	for first := true; first || !p.take("]"); first = false {
		if p.rest == "" {
			p.fail("missing terminating ] for character class")
		}
		if name, rest, ok := strings.Cut(p.rest, ":]"); ok && strings.HasPrefix(name, "[:") && !strings.Contains(name, "]") {
			set := posix[strings.TrimPrefix(name[2:], "^")]
			if set == nil {
				p.fail("unknown POSIX class name")
			}
			if name[2] == '^' {
				set = opposite(set)
			}
			x.set, p.rest = append(x.set, set...), rest
			continue
		}
		low, set := p.member()
		if set != nil {
			x.set = append(x.set, set...)
			continue
		}
		high := low
		if len(p.rest) > 1 && p.rest[0] == '-' && p.rest[1] != ']' {
			p.rest = p.rest[1:]
			if high, set = p.member(); set != nil {
				x.set = append(append(x.set, set...), '-', '-')
				high = low
			}
		}
		if high < low {
			p.fail("range out of order in character class")
		}
		x.set = append(x.set, low, high)
	}
	return x
}

func (p *parser) member() (rune, []rune) {
	if !p.take(`\`) {
		c, size := utf8.DecodeRuneInString(p.rest)
		p.rest = p.rest[size:]
		return c, nil
	}
	c, size := utf8.DecodeRuneInString(p.rest)
	if set := perl(unicode.ToLower(c)); set != nil {
		p.rest = p.rest[size:]
		if unicode.IsUpper(c) {
			set = opposite(set)
		}
		return 0, set
	}
	if c == 'b' {
		p.rest = p.rest[size:]
		return '\b', nil
	}
	return p.escaped(), nil
}
