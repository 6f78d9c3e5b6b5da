package author

import (
	"fmt"
	"path"
	"slices"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/internal/course/content"
	"quorumlab/lab/machine/shellparse"
)

// The code in hiddenerrors*.go finds the commands of a lesson that change state and hide their errors. A reader who copies
// such a command continues after it has failed.

// FindHiddenErrors checks a page's sh blocks, which share their functions. It skips what it cannot parse.
func FindHiddenErrors(file string, blocks []content.Block) content.Problems {
	f := finder{file: file, functions: map[string]function{}}
	for _, block := range blocks {
		if block.Lang == "sh" {
			f.script(block.Text, scope{firstLine: block.Line})
		}
	}
	return f.problems
}

type finder struct {
	file      string
	functions map[string]function
	problems  content.Problems
}

type function struct {
	body      *syntax.Stmt
	firstLine int
}

// scope is what a command inherits from the commands around it.
type scope struct {
	firstLine int // where the parsed script starts in the file

	// The line of the redirection or pipe that hides each stream, or 0. A stream that goes to a file is not hidden.
	stdoutHiddenAt, stderrHiddenAt int
}

func (s scope) line(at syntax.Pos) int { return s.firstLine + int(at.Line()) - 1 }

func (s scope) redirect(r *syntax.Redirect) scope {
	target := text(r.Word)
	duplicates := r.Op == syntax.DplOut
	hiddenAt := 0
	switch {
	case target == "/dev/null", duplicates && target == "-":
		hiddenAt = s.line(r.Pos())
	case duplicates && target == "1":
		hiddenAt = s.stdoutHiddenAt
	case duplicates && target == "2":
		hiddenAt = s.stderrHiddenAt
	}
	writes := duplicates || r.Op == syntax.RdrOut || r.Op == syntax.AppOut
	switch {
	case r.Op == syntax.RdrAll, r.Op == syntax.AppAll, duplicates && target == "/dev/null":
		s.stdoutHiddenAt = hiddenAt
		s.stderrHiddenAt = hiddenAt
	case !writes:
	case r.N == nil || r.N.Value == "1":
		s.stdoutHiddenAt = hiddenAt
	case r.N.Value == "2":
		s.stderrHiddenAt = hiddenAt
	}
	return s
}

func (f *finder) script(source string, s scope) {
	if parsed, err := shellparse.Parse(source); err == nil {
		f.walk(parsed, s)
	}
}

func (f *finder) walk(root syntax.Node, s scope) {
	syntax.Walk(root, func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.FuncDecl:
			f.functions[node.Name.Value] = function{node.Body, s.firstLine}
		case *syntax.Stmt:
			f.statement(node, s)
			return false
		case *syntax.CmdSubst:
			captured := s
			captured.stdoutHiddenAt = 0
			for _, statement := range node.Stmts {
				f.statement(statement, captured)
			}
			return false
		case *syntax.BinaryCmd:
			if node.Op == syntax.Pipe || node.Op == syntax.PipeAll {
				f.pipe(node, s)
				return false
			}
		}
		return true
	})
}

func (f *finder) pipe(pipe *syntax.BinaryCmd, s scope) {
	left := s
	call, isCall := pipe.Y.Cmd.(*syntax.CallExpr)
	if !isCall || !keepsLines.MatchString(join(unwrap(call.Args))) {
		left.stdoutHiddenAt = s.line(pipe.OpPos)
	}
	if pipe.Op == syntax.PipeAll {
		left.stderrHiddenAt = left.stdoutHiddenAt
	}
	f.statement(pipe.X, left)
	f.statement(pipe.Y, s)
}

func (f *finder) statement(statement *syntax.Stmt, outer scope) {
	inner := outer
	for _, r := range statement.Redirs {
		inner = inner.redirect(r)
	}
	switch command := statement.Cmd.(type) {
	case nil:
	case *syntax.CallExpr:
		f.walk(command, outer) // the shell expands arguments before it redirects
		args := unwrap(command.Args)
		f.call(args, inner)
		if script := hereScript(args, statement.Redirs); script != nil {
			f.nested([]*syntax.Word{script}, inner)
		}
	default:
		f.walk(command, inner)
	}
}

func (f *finder) call(args []*syntax.Word, s scope) {
	if len(args) == 0 {
		return
	}
	name := path.Base(text(args[0]))
	if called, found := f.functions[name]; found {
		delete(f.functions, name) // it may call itself
		s.firstLine = called.firstLine
		f.statement(called.body, s)
		f.functions[name] = called
		return
	}
	if script := scriptArguments(name, args[1:]); len(script) > 0 {
		f.nested(script, s)
		return
	}
	if s.stderrHiddenAt != 0 && !isReadOnly(name, args[1:]) {
		f.report(name, s.stderrHiddenAt)
	}
}

// nested checks words that another shell parses.
func (f *finder) nested(words []*syntax.Word, s scope) {
	s.firstLine = s.line(words[0].Pos())
	f.script(join(words), s)
}

// report names only the first command whose errors a line hides.
func (f *finder) report(name string, line int) {
	if slices.ContainsFunc(f.problems, func(p content.Problem) bool { return p.Line == line }) {
		return
	}
	message := fmt.Sprintf("`%s` may change state, and this line hides its errors; do not discard or filter stderr", name)
	f.problems = append(f.problems, content.Problem{File: f.file, Line: line, Text: message})
}
