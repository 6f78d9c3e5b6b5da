// Package sheet reads lists of people as spreadsheets and learning platforms save them,
// and writes their marks so that these can read them again.
package sheet

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"quorumlab/server/workshop/personname"
)

const (
	maxRows  = 5000
	maxName  = 80 // letters, as for somebody who joins
	maxCell  = 1000
	maxAbove = 20 // lines that may stand above the header
)

// Roster is a class list.
type Roster struct {
	Entries  []Entry
	Problems []Remark // lines that should be about somebody and gave no entry
	Notes    []Remark // what was assumed, and lines that are about nobody
}

// Entry is somebody on a list.
type Entry struct {
	Line  int
	Name  string // equal to Email if the line has only an address
	Key   string // the same in the next list: id number, login or e-mail, else the name; lower case
	Email string
	LMS   map[string]string // what the list has in the columns FirstName to Section; nothing is empty
	Group string            // the tutorial group, section or team, if the list has one
}

// Remark is about a line of a file.
type Remark struct {
	Line  int
	Value string // what stands there
	Text  string
}

func (r Remark) String() string { return fmt.Sprintf("line %d, “%s”: %s", r.Line, r.Value, r.Text) }

// roster reads the rows of a table whose columns are known.
func (t *table) roster() (*Roster, error) {
	if len(t.rows) > maxRows {
		return nil, fmt.Errorf("line %d: a roster can have at most %d people", t.rows[maxRows].line, maxRows)
	}
	t.findZeroPlaceholders()
	r := &Roster{}
	seen := map[string]int{}
	for _, row := range t.rows {
		e, problem := t.entry(row)
		if e != nil && seen[e.Key] > 0 {
			problem = fmt.Sprintf("“%s” is also on line %d. Each learner needs a unique ID number, login or email address", e.Key, seen[e.Key])
		}
		switch {
		case problem != "":
			r.Problems = append(r.Problems, Remark{row.line, row.text(), problem})
		case e != nil:
			seen[e.Key] = e.Line
			r.Entries = append(r.Entries, *e)
		}
	}
	if len(r.Entries)+len(r.Problems) == 0 {
		return nil, errors.New("the file has a header row but no learners")
	}
	r.Notes = append(t.notes, r.unidentified()...)
	slices.SortStableFunc(r.Notes, func(a, b Remark) int { return a.Line - b.Line })
	return r, nil
}

// shortened is a long number as Excel shows and saves it.
var shortened = regexp.MustCompile(`^\d([.,]\d+)?E\+\d+$`)

// listedColumns can start the line of a numbered or bulleted list.
var listedColumns = []string{fullName, lastFirst, Student, FirstName, LastName, EmailAddress}

// entry reads a row. It is nil, with a note, for a row that is about nobody.
func (t *table) entry(r row) (e *Entry, problem string) {
	e = &Entry{Line: r.line, LMS: map[string]string{}}
	for column, at := range t.columns {
		value := r.cell(at)
		if slices.Contains(listedColumns, column) {
			value = withoutMarker(value)
		}
		if value != "" && !t.isPlaceholder(column, value) {
			e.LMS[column] = value
		}
	}
	e.Name = cmp.Or(e.LMS[fullName], personname.FirstLast(e.LMS[lastFirst]), personname.FirstLast(e.LMS[Student]), personname.Join(e.LMS[FirstName], e.LMS[LastName]))
	if e.Group = e.LMS[group]; !t.has(group) && !isBlank(e.LMS[Section]) {
		e.Group = e.LMS[Section]
	}
	delete(e.LMS, fullName)
	delete(e.LMS, lastFirst)
	delete(e.LMS, group)
	e.nameByAddress()
	if canvas(t.columns) {
		switch {
		case strings.Contains(e.Name, "Points Possible"), e.Name == "" && strings.Contains(r.text(), "Manual Posting"), e.Name == "" && strings.Contains(r.text(), "Muted"):
			t.note(r, "this line of Canvas is about the assignments")
			return nil, ""
		case e.Name == "Test Student":
			t.note(r, "this is the test student of Canvas")
			return nil, ""
		}
	}
	if e.isSummary() {
		t.note(r, "skipped, because this looks like a summary row. If it is a person, add an email address")
		return nil, ""
	}
	for _, column := range []string{IDNumber, SISUserID, ID} {
		if shortened.MatchString(e.LMS[column]) {
			return nil, fmt.Sprintf("a spreadsheet has shortened the number %s: format the column as text or as a number without decimals, and save again", e.LMS[column])
		}
	}
	switch n := len([]rune(e.Name)); {
	case n == 0:
		return nil, "there is no name on this line"
	case n > maxName:
		return nil, fmt.Sprintf("a name can have at most %d characters, but this one has %d", maxName, n)
	}
	for _, column := range slices.Sorted(maps.Keys(e.LMS)) {
		if n := len([]rune(e.LMS[column])); n > maxCell {
			return nil, fmt.Sprintf("“%s” can have at most %d characters, but this value has %d", column, maxCell, n)
		}
	}
	if len([]rune(e.Group)) > maxName {
		t.note(r, fmt.Sprintf("the group was ignored, because it has more than %d characters", maxName))
		e.Group = ""
	}
	if address := e.LMS[EmailAddress]; address != "" && !strings.Contains(address, "@") {
		t.note(r, fmt.Sprintf("“%s” is not a valid email address and was ignored", address))
		delete(e.LMS, EmailAddress)
	}
	e.Email = e.LMS[EmailAddress]
	e.Key = cmp.Or(append(e.identifiers(), nameKey(e.Name))...)
	return e, ""
}

// nameByAddress gives an entry that has only an email address that address as its name.
func (e *Entry) nameByAddress() {
	if e.LMS[EmailAddress] == "" && isAddress(e.Name) {
		e.LMS[EmailAddress] = e.Name
	}
	if address := e.LMS[EmailAddress]; isAddress(address) && (e.Name == "" || strings.EqualFold(e.Name, address)) {
		e.Name = address
	}
}

// Unnamed reports whether the list has only an email address in place of the name.
func (e Entry) Unnamed() bool { return e.Email != "" && e.Name == e.Email }

// Identifier returns the entry's best ID number or login as the list spells it, or "".
func (e Entry) Identifier() string {
	for _, column := range idColumns {
		if value := e.LMS[column]; value != "" {
			return value
		}
	}
	return ""
}

func (t *table) note(r row, text string) { t.notes = append(t.notes, Remark{r.line, r.text(), text}) }

// idColumns identify a person, the best first.
var idColumns = []string{IDNumber, SISUserID, Username, SISLoginID, ID}

// identifiers are all that tells somebody from others of the same name, the best first.
func (e *Entry) identifiers() (all []string) {
	for _, column := range append(slices.Clip(idColumns), EmailAddress) {
		if value := e.LMS[column]; value != "" {
			all = append(all, strings.ToLower(value))
		}
	}
	return all
}

// unidentified are entries with nothing but a name where most have more: a line with
// totals looks like that, too.
func (r *Roster) unidentified() (notes []Remark) {
	for _, e := range r.Entries {
		if len(e.identifiers()) == 0 {
			notes = append(notes, Remark{e.Line, e.Name, "has no id number, login or e-mail address, unlike most others. Is this a person?"})
		}
	}
	if 2*len(notes) >= len(r.Entries) {
		return nil
	}
	return notes
}

func nameKey(name string) string { return strings.ToLower(Clean(name)) }

// text is a row as a remark shows it.
func (r row) text() string {
	return strings.Join(slices.DeleteFunc(slices.Clone(r.cells), func(cell string) bool { return cell == "" }), ", ")
}
