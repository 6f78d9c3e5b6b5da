package sheet

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"
	"unicode"

	"quorumlab/server/workshop/personname"
)

// table is what of a file is about people.
type table struct {
	columns map[string]int
	all     []row
	rows    []row // the end of all
	quotes  []Remark
	notes   []Remark
	doubt   error          // why the columns are only a guess
	zeros   map[string]int // by column
}

func (t *table) has(column string) bool {
	_, ok := t.columns[column]
	return ok
}

// find finds the separator, the header and the people of a text.
func find(text string) (*table, error) {
	text = markdownLine.ReplaceAllString(text, "")
	list := withoutMarkers(text)
	if t := cmp.Or(recipients(list), addresses(list)); t != nil {
		return t, nil
	}
	text, said := separator(text)
	tries := separators
	if said != 0 {
		tries = []rune{said}
	}
	var best *table
	wide := 0
	for _, sep := range tries {
		rows, quotes := split(text, sep)
		t, width := headed(rows)
		if t == nil || best != nil && (len(t.columns) < len(best.columns) || len(t.columns) == len(best.columns) && width <= wide) {
			continue
		}
		if sep == ',' {
			rejoinSuffixes(text, t.rows, width)
		}
		t.quotes = quotes
		best, wide = t, width
	}
	if best != nil {
		return best, nil
	}
	// In a table whose columns the user has to choose, "-" and "1." can be cells.
	if t, err := headless(withoutMarkers(text), tries); err == nil && t.doubt == nil {
		return t, nil
	}
	return headless(text, tries)
}

// rejoinSuffixes undoes the split at the comma of "Martin King, Jr.", in rows that have more than width cells.
func rejoinSuffixes(text string, rows []row, width int) {
	lines := strings.Split(text, "\n")
	for n := range rows {
		r := &rows[n]
		for i := 1; i < len(r.cells) && len(r.cells) > width; i++ {
			if !personname.IsSuffix(r.cells[i]) || !strings.Contains(lines[r.line-1], ", "+r.cells[i]) {
				continue
			}
			joined := r.cells[i-1] + ", " + r.cells[i]
			if initials := i == 1 && personname.FirstLast(joined) != joined; !initials {
				r.cells = slices.Replace(r.cells, i-1, i+1, joined)
				i--
			}
		}
	}
}

// headed takes the row that names most columns for the header, and tells its width.
func headed(rows []row) (t *table, width int) {
	header := 0
	for i, r := range rows[:min(len(rows), maxAbove)] {
		if at := columns(r.cells); at != nil && (t == nil || len(at) > len(t.columns)) {
			t, header, width = &table{columns: at, all: rows, rows: rows[i+1:]}, i, len(r.cells)
		}
	}
	for _, r := range rows[:header] {
		t.note(r, "this is above the header and was taken for a title")
	}
	return t, width
}

// headless reads a table in which no header names the people.
func headless(text string, tries []rune) (*table, error) {
	t := &table{columns: map[string]int{}}
	var used rune
	for _, sep := range tries {
		found, remarks := split(text, sep)
		if t.all == nil || wider(found) {
			t.all, t.quotes, used = found, remarks, sep
		}
	}
	if t.rows = t.all; len(t.rows) == 0 {
		return nil, errors.New("the file contains separators but no names")
	}
	if used == ',' {
		rejoinSuffixes(text, t.rows, 1)
	}
	first := t.rows[0]
	isHeading := func(cell string) bool { return headers[plain(cell)] != "" && !isAddress(cell) && !isPseudonym(cell) }
	switch {
	case slices.ContainsFunc(first.cells, isHeading):
		t.guess(first.fail("none of these columns is known to have the names"))
	case used == ',' && lastNamesFirst(text, t.rows):
		t.columns = map[string]int{LastName: 0, FirstName: 1}
		t.note(first, "there is no header, so the names were read as “Last, First”")
	default:
		t.note(first, "there is no header, so the names start on this line")
		t.namesAndAddresses()
		t.splitNames()
	}
	return t, nil
}

// lastNamesFirst reports whether the lines of a text look like "Lovelace, Ada", and not like "Ada Lovelace, Monday".
func lastNamesFirst(text string, rows []row) bool {
	return strings.Count(text, ",") == strings.Count(text, ", ") &&
		!strings.ContainsFunc(text, func(r rune) bool { return r == '@' || unicode.IsDigit(r) }) &&
		!slices.ContainsFunc(rows, func(r row) bool { return len(r.cells) > 2 }) &&
		slices.ContainsFunc(rows, func(r row) bool {
			last, _ := personname.CutSuffix(r.cells[0])
			return r.cell(1) != "" && !strings.Contains(last, " ")
		})
}

// namesAndAddresses finds one column of names, one of email addresses, or both.
func (t *table) namesAndAddresses() {
	for _, r := range t.rows {
		for i, cell := range r.cells {
			column := fullName
			if strings.Contains(cell, "@") && len(r.cells) > 1 {
				column = EmailAddress
			}
			if at, ok := t.columns[column]; cell != "" && ok && at != i {
				t.guess(r.fail("it is not clear which column has the names"))
				return
			} else if cell != "" {
				t.columns[column] = i
			}
		}
	}
	if t.has(fullName) && t.has(EmailAddress) && t.columns[fullName] == t.columns[EmailAddress] {
		delete(t.columns, EmailAddress)
	}
}

// guess leaves the columns to the user, and fills in those that it recognizes. The first of the widest rows is the
// header if it has a known heading, or no address or number where the next row has one.
func (t *table) guess(doubt error) {
	t.doubt, t.notes = doubt, nil
	top := t.all[:min(len(t.all), maxAbove)]
	filled := func(r row) int { return len(slices.DeleteFunc(slices.Clone(r.cells), isBlank)) }
	widest := filled(slices.MaxFunc(top, func(a, b row) int { return filled(a) - filled(b) }))
	start := slices.IndexFunc(top, func(r row) bool { return filled(r) > 1 || filled(r) == widest })
	hasData := func(r row) bool { return strings.ContainsAny(r.text(), "@0123456789") }
	t.rows, t.columns = t.all[start:], map[string]int{}
	if len(t.rows) > 1 {
		if at := knownColumns(t.rows[0].cells); len(at) > 0 || !hasData(t.rows[0]) && hasData(t.rows[1]) {
			t.rows, t.columns = t.rows[1:], at
		}
	}
	if i := slices.IndexFunc(t.rows[0].cells, isAddress); i >= 0 && !t.has(EmailAddress) {
		maps.DeleteFunc(t.columns, func(_ string, at int) bool { return at == i })
		t.columns[EmailAddress] = i
	}
}

func (r row) fail(text string) error { return errors.New(Remark{r.line, r.text(), text}.String()) }

// wider tells whether most rows have several cells: the separator is one.
func wider(rows []row) bool {
	several := 0
	for _, r := range rows {
		if len(r.cells) > 1 {
			several++
		}
	}
	return 2*several > len(rows)
}
