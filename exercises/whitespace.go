package exercises

import (
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"
)

var (
	// A tab in the indentation or after a list marker.
	structuralTab = regexp.MustCompile(`^[ -]*\t`)
	// A no-break space in the same places, or next to the colon of a field.
	structuralNoBreak = regexp.MustCompile(`^[ -]*(\w+(: *(\{[^"']*?)?)?)?[\x{a0}\x{202f}\x{2007}]`)
)

// explainWhitespace looks for an invisible character that explains why a file was rejected. Text that was pasted from a
// web page or a word processor often contains one, and the parser then reports an unrelated error.
func explainWhitespace(file, text string, syntaxError bool) error {
	for i, line := range strings.Split(text, "\n") {
		if prefix := structuralNoBreak.FindString(line); prefix != "" {
			char, _ := utf8.DecodeLastRuneInString(prefix)
			return fmt.Errorf("%s:%d:%d: this is a no-break space (%U); replace it with a regular space",
				file, i+1, utf8.RuneCountInString(prefix), char)
		}
		if prefix := structuralTab.FindString(line); prefix != "" && syntaxError {
			return fmt.Errorf("%s:%d:%d: this is a tab; YAML must be indented with spaces", file, i+1, len(prefix))
		}
	}
	return nil
}
