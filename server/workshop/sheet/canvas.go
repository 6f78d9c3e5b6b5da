package sheet

import (
	"cmp"
	"io"
	"slices"
	"strconv"

	"quorumlab/internal/readable"
)

// canvasIgnored are the headings of the total and the identifiers. Canvas honors “(read only)” only if it finds every
// student, and otherwise offers such columns as new assignments. It always skips a heading that contains the name of
// one of its own totals, such as “Final Points” or “Final Grade”.
var canvasIgnored = func() (all []string) {
	for _, heading := range slices.Concat(summaryHeadings, rosterHeadings) {
		if heading == "Total" {
			all = append(all, "Total (Final Points)")
		} else {
			all = append(all, heading+" (not a Final Grade)")
		}
	}
	return all
}()

// Canvas writes a file for “Import” in a gradebook of Canvas, which finds people by ID,
// SIS User ID, SIS Login ID or name, in this order, and asks about those it does not find.
//
// A column goes to the assignment with its title, or with the number behind it if the
// title ends in one as in “Elections (1234)”; for other titles Canvas offers to make an
// assignment, worth what the line “Points Possible” says. Where
// it has a grade, an empty cell counts as a change. See
// https://github.com/instructure/canvas-lms/blob/01c4c24f77f95af2c76ca21f552e43d2d8ec98b6/lib/gradebook_importer.rb
func (b *Book) Canvas(w io.Writer) error {
	columns := []string{Student, ID, SISUserID, SISLoginID}
	for _, column := range []string{IntegrationID, RootAccount} { // few have them, and they come here
		if slices.ContainsFunc(b.Rows, func(r Row) bool { return r.LMS[column] != "" }) {
			columns = append(columns, column)
		}
	}
	columns = append(columns, Section)

	possible := make([]string, len(columns))
	possible[0] = "    Points Possible"
	for _, e := range b.Exercises {
		possible = append(possible, strconv.Itoa(e.Most))
	}
	possible = append(possible, slices.Repeat([]string{"(read only)"}, len(canvasIgnored))...)
	solutions := b.solutionColumn()
	lines := [][]string{
		slices.Concat(columns, b.headings(), canvasIgnored, solutions.heading(afterSolution+" (not a Final Grade)")),
		slices.Concat(possible, solutions.heading("(read only)")),
	}
	for _, r := range b.Rows {
		line := []string{quote(cmp.Or(r.LMS[Student], r.Name))}
		for _, column := range columns[1:] {
			line = append(line, Clean(r.LMS[column]))
		}
		lines = append(lines, slices.Concat(line, r.marks(""), r.summary(), r.roster(), solutions.cell(r)))
	}
	return readable.WriteCSV(w, readable.Excel, lines...)
}
