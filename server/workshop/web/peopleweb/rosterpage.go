package peopleweb

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/sheet"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/staffchange"
)

// ImportRoster previews an import, or performs one that was confirmed.
func ImportRoster(c *handler.Call) error {
	field, data, err := readRoster(c)
	if form := c.Request().MultipartForm; field == "text" && form != nil && len(form.File["file"]) > 0 {
		return workshop.InField(field, workshop.Invalid("import either a file or pasted names, not both at once"))
	}
	if len(data) > handler.MaxRoster {
		return workshop.InField(field, handler.ErrRosterTooLarge)
	} else if err != nil {
		return workshop.InField(field, workshop.Invalid("choose a file or paste a list of names"))
	}
	encodings, encoding := sheet.Encodings(data), c.FormValue("encoding")
	preview := handler.View{"Data": base64.StdEncoding.EncodeToString(data), "Encodings": encodings, "Encoding": encoding}
	refuse := func(problem error) error {
		preview["Problem"] = problem
		return c.RenderInWorkshop(http.StatusUnprocessableEntity, "roster", preview)
	}
	file, err := sheet.Open(data, encoding)
	if err != nil && len(encodings) > 0 {
		return refuse(err)
	} else if err != nil {
		return workshop.InField(field, workshop.Invalid("%v", err))
	}
	// The form's columns were detected in the previewed encoding, in which the headings may have been unreadable.
	// They still apply where this encoding leaves the columns to the user.
	form := c.Request().Form
	recoded := form.Has("previewed-encoding") && form.Get("previewed-encoding") != encoding
	layout, assigned := file.Layout(), false
	if !recoded || file.Doubt() != nil {
		layout, assigned = readLayout(form, layout)
	}
	preview["Layout"] = describeLayout(file, layout)
	if doubt := file.Doubt(); doubt != nil && !assigned {
		return refuse(fmt.Errorf("%w. Choose what each column contains", doubt))
	}
	roster, err := file.Read(layout)
	if err != nil {
		return refuse(inColumnField(err))
	}
	plan, skipped, err := c.Store.People.PreviewImport(c.Ctx(), c.Workshop, roster)
	if err != nil {
		return err
	}
	if total := c.Workshop.Learners + len(plan.New); total > workshop.MaxLearners {
		return refuse(fmt.Errorf("%w, and this import would make it %d", workshop.ErrFull, total))
	}
	// An encoding or columns that were changed after the preview get their own preview.
	unseen := recoded || c.FormValue("previewed") != "" && c.FormValue("previewed") != fingerprint(layout)
	moves, change, err := regrouping(c, roster, plan)
	if err != nil {
		return err
	}
	if c.FormValue("sure") != "" && !unseen {
		return staffchange.Save(c, change)
	}
	if preview["Regrouped"] = moves; len(moves) > 0 {
		impact, err := c.Store.Records.Preview(c.Ctx(), c.Workshop, change.Scope, change.Do)
		if err == nil && impact.Any() {
			preview["Listed"] = strings.Join(staffchange.EffectsOf(impact), " ")
			preview["Impact"], err = staffchange.DescribeImpact(c, impact)
		}
		if err != nil {
			return err
		}
	}
	preview["Roster"], preview["Plan"], preview["Skipped"] = roster, plan, skipped
	preview["Rows"], preview["Postponed"] = previewRows(plan), c.FormValue("sure") != ""
	preview["Updated"] = len(plan.Renamed) + len(plan.Matched)
	return c.RenderInWorkshop(http.StatusOK, "roster", preview)
}

// regrouping describes who would move to another group, and returns the import as a change to those people.
func regrouping(c *handler.Call, roster *sheet.Roster, plan *sheet.Plan) (moves []string, _ staffchange.Change, err error) {
	people, err := c.Store.Records.Learners(c.Ctx(), c.Workshop.ID)
	groups := map[string]string{}
	for _, l := range people {
		groups[l.ID] = l.Group
	}
	var moved []string
	for _, change := range slices.Concat(plan.Renamed, plan.Matched, plan.Unchanged) {
		if was, group := groups[change.After.ID], change.Entry.Group; group != "" && group != was {
			moved, moves = append(moved, change.After.ID), append(moves, change.After.Name+": "+cmp.Or(was, "no group")+" → "+group)
		}
	}
	return moves, staffchange.Change{
		Question: handler.Question{
			Title: "Import the roster?", Yes: "Import", Cancel: "/people", Text: "People who change groups get their new group's dates.",
		},
		Scope: records.People(moved...),
		Do:    func(ctx context.Context) error { return c.Store.People.ImportRoster(ctx, c.Workshop, roster) },
	}, err
}

// readRoster returns the class list as a file, as text, or as the preview has shown it, and the field that it was in.
func readRoster(c *handler.Call) (field string, data []byte, err error) {
	if seen := c.FormValue("data"); seen != "" {
		data, err = base64.StdEncoding.DecodeString(seen)
		return "data", data, err
	}
	if text := c.FormValue("text"); strings.TrimSpace(text) != "" {
		return "text", []byte(text), nil
	}
	file, _, err := c.Request().FormFile("file")
	if err != nil {
		return "file", nil, err
	}
	defer file.Close()
	data, err = io.ReadAll(file)
	return "file", data, err
}

// previewRow is an entry of a roster, and what importing it does.
type previewRow struct {
	sheet.Entry
	Result string
}

// previewRows returns the entries that an import applies, in the order of the file.
func previewRows(plan *sheet.Plan) (rows []previewRow) {
	for _, e := range plan.New {
		rows = append(rows, previewRow{e, "New"})
	}
	add := func(changes []sheet.Change, result string) {
		for _, c := range changes {
			var parts []string
			if result != "" {
				parts = append(parts, result+c.Before.Name)
			}
			key := c.Before.Key // without an ID, it is the name or the address
			hadID := key != "" && !strings.EqualFold(key, c.Before.Name) && !strings.EqualFold(key, c.Before.Email)
			if hadID && key != c.After.Key {
				parts = append(parts, "New ID: "+key+" → "+c.After.Key)
			}
			if c.Before.Email != c.After.Email {
				parts = append(parts, "New email address: "+cmp.Or(c.Before.Email, "none")+" → "+c.After.Email)
			}
			c.Entry.Name = c.After.Name
			rows = append(rows, previewRow{c.Entry, cmp.Or(strings.Join(parts, ". "), "Already in the workshop")})
		}
	}
	add(plan.Renamed, "Renamed from ")
	add(plan.Matched, "Matched to ")
	add(plan.Unchanged, "")
	slices.SortStableFunc(rows, func(a, b previewRow) int { return a.Line - b.Line })
	return rows
}
