package tool

import (
	"io"
	"math"
	"strings"

	"github.com/mattn/go-runewidth"
)

// tableStyle is the look of -w table in one version of etcd. etcd 3.5 and 3.6 draw it with tablewriter v0.0.5, and 3.7
// with v1. One program cannot link both, and neither has the other's layout.
type tableStyle struct {
	horizontal, vertical string
	top, middle, bottom  corners
	wrapAt               int  // the width above which a cell is wrapped between words; 0 for no wrapping
	ruleWithoutRows      bool // the line under the header is drawn even if no row follows
}

// corners are the characters at which a horizontal line meets the vertical ones.
type corners struct{ left, between, right string }

var (
	plus       = corners{"+", "+", "+"}
	asciiTable = tableStyle{
		horizontal: "-", vertical: "|", top: plus, middle: plus, bottom: plus, wrapAt: 30, ruleWithoutRows: true,
	}
	boxTable = tableStyle{
		horizontal: "─", vertical: "│",
		top: corners{"┌", "┬", "┐"}, middle: corners{"├", "┼", "┤"}, bottom: corners{"└", "┴", "┘"},
	}
)

// Table prints rows as -w table does in the simulated version. Each row must have a cell for each title.
func (p *Process) Table(header []string, rows [][]string) {
	style := asciiTable
	if p.Simulated().Minor >= 7 {
		style = boxTable
	}
	_, _ = io.WriteString(p.Stdout, style.draw(header, rows))
}

// draw centers the titles, and aligns the cells on the right.
func (s tableStyle) draw(header []string, rows [][]string) string {
	widths := make([]int, len(header))
	for column, name := range header {
		widths[column] = len(name)
		for _, row := range rows {
			_, width := s.lines(row[column])
			widths[column] = max(widths[column], width)
		}
	}

	var table strings.Builder
	addRule := func(c corners) {
		parts := make([]string, len(widths))
		for column, width := range widths {
			parts[column] = strings.Repeat(s.horizontal, width+2)
		}
		table.WriteString(c.left + strings.Join(parts, c.between) + c.right + "\n")
	}
	addCell := func(text string, before, after int) {
		table.WriteString(s.vertical + strings.Repeat(" ", before+1) + text + strings.Repeat(" ", after+1))
	}

	addRule(s.top)
	for column, name := range header {
		gap := widths[column] - len(name)
		addCell(strings.ToUpper(strings.ReplaceAll(name, "_", " ")), gap/2, gap-gap/2)
	}
	table.WriteString(s.vertical + "\n")
	if len(rows) > 0 || s.ruleWithoutRows {
		addRule(s.middle)
	}
	for _, row := range rows {
		cells := make([][]string, len(row))
		height := 0
		for column, cell := range row {
			cells[column], _ = s.lines(cell)
			height = max(height, len(cells[column]))
		}
		for line := range height {
			for column, lines := range cells {
				text := ""
				if line < len(lines) {
					text = lines[line]
				}
				addCell(text, widths[column]-runewidth.StringWidth(text), 0)
			}
			table.WriteString(s.vertical + "\n")
		}
	}
	addRule(s.bottom)
	return table.String()
}

// lines returns the lines of a cell, and the width of the column that it needs. A word is never split.
func (s tableStyle) lines(cell string) (lines []string, width int) {
	if s.wrapAt == 0 {
		cell = strings.TrimSpace(cell)
		return []string{cell}, runewidth.StringWidth(cell)
	}
	words := strings.Split(strings.ReplaceAll(cell, "\n", " "), " ")
	width = min(runewidth.StringWidth(cell), s.wrapAt)
	for _, word := range words {
		width = max(width, runewidth.StringWidth(word))
	}
	return wrap(words, width), width
}

// wrap fills lines as evenly as it can, like WrapWords of tablewriter v0.0.5: the squares of the unused columns have
// the least sum, and the last line is free. No word may be wider than a line.
func wrap(words []string, width int) (lines []string) {
	// For the text that starts at each word: the least sum, and the word that starts its second line.
	cost := make([]int, len(words)+1)
	next := make([]int, len(words))
	for first := len(words) - 1; first >= 0; first-- {
		cost[first] = math.MaxInt
		unused := width + 1
		for last := first; last < len(words); last++ {
			if unused -= 1 + runewidth.StringWidth(words[last]); unused < 0 {
				break
			}
			total := unused*unused + cost[last+1]
			if last == len(words)-1 {
				total = 0
			}
			if total < cost[first] {
				cost[first] = total
				next[first] = last + 1
			}
		}
	}
	for first := 0; first < len(words); first = next[first] {
		lines = append(lines, strings.Join(words[first:next[first]], " "))
	}
	return lines
}
