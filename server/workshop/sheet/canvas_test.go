package sheet

import (
	"encoding/csv"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// With an unmatched student, Canvas takes every column after Section as an assignment, except by these names.
var canvasTotals = regexp.MustCompile(`(Current|Final) (Score|Points|Grade)|Override (Score|Grade)`)

func TestCanvasImportsOnlyExercisesAsAssignments(t *testing.T) {
	b := book()
	header, err := csv.NewReader(strings.NewReader(written(t, func(w *strings.Builder) error { return b.Canvas(w) }))).Read()
	if err != nil {
		t.Fatal(err)
	}
	assignments := slices.DeleteFunc(header[slices.Index(header, Section)+1:], canvasTotals.MatchString)
	if !slices.Equal(assignments, b.headings()) {
		t.Errorf("Canvas would import %q", assignments)
	}
}
