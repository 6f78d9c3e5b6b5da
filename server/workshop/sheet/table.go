package sheet

import (
	"encoding/csv"
	"errors"
	"io"
	"strings"
)

// row is a line of a table, or several if a cell has line breaks.
type row struct {
	line  int
	cells []string
}

// cell returns "" beyond the end of the row.
func (r row) cell(i int) string {
	if i < len(r.cells) {
		return r.cells[i]
	}
	return ""
}

// none separates nothing: a line is one cell.
const none = '\x1f'

var separators = []rune{none, ',', ';', '\t', '|'}

// separator takes the line by which Excel is told the separator off a text; 0 if there
// is none. An empty line stays, so that the others keep their numbers.
func separator(text string) (string, rune) {
	first, rest, _ := strings.Cut(text, "\n")
	said, ok := strings.CutPrefix(strings.ToLower(strings.Trim(first, `" `)), "sep=")
	if !ok {
		return text, 0
	}
	for _, sep := range separators[1:] {
		if strings.HasPrefix(said, string(sep)) {
			return "\n" + rest, sep
		}
	}
	return text, 0
}

// split makes rows of a text, without those that are empty. The remarks are about lines
// whose quotes do not match, as people write them who write CSV by hand.
func split(text string, sep rune) (rows []row, quotes []Remark) {
	rows, err := parse(text, sep, false)
	if err == nil {
		return rows, nil
	}
	// One quote too many would make a cell of all the lines that follow: read each for itself.
	rows = nil
	for i, line := range strings.Split(text, "\n") {
		if len(rows) > maxRows+maxAbove {
			break // too many already
		}
		found, err := parse(line, sep, false)
		if err != nil {
			found, _ = parse(line, sep, true)
			quotes = append(quotes, Remark{i + 1, line, `a quote (") is missing here or stands within a cell: see whether this was read right`})
		}
		for _, r := range found {
			rows = append(rows, row{i + 1, r.cells})
		}
	}
	return rows, quotes
}

func parse(text string, sep rune, lazy bool) (rows []row, err error) {
	in := csv.NewReader(strings.NewReader(text))
	in.Comma, in.LazyQuotes, in.FieldsPerRecord = sep, lazy, -1
	in.TrimLeadingSpace = sep != '\t' // it would trim empty cells, too
	for len(rows) <= maxRows+maxAbove {
		cells, err := in.Read()
		if errors.Is(err, io.EOF) {
			return rows, nil
		}
		if err != nil {
			return rows, err
		}
		line, _ := in.FieldPos(0)
		empty := true
		for i := range cells {
			cells[i] = unquote(Clean(cells[i]))
			empty = empty && cells[i] == ""
		}
		if !empty {
			rows = append(rows, row{line, cells})
		}
	}
	return rows, nil
}
