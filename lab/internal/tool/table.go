package tool

import (
	"io"
	"strings"

	"github.com/olekukonko/tablewriter"
)

// Table prints rows as -w table does in the simulated version.
func (p *Process) Table(header []string, rows [][]string) {
	if p.Simulated().Minor >= 7 {
		_, _ = io.WriteString(p.Stdout, boxTable(header, rows))
		return
	}
	t := tablewriter.NewWriter(p.Stdout)
	t.SetHeader(header)
	for _, row := range rows {
		t.Append(row)
	}
	t.SetAlignment(tablewriter.ALIGN_RIGHT)
	t.Render()
}

// boxTable draws the table of etcd 3.7, which has box-drawing characters and does not wrap long cells.
func boxTable(header []string, rows [][]string) string {
	widths := make([]int, len(header))
	titles := make([]string, len(header))
	for i, name := range header {
		titles[i] = tablewriter.Title(name)
		widths[i] = len(titles[i])
		for _, row := range rows {
			widths[i] = max(widths[i], tablewriter.DisplayWidth(strings.TrimSpace(row[i])))
		}
	}
	rule := func(left, between, right string) string {
		parts := make([]string, len(widths))
		for i, width := range widths {
			parts[i] = strings.Repeat("─", width+2)
		}
		return left + strings.Join(parts, between) + right + "\n"
	}
	var table strings.Builder
	addRow := func(cells []string, pad func(cell, with string, width int) string) {
		for i, cell := range cells {
			table.WriteString("│ " + pad(strings.TrimSpace(cell), " ", widths[i]) + " ")
		}
		table.WriteString("│\n")
	}
	table.WriteString(rule("┌", "┬", "┐"))
	addRow(titles, tablewriter.Pad)
	if len(rows) > 0 {
		table.WriteString(rule("├", "┼", "┤"))
	}
	for _, row := range rows {
		addRow(row, tablewriter.PadLeft)
	}
	return table.String() + rule("└", "┴", "┘")
}
