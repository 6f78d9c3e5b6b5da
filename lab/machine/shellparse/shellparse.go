// Package shellparse parses Bash for the lab's shell, and for the tools that check what it will run.
package shellparse

import (
	"fmt"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// Parse parses a script. A here-document without its closing word is a [syntax.ParseError] that more lines can
// complete. The parser alone would end it with the text, so a shell would run the lines of a document that is still
// being typed as commands.
func Parse(text string, options ...syntax.ParserOption) (*syntax.File, error) {
	file, err := syntax.NewParser(options...).Parse(strings.NewReader(text), "")
	if err != nil || !strings.Contains(text, "<<") {
		return file, err
	}
	syntax.Walk(file, func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.CmdSubst:
			return !node.Backquotes // the closing backquote also closes a here-document
		case *syntax.Redirect:
			isDocument := node.Op == syntax.Hdoc || node.Op == syntax.DashHdoc
			if err == nil && isDocument && !node.ClosePos.IsValid() {
				word := text[node.Word.Pos().Offset():node.Word.End().Offset()]
				err = syntax.ParseError{Pos: node.Pos(), Text: fmt.Sprintf("unclosed here-document %#q", word), Incomplete: true}
			}
		}
		return true
	})
	if err != nil {
		return nil, err
	}
	return file, nil
}
