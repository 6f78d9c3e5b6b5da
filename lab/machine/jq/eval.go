package jq

import (
	"errors"
	"strings"
)

// path is the way from the input to a value, the last step first; a nil *path
// says that none is asked for.
type path struct {
	up  *path
	key value
}

var (
	here = &path{key: "."} // the input itself
	lost = &path{key: "?"} // of a value that was made: it has none
)

func (p *path) list() []any {
	var keys []any
	for ; p.up != nil; p = p.up {
		keys = append(keys, p.key)
	}
	for i, j := 0, len(keys)-1; i < j; i, j = i+1, j-1 {
		keys[i], keys[j] = keys[j], keys[i]
	}
	return append([]any{}, keys...)
}

func (p *path) then(key value) *path {
	if p == nil {
		return nil
	}
	return &path{p, key}
}

// made is the path of a value that a program makes.
func (p *path) made() *path {
	if p == nil {
		return nil
	}
	return lost
}

// scope holds a variable, a label or a function; those further out follow.
type scope struct {
	up   *scope
	name string
	v    value
	body *node // of a function, with its parameters
	in   *scope
}

func (s *scope) find(name string) *scope {
	for ; s != nil; s = s.up {
		if s.name == name {
			return s
		}
	}
	return nil
}

// yield takes one result; an error ends the evaluation.
type yield func(v value, p *path) error

// machine runs a program.
type machine struct {
	*Program
	rounds int
	depth  int
	taken  int // bytes of what was made
}

// The bounds of a program.
const (
	maxCalls = 10000 // evaluations within each other
	maxBytes = 256 << 20
	maxItems = 1 << 20 // of one array or string
)

// outside carries an error that came from whoever takes the results, past those
// who would catch it.
type outside struct{ error }

// leaving ends an evaluation early: a label's break, or enough results.
type leaving struct{ to *scope }

func (*leaving) Error() string { return "break" }

// guarded evaluates with out's errors marked, and tells them from n's own.
func (m *machine) guarded(n *node, s *scope, v value, p *path, out yield) (own, passing error) {
	err := m.eval(n, s, v, p, func(v value, p *path) error {
		if err := out(v, p); err != nil {
			return &outside{err}
		}
		return nil
	})
	if from, ok := err.(*outside); ok {
		return nil, from.error
	}
	if _, ok := err.(thrown); !ok {
		return nil, err
	}
	return err, nil
}

// charge counts memory that a program takes.
func (m *machine) charge(items, size int) error {
	if items > maxItems {
		return errors.New("a value is too large")
	}
	if m.taken += items * size; m.taken > maxBytes {
		return errors.New("memory exhausted")
	}
	return nil
}

// eval gives all results of a node for an input.
func (m *machine) eval(n *node, s *scope, v value, p *path, out yield) error {
	if m.rounds++; m.rounds%1000 == 0 {
		if m.Step != nil {
			m.Step()
		}
	}
	if m.depth++; m.depth > maxCalls {
		return errors.New("recursion limit exceeded")
	}
	defer func() { m.depth-- }()
	switch n.kind {
	case kIdentity:
		return out(v, p)
	case kLiteral:
		return out(n.v, p.made())
	case kVariable:
		if n.name == "$ENV" {
			return out(m.environment(), p.made())
		}
		return out(s.find(n.name).v, p.made())
	case kPipe:
		return m.eval(n.a, s, v, p, func(v value, p *path) error { return m.eval(n.b, s, v, p, out) })
	case kComma:
		if err := m.eval(n.a, s, v, p, out); err != nil {
			return err
		}
		return m.eval(n.b, s, v, p, out)
	case kRecursive:
		return m.recurse(v, p, out)
	case kFormat:
		text, err := format(n.name, v)
		if err != nil {
			return err
		}
		return out(text, p.made())
	case kString:
		return m.string(n, len(n.list)-1, "", s, v, p.made(), out)
	case kIndex:
		return m.eval(n.a, s, v, p, func(at value, p *path) error {
			return m.eval(n.b, s, v, nil, func(key value, _ *path) error { return m.step(at, key, p, n.quiet, out) })
		})
	case kSlice:
		return m.slice(n, s, v, p, out)
	case kIterate:
		return m.eval(n.a, s, v, p, func(v value, p *path) error {
			if n.quiet && rank(v) < 5 {
				return nil
			}
			return m.each(v, p, out)
		})
	case kTry:
		own, passing := m.guarded(n.a, s, v, p, out)
		if own == nil || n.b == nil {
			return passing
		}
		return m.eval(n.b, s, own.(thrown).v, p.made(), out)
	case kBinary:
		return m.binary(n, s, v, p, out)
	case kAssign:
		return m.assign(n, s, v, p, out)
	case kNegate:
		return m.eval(n.a, s, v, nil, func(v value, _ *path) error {
			f, ok := number(v)
			if !ok {
				return fail("%s cannot be negated", told(v))
			}
			return out(-f, p.made())
		})
	case kArray:
		list := []any{}
		if n.a != nil {
			if err := m.eval(n.a, s, v, nil, func(v value, _ *path) error {
				list = append(list, v)
				return m.charge(1, 16)
			}); err != nil {
				return err
			}
		}
		return out(list, p.made())
	case kObject:
		return m.object(n, 0, newObject(len(n.list)/2), s, v, p.made(), out)
	case kIf:
		return m.eval(n.a, s, v, nil, func(holds value, _ *path) error {
			switch {
			case truthy(holds):
				return m.eval(n.b, s, v, p, out)
			case n.c != nil:
				return m.eval(n.c, s, v, p, out)
			}
			return out(v, p)
		})
	case kBind:
		return m.eval(n.a, s, v, nil, func(x value, _ *path) error {
			return m.bind(n.list[0], x, v, s, func(s *scope) error { return m.eval(n.b, s, v, p, out) })
		})
	case kReduce, kForeach:
		return m.fold(n, s, v, p, out)
	case kLabel:
		s = &scope{up: s, name: "*" + n.name}
		return m.until(s, m.eval(n.a, s, v, p, out))
	case kDefine:
		d := &scope{up: s, name: n.name + "/" + string(rune('0'+len(n.params))), body: n}
		d.in = d
		return m.eval(n.b, d, v, p, out)
	}
	return m.call(n, s, v, p, out)
}

// until ends what was left on the way to a label.
func (m *machine) until(s *scope, err error) error {
	var left *leaving
	if errors.As(err, &left) && left.to == s {
		return nil
	}
	return err
}

func (m *machine) recurse(v value, p *path, out yield) error {
	if err := out(v, p); err != nil {
		return err
	}
	if r := rank(v); r < 5 {
		return nil
	}
	return m.each(v, p, func(v value, p *path) error { return m.recurse(v, p, out) })
}

// string joins the pieces of a string; the last expression varies slowest.
func (m *machine) string(n *node, i int, tail string, s *scope, v value, p *path, out yield) error {
	if i < 0 {
		return out(tail, p)
	}
	if n.list[i].kind == kLiteral && i%2 == 0 {
		return m.string(n, i-1, n.list[i].v.(string)+tail, s, v, p, out)
	}
	return m.eval(n.list[i], s, v, nil, func(part value, _ *path) error {
		piece := text(part)
		if n.name != "" {
			var err error
			if piece, err = format(n.name, part); err != nil {
				return err
			}
		}
		if err := m.charge(len(piece)+len(tail), 1); err != nil {
			return err
		}
		return m.string(n, i-1, piece+tail, s, v, p, out)
	})
}

func (m *machine) object(n *node, i int, o *object, s *scope, v value, p *path, out yield) error {
	if i == len(n.list) {
		return out(o, p)
	}
	return m.eval(n.list[i], s, v, nil, func(key value, _ *path) error {
		name, ok := key.(string)
		if !ok {
			return fail("Cannot use %s as object key", told(key))
		}
		return m.eval(n.list[i+1], s, v, nil, func(one value, _ *path) error {
			next := o.clone()
			next.set(name, one)
			if err := m.charge(len(next.keys), 64); err != nil {
				return err
			}
			return m.object(n, i+2, next, s, v, p, out)
		})
	})
}

// step goes to a key of a value.
func (m *machine) step(v, key value, p *path, quiet bool, out yield) error {
	if p == lost {
		return fail("Invalid path expression with result %s", short(v))
	}
	found, err := get(v, key)
	if err != nil && quiet {
		return nil
	}
	if err != nil {
		return err
	}
	return out(found, p.then(key))
}

func short(v value) string {
	t := told(v)
	return t[strings.IndexByte(t, '(')+1 : len(t)-1]
}

// each goes to every element of a value.
func (m *machine) each(v value, p *path, out yield) error {
	if p == lost {
		return fail("Invalid path expression with result %s", short(v))
	}
	switch v := v.(type) {
	case []any:
		for i, one := range v {
			if err := out(one, p.then(float64(i))); err != nil {
				return err
			}
		}
		return nil
	case *object:
		for _, key := range v.keys {
			if err := out(v.at[key], p.then(key)); err != nil {
				return err
			}
		}
		return nil
	}
	return fail("Cannot iterate over %s", iterated(v))
}

func iterated(v value) string {
	if v == nil {
		return "null (null)"
	}
	return told(v)
}

func (m *machine) slice(n *node, s *scope, v value, p *path, out yield) error {
	end := func(x *node, do func(value) error) error {
		if x == nil {
			return do(nil)
		}
		return m.eval(x, s, v, nil, func(v value, _ *path) error { return do(v) })
	}
	return m.eval(n.a, s, v, p, func(at value, p *path) error {
		return end(n.b, func(from value) error {
			return end(n.c, func(to value) error {
				key := newObject(2)
				key.set("start", from)
				key.set("end", to)
				return m.step(at, key, p, n.quiet, out)
			})
		})
	})
}

func (m *machine) binary(n *node, s *scope, v value, p *path, out yield) error {
	made := p.made()
	switch n.name {
	case "//":
		any := false
		err := m.eval(n.a, s, v, p, func(v value, p *path) error {
			if !truthy(v) {
				return nil
			}
			any = true
			return out(v, p)
		})
		if any || err != nil {
			return err
		}
		return m.eval(n.b, s, v, p, out)
	case "and", "or":
		return m.eval(n.a, s, v, nil, func(a value, _ *path) error {
			if truthy(a) == (n.name == "or") {
				return out(n.name == "or", made)
			}
			return m.eval(n.b, s, v, nil, func(b value, _ *path) error { return out(truthy(b), made) })
		})
	}
	return m.eval(n.b, s, v, nil, func(b value, _ *path) error {
		return m.eval(n.a, s, v, nil, func(a value, _ *path) error {
			result, err := m.operate(n.name, a, b)
			if err != nil {
				return err
			}
			return out(result, made)
		})
	})
}

// paths gives the paths that an expression leads to.
func (m *machine) paths(n *node, s *scope, v value, out func(path []any) error) error {
	return m.eval(n, s, v, here, func(v value, p *path) error {
		if p == lost {
			return fail("Invalid path expression with result %s", short(v))
		}
		return out(p.list())
	})
}

func (m *machine) assign(n *node, s *scope, v value, p *path, out yield) error {
	if n.name == "|=" {
		result, err := m.update(n.a, s, v, func(old value, put func(value)) error {
			s := &scope{up: s}
			return m.until(s, m.eval(n.b, s, old, nil, func(v value, _ *path) error {
				put(v)
				return &leaving{s}
			}))
		})
		if err != nil {
			return err
		}
		return out(result, p.made())
	}
	return m.eval(n.b, s, v, nil, func(b value, _ *path) error {
		result, err := m.update(n.a, s, v, func(old value, put func(value)) (err error) {
			switch operator := n.name[:len(n.name)-1]; operator {
			case "":
				old = b
			case "//":
				if !truthy(old) {
					old = b
				}
			default:
				old, err = m.operate(operator, old, b)
			}
			put(old)
			return err
		})
		if err != nil {
			return err
		}
		return out(result, p.made())
	})
}

// update changes what an expression leads to; what gets no new value is deleted.
func (m *machine) update(n *node, s *scope, v value, change func(old value, put func(value)) error) (value, error) {
	var gone []any
	result := v
	err := m.paths(n, s, v, func(path []any) error {
		old, err := getPath(result, path)
		if err != nil {
			return err
		}
		kept := false
		if err := change(old, func(v value) { old, kept = v, true }); err != nil {
			return err
		}
		if !kept {
			gone = append(gone, path)
			return nil
		}
		if err := m.charge(len(path), 256); err != nil {
			return err
		}
		result, err = setPath(result, path, old)
		return err
	})
	if err != nil {
		return nil, err
	}
	return deletePaths(result, gone)
}

// bind takes a value apart into variables.
func (m *machine) bind(pattern *node, x, v value, s *scope, do func(*scope) error) error {
	if pattern.kind == kVariable {
		return do(&scope{up: s, name: pattern.name, v: x})
	}
	if pattern.name == "[" {
		if _, ok := x.([]any); !ok && x != nil {
			return fail("Cannot index %s with number", kindOf(x))
		}
		return m.bindElements(pattern, 0, x, v, s, do)
	}
	return m.bindKeys(pattern, 0, x, v, s, do)
}

func (m *machine) bindElements(pattern *node, i int, x, v value, s *scope, do func(*scope) error) error {
	if i == len(pattern.list) {
		return do(s)
	}
	one, err := get(x, float64(i))
	if err != nil {
		return err
	}
	return m.bind(pattern.list[i], one, v, s, func(s *scope) error { return m.bindElements(pattern, i+1, x, v, s, do) })
}

// bindKeys goes through keys, variables that stand for a key, and parts.
func (m *machine) bindKeys(pattern *node, i int, x, v value, s *scope, do func(*scope) error) error {
	if i == len(pattern.list) {
		return do(s)
	}
	return m.eval(pattern.list[i], s, v, nil, func(key value, _ *path) error {
		if _, ok := key.(string); !ok {
			return fail("Cannot index %s with %s", kindOf(x), kindOf(key))
		}
		one, err := get(x, key)
		if err != nil {
			return err
		}
		s := s
		if name := pattern.list[i+1]; name != nil {
			s = &scope{up: s, name: name.name, v: one}
		}
		next := func(s *scope) error { return m.bindKeys(pattern, i+3, x, v, s, do) }
		if part := pattern.list[i+2]; part != nil {
			return m.bind(part, one, v, s, next)
		}
		return next(s)
	})
}

// fold runs reduce and foreach.
func (m *machine) fold(n *node, s *scope, v value, p *path, out yield) error {
	return m.eval(n.b, s, v, p, func(state value, at *path) error {
		err := m.eval(n.a, s, v, nil, func(x value, _ *path) error {
			return m.bind(n.list[0], x, v, s, func(s *scope) error {
				last, place := value(nil), at.made()
				err := m.eval(n.c, s, state, at, func(v value, p *path) error {
					last, place = v, p
					if n.kind == kReduce {
						return nil
					}
					state, at = v, p
					if n.d == nil {
						return out(v, p)
					}
					return m.eval(n.d, s, v, p, out)
				})
				if n.kind == kReduce {
					state, at = last, place
				}
				return err
			})
		})
		if err != nil || n.kind == kForeach {
			return err
		}
		return out(state, at)
	})
}

// call runs a function: the program's own, a parameter, or one of jq's.
func (m *machine) call(n *node, s *scope, v value, p *path, out yield) error {
	if n.name == "break" {
		return &leaving{s.find(n.params[0])}
	}
	f := s.find(n.name)
	if f == nil {
		return m.builtin(n, s, v, p, out)
	}
	if f.v != nil {
		return m.eval(f.body, f.in, v, p, out) // a parameter
	}
	return m.enter(f.body, f.in, n.list, s, v, p, out)
}

// enter calls a function with its arguments, which are programs of the caller.
func (m *machine) enter(f *node, in *scope, args []*node, s *scope, v value, p *path, out yield) error {
	if len(args) == 0 {
		return m.eval(f.a, in, v, p, out)
	}
	param, rest := f.params[len(f.params)-len(args)], args[1:]
	name := strings.TrimPrefix(param, "$")
	if name == param {
		return m.enter(f, &scope{up: in, name: name + "/0", body: args[0], in: s, v: param}, rest, s, v, p, out)
	}
	return m.eval(args[0], s, v, nil, func(x value, _ *path) error {
		in := &scope{up: in, name: param, v: x}
		in = &scope{up: in, name: name + "/0", body: &node{kind: kLiteral, v: x}, v: param}
		return m.enter(f, in, rest, s, v, p, out)
	})
}
