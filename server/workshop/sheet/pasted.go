package sheet

import (
	"cmp"
	"regexp"
	"strings"

	"quorumlab/server/workshop/personname"
)

var (
	// markdownLine is a code fence, or the rule under a table's header.
	markdownLine = regexp.MustCompile("(?m)^[ \t]*((```|~~~).*|[|: -]*---[|: -]*)$")
	mailbox      = regexp.MustCompile(`([^<>;]*)<([^<>\s]+@[^<>\s]+)>[\s;,]*`)
	mailHeader   = regexp.MustCompile(`(?i)^\s*(to|cc|bcc):`)
	bareAddress  = regexp.MustCompile(`^[^\s@<>,;|"]+@[^\s@<>,;|"]+$`)
)

func isAddress(text string) bool { return bareAddress.MatchString(text) }

// addresses reads a text that has nothing but email addresses, on one line or many. It returns nil for any other.
func addresses(text string) *table {
	t := &table{columns: map[string]int{EmailAddress: 0}}
	for i, line := range strings.Split(text, "\n") {
		line = Clean(mailHeader.ReplaceAllString(line, ""))
		for word := range strings.FieldsFuncSeq(line, func(r rune) bool { return strings.ContainsRune(" ,;", r) }) {
			if !isAddress(word) {
				return nil
			}
			t.all = append(t.all, row{i + 1, []string{word}})
		}
	}
	if t.rows = t.all; len(t.rows) == 0 {
		return nil
	}
	return t
}

// recipients reads a list copied from an email client: "Ada <a@example.org>; Ben <b@example.org>".
// It returns nil unless the text starts with such a recipient.
func recipients(text string) *table {
	first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	if !mailbox.MatchString(first) {
		return nil
	}
	t := &table{columns: map[string]int{fullName: 0, EmailAddress: 1}}
	for i, line := range strings.Split(text, "\n") {
		line = mailHeader.ReplaceAllString(line, "")
		for _, match := range mailbox.FindAllStringSubmatch(line, -1) {
			name := personname.FirstLast(strings.Trim(Clean(match[1]), `"'`))
			t.rows = append(t.rows, row{i + 1, []string{name, Clean(match[2])}})
		}
		for rest := range strings.SplitSeq(mailbox.ReplaceAllString(line, ";"), ";") {
			if rest = Clean(rest); strings.Contains(rest, "@") && !trailingAddress.MatchString(rest) {
				t.rows = append(t.rows, row{i + 1, []string{"", rest}})
			} else if rest != "" {
				t.rows = append(t.rows, row{i + 1, []string{rest}})
			}
		}
	}
	t.all = t.rows
	t.splitNames()
	return t
}

// idPattern has five digits or a prefix, because a shorter number could be a year.
const idPattern = `(\d{5,}|[A-Za-z]{1,3}\d{3,})`

// A list that someone typed can have an address or an ID after some of its names.
var (
	trailingAddress = regexp.MustCompile(`^([^@]*\pL[^@]*?)[ ,;(<–-]* [(<]?([^\s@<>(),;|"]+@[^\s@<>(),;|"]+)[)>]?$`)
	trailingID      = regexp.MustCompile(`^([^@]*\pL[^@]*?)(?:[,;] ?| \(| [–-] )` + idPattern + `\)?$`)
	// After a single word, a number is more likely part of a pseudonym.
	spacedID = regexp.MustCompile(`^([^@]*\pL[^@]* [^@]*\pL\.?) ` + idPattern + `$`)
)

// splitName returns the name, the address and the ID in a typed line. The last two can be empty.
func splitName(line string) []string {
	address := ""
	if match := trailingAddress.FindStringSubmatch(line); match != nil {
		line, address = match[1], match[2]
	}
	for _, pattern := range []*regexp.Regexp{trailingID, spacedID} {
		if match := pattern.FindStringSubmatch(line); match != nil {
			return []string{match[1], address, match[2]}
		}
	}
	return []string{line, address, ""}
}

// splitNames moves addresses and IDs out of the names of a table that has no other columns. Learners could otherwise
// neither match their name, nor prove that it is theirs.
func (t *table) splitNames() {
	name, hasNames := t.columns[fullName]
	address, hasAddresses := t.columns[EmailAddress]
	if !hasNames || t.doubt != nil {
		return
	}
	var rows []row
	found := false
	for _, r := range t.rows {
		cells := splitName(r.cell(name))
		found = found || cells[0] != r.cell(name)
		if hasAddresses {
			cells[1] = cmp.Or(r.cell(address), cells[1])
		}
		rows = append(rows, row{r.line, cells})
	}
	if found {
		t.all, t.rows, t.columns = rows, rows, map[string]int{fullName: 0, EmailAddress: 1, IDNumber: 2}
	}
}
