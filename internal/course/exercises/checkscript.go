package exercises

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/machine/shellparse"
)

// ParseCheck parses a step's check script, and returns the errors for which an exercise with it would not load.
func ParseCheck(text string) (*syntax.File, error) {
	script, err := shellparse.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("shell syntax: %w", err)
	}
	report := func(_ syntax.Node, message string) { err = errors.Join(err, errors.New(message)) }
	lintCheck(script, report)
	lintPasted(script, report)
	return script, err
}

// lintCheck reports what is valid shell syntax but would not work as intended in a check.
func lintCheck(script *syntax.File, report func(at syntax.Node, message string)) {
	syntax.Walk(script, func(node syntax.Node) bool {
		if _, ok := node.(*syntax.ProcSubst); ok {
			report(node, "process substitution is not available in checks; use a variable or a pipe")
		}
		return true
	})
}

// openingCurlyQuote matches where a word processor has replaced the quote that begins a word or a value.
var openingCurlyQuote = regexp.MustCompile(`(^|=)[“‘„]`)

// lintPasted reports the characters outside quotes that look like the shell's syntax, but that it reads as text.
func lintPasted(script *syntax.File, report func(at syntax.Node, message string)) {
	hereDocuments := map[*syntax.Word]bool{}
	syntax.Walk(script, func(node syntax.Node) bool {
		if redirect, ok := node.(*syntax.Redirect); ok {
			hereDocuments[redirect.Hdoc] = true
		}
		word, ok := node.(*syntax.Word)
		if !ok || hereDocuments[word] {
			return true
		}
		for _, part := range word.Parts {
			switch literal, ok := part.(*syntax.Lit); {
			case !ok:
			case strings.ContainsAny(literal.Value, "\u00a0\u202f\u2007"):
				report(literal, "this line has a no-break space outside quotes; replace it with a regular space")
			case openingCurlyQuote.MatchString(literal.Value):
				report(literal, `the shell reads a curly quote as text; replace it with a straight quote (")`)
			}
		}
		return true
	})
}
