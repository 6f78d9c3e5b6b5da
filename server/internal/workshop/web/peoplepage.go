package web

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/class/sheet"
	"quorumlab/server/internal/workshop"
)

func (c *call) showPeople() error {
	people, err := c.Store.Learners(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	deleted, err := c.Store.DeletedLearners(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	absent := slices.DeleteFunc(slices.Clone(people), func(l *workshop.Learner) bool { return !l.Seen.IsZero() })
	data := view{"Absent": len(absent), "Deleted": len(deleted)}
	switch c.QueryParam("show") {
	case "absent":
		people = absent
	case "deleted":
		people = deleted
	}
	people = slices.DeleteFunc(people, func(l *workshop.Learner) bool { return !l.Matches(c.QueryParam("q")) })
	data["People"], data["Pager"] = paginate(people, c.QueryParams())
	return c.renderInWorkshop(http.StatusOK, "people", data)
}

// importRoster previews an import, or performs one that was confirmed.
func (c *call) importRoster() error {
	refuse := func(problem error) error {
		return c.renderInWorkshop(http.StatusUnprocessableEntity, "roster", view{"Problem": problem})
	}
	data, err := c.readRoster()
	if len(data) > maxRoster {
		return refuse(errRosterTooLarge)
	} else if err != nil {
		return refuse(workshop.Invalid("choose a file or paste a list of names"))
	}
	roster, err := sheet.Read(data)
	if err != nil {
		return refuse(err)
	}
	plan, skipped, err := c.Store.PreviewImport(c.ctx(), c.workshop, roster)
	if err != nil {
		return err
	}
	if total := c.workshop.Learners + len(plan.New); total > workshop.MaxLearners {
		return refuse(fmt.Errorf("%w, and this import would make it %d", workshop.ErrFull, total))
	}
	if c.FormValue("sure") != "" {
		return c.saved(c.Store.ImportRoster(c.ctx(), c.workshop, roster), "/people")
	}
	sameEmail := func(c sheet.Change) bool { return c.Before.Email == c.After.Email }
	readdressed := slices.DeleteFunc(slices.Clone(plan.Unchanged), sameEmail)
	return c.renderInWorkshop(http.StatusOK, "roster", view{
		"Readdressed": readdressed, "Unchanged": len(plan.Unchanged) - len(readdressed),
		"Roster": roster, "Plan": plan, "Skipped": skipped, "Data": base64.StdEncoding.EncodeToString(data),
	})
}

// readRoster is the class list as a file, as text, or as this page has shown it.
func (c *call) readRoster() ([]byte, error) {
	if seen := c.FormValue("data"); seen != "" {
		return base64.StdEncoding.DecodeString(seen)
	}
	if text := c.FormValue("text"); strings.TrimSpace(text) != "" {
		return []byte(text), nil
	}
	file, err := c.FormFile("file")
	if err != nil {
		return nil, err
	}
	in, err := file.Open()
	if err != nil {
		return nil, err
	}
	defer in.Close()
	return io.ReadAll(in)
}

// exportLinks gives the personal links of all who have not come yet, for a letter to each.
func (c *call) exportLinks() error {
	if c.wantsConfirmation() {
		return c.confirm(question{
			Title: "Export new personal links?", Yes: "Export links", Cancel: "/people",
			Text: "Links from earlier exports stop working for people who have not joined yet.",
		})
	}
	people, words, err := c.Store.Invite(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	rows := [][]string{{"Name", "Email address", "Link", "Learner ID"}}
	join := c.address("/join/")
	for i, l := range people {
		rows = append(rows, []string{l.Name, l.Email, join + words[i], l.ID})
	}
	var text bytes.Buffer
	if err := sheet.Table(&text, rows); err != nil {
		return err
	}
	return c.attachment("links.csv", "text/csv; charset=utf-8", text.Bytes())
}
