package sheet

import (
	"io"
	"math"
	"slices"
	"strconv"

	"quorumlab/internal/readable"
)

// Book is a gradebook.
type Book struct {
	Title     string
	Exercises []Exercise
	Rows      []Row
	Parts     []Part   // optional; they add columns after all others
	Withheld  []string // IDs of the exercises whose results learners cannot see yet; only JSON has them
}

// Exercise is a column of a gradebook.
type Exercise struct {
	ID, Title string
	Most      int // points there are
}

// Row is somebody's marks. Key, Email and LMS are those of their [Entry], if they have one.
type Row struct {
	Name, Key, Email string
	LMS              map[string]string
	Cells            []Cell // as many as there are exercises
	Total            float64
	ID               string // assigned by the server; it does not change when the person is renamed

	Group     string
	Subtotals []float64 // one for each of the book's parts
	Weighted  float64   // percent; written if any part has a weight

	Enrollment string // "left" or "test" for such a person from an LMS course, and otherwise empty
}

// Cell is a mark.
type Cell struct {
	Points        float64
	Graded        bool   // otherwise there is no mark, which is not a mark of 0
	State, Reason string // how it stands, and why a mark was changed by hand
	AfterSolution bool   // the points are from work that followed a view of the solution
}

// CSV writes names, marks and totals for a spreadsheet: with a byte order mark, by which
// Excel knows UTF-8. [Read] gives the same names.
func (b *Book) CSV(w io.Writer) error {
	solutions := b.solutionColumn()
	lines := [][]string{slices.Concat([]string{"Name"}, b.headings(), summaryHeadings, rosterHeadings, b.partHeadings())}
	for _, r := range b.Rows {
		lines = append(lines, slices.Concat([]string{quote(r.Name)}, r.marks(""), r.summary(), r.roster(), b.partCells(r)))
	}
	if slices.ContainsFunc(b.Rows, func(r Row) bool { return r.Enrollment != "" }) {
		lines[0] = append(lines[0], "Enrollment")
		for i, r := range b.Rows {
			lines[i+1] = append(lines[i+1], r.Enrollment)
		}
	}
	lines[0] = append(lines[0], solutions.heading(afterSolution)...)
	for i, r := range b.Rows {
		lines[i+1] = append(lines[i+1], solutions.cell(r)...)
	}
	return readable.WriteCSV(w, readable.Excel, lines...)
}

// These columns follow the grades, because released scripts find the other columns by position.
var (
	summaryHeadings = []string{"Total", "Learner ID"}
	rosterHeadings  = []string{"Roster ID", EmailAddress}
)

func (r *Row) summary() []string { return []string{number(r.Total), r.ID} }

func (r *Row) roster() []string {
	if !strong(Person{Name: r.Name, Key: r.Key}) {
		return []string{"", Clean(r.Email)}
	}
	return []string{Clean(r.Key), Clean(r.Email)}
}

// headings are the titles of the exercises, with the id where two would be the same.
func (b *Book) headings() (all []string) {
	times := map[string]int{}
	for _, e := range b.Exercises {
		times[Clean(e.Title)]++
	}
	for _, e := range b.Exercises {
		heading := Clean(e.Title)
		switch {
		case heading == "":
			heading = e.ID
		case times[heading] > 1:
			heading += " [" + e.ID + "]"
		}
		all = append(all, quote(heading))
	}
	return all
}

// marks are the points of a row, with a word for where there are none.
func (r *Row) marks(none string) (all []string) {
	for _, c := range r.Cells {
		if c.Graded {
			all = append(all, number(c.Points))
		} else {
			all = append(all, none)
		}
	}
	return all
}

func number(points float64) string {
	return strconv.FormatFloat(math.Round(points*100)/100, 'f', -1, 64)
}

// Table writes rows of text as they are.
func Table(w io.Writer, rows [][]string) error {
	var lines [][]string
	for _, row := range rows {
		line := make([]string, len(row))
		for i, cell := range row {
			line[i] = quote(cell)
		}
		lines = append(lines, line)
	}
	return readable.WriteCSV(w, readable.Excel, lines...)
}
