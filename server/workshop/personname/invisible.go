package personname

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// blanks are drawn as empty space, although Unicode does not call them spaces: the Hangul fillers, the empty braille
// pattern, the Egyptian blanks, the Khitan filler, the null notehead and the placeholder of a pasted object.
const blanks = "\u115f\u1160\u3164\uffa0\u2800\U00013441\U00013442\U00016fe4\U0001d159\ufffc"

// ignorable includes every Default_Ignorable_Code_Point of Unicode.
func ignorable(r rune) bool {
	return unicode.In(r, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
}

// shapes reports whether an ignorable character changes how its neighbors are drawn. Persian and Sinhala names need the
// joiners, Japanese and Mongolian ones the variation selectors, and some flags the tags.
func shapes(r rune) bool {
	tag := r >= 0xe0020 && r <= 0xe007f
	return tag || unicode.In(r, unicode.Join_Control, unicode.Variation_Selector) || r == '\u180e'
}

func separates(r rune) bool {
	return unicode.IsSpace(r) || unicode.IsControl(r) || strings.ContainsRune(blanks, r)
}

// Tidy returns text as one line with single spaces, and without the invisible characters that have no use where they
// are. It returns "" if nothing can be seen.
func Tidy(text string) string {
	var words []string
	for word := range strings.FieldsFuncSeq(text, separates) {
		shapeable := false
		word = strings.Map(func(r rune) rune {
			switch {
			case ignorable(r) && !(shapeable && shapes(r)):
				return -1
			case !ignorable(r) && !unicode.IsMark(r): // an accent belongs to the letter before it
				shapeable = !unicode.Is(unicode.Latin, r)
			}
			return r
		}, word)
		if word != "" {
			words = append(words, word)
		}
	}
	text = strings.Join(words, " ")
	if !strings.ContainsFunc(text, func(r rune) bool { return unicode.In(r, unicode.L, unicode.N, unicode.P, unicode.S) }) {
		return ""
	}
	return text
}

// Visible is equal for names that differ only by invisible characters. It is for comparing, since it also removes those
// that a script needs.
func Visible(name string) string {
	return norm.NFC.String(strings.Map(func(r rune) rune {
		if ignorable(r) {
			return -1
		}
		return r
	}, Tidy(name)))
}
