package kubectl

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"text/template/parse"
)

// The code in gotemplate*.go fills Go's templates with what JSON has. text/template could do it too,
// but it calls methods by their names, for which the linker has to keep all there are: that
// would cost the lab far more than this. Its parser is the same, and so are the errors.

// parsedTemplate is a parsed template.
type parsedTemplate struct {
	tree   *parse.Tree
	others map[string]*parse.Tree
	strict bool
}

// parseGoTemplate reads a template. A strict one does not take fields that are not there.
func parseGoTemplate(name, text string, strict bool) (*parsedTemplate, error) {
	known := map[string]any{"and": 1, "or": 1}
	for name := range functions {
		known[name] = 1
	}
	all, err := parse.Parse(name, text, "", "", known)
	if err != nil {
		return nil, err
	}
	if all[name] == nil {
		all[name] = &parse.Tree{Name: name, Root: &parse.ListNode{}}
	}
	return &parsedTemplate{all[name], all, strict}, nil
}

// Execute writes the template filled with data: maps, lists, texts, numbers and truth values.
func (t *parsedTemplate) Execute(w io.Writer, data any) error {
	s := &state{parsedTemplate: t, w: w, tree: t.tree, vars: []variable{{"$", data}}}
	return s.walk(data, t.tree.Root)
}

type variable struct {
	name  string
	value any
}

type state struct {
	*parsedTemplate
	w     io.Writer
	tree  *parse.Tree
	vars  []variable
	depth int
}

var (
	errBreak    = errors.New("break")
	errContinue = errors.New("continue")
)

// fail says where in the template something is wrong.
func (s *state) fail(at parse.Node, format string, args ...any) error {
	place, context := s.tree.ErrorContext(at)
	return fmt.Errorf("template: %s: executing %q at <%s>: %w", place, s.tree.Name, context, fmt.Errorf(format, args...))
}

func (s *state) walk(dot any, node parse.Node) error {
	switch node := node.(type) {
	case *parse.ListNode:
		if node == nil {
			return nil
		}
		for _, one := range node.Nodes {
			if err := s.walk(dot, one); err != nil {
				return err
			}
		}
	case *parse.TextNode:
		_, err := s.w.Write(node.Text)
		return err
	case *parse.ActionNode:
		v, err := s.pipe(dot, node.Pipe)
		if err != nil || len(node.Pipe.Decl) > 0 {
			return err
		}
		_, err = fmt.Fprint(s.w, shown(v))
		return err
	case *parse.IfNode:
		return s.branch(dot, &node.BranchNode, false)
	case *parse.WithNode:
		return s.branch(dot, &node.BranchNode, true)
	case *parse.RangeNode:
		return s.each(dot, node)
	case *parse.BreakNode:
		return errBreak
	case *parse.ContinueNode:
		return errContinue
	case *parse.TemplateNode:
		return s.other(dot, node)
	}
	return nil
}

func (s *state) branch(dot any, node *parse.BranchNode, with bool) error {
	defer func(n int) { s.vars = s.vars[:n] }(len(s.vars))
	v, err := s.pipe(dot, node.Pipe)
	switch {
	case err != nil:
		return err
	case !truth(v):
		return s.walk(dot, node.ElseList)
	case with:
		dot = v
	}
	return s.walk(dot, node.List)
}

func (s *state) each(dot any, node *parse.RangeNode) error {
	defer func(n int) { s.vars = s.vars[:n] }(len(s.vars))
	v, err := s.pipe(dot, node.Pipe)
	if err != nil {
		return err
	}
	var keys, values []any
	switch v := v.(type) {
	case []any:
		for i, one := range v {
			keys, values = append(keys, i), append(values, one)
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			keys, values = append(keys, key), append(values, v[key])
		}
	case nil:
	default:
		return s.fail(node.Pipe, "range can't iterate over %v", v)
	}
	if len(values) == 0 {
		return s.walk(dot, node.ElseList)
	}
	mark := len(s.vars)
	for i, one := range values {
		s.vars = s.vars[:mark]
		if n := len(node.Pipe.Decl); n > 0 {
			s.set(node.Pipe.Decl[n-1].Ident[0], one, node.Pipe.IsAssign)
			if n > 1 {
				s.set(node.Pipe.Decl[0].Ident[0], keys[i], node.Pipe.IsAssign)
			}
		}
		if err := s.walk(one, node.List); err == errBreak {
			break
		} else if err != nil && err != errContinue {
			return err
		}
	}
	return nil
}

const deepest = 1000

func (s *state) other(dot any, node *parse.TemplateNode) error {
	tree := s.others[node.Name]
	if tree == nil {
		return s.fail(node, "template %q not defined", node.Name)
	}
	if s.depth == deepest {
		return s.fail(node, "exceeded maximum template depth (%d)", deepest)
	}
	var v any
	if node.Pipe != nil {
		var err error
		if v, err = s.pipe(dot, node.Pipe); err != nil {
			return err
		}
	}
	return (&state{s.parsedTemplate, s.w, tree, []variable{{"$", v}}, s.depth + 1}).walk(v, tree.Root)
}

// set makes a variable, or changes the newest of its name.
func (s *state) set(name string, v any, assign bool) {
	for i := len(s.vars) - 1; assign && i >= 0; i-- {
		if s.vars[i].name == name {
			s.vars[i].value = v
			return
		}
	}
	s.vars = append(s.vars, variable{name, v})
}

func (s *state) pipe(dot any, node *parse.PipeNode) (v any, err error) {
	for i, c := range node.Cmds {
		var final []any
		if i > 0 {
			final = []any{v}
		}
		if v, err = s.command(dot, c, final); err != nil {
			return nil, err
		}
	}
	for _, d := range node.Decl {
		s.set(d.Ident[0], v, node.IsAssign)
	}
	return v, nil
}

// command calls a function, or gives the value that stands there alone.
func (s *state) command(dot any, c *parse.CommandNode, final []any) (any, error) {
	name, ok := c.Args[0].(*parse.IdentifierNode)
	if !ok {
		if len(c.Args) > 1 || final != nil {
			return nil, s.fail(c.Args[0], "can't give argument to non-function %s", c.Args[0])
		}
		return s.value(dot, c.Args[0])
	}
	var args []any
	for _, one := range c.Args[1:] {
		v, err := s.value(dot, one)
		if err != nil {
			return nil, err
		}
		args = append(args, v)
		if name.Ident == "and" && !truth(v) || name.Ident == "or" && truth(v) {
			return v, nil // the others are not looked at
		}
	}
	args = append(args, final...)
	if len(args) == 0 {
		return nil, s.fail(name, "wrong number of args for %s: want at least 1 got 0", name.Ident)
	}
	if name.Ident == "and" || name.Ident == "or" {
		return args[len(args)-1], nil
	}
	v, err := functions[name.Ident](args)
	if err != nil {
		return nil, s.fail(c, "error calling %s: %w", name.Ident, err)
	}
	return v, nil
}

func (s *state) value(dot any, node parse.Node) (any, error) {
	switch node := node.(type) {
	case *parse.DotNode:
		return dot, nil
	case *parse.NilNode:
		return nil, s.fail(node, "nil is not a command")
	case *parse.FieldNode:
		return s.fields(dot, node, node.Ident)
	case *parse.VariableNode:
		for i := len(s.vars) - 1; i >= 0; i-- {
			if s.vars[i].name == node.Ident[0] {
				return s.fields(s.vars[i].value, node, node.Ident[1:])
			}
		}
	case *parse.ChainNode:
		v, err := s.value(dot, node.Node)
		if err != nil {
			return nil, err
		}
		return s.fields(v, node, node.Field)
	case *parse.PipeNode:
		return s.pipe(dot, node)
	case *parse.IdentifierNode:
		return s.command(dot, &parse.CommandNode{Args: []parse.Node{node}}, nil)
	case *parse.BoolNode:
		return node.True, nil
	case *parse.StringNode:
		return node.Text, nil
	case *parse.NumberNode:
		if node.IsInt {
			return int(node.Int64), nil
		}
		return node.Float64, nil
	}
	return nil, s.fail(node, "can't evaluate %s", node)
}

func (s *state) fields(v any, at parse.Node, path []string) (any, error) {
	for _, name := range path {
		m, ok := v.(map[string]any)
		switch {
		case v == nil && s.strict:
			return nil, s.fail(at, "nil data; no entry for key %q", name)
		case v == nil:
			return nil, nil
		case !ok:
			return nil, s.fail(at, "can't evaluate field %s in type interface {}", name)
		}
		if v, ok = m[name]; !ok && s.strict {
			return nil, s.fail(at, "map has no entry for key %q", name)
		}
	}
	return v, nil
}

func shown(v any) any {
	if v == nil {
		return "<no value>"
	}
	return v
}

// truth tells whether a value counts as true: one that is neither empty nor zero.
func truth(v any) bool {
	switch v := whole(v).(type) {
	case nil:
		return false
	case bool:
		return v
	case int:
		return v != 0
	case float64:
		return v != 0
	}
	n, err := length(v)
	return err != nil || n > 0
}
