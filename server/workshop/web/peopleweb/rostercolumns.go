package peopleweb

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/sheet"
)

const (
	// maxAssignedColumns limits the form for a gradebook with many assignments. Later columns keep their detected use.
	maxAssignedColumns = 60
	sampleRows         = 3
)

func columnField(i int) string { return "column-" + strconv.Itoa(i) }

// readLayout applies the preview's form to a detected layout. assigned is false if the request has no such form.
func readLayout(form url.Values, layout sheet.Layout) (_ sheet.Layout, assigned bool) {
	if skip, err := strconv.Atoi(form.Get("skip")); err == nil {
		layout.Skip = skip
	}
	for i := range layout.Columns {
		if form.Has(columnField(i)) {
			layout.Columns[i], assigned = form.Get(columnField(i)), true
		}
	}
	return layout, assigned
}

func inColumnField(err error) error {
	if wrong, ok := errors.AsType[sheet.ColumnError](err); ok {
		return workshop.InField(columnField(wrong.Column), err)
	}
	return err
}

func fingerprint(layout sheet.Layout) string {
	return workshop.Hash(fmt.Sprintf("%d %q", layout.Skip, layout.Columns))
}

// layoutForm is the part of the preview in which the instructor assigns columns.
type layoutForm struct {
	Fingerprint        string
	Skip               int
	Starts             []string // the rows that can be the first person
	Columns            []columnChoice
	Roles, CanvasRoles []string
}

type columnChoice struct{ Field, Heading, Sample, Role string }

func describeLayout(file *sheet.File, layout sheet.Layout) layoutForm {
	form := layoutForm{Fingerprint: fingerprint(layout), Skip: layout.Skip}
	form.Roles, form.CanvasRoles = sheet.Roles()
	lines, rows := file.Head()
	for i, cells := range rows {
		form.Starts = append(form.Starts, fmt.Sprintf("Line %d: %.40s", lines[i], strings.Join(cells, ", ")))
	}
	first := max(0, min(layout.Skip, len(rows)))
	values := func(rows [][]string, column int) (found []string) {
		for _, cells := range rows {
			if column < len(cells) && cells[column] != "" {
				found = append(found, fmt.Sprintf("%.40s", cells[column]))
			}
		}
		return found[:min(len(found), sampleRows)]
	}
	for i, role := range layout.Columns[:min(len(layout.Columns), maxAssignedColumns)] {
		headings := slices.Concat(values(rows[max(0, first-1):first], i), []string{fmt.Sprint("Column ", i+1)})
		form.Columns = append(form.Columns,
			columnChoice{columnField(i), headings[0], strings.Join(values(rows[first:], i), " · "), role})
	}
	return form
}
