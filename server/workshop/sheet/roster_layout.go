package sheet

import (
	"errors"
	"fmt"
	"slices"
)

// File is a class list that has been split into cells.
type File struct {
	found  *table
	source []Remark // about the worksheet
}

// Layout says which rows of a [File] are people, and what its columns contain.
type Layout struct {
	Skip    int      // the number of rows above the first person
	Columns []string // for each column, one of [Roles], or "" to ignore it
}

// Equal reports whether two layouts read a file alike.
func (l Layout) Equal(other Layout) bool {
	return l.Skip == other.Skip && slices.Equal(l.Columns, other.Columns)
}

// Roles returns what a column can contain: first the usual values, then those of Canvas.
func Roles() (usual, canvas []string) {
	return []string{fullName, lastFirst, FirstName, LastName, EmailAddress, IDNumber, Username, group, Section},
		[]string{Student, ID, SISUserID, SISLoginID, IntegrationID, RootAccount}
}

// Open splits a class list into cells and detects its layout. It fails only if no layout could help.
// encoding is the name of one of the file's [Encodings], if it has any.
func Open(data []byte, encoding string) (*File, error) {
	data, sheetNote, err := fromWorkbook(data)
	if err != nil {
		return nil, err
	}
	text, err := decode(data, encoding)
	if err != nil {
		return nil, err
	}
	f := &File{}
	if sheetNote != nil {
		f.source = []Remark{*sheetNote}
	}
	if f.found, err = find(text); err != nil {
		return nil, err
	}
	return f, nil
}

// Doubt returns why the layout could not be detected, or nil. [File.Layout] is then only a start for the user.
func (f *File) Doubt() error { return f.found.doubt }

// Layout returns the detected layout.
func (f *File) Layout() Layout {
	l := Layout{Skip: len(f.found.all) - len(f.found.rows)}
	for _, r := range f.found.all {
		l.Columns = append(l.Columns, make([]string, max(0, len(r.cells)-len(l.Columns)))...)
	}
	for role, at := range f.found.columns {
		l.Columns[at] = role
	}
	return l
}

// Head returns the cells of the rows that can be titles, the header or the first people. Empty rows do not count.
func (f *File) Head() (lines []int, cells [][]string) {
	for _, r := range f.found.all[:min(len(f.found.all), maxAbove+1)] {
		lines, cells = append(lines, r.line), append(cells, r.cells)
	}
	return lines, cells
}

// ColumnError is an error in the role of one column of a [Layout].
type ColumnError struct {
	Column int
	Text   string
}

func (e ColumnError) Error() string { return e.Text }

// Read reads the people with a layout.
func (f *File) Read(l Layout) (*Roster, error) {
	if l.Skip < 0 || l.Skip > len(f.found.all) {
		return nil, errors.New("choose the row of the first person")
	}
	t := &table{columns: map[string]int{}, rows: f.found.all[l.Skip:], notes: slices.Concat(f.source, f.found.quotes)}
	if l.Equal(f.Layout()) {
		t.notes = append(t.notes, f.found.notes...)
	}
	usual, canvas := Roles()
	roles := slices.Concat(usual, canvas)
	for i, role := range l.Columns {
		switch {
		case role == "":
		case !slices.Contains(roles, role):
			return nil, ColumnError{i, "choose one of the listed uses"}
		case t.has(role):
			return nil, ColumnError{i, fmt.Sprintf("only one column can be used as “%s”", role)}
		default:
			t.columns[role] = i
		}
	}
	if !hasNames(t.columns) && !t.has(EmailAddress) {
		return nil, errors.New("choose the column that has the names or the email addresses")
	}
	return t.roster()
}
