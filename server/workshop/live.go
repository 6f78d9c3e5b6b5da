package workshop

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"quorumlab/server/workshop/sheet"
)

// The limits of live teaching. Lengths are in characters. docs/teach/live.md lists them.
const (
	MaxHandLength   = 300
	MaxNoteLength   = 2000
	MaxNotes        = 200 // to one learner
	MaxPollLength   = 1000
	MaxAnswerLength = 300
	maxChoices      = 8

	MaxPresentations     = 200 // in a workshop
	MaxPresentedRuns     = 500 // this and the following: in one presentation
	MaxPolls             = 100
	MaxPresentationBytes = 20 << 20
)

// BrowserID matches the IDs that browsers choose.
var BrowserID = regexp.MustCompile(`^[a-z0-9]{16,64}$`)

// CleanText checks the length of a message, and removes control characters other than newlines and tabs.
func CleanText(what, text string, required bool, limit int) (string, error) {
	text = strings.TrimSpace(strings.Map(func(r rune) rune {
		if r != '\n' && r != '\t' && (unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r)) {
			return -1
		}
		return r
	}, text))
	switch {
	case utf8.RuneCountInString(text) > limit:
		return "", Invalid("%s can have at most %d characters", what, limit)
	case required && sheet.Clean(text) == "":
		return "", Invalid("%s must not be empty", what)
	}
	return text, nil
}
