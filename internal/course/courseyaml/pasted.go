package courseyaml

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"
)

// Text from a web page or a word processor has characters that look like YAML's syntax, but are not.
const (
	noBreakSpaces = "\u00a0\u202f\u2007"
	invisible     = noBreakSpaces + "\u00ad\u2000-\u200f\u205f\u2060\u3000\ufeff"
	curlyQuotes   = "“”„‘’‚«"
)

var (
	// A tab in the indentation or after a list marker.
	structuralTab = regexp.MustCompile(`^[ -]*\t`)
	// An invisible character in the same places, or next to the colon of a field.
	structuralInvisible = regexp.MustCompile(`^[ -]*(\w+(: *(\{[^"']*?)?)?)?[` + invisible + `]`)
	anyInvisible        = regexp.MustCompile(`^.*?[` + invisible + `]`)
	// A list item that YAML reads as text, because of an invisible character.
	falseItem = regexp.MustCompile(`^([` + invisible + `][ ` + invisible + `]*- |[ ` + invisible + `]*-[` + invisible + `])`)
)

// proseFields may start with a curly quote, because people read them. So may everything within varyField.
var proseFields = []string{"title", "summary", "part", "name", "say", "explain", "hint", "hints", varyField}

const varyField = "vary"

// checkPasted refuses the pasted characters that would otherwise change a value without any error.
func (r *resolver) checkPasted(n *yaml.Node, field string) {
	if n.Style != 0 { // the author has delimited it
		return
	}
	first, _ := utf8.DecodeRuneInString(n.Value)
	if strings.ContainsRune(curlyQuotes, first) && !slices.Contains(proseFields, field) {
		r.fail(n, `%c is a curly quote, which YAML reads as part of the text; replace it with a straight quote (")`, first)
	}
	switch {
	case falseItem.MatchString(n.Value):
		r.fail(n, "this is not a list item, because the space next to its - is not a regular one")
	case strings.ContainsRune(noBreakSpaces, first) && !slices.Contains(proseFields, field):
		r.fail(n, "this value starts with a space that YAML does not remove")
	}
}

// WithCause puts an invisible character that explains the errors of a text before them. Such a character is legal in
// a value, so it is only reported once something has failed, and that error may well be about another line.
func WithCause(text []byte, errs []Error) []Error {
	if len(errs) == 0 {
		return nil
	}
	failed := map[int]bool{}
	for _, e := range errs {
		failed[e.Line] = true
	}
	isSyntaxError := !parses(string(text))
	for i, line := range strings.Split(string(text), "\n") {
		prefix := structuralInvisible.FindString(line)
		if prefix == "" && failed[i+1] {
			prefix = anyInvisible.FindString(line)
		}
		if prefix == "" && isSyntaxError {
			prefix = structuralTab.FindString(line)
		}
		if prefix != "" {
			char, _ := utf8.DecodeLastRuneInString(prefix)
			return slices.Insert(errs, 0, Error{i + 1, utf8.RuneCountInString(prefix), describe(char)})
		}
	}
	return errs
}

func describe(char rune) string {
	switch {
	case char == '\t':
		return "this is a tab; YAML must be indented with spaces"
	case strings.ContainsRune(noBreakSpaces, char):
		return fmt.Sprintf("this is a no-break space (%U); replace it with a regular space", char)
	}
	return fmt.Sprintf("this is an invisible character (%U); remove it, or replace it with a regular space", char)
}
