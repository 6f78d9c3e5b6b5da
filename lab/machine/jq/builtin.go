package jq

//lint:file-ignore ST1005 jq's own words

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"quorumlab/lab"
	"quorumlab/lab/machine/pcre"
)

func signature(d *node) string { return fmt.Sprintf("%s/%d", d.name, len(d.params)) }

// builtin tells whether jq itself has a function.
func builtin(signature string) bool {
	tables.Do(makeTables)
	if functions[signature] != nil || forms[signature] != nil {
		return true
	}
	name, arity, _ := strings.Cut(signature, "/")
	rest := prelude
	for found := true; found; {
		if _, rest, found = strings.Cut(rest, "\ndef "+name); !found {
			break
		}
		params, _, _ := strings.Cut(rest, ":")
		if params == "" && arity == "0" || strings.HasPrefix(params, "(") && fmt.Sprint(strings.Count(params, ";")+1) == arity {
			return true
		}
	}
	return false
}

// builtin runs one of jq's own functions.
func (m *machine) builtin(n *node, s *scope, v value, p *path, out yield) error {
	if form := forms[n.name]; form != nil {
		return form(m, n.list, s, v, p, out)
	}
	if f := functions[n.name]; f != nil {
		return m.apply(f, n.list, nil, s, v, p.made(), out)
	}
	d := definitions()[n.name]
	return m.enter(d, nil, n.list, s, v, p, out)
}

// apply calls a function for all combinations of its arguments, the last one
// varying slowest.
func (m *machine) apply(f function, list []*node, args []value, s *scope, v value, p *path, out yield) error {
	if len(list) == 0 {
		result, err := f(m, v, args)
		if err != nil {
			return err
		}
		return out(result, p)
	}
	last := len(list) - 1
	return m.eval(list[last], s, v, nil, func(arg value, _ *path) error {
		return m.apply(f, list[:last], slices.Concat([]value{arg}, args), s, v, p, out)
	})
}

// form is a function whose arguments are programs, or that has a path.
type form func(m *machine, args []*node, s *scope, v value, p *path, out yield) error

// function makes one value of its input and its arguments.
type function func(m *machine, v value, args []value) (value, error)

var (
	forms     map[string]form
	functions map[string]function

	tables     sync.Once // makes them when the first program is read
	makeTables func()
)

func init() { makeTables = fillTables }

func fillTables() {
	forms = map[string]form{
		"empty/0": func(*machine, []*node, *scope, value, *path, yield) error { return nil },
		"error/1": func(m *machine, args []*node, s *scope, v value, _ *path, _ yield) error {
			return m.eval(args[0], s, v, nil, func(v value, _ *path) error { return thrown{v} })
		},
		"path/1": func(m *machine, args []*node, s *scope, v value, p *path, out yield) error {
			return m.paths(args[0], s, v, func(path []any) error { return out(path, p.made()) })
		},
		"getpath/1": func(m *machine, args []*node, s *scope, v value, p *path, out yield) error {
			return m.eval(args[0], s, v, nil, func(x value, _ *path) error {
				keys, ok := x.([]any)
				if !ok {
					return fail("Path must be specified as an array")
				}
				found, err := getPath(v, keys)
				if err != nil {
					return err
				}
				for _, key := range keys {
					p = p.then(key)
				}
				return out(found, p)
			})
		},
		"range/2": func(m *machine, args []*node, s *scope, v value, p *path, out yield) error {
			one := &node{kind: kLiteral, v: 1.0}
			return m.count(args[0], args[1], one, s, v, p, out)
		},
		"range/3": func(m *machine, args []*node, s *scope, v value, p *path, out yield) error {
			return m.count(args[0], args[1], args[2], s, v, p, out)
		},
		"first/1": func(m *machine, args []*node, s *scope, v value, p *path, out yield) error {
			return m.some(1, args[0], s, v, p, out)
		},
		"limit/2": func(m *machine, args []*node, s *scope, v value, p *path, out yield) error {
			return m.eval(args[0], s, v, nil, func(n value, _ *path) error {
				f, ok := number(n)
				if !ok {
					return fail("Invalid arguments to limit")
				}
				return m.some(whole(f), args[1], s, v, p, out)
			})
		},
		"isempty/1": func(m *machine, args []*node, s *scope, v value, p *path, out yield) error {
			none := true
			err := m.some(1, args[0], s, v, nil, func(value, *path) error { none = false; return nil })
			if err != nil {
				return err
			}
			return out(none, p.made())
		},
		"sort_by/1":   keyed(func(list, _ []any) value { return list }),
		"group_by/1":  keyed(func(list, keys []any) value { return groups(list, keys) }),
		"unique_by/1": keyed(func(list, keys []any) value { return firsts(groups(list, keys)) }),
		"min_by/1":    keyed(func(list, _ []any) value { return firsts([]any{list})[0] }),
		"max_by/1": keyed(func(list, _ []any) value {
			if len(list) == 0 {
				return nil
			}
			return list[len(list)-1]
		}),
	}
	functions = map[string]function{
		"not/0":    func(_ *machine, v value, _ []value) (value, error) { return !truthy(v), nil },
		"type/0":   func(_ *machine, v value, _ []value) (value, error) { return kindOf(v), nil },
		"length/0": length,
		"utf8bytelength/0": func(_ *machine, v value, _ []value) (value, error) {
			s, ok := v.(string)
			if !ok {
				return nil, fail("%s only strings have UTF-8 byte length", told(v))
			}
			return float64(len(s)), nil
		},
		"keys/0":          keysOf,
		"keys_unsorted/0": keysOf2,
		"has/1":           has,
		"contains/1":      func(_ *machine, v value, args []value) (value, error) { return contains(v, args[0]) },
		"tostring/0":      func(_ *machine, v value, _ []value) (value, error) { return text(v), nil },
		"tojson/0":        func(m *machine, v value, _ []value) (value, error) { s := encode(v); return s, m.charge(len(s), 1) },
		"fromjson/0":      fromJSON,
		"tonumber/0":      toNumber,
		"reverse/0":       reverse,
		"flatten/1":       flatten,
		"setpath/2": func(m *machine, v value, args []value) (value, error) {
			path, ok := args[0].([]any)
			if !ok {
				return nil, fail("Path must be specified as an array")
			}
			return setPath(v, path, args[1])
		},
		"delpaths/1": func(_ *machine, v value, args []value) (value, error) {
			paths, ok := args[0].([]any)
			if !ok {
				return nil, fail("Paths must be specified as an array")
			}
			return deletePaths(v, paths)
		},
		"indices/1": indicesOf,
		"explode/0": func(m *machine, v value, _ []value) (value, error) {
			s, ok := v.(string)
			if !ok {
				return nil, fail("explode input must be a string")
			}
			list := []any{}
			for _, c := range s {
				list = append(list, float64(c))
			}
			return list, m.charge(len(s), 16)
		},
		"implode/0": func(_ *machine, v value, _ []value) (value, error) {
			list, ok := v.([]any)
			if !ok {
				return nil, fail("implode input must be an array")
			}
			var b strings.Builder
			for _, one := range list {
				c, ok := number(one)
				if !ok {
					return nil, fail("Unicode codepoint must be numeric")
				}
				b.WriteRune(rune(whole(c)))
			}
			return b.String(), nil
		},
		"split/1":          strings2("split input and separator must be strings", func(a, b string) value { return split(a, b) }),
		"startswith/1":     strings2("startswith() requires string inputs", func(a, b string) value { return strings.HasPrefix(a, b) }),
		"endswith/1":       strings2("endswith() requires string inputs", func(a, b string) value { return strings.HasSuffix(a, b) }),
		"ltrimstr/1":       strings2("", func(a, b string) value { return strings.TrimPrefix(a, b) }),
		"rtrimstr/1":       strings2("", func(a, b string) value { return strings.TrimSuffix(a, b) }),
		"trim/0":           strings1(strings.TrimSpace),
		"ltrim/0":          strings1(func(s string) string { return strings.TrimLeft(s, " \t\r\n") }),
		"rtrim/0":          strings1(func(s string) string { return strings.TrimRight(s, " \t\r\n") }),
		"ascii_downcase/0": strings1(func(s string) string { return strings.Map(func(c rune) rune { return shift(c, 'A', 32) }, s) }),
		"ascii_upcase/0":   strings1(func(s string) string { return strings.Map(func(c rune) rune { return shift(c, 'a', -32) }, s) }),
		"_match/2":         match,
		"pow/2": func(_ *machine, _ value, args []value) (value, error) {
			x, ok := number(args[0])
			y, also := number(args[1])
			if !ok || !also {
				return nil, fail("%s number required", told(args[oneIf(ok)]))
			}
			return math.Pow(x, y), nil
		},
		"isnan/0":      numbers(func(f float64) value { return f != f }),
		"isinfinite/0": numbers(func(f float64) value { return math.IsInf(f, 0) }),
		"isnormal/0":   numbers(func(f float64) value { return f == f && !math.IsInf(f, 0) && math.Abs(f) >= 0x1p-1022 }),
		"nan/0":        func(*machine, value, []value) (value, error) { return math.NaN(), nil },
		"infinite/0":   func(*machine, value, []value) (value, error) { return math.Inf(1), nil },
		"now/0":        func(m *machine, _ value, _ []value) (value, error) { return float64(m.Now().UnixMicro()) / 1e6, nil },
		"gmtime/0":     func(_ *machine, v value, _ []value) (value, error) { return broken(v) },
		"mktime/0": func(_ *machine, v value, _ []value) (value, error) {
			t, err := whenOf(v, "mktime")
			return float64(t.Unix()), err
		},
		"strftime/1": func(_ *machine, v value, args []value) (value, error) {
			layout, ok := args[0].(string)
			if !ok {
				return nil, fail("strftime/1 requires a string format")
			}
			t, err := whenOf(v, "strftime/1")
			return formatTime(t, layout), err
		},
		"strptime/1": func(_ *machine, v value, args []value) (value, error) {
			s, ok := v.(string)
			layout, also := args[0].(string)
			if !ok || !also {
				return nil, fail("strptime/1 requires string inputs and arguments")
			}
			t, err := time.Parse(timeLayout(layout), s)
			if err != nil {
				return nil, fail("date %q does not match format %q", s, layout)
			}
			return brokenDown(t), nil
		},
		"input/0": func(m *machine, _ value, _ []value) (value, error) {
			v, ok, err := m.Input()
			if err == nil && !ok {
				err = fail("No more inputs")
			}
			return v, err
		},
		"input_filename/0": func(m *machine, _ value, _ []value) (value, error) {
			if m.File == "" {
				return nil, nil
			}
			return m.File, nil
		},
		"debug/0": func(m *machine, v value, _ []value) (value, error) {
			fmt.Fprintln(m.Stderr, encode([]any{"DEBUG:", v}))
			return v, nil
		},
		"stderr/0": func(m *machine, v value, _ []value) (value, error) {
			fmt.Fprint(m.Stderr, encode(v))
			return v, nil
		},
		"halt/0": func(*machine, value, []value) (value, error) { return nil, &Halt{} },
		"halt_error/1": func(_ *machine, v value, args []value) (value, error) {
			code, ok := number(args[0])
			if !ok {
				return nil, fail("halt_error/1: number required")
			}
			message := text(v)
			if _, ok := v.(string); !ok {
				message += "\n"
			}
			return nil, &Halt{whole(code), message}
		},
		"builtins/0": func(*machine, value, []value) (value, error) {
			list := []any{}
			for name := range definitions() {
				list = append(list, name)
			}
			for name := range functions {
				list = append(list, name)
			}
			for name := range forms {
				list = append(list, name)
			}
			lab.SortFunc(list, compare)
			return list, nil
		},
	}
	for name, f := range map[string]func(float64) float64{"floor": math.Floor, "ceil": math.Ceil, "round": math.Round, "sqrt": math.Sqrt, "fabs": math.Abs,
		"trunc": math.Trunc, "log": math.Log, "log2": math.Log2, "log10": math.Log10, "exp": math.Exp, "exp10": func(f float64) float64 { return math.Pow(10, f) }} {
		functions[name+"/0"] = numbers(func(x float64) value { return f(x) })
	}
}

// Halt ends a program early, with a message for stderr.
type Halt struct {
	Code int
	Text string
}

func (*Halt) Error() string { return "halt" }

func oneIf(b bool) int {
	if b {
		return 1
	}
	return 0
}

func shift(c, first, by rune) rune {
	if c >= first && c < first+26 {
		return c + by
	}
	return c
}

func strings1(f func(string) string) function {
	return func(_ *machine, v value, _ []value) (value, error) {
		s, ok := v.(string)
		if !ok {
			return nil, fail("%s cannot be trimmed or case-converted, as it is not a string", told(v))
		}
		return f(s), nil
	}
}

func strings2(wrong string, f func(a, b string) value) function {
	return func(_ *machine, v value, args []value) (value, error) {
		a, ok := v.(string)
		b, also := args[0].(string)
		switch {
		case ok && also:
			return f(a, b), nil
		case wrong == "":
			return v, nil
		}
		return nil, fail("%s", wrong)
	}
}

func numbers(f func(float64) value) function {
	return func(_ *machine, v value, _ []value) (value, error) {
		x, ok := number(v)
		if !ok {
			return nil, fail("%s number required", told(v))
		}
		return f(x), nil
	}
}

// count is range.
func (m *machine) count(from, to, by *node, s *scope, v value, p *path, out yield) error {
	return m.eval(from, s, v, nil, func(a value, _ *path) error {
		return m.eval(to, s, v, nil, func(b value, _ *path) error {
			return m.eval(by, s, v, nil, func(c value, _ *path) error {
				x, ok := number(a)
				y, ok2 := number(b)
				step, ok3 := number(c)
				if !ok || !ok2 || !ok3 {
					return fail("Range bounds must be numeric")
				}
				for ; step > 0 && x < y || step < 0 && x > y; x += step {
					if err := out(x, p.made()); err != nil {
						return err
					}
					if m.rounds++; m.rounds%1000 == 0 && m.Step != nil {
						m.Step()
					}
				}
				return nil
			})
		})
	})
}

// some gives the first n results.
func (m *machine) some(n int, f *node, s *scope, v value, p *path, out yield) error {
	if n <= 0 {
		return nil
	}
	end := &scope{}
	return m.until(end, m.eval(f, s, v, p, func(v value, p *path) error {
		n--
		if err := out(v, p); err != nil || n > 0 {
			return err
		}
		return &leaving{end}
	}))
}

// keyed makes a function of elements in the order of their keys.
func keyed(result func(list, keys []any) value) form {
	return func(m *machine, args []*node, s *scope, v value, p *path, out yield) error {
		list, ok := v.([]any)
		if !ok {
			return fail("%s cannot be sorted, as it is not an array", told(v))
		}
		pairs := make([][2]any, len(list))
		for i, one := range list {
			key := []any{}
			if err := m.eval(args[0], s, one, nil, func(v value, _ *path) error { key = append(key, v); return nil }); err != nil {
				return err
			}
			pairs[i] = [2]any{one, key}
		}
		lab.SortStable(pairs, func(a, b [2]any) int { return compare(a[1], b[1]) })
		sorted, keys := make([]any, len(list)), make([]any, len(list))
		for i, pair := range pairs {
			sorted[i], keys[i] = pair[0], pair[1]
		}
		return out(result(sorted, keys), p.made())
	}
}

func groups(list, keys []any) []any {
	all := []any{}
	for i, one := range list {
		if i == 0 || compare(keys[i-1], keys[i]) != 0 {
			all = append(all, []any{})
		}
		last := len(all) - 1
		all[last] = append(all[last].([]any), one)
	}
	return all
}

func firsts(groups []any) []any {
	list := make([]any, len(groups))
	for i, group := range groups {
		if group := group.([]any); len(group) > 0 {
			list[i] = group[0]
		}
	}
	return list
}

func length(_ *machine, v value, _ []value) (value, error) {
	switch v := v.(type) {
	case nil:
		return 0.0, nil
	case string:
		return float64(utf8.RuneCountInString(v)), nil
	case []any:
		return float64(len(v)), nil
	case *object:
		return float64(len(v.keys)), nil
	}
	f, ok := number(v)
	if !ok {
		return nil, fail("%s has no length", told(v))
	}
	return math.Abs(f), nil
}

func keysOf(m *machine, v value, args []value) (value, error) {
	list, err := keysOf2(m, v, args)
	if err == nil {
		lab.SortFunc(list.([]any), compare)
	}
	return list, err
}

func keysOf2(_ *machine, v value, _ []value) (value, error) {
	list := []any{}
	switch v := v.(type) {
	case []any:
		for i := range v {
			list = append(list, float64(i))
		}
	case *object:
		for _, key := range v.keys {
			list = append(list, key)
		}
	default:
		return nil, fail("%s has no keys", told(v))
	}
	return list, nil
}

func has(_ *machine, v value, args []value) (value, error) {
	key, isText := args[0].(string)
	f, isNumber := number(args[0])
	switch v := v.(type) {
	case nil:
		return false, nil
	case *object:
		if isText {
			_, ok := v.at[key]
			return ok, nil
		}
	case []any:
		if isNumber {
			return f >= 0 && f < float64(len(v)), nil
		}
	}
	return nil, fail("Cannot check whether %s has a %s key", kindOf(v), kindOf(args[0]))
}

func contains(a, b value) (bool, error) {
	switch x := a.(type) {
	case *object:
		if y, ok := b.(*object); ok {
			for _, key := range y.keys {
				one, ok := x.at[key]
				if !ok {
					return false, nil
				}
				if inside, err := contains(one, y.at[key]); err != nil || !inside {
					return false, err
				}
			}
			return true, nil
		}
	case []any:
		if y, ok := b.([]any); ok {
			for _, want := range y {
				if !slices.ContainsFunc(x, func(one any) bool {
					inside, err := contains(one, want)
					return err == nil && inside
				}) {
					return false, nil
				}
			}
			return true, nil
		}
	case string:
		if y, ok := b.(string); ok {
			return strings.Contains(x, y), nil
		}
	}
	if kindOf(a) == kindOf(b) {
		return compare(a, b) == 0, nil
	}
	return false, fail("%s and %s cannot have their containment checked", told(a), told(b))
}

func fromJSON(_ *machine, v value, _ []value) (value, error) {
	s, ok := v.(string)
	if !ok {
		return nil, fail("%s cannot be parsed as JSON", told(v))
	}
	r := &Reader{Text: s}
	parsed, found, err := r.Next()
	if err == nil && found {
		if r.blanks(); r.at < len(s) {
			err = errors.New("Unexpected extra JSON values")
		}
	}
	if err != nil {
		return nil, fail("%v (while parsing '%s')", err, s)
	}
	return parsed, nil
}

func toNumber(_ *machine, v value, _ []value) (value, error) {
	if _, ok := number(v); ok {
		return v, nil
	}
	s, ok := v.(string)
	if !ok {
		return nil, fail("%s cannot be parsed as a number", told(v))
	}
	n, ok := parseNumber(s)
	if !ok {
		return nil, fail("Cannot parse '%s' as number", s)
	}
	return n, nil
}

func reverse(_ *machine, v value, _ []value) (value, error) {
	switch v := v.(type) {
	case nil:
		return []any{}, nil
	case []any:
		v = slices.Clone(v)
		slices.Reverse(v)
		return v, nil
	case string:
		runes := []rune(v)
		slices.Reverse(runes)
		return string(runes), nil
	}
	return nil, fail("Cannot reverse %s", told(v))
}

func flatten(_ *machine, v value, args []value) (value, error) {
	list, ok := v.([]any)
	if o, also := v.(*object); also {
		ok = true
		for _, key := range o.keys {
			list = append(list, o.at[key])
		}
	}
	depth, also := number(args[0])
	switch {
	case !ok:
		return nil, fail("Cannot iterate over %s", iterated(v))
	case !also || depth < 0:
		return nil, fail("flatten depth must not be negative")
	}
	return flat([]any{}, list, depth), nil
}

func flat(into, list []any, depth float64) []any {
	for _, one := range list {
		if inner, ok := one.([]any); ok && depth > 0 {
			into = flat(into, inner, depth-1)
		} else {
			into = append(into, one)
		}
	}
	return into
}

func indicesOf(_ *machine, v value, args []value) (value, error) {
	switch v := v.(type) {
	case nil:
		return nil, nil
	case string:
		part, ok := args[0].(string)
		if !ok {
			return nil, fail("Cannot determine indices of %s in a string", kindOf(args[0]))
		}
		list := []any{}
		for at := range v {
			if part != "" && strings.HasPrefix(v[at:], part) {
				list = append(list, float64(utf8.RuneCountInString(v[:at])))
			}
		}
		return list, nil
	case []any:
		part, ok := args[0].([]any)
		if !ok {
			part = []any{args[0]}
		}
		return indices(v, part), nil
	}
	return nil, fail("Cannot index %s with %s", kindOf(v), kindOf(args[0]))
}

// match finds where a regular expression matches: all places with the flag g.
func match(m *machine, v value, args []value) (value, error) {
	s, ok := v.(string)
	if !ok {
		return nil, fail("%s cannot be matched, as it is not a string", told(v))
	}
	expr, flags := args[0], args[1]
	if list, ok := expr.([]any); ok && len(list) > 0 {
		expr = list[0]
		if len(list) > 1 {
			flags = list[1]
		}
	}
	pattern, ok := expr.(string)
	letters, also := flags.(string)
	if !ok || !also && flags != nil {
		return nil, fail("%s cannot be matched, as it is not a string", told(expr))
	}
	if strings.Trim(letters, "gimnpslx") != "" {
		return nil, fail("%s is not a valid modifier string", letters)
	}
	rx, err := pcre.Compile(pattern, strings.NewReplacer("g", "", "s", "", "p", "s", "n", "", "l", "").Replace(letters))
	if err != nil {
		return nil, fail("%s (at offset 0) is not a valid regex: %v", pattern, err)
	}
	found := []any{}
	for at := 0; at <= len(s); {
		spans, err := rx.Match(s, at)
		if err != nil {
			return nil, err
		}
		if spans == nil {
			break
		}
		if one := describe(s, spans, rx.Names()); !strings.Contains(letters, "n") || spans[0] < spans[1] {
			found = append(found, one)
		}
		if at = spans[1]; spans[0] == spans[1] {
			_, size := utf8.DecodeRuneInString(s[at:])
			at += max(1, size)
		}
		if !strings.Contains(letters, "g") {
			break
		}
		if err := m.charge(len(spans), 256); err != nil {
			return nil, err
		}
	}
	return found, nil
}

// describe is the object that match gives.
func describe(s string, spans []int, names []string) *object {
	captures := []any{}
	for i := 2; i < len(spans); i += 2 {
		o := part(s, spans[i], spans[i+1])
		o.set("name", nil)
		if name := names[i/2]; name != "" {
			o.set("name", name)
		}
		captures = append(captures, o)
	}
	o := part(s, spans[0], spans[1])
	o.set("captures", captures)
	return o
}

func part(s string, from, to int) *object {
	o := newObject(4)
	if from < 0 {
		o.set("offset", -1.0)
		o.set("length", 0.0)
		o.set("string", nil)
		return o
	}
	o.set("offset", float64(utf8.RuneCountInString(s[:from])))
	o.set("length", float64(utf8.RuneCountInString(s[from:to])))
	o.set("string", s[from:to])
	return o
}
