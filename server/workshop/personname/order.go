package personname

import (
	"regexp"
	"strings"
)

// suffixes follow a family name. Those that can also be names or initials, such as V, Md, Ii and Junior, are left out.
const suffixes = `(?:(?i:[js]n?r|esq|ph\.?d|ed\.d|[bm]\.?sc|mba)|II|ii|III|iii|IV|iv|M\.?D|J\.D|EdD|DDS|CPA)\.?`

var (
	trailingSuffixes = regexp.MustCompile(`(?:(?:, ?| )` + suffixes + `)+$`)
	onlySuffixes     = regexp.MustCompile(`^` + suffixes + `(?: ` + suffixes + `)*$`)
	anyCaseSuffix    = regexp.MustCompile(`(?i)^` + suffixes + `$`)
	// In "Example, JR", the capitals are initials.
	lastAndInitials = regexp.MustCompile(`^([^ ,]+), ([A-Z]{2}|[A-Z]\.[A-Z]\.)$`)
)

// IsSuffix reports whether text has nothing but suffixes such as "Jr." or "III PhD".
func IsSuffix(text string) bool { return onlySuffixes.MatchString(text) }

// CutSuffix splits "Martin King, Jr." into "Martin King" and ", Jr.".
func CutSuffix(name string) (rest, suffix string) {
	suffix = trailingSuffixes.FindString(name)
	return strings.TrimSuffix(name, suffix), suffix
}

// Join puts a given name before a family name, and the suffixes of both at the end. Either can be empty.
func Join(first, last string) string {
	first, suffix := CutSuffix(first)
	return strings.TrimSpace(first+" "+last) + suffix
}

// FirstLast converts "Lovelace, Ada" to "Ada Lovelace", and "King, Martin, Jr." to "Martin King, Jr.". It returns other
// names unchanged.
func FirstLast(name string) string {
	if match := lastAndInitials.FindStringSubmatch(name); match != nil {
		return match[2] + " " + match[1]
	}
	rest, suffix := CutSuffix(name)
	last, first, ok := strings.CutLast(rest, ", ")
	if family, _ := CutSuffix(last); !ok || strings.Contains(family+first, ",") {
		return name
	}
	return Join(first, last) + suffix
}

// Equal reports whether two names are the same except for case, invisible characters, "Last, First" notation, and the
// place and punctuation of suffixes.
func Equal(a, b string) bool {
	// Case decides whether "MD" is a suffix, so it could otherwise tell two spellings of one name apart.
	return strings.EqualFold(Visible(a), Visible(b)) || strings.EqualFold(comparableForm(a), comparableForm(b))
}

func comparableForm(name string) string {
	var words, last []string
	for word := range strings.FieldsSeq(strings.ReplaceAll(FirstLast(Visible(name)), ",", " ")) {
		if anyCaseSuffix.MatchString(word) {
			last = append(last, strings.ReplaceAll(word, ".", ""))
		} else {
			words = append(words, word)
		}
	}
	return strings.Join(append(words, last...), " ")
}
