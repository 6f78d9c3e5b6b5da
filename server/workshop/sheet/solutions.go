package sheet

import (
	"slices"
	"strings"
)

const afterSolution = "After viewing the solution"

// solutionColumn names the exercises whose grades follow a view of the solution. It is the last column, so that grades
// stay numbers and no other column moves. It holds the headings of all exercises, and is nil if no grade is marked.
type solutionColumn []string

func (b *Book) solutionColumn() solutionColumn {
	for _, r := range b.Rows {
		if slices.ContainsFunc(r.Cells, func(c Cell) bool { return c.AfterSolution }) {
			return b.headings()
		}
	}
	return nil
}

// heading returns the column's cell in a line of headings, or no cell if the column does not exist.
func (column solutionColumn) heading(text string) []string {
	if column == nil {
		return nil
	}
	return []string{text}
}

// cell returns the column's cell in a person's line, or no cell if the column does not exist.
func (column solutionColumn) cell(r Row) []string {
	if column == nil {
		return nil
	}
	var marked []string
	for i, c := range r.Cells {
		if c.AfterSolution {
			marked = append(marked, column[i])
		}
	}
	return []string{strings.Join(marked, " | ")} // titles have commas, and some spreadsheets split at semicolons
}
