package console

import (
	"strconv"
	"strings"
	"unicode"
)

// An error names its place first and its cause last, so a long line keeps both of its ends.
const keptRunes = 400

// Brief prepares an error for a terminal. It may quote any input, so this shortens long lines and escapes control characters.
func Brief(message string) string {
	var out strings.Builder
	for line := range strings.Lines(message) {
		runes := []rune(line)
		if len(runes) > 2*keptRunes {
			runes = []rune(string(runes[:keptRunes]) + "…" + string(runes[len(runes)-keptRunes:]))
		}
		for _, r := range runes {
			if unicode.IsControl(r) && r != '\n' && r != '\t' {
				out.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
			} else {
				out.WriteRune(r)
			}
		}
	}
	return out.String()
}
