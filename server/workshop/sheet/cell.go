package sheet

import (
	"regexp"
	"strings"

	"golang.org/x/text/unicode/norm"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop/personname"
)

// Clean makes one line of a cell or a name, and one form of letters that have two (é as one
// character or as e with an accent). What cannot be seen goes: it would turn round the text
// that follows, or make two names look the same. Nothing is left of a text without a letter.
func Clean(s string) string {
	return norm.NFC.String(personname.Tidy(strings.ToValidUTF8(s, "\ufffd")))
}

// quote keeps a name from being read as a number, a date or a time. Identifiers are written without it, because a
// platform looks for them as they are.
func quote(s string) string {
	if s = Clean(s); counted.MatchString(s) {
		return "'" + s
	}
	return s
}

// unquote restores a cell of one of our exports.
func unquote(s string) string {
	if rest, ok := strings.CutPrefix(s, "'"); ok && counted.MatchString(rest) {
		return rest
	}
	return readable.UnguardCell(s)
}

// counted is text that a spreadsheet takes for a number, a date or a time: 007, 1E5, 3/4.
var counted = regexp.MustCompile(`^['"\s]*\d[\d\s.,:/eE%-]*$`)
