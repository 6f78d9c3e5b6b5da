package content

import (
	"html"
	"regexp"
	"strings"
	"unicode/utf8"
)

// Browsers break lines behind hyphens, and a flag that is cut there is not one
// any more. Words of code that have one are kept whole, up to a length that
// fits into a phone's column; longer ones at least keep their flag's name.
const wholeChars = 32

var (
	codeElement = regexp.MustCompile(`(?s)<code>.*?</code>`)
	taggedOrNot = regexp.MustCompile(`<[^>]*>|[^<\s]+`)
	flagName    = regexp.MustCompile(`^--?[a-z][a-z0-9-]*`)
)

// keepWhole marks the words of code that no line may break in.
func keepWhole(page string) string {
	return codeElement.ReplaceAllStringFunc(page, func(code string) string {
		if !strings.Contains(code, "-") {
			return code
		}
		return taggedOrNot.ReplaceAllStringFunc(code, wholeWord)
	})
}

// TitleHTML is a title as HTML, in whose words no line may break: kube-apiserver is one.
func TitleHTML(title string) string {
	return taggedOrNot.ReplaceAllStringFunc(html.EscapeString(title), wholeWord)
}

func wholeWord(word string) string {
	name := word
	switch {
	case word[0] == '<' || !hyphenInside.MatchString(word):
		return word
	case utf8.RuneCountInString(word) > wholeChars:
		name = flagName.FindString(word)
	}
	if name == "" {
		return word
	}
	return `<span class="whole">` + name + `</span>` + word[len(name):]
}

// A hyphen with something behind it: there a line could break.
var hyphenInside = regexp.MustCompile(`-.`)
