package exercises

import (
	"errors"
	"fmt"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/internal/shellparse"
)

// ParseCheck parses a step's check script, and returns the errors for which an exercise with it would not load.
func ParseCheck(text string) (*syntax.File, error) {
	script, err := shellparse.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("shell syntax: %w", err)
	}
	lintCheck(script, func(_ syntax.Node, message string) { err = errors.Join(err, errors.New(message)) })
	return script, err
}

// lintCheck reports what is valid shell syntax but would not work as intended in a check.
func lintCheck(script *syntax.File, report func(at syntax.Node, message string)) {
	syntax.Walk(script, func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.ProcSubst:
			report(node, "process substitution is not available in checks; use a variable or a pipe")
		case *syntax.Word:
			for _, part := range node.Parts {
				if literal, ok := part.(*syntax.Lit); ok && strings.ContainsAny(literal.Value, "\u00a0\u202f\u2007") {
					report(literal, "this line has a no-break space outside quotes; replace it with a regular space")
				}
			}
		}
		return true
	})
}
