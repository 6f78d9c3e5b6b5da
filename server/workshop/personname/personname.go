// Package personname compares and sorts people's names.
package personname

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// plainLetters replaces the letters that Unicode does not decompose into a letter and an accent.
var plainLetters = strings.NewReplacer("ø", "o", "ł", "l", "đ", "d", "ð", "d", "ı", "i", "æ", "ae", "œ", "oe", "þ", "th")

// Fold removes case, accents, apostrophes and invisible characters. Folded names sort alphabetically.
func Fold(name string) string {
	return plainLetters.Replace(strings.Map(func(r rune) rune {
		// Combining marks outside this block are vowels in other scripts, and tell names apart.
		accent := r >= 0x300 && r <= 0x36f
		if accent || strings.ContainsRune("'’‘`´ʼʻ′", r) {
			return -1
		}
		return r
	}, norm.NFD.String(cases.Fold().String(Visible(name)))))
}

// Key is equal for names that differ only in case, accents, apostrophes, separators and word order.
func Key(name string) string {
	words := strings.FieldsFunc(Fold(name), func(r rune) bool {
		return r == ',' || r == '.' || unicode.IsSpace(r) || unicode.Is(unicode.Pd, r)
	})
	slices.Sort(words)
	return cmp.Or(strings.Join(words, " "), name)
}
