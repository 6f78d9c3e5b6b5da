package readable

import (
	"encoding/csv"
	"io"
	"regexp"
	"strings"
	"unicode"
)

// This file writes every CSV file that the project exports, so that no spreadsheet finds a formula in one.
//
// Where the decimal mark is a comma, Excel splits lines at semicolons, and ignores quotes in the middle of a line.
// What follows a semicolon, a tab or a line break in a cell can therefore become a cell too.

// CSVFormat is how a file begins and how its lines end.
type CSVFormat int

const (
	// Plain is for scripts, and can be written a row at a time.
	Plain CSVFormat = iota
	// Excel has CRLF, and the byte order mark by which Excel recognizes UTF-8.
	Excel
)

// formula includes the quotes and spaces that an import may drop.
const formula = `(['"\p{Z}]*[-=+@＝＋－＠])`

var (
	unguarded = regexp.MustCompile(`(^|;)` + formula)
	guarded   = regexp.MustCompile(`(^|;)'` + formula)
	// harmless is a negative number, or the dash that means "no grade" to Moodle.
	harmless = regexp.MustCompile(`^-(\d+(\.\d+)?)?$`)
)

// WriteCSV writes rows. It replaces control characters with spaces, and puts an apostrophe before anything that could
// start a formula.
func WriteCSV(w io.Writer, format CSVFormat, rows ...[]string) error {
	out := csv.NewWriter(w)
	if format == Excel {
		out.UseCRLF = true
		if _, err := io.WriteString(w, "\ufeff"); err != nil {
			return err
		}
	}
	for _, row := range rows {
		cells := make([]string, len(row))
		for i, cell := range row {
			// Split at semicolons, the first cell continues with the rest of its line, so it is no longer a number.
			if i == 0 || !harmless.MatchString(cell) {
				cell = unguarded.ReplaceAllString(strings.Map(spaceForControl, cell), "$1'$2")
			}
			cells[i] = cell
		}
		if err := out.Write(cells); err != nil {
			return err
		}
	}
	out.Flush()
	return out.Error()
}

func spaceForControl(r rune) rune {
	if unicode.IsControl(r) {
		return ' '
	}
	return r
}

// UnguardCell removes the apostrophes that [WriteCSV] has added to a cell.
func UnguardCell(cell string) string {
	if !strings.Contains(cell, "'") { // much faster than the expression, and true of most cells
		return cell
	}
	return guarded.ReplaceAllString(cell, "$1$2")
}
