package sheet

import (
	"cmp"
	"io"
	"slices"

	"quorumlab/internal/readable"
)

// Moodle writes a file for “Import > CSV file” in a gradebook of Moodle, and gives those
// who are not in it. The person who imports it maps the third column to the field of the
// same name, and each exercise to a grade item or a new one.
//
// Moodle finds people by one column. It is the e-mail address or another one, if more
// people have that. Who has none must not be in the file: there are versions of Moodle
// that give their marks to the person on the line before. See
// https://github.com/moodle/moodle/blob/0289d8c7665458f8ffc47e34527598e15523f104/grade/import/csv/classes/load_data.php
func (b *Book) Moodle(w io.Writer) (without []Row, err error) {
	by, most := EmailAddress, 0
	for _, column := range []string{EmailAddress, IDNumber, Username} {
		n := 0
		for _, r := range b.Rows {
			if r.moodle(column) != "" {
				n++
			}
		}
		if n > most {
			by, most = column, n
		}
	}
	solutions := b.solutionColumn()
	lines := [][]string{slices.Concat(
		[]string{FirstName, LastName, by}, b.headings(), summaryHeadings, b.partHeadings(), solutions.heading(afterSolution),
	)}
	for _, r := range b.Rows {
		id := r.moodle(by)
		if id == "" {
			without = append(without, r)
			continue
		}
		first, last := r.LMS[FirstName], r.LMS[LastName]
		if first+last == "" {
			first = r.Name
		}
		person := []string{quote(first), quote(last), Clean(id)}
		lines = append(lines, slices.Concat(person, r.marks("-"), r.summary(), b.partCells(r), solutions.cell(r))) // "-": no grade
	}
	return without, readable.WriteCSV(w, readable.Excel, lines...)
}

// moodle is what a row has in a column by which Moodle finds people.
func (r *Row) moodle(column string) string {
	if column == EmailAddress {
		return cmp.Or(r.LMS[EmailAddress], r.Email) // capitals count there
	}
	return r.LMS[column]
}
