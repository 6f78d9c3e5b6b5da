package content

import (
	"regexp"
	"strings"
)

// This file compares the output of a block with the output that its lesson shows.

// labNotice matches a line about a known difference. A lesson need not quote it, so a new notice breaks no lesson.
var labNotice = regexp.MustCompile(`(?m)^lab: .*the lab does not simulate.*\n`)

// MatchesShown tells whether an output is what a lesson shows of it: … stands for
// anything within a line, a line of … for any number of lines. Blanks at the
// ends of lines do not count.
func MatchesShown(output, shown string) bool {
	var pattern strings.Builder
	pattern.WriteString(`^`)
	for line := range strings.Lines(strings.TrimSpace(shown)) {
		line = strings.TrimRight(line, " \t\n")
		if line == "…" {
			pattern.WriteString(`(?:.*\n)*?`)
			continue
		}
		pattern.WriteString(strings.ReplaceAll(regexp.QuoteMeta(line), "…", `.*`) + `[ \t]*\n`)
	}
	pattern.WriteString(`$`)
	matches := func(text string) bool {
		return regexp.MustCompile(pattern.String()).MatchString(strings.TrimSpace(text) + "\n")
	}
	return matches(output) || matches(labNotice.ReplaceAllString(output, ""))
}
