package condition

import (
	"errors"
	"maps"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

const (
	// maxVisits bounds the work on nested lists.
	maxVisits = 1000
	// maxBindings bounds how many items of a list are explained. A cluster has at most this many members.
	maxBindings = 9
)

// explainer finds the parts of a condition that decide its value, and collects a fact for each.
type explainer struct {
	*Condition
	model  *Model
	vars   starlark.StringDict // the variables of the enclosing comprehensions
	facts  facts
	budget int // how many more items it may visit
}

// value evaluates a part of the condition. It returns nil if the part has no value, as in saved("missing").rev.
func (x *explainer) value(e syntax.Expr) starlark.Value {
	v, _ := x.evaluate(e)
	return v
}

func (x *explainer) evaluate(e syntax.Expr) (starlark.Value, error) {
	p, compiled := x.parts[e]
	if !compiled {
		if assembled, err := assemble(x.sourceOf(e), x.vars.Keys()...); err == nil {
			p = &assembled
		}
		x.parts[e] = p
	}
	if p == nil {
		return nil, errors.New("not an expression")
	}
	for name, v := range x.vars {
		p.env[name] = v
	}
	return p.run(x.model)
}

func (x *explainer) holds(e syntax.Expr) bool {
	v := x.value(e)
	return v != nil && bool(v.Truth())
}

func (x *explainer) sourceOf(e syntax.Expr) string {
	start, end := e.Span()
	syntax.Walk(e, func(n syntax.Node) bool {
		if index, ok := n.(*syntax.IndexExpr); ok && index.Rbrack == end {
			end.Col++ // the span of an index omits its closing bracket
		}
		return true
	})
	return string(x.flat[start.Col-1 : end.Col-1])
}

func (x *explainer) explain(exprs ...syntax.Expr) {
	for _, e := range exprs {
		switch e := e.(type) {
		case *syntax.ParenExpr:
			x.explain(e.X)
		case *syntax.UnaryExpr:
			x.explain(e.X)
		case *syntax.IndexExpr:
			x.explain(e.X)
		case *syntax.ListExpr:
			x.explain(e.List...)
		case *syntax.CondExpr:
			if x.holds(e.Cond) {
				x.explain(e.True)
			} else {
				x.explain(e.False)
			}
		case *syntax.BinaryExpr:
			x.binary(e)
		case *syntax.Ident:
			if words := nameWords[e.Name]; words != "" && !x.vars.Has(e.Name) {
				x.facts.add("", fill(words, x.value(e)))
			}
		case *syntax.DotExpr:
			x.field(e)
		case *syntax.CallExpr:
			x.call(e)
		case *syntax.Comprehension:
			x.list(e)
		}
	}
}

// binary explains `and` by its first false operand and `or` by its first true one, if there is one.
func (x *explainer) binary(e *syntax.BinaryExpr) {
	if e.Op != syntax.AND && e.Op != syntax.OR {
		// What is absent needs no comparison. A key may hold an answer, which the other side would reveal.
		before := x.facts.added
		x.explain(e.X)
		if absent := x.facts.added > before && e.Op != syntax.PLUS && !x.holds(e.X); !absent && !calls(e.X, "committed") {
			x.explain(e.Y)
		}
		return
	}
	all := operands(e, e.Op)
	decisive := slices.IndexFunc(all, func(operand syntax.Expr) bool {
		call, _ := operand.(*syntax.CallExpr)
		return x.holds(operand) == (e.Op == syntax.OR) || call != nil && nameOf(call.Fn) == "unmet"
	})
	if decisive >= 0 {
		all = all[decisive : decisive+1]
	}
	x.explain(all...)
}

func operands(e syntax.Expr, op syntax.Token) []syntax.Expr {
	if b, ok := e.(*syntax.BinaryExpr); ok && b.Op == op {
		return append(operands(b.X, op), b.Y)
	}
	return []syntax.Expr{e}
}

func nameOf(e syntax.Expr) string {
	if id, ok := e.(*syntax.Ident); ok {
		return id.Name
	}
	return ""
}

func calls(e syntax.Expr, function string) (found bool) {
	syntax.Walk(e, func(n syntax.Node) bool {
		call, ok := n.(*syntax.CallExpr)
		found = found || ok && nameOf(call.Fn) == function
		return !found
	})
	return found
}

func (x *explainer) field(e *syntax.DotExpr) {
	switch owner := x.value(e.X).(type) {
	case memberValue:
		x.facts.addAttribute(owner, e.Name.Name)
	case record:
		x.facts.addField(owner, e.Name.Name)
	default: // a method of a string, or a field of None
		x.explain(e.X)
	}
}

func (x *explainer) call(e *syntax.CallExpr) {
	name := nameOf(e.Fn)
	if phrase := callWords()[name]; phrase != nil {
		v := x.value(e)
		if v == nil {
			x.explain(e.Args...) // an argument is None
			return
		}
		var args arguments
		for _, arg := range e.Args {
			args = append(args, x.value(arg))
		}
		phrase(&x.facts, x.model, args, v)
		return
	}
	if name == "before" {
		x.order(e)
		return
	}
	if (name == "all" || name == "any") && len(e.Args) == 1 {
		if list, ok := e.Args[0].(*syntax.Comprehension); ok {
			x.quantifier(list, name == "any", x.holds(e))
			return
		}
	}
	x.explain(e.Fn)
	x.explain(e.Args...)
}

// quantifier explains all() by its counterexamples and any() by an example. Without these, it describes every member,
// or the last item of another list, such as the latest request.
func (x *explainer) quantifier(e *syntax.Comprehension, isAny, holds bool) {
	before, examples := x.facts.added, 0
	var last starlark.StringDict
	x.iterate(e.Clauses, func(filters []syntax.Expr, item starlark.Value) bool {
		_, isMember := item.(memberValue)
		switch {
		case slices.ContainsFunc(filters, func(f syntax.Expr) bool { return !x.holds(f) }):
		case isAny == holds && x.holds(e.Body) == holds:
			x.explain(e.Body)
			examples++
			return !isAny && examples < maxBindings
		case isAny != holds && isMember:
			x.explain(e.Body)
		case isAny && !holds:
			last = x.vars
		}
		return true
	})
	if outer := x.vars; last != nil {
		x.vars = last
		x.explain(e.Body)
		x.vars = outer
	}
	x.orSource(e, before)
}

// list explains a comprehension that is counted or compared: every member, or the other items that it selects.
func (x *explainer) list(e *syntax.Comprehension) {
	before, items := x.facts.added, 0
	x.iterate(e.Clauses, func(filters []syntax.Expr, item starlark.Value) bool {
		rejects := slices.IndexFunc(filters, func(f syntax.Expr) bool { return !x.holds(f) })
		if rejects < 0 {
			x.explain(append(slices.Clip(filters), e.Body)...)
			items++
		} else if _, isMember := item.(memberValue); isMember {
			x.explain(filters[rejects])
		}
		return items < maxBindings
	})
	x.orSource(e, before)
}

// orSource explains the list that a comprehension reads, if its items gave no fact.
func (x *explainer) orSource(e *syntax.Comprehension, before int) {
	if x.facts.added == before {
		x.explain(e.Clauses[0].(*syntax.ForClause).X)
	}
}

// iterate binds a comprehension's variables to each combination of items, until visit returns false. It passes the
// `if` clauses without applying them, and the innermost item.
func (x *explainer) iterate(clauses []syntax.Node, visit func(filters []syntax.Expr, item starlark.Value) bool) {
	var filters []syntax.Expr
	var loops []*syntax.ForClause
	for _, clause := range clauses {
		if loop, ok := clause.(*syntax.ForClause); ok {
			loops = append(loops, loop)
		} else {
			filters = append(filters, clause.(*syntax.IfClause).Cond)
		}
	}
	var bind func(loops []*syntax.ForClause, item starlark.Value) bool
	bind = func(loops []*syntax.ForClause, item starlark.Value) bool {
		if len(loops) == 0 {
			x.budget--
			return x.budget > 0 && visit(filters, item)
		}
		outer, name := x.vars, nameOf(loops[0].Vars)
		defer func() { x.vars = outer }()
		items, ok := x.value(loops[0].X).(starlark.Iterable)
		if !ok || name == "" {
			return true
		}
		for item := range starlark.Elements(items) {
			x.vars = starlark.StringDict{}
			maps.Copy(x.vars, outer)
			if x.vars[name] = item; !bind(loops[1:], item) {
				return false
			}
		}
		return true
	}
	bind(loops, nil)
}
