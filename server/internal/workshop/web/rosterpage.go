package web

import (
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/class/sheet"
	"quorumlab/server/internal/workshop"
)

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
