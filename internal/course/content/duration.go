package content

import (
	"regexp"
	"strings"
	"unicode"
)

// The rates of [EstimateMinutes]. README.md states their basis.
const (
	wordsPerMinute     = 200
	secondsPerBlock    = 20
	secondsPerQuestion = 15
)

var (
	shellFence      = regexp.MustCompile("(?m)^[> \t]*(?:```+|~~~+)[ \t]*sh(?:[ \t].*)?$")
	questionCallout = regexp.MustCompile(`(?mi)^> *\[!(?:PREDICT|QUESTION|PUZZLE)\]`)
)

// EstimateMinutes derives a lesson's duration from the text of its lesson.md. It does not render the text, so a server
// can list the lessons without that delay.
func EstimateMinutes(text string) int {
	words, blocks, questions := countWork(text)
	seconds := words*60/wordsPerMinute + blocks*secondsPerBlock + questions*secondsPerQuestion
	return max(1, (seconds+30)/60)
}

// countWork leaves out the front matter and the sources, which learners need not read.
func countWork(text string) (words, blocks, questions int) {
	text = body(text)
	words = countWords(text) - countWords(section(text, "Sources"))
	for _, fence := range shellFence.FindAllString(text, -1) {
		if !strings.Contains(fence, "norun") {
			blocks++
		}
	}
	return words, blocks, len(questionCallout.FindAllString(text, -1))
}

// countWords skips what is only punctuation, such as list markers and the borders of tables.
func countWords(text string) int {
	isAlphanumeric := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	words := 0
	for field := range strings.FieldsSeq(text) {
		if strings.ContainsFunc(field, isAlphanumeric) {
			words++
		}
	}
	return words
}
