package sheet

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

const (
	// Word's bullets arrive as private-use characters of the Symbol and Wingdings fonts.
	bullet     = `[•◦‣⁃∙·●○■□▪▫◆◇❖➢➤►▶→✓✔✅☐☑☒・\x{f000}-\x{f0ff}]\x{fe0f}?`
	checkbox   = `\[[ xX✓]?\]`
	listNumber = `(?:\d{1,4}[)）、]|[(（\[]\d{1,4}[)）\]])`
	gap        = `[\t\p{Zs}]`
)

var (
	// marker matches what a list puts before an item. A dash or "1." needs a gap, as in "-1" and "1.5" they are not markers.
	marker = regexp.MustCompile(`^\p{Zs}*(?:(?:` + bullet + `|` + checkbox + `|` + listNumber + `)` + gap + `*|` +
		`(?:[-–—*+>]|\(?[a-zA-Z]\)|#\d{1,4}|\d{1,4}(?:(?:\.\d{1,2})*\.|:| [-–—]))(?:` + gap + `+|$))+`)
	// tabbedMarker is a marker only because Word has put a tab after it. Otherwise, it could be an initial.
	tabbedMarker = regexp.MustCompile(`^\p{Zs}*(?:[o§Øü]|[a-zA-Z]\.|[ivxIVX]+\.)\t`)
	// tightNumber is "1." directly before a capital, which an address or a decimal number does not have.
	tightNumber = regexp.MustCompile(`^\d{1,4}\.(\p{Lu}[^@]*)$`)
	// storedMarker is anything that an import may have left at the start of a name, or of its second half.
	storedMarker = regexp.MustCompile(`^(?:(?:\d{1,4}|[o§Øü]|[a-zA-Z]\.|[ivxIVX]+\.) |[-*])|` + bullet + ` `)
)

// withoutMarker removes the number, bullet or checkbox before a list's item.
func withoutMarker(item string) string {
	return tightNumber.ReplaceAllString(marker.ReplaceAllString(item, ""), "$1")
}

// countedPrefixes are markers only if every item has its own: "1 Ada" and "2 Ben", but not a lone "50 Example".
var countedPrefixes = []func(i int) string{
	func(i int) string { return fmt.Sprint(i+1, " ") },
	func(i int) string { return fmt.Sprintf("%c. ", 'a'+i) },
	func(int) string { return "-" },
	func(int) string { return "*" },
}

// withoutMarkers removes the markers of a pasted list. Lines keep their numbers.
func withoutMarkers(text string) string {
	lines := strings.Split(text, "\n")
	var items []*string
	for i, line := range lines {
		// A tab before a marker is the indentation of a nested list. Before anything else, it ends an empty cell.
		item := strings.TrimLeft(line, "\t")
		if bare := withoutMarker(tabbedMarker.ReplaceAllString(item, "")); bare != item {
			lines[i] = bare
		}
		if strings.TrimSpace(lines[i]) != "" {
			items = append(items, &lines[i])
		}
	}
	for _, prefix := range countedPrefixes {
		counted := len(items) > 1
		for i, item := range items {
			counted = counted && strings.HasPrefix(*item, prefix(i))
		}
		if counted {
			for i, item := range items {
				*item = strings.TrimPrefix(*item, prefix(i))
			}
		}
	}
	return strings.Join(lines, "\n")
}

// NameKeys returns the keys under which an import finds a stored name. The name may still have a list's marker,
// an address or an ID.
func NameKeys(name string) []string {
	bare := storedMarker.ReplaceAllString(withoutMarker(Clean(name)), "")
	return slices.Compact([]string{words(name), words(withoutMarker(Clean(name))), words(bare), words(splitName(bare)[0])})
}
