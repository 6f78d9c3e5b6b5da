package shell

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"quorumlab/lab/machine/pcre"
)

// matcher is a compiled regular expression: package regexp's, or lab/machine/pcre's where
// that cannot do it.
type matcher interface {
	MatchString(text string) bool
	FindAllStringSubmatchIndex(text string, n int) [][]int
}

// backtracking is a matcher of lab/machine/pcre's; failed is set if one took too long.
type backtracking struct {
	rx     *pcre.Regex
	failed error
}

func (b *backtracking) MatchString(text string) bool {
	return len(b.FindAllStringSubmatchIndex(text, 1)) > 0
}

func (b *backtracking) FindAllStringSubmatchIndex(text string, n int) [][]int {
	var all [][]int
	for at := 0; at <= len(text) && len(all) != n; {
		spans, err := b.rx.Match(text, at)
		if b.failed = cmp.Or(b.failed, err); spans == nil {
			break
		}
		all = append(all, spans)
		if at = spans[1]; spans[0] == spans[1] {
			at++
		}
	}
	return all
}

func perl(expr string, flags string) (matcher, error) {
	if len(expr) > maxPatternBytes {
		return nil, fmt.Errorf("the regular expression is longer than %d KiB", maxPatternBytes>>10)
	}
	rx, err := pcre.Compile(expr, flags)
	if err != nil {
		return nil, err
	}
	return &backtracking{rx: rx}, nil
}

// leftmostLongest compiles what convertRegex gave.
func leftmostLongest(expr string) (matcher, error) {
	for i := 0; i+1 < len(expr); i++ {
		if expr[i] != '\\' {
			continue
		}
		if i++; expr[i] >= '1' && expr[i] <= '9' {
			return perl(expr, "")
		}
	}
	rx, err := compile(expr)
	if err != nil {
		return nil, err
	}
	rx.Longest()
	return rx, nil
}

// posix compiles a POSIX regular expression, basic or extended: the leftmost
// longest match, bracket expressions without escapes.
func posix(expr string, extended, ignoreCase bool) (matcher, error) {
	converted, err := convertRegex(expr, extended)
	if err != nil {
		return nil, err
	}
	if ignoreCase {
		converted = "(?i)" + converted
	}
	return leftmostLongest(converted)
}

func convertRegex(expr string, extended bool) (string, error) {
	var b strings.Builder
	start := true // where * is itself and ^ is an anchor
	for i := 0; i < len(expr); i++ {
		c := expr[i]
		switch {
		case c == '\\' && i+1 < len(expr):
			i++
			if expr[i] >= '1' && expr[i] <= '9' {
				b.WriteString(expr[i-1 : i+1])
				start = false
				continue
			}
			b.WriteString(escaped(expr[i], extended))
			start = !extended && (expr[i] == '(' || expr[i] == '|')
			continue
		case c == '[':
			end, class := bracket(expr, i)
			if end < 0 {
				return "", fmt.Errorf("unmatched [ in %.40q", expr)
			}
			b.WriteString(class)
			i = end
		case c == '*' && start && !extended:
			b.WriteString(`\*`)
		case extended:
			b.WriteByte(c)
		case strings.IndexByte("(){}|+?", c) >= 0:
			b.WriteByte('\\')
			b.WriteByte(c)
		case c == '^' && !start, c == '$' && i+1 < len(expr) && !strings.HasPrefix(expr[i+1:], `\)`) && !strings.HasPrefix(expr[i+1:], `\|`):
			b.WriteByte('\\')
			b.WriteByte(c)
		default:
			b.WriteByte(c)
			if c == '^' {
				continue
			}
		}
		start = false
	}
	return b.String(), nil
}

// escaped gives what a backslash and a character stand for.
func escaped(c byte, extended bool) string {
	switch c {
	case '<', '>':
		return `\b`
	case 'w', 'W', 's', 'S', 'b', 'B', 'n', 't', 'd', 'D':
		return `\` + string(c)
	case '`':
		return `\A`
	case '\'':
		return `\z`
	}
	if !extended && strings.IndexByte("(){}|+?", c) >= 0 {
		return string(c)
	}
	return regexp.QuoteMeta(string(c))
}

// bracket converts the bracket expression at i and tells where it ends.
func bracket(expr string, i int) (end int, class string) {
	j := i + 1
	if j < len(expr) && expr[j] == '^' {
		j++
	}
	if j < len(expr) && expr[j] == ']' {
		j++
	}
	for j < len(expr) && expr[j] != ']' {
		if strings.HasPrefix(expr[j:], "[:") {
			if n := strings.Index(expr[j:], ":]"); n > 0 {
				j += n + 1
			}
		}
		j++
	}
	if j >= len(expr) {
		return -1, ""
	}
	inner := expr[i+1 : j]
	negated := strings.HasPrefix(inner, "^")
	inner = strings.TrimPrefix(inner, "^")
	inner = strings.ReplaceAll(inner, `\`, `\\`)
	if strings.HasPrefix(inner, "]") {
		inner = `\]` + inner[1:]
	}
	var b strings.Builder
	b.WriteByte('[')
	if negated {
		b.WriteString(`^`)
	}
	for k := 0; k < len(inner); k++ {
		if inner[k] == '[' && !strings.HasPrefix(inner[k:], "[:") {
			b.WriteByte('\\')
		}
		if strings.HasPrefix(inner[k:], "[:") {
			if n := strings.Index(inner[k:], ":]"); n > 0 {
				b.WriteString(inner[k : k+n+2])
				k += n + 1
				continue
			}
			b.WriteByte('\\')
		}
		b.WriteByte(inner[k])
	}
	b.WriteByte(']')
	return j, b.String()
}
