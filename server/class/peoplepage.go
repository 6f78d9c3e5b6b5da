package class

import (
	"bytes"
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/server/class/sheet"
)

func (c *call) people() error {
	all, err := c.Store.Learners(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	waiting := 0
	for _, l := range all {
		if l.Seen.IsZero() {
			waiting++
		}
	}
	return c.inside(http.StatusOK, "people", map[string]any{"People": all, "Waiting": waiting})
}

func (c *call) newLink() error {
	word, err := c.Store.NewLink(c.ctx(), c.workshop.ID, c.Param("learner"))
	if err != nil {
		return err
	}
	l, err := c.Store.Learner(c.ctx(), c.Param("learner"))
	if err != nil {
		return err
	}
	return c.show(http.StatusOK, "link", "A new link for "+l.Name, map[string]any{"Name": l.Name, "Link": c.address("/join/" + word), "Workshop": c.workshop})
}

// until gives somebody a date of their own.
func (c *call) until() error {
	at, err := readTime(c.FormValue("until"))
	if err != nil {
		return echo.NewHTTPError(http.StatusUnprocessableEntity, sentence(err))
	}
	if err := c.Store.Extend(c.ctx(), c.workshop, c.Param("learner"), at); err != nil {
		return err
	}
	return c.to("/people")
}

func (c *call) merge() error {
	if err := c.Store.Merge(c.ctx(), c.workshop, c.Param("learner"), c.FormValue("into")); err != nil {
		return err
	}
	return c.to("/people")
}

func (c *call) remove() error {
	if err := c.Store.Delete(c.ctx(), c.workshop.ID, c.Param("learner")); err != nil {
		return err
	}
	return c.to("/people")
}

// roster shows what a class list would change, and brings it in once that was seen.
func (c *call) roster() error {
	data, err := c.list()
	if len(data) > maxList {
		return c.inside(http.StatusUnprocessableEntity, "roster", map[string]any{"Wrong": sentence(errList)})
	} else if err != nil {
		return echo.NewHTTPError(http.StatusUnprocessableEntity, "The class list did not arrive: "+err.Error()+".")
	}
	roster, err := sheet.Read(data)
	if err != nil {
		return c.inside(http.StatusUnprocessableEntity, "roster", map[string]any{"Wrong": sentence(err)})
	}
	plan, err := c.Store.Plan(c.ctx(), c.workshop, roster)
	if err != nil {
		return err
	}
	if c.FormValue("sure") == "" {
		return c.inside(http.StatusOK, "roster", map[string]any{"Roster": roster, "Plan": plan, "Data": base64.StdEncoding.EncodeToString(data)})
	}
	if err := c.Store.Import(c.ctx(), c.workshop, plan); errors.Is(err, ErrFull) {
		return c.inside(http.StatusUnprocessableEntity, "roster", map[string]any{"Wrong": sentence(err)})
	} else if err != nil {
		return err
	}
	return c.to("/people")
}

// list is the class list as a file, as text, or as this page has shown it.
func (c *call) list() ([]byte, error) {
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

// links gives the personal links of all who have not come yet, for a letter to each.
func (c *call) links() error {
	people, words, err := c.Store.Invite(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	rows := [][]string{{"Name", "Email address", "Link"}}
	join := c.address("/join/")
	for i, l := range people {
		rows = append(rows, []string{l.Name, l.Email, join + words[i]})
	}
	var text bytes.Buffer
	if err := sheet.Table(&text, rows); err != nil {
		return err
	}
	c.Response().Header().Set("Content-Disposition", `attachment; filename="links.csv"`)
	return c.Blob(http.StatusOK, "text/csv; charset=utf-8", text.Bytes())
}
