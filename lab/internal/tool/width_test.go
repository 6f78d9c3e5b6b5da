package tool

import (
	"testing"

	"github.com/olekukonko/tablewriter"
)

// Table cells are measured in terminal columns.
func TestWidth(t *testing.T) {
	for text, want := range map[string]int{"": 0, "m1": 2, "é": 1, "e\u0301": 1, "名前": 4, "한": 2, "🚀 up": 5, "a\tb": 2, "…": 1} {
		if got := tablewriter.DisplayWidth(text); got != want {
			t.Errorf("%q takes %d columns, not %d", text, got, want)
		}
	}
}
