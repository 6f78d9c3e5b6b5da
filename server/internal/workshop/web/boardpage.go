package web

import (
	"fmt"
	"html/template"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/internal/workshop"
)

// maxStuckShown limits the list next to the board. The filter shows the rest.
const maxStuckShown = 15

// showBoard shows one page of the board. A refresh only calculates and sends the rows that changed.
func (c *call) showBoard() error {
	b, err := c.Store.BoardOutline(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	items, err := c.describeItems(c.workshop)
	if err != nil {
		return err
	}
	b.Editions = nil
	for _, it := range items {
		if c.inSelectedSection(it.Section) {
			b.Editions = append(b.Editions, &workshop.Edition{
				ID: it.Key(), Title: it.Label(), Minutes: it.Minutes, Steps: it.steps,
			})
		}
	}
	seats, pages := paginate(slices.DeleteFunc(slices.Clone(b.Seats), func(seat *workshop.Seat) bool {
		return !seat.Matches(c.QueryParam("q")) || !hasStatus(seat, c.QueryParam("show"))
	}), c.QueryParams())
	known := strings.Fields(c.Request().Header.Get(refreshHeader))
	changed := slices.DeleteFunc(slices.Clone(seats),
		func(seat *workshop.Seat) bool { return slices.Contains(known, seat.Version) })
	if err := c.Store.FillSeats(c.ctx(), b, changed); err != nil {
		return err
	}
	var rows strings.Builder
	for _, seat := range seats {
		renderSeat(&rows, seat, c.subpath(), b.ID, b.Editions)
	}
	hands, err := c.Store.Hands(c.ctx(), b.ID)
	if err != nil {
		return err
	}
	stalled, err := c.Store.StalledRuns(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	return c.renderInWorkshop(http.StatusOK, "board", view{
		"Hands": hands, "Stalled": len(stalled),
		"Board": b, "Rows": template.HTML(rows.String()), "Pager": pages, "Stuck": b.Stuck[:min(len(b.Stuck), maxStuckShown)],
	})
}

func (c *call) inSelectedSection(id string) bool {
	return c.workshop.Section(c.QueryParam("section")) == nil || c.QueryParam("section") == id
}

// hasStatus applies the board's status filter.
func hasStatus(seat *workshop.Seat, status string) bool {
	switch status {
	case "online":
		return seat.Here
	case "stuck":
		return seat.Stuck
	case "absent":
		return seat.Seen.IsZero()
	}
	return true
}

// renderSeat writes a table row. A page has thousands of cells, which is too slow with html/template.
func renderSeat(out *strings.Builder, seat *workshop.Seat, root, workshopID string, columns []*workshop.Edition) {
	fmt.Fprintf(out, `<tr id="row-%s" data-version="%s"`, seat.ID, seat.Version)
	if seat.Cells == nil {
		out.WriteString(" data-unchanged></tr>")
		return
	}
	if !seat.Here {
		out.WriteString(` class="is-gone"`)
	}
	fmt.Fprintf(out, `><th scope="row"><a href="%s/class/w/%s/people/%s">%s</a><a class="watch-link" title="Watch live" `+
		`href="%[1]s/live/?workshop=%[2]s&amp;watch=%[3]s" aria-label="Watch %[4]s live"></a></th>`,
		template.HTMLEscapeString(root), workshopID, seat.ID, template.HTMLEscapeString(seat.Name))
	for i, cell := range seat.Cells {
		out.WriteString(`<td><span class="glance is-` + cell.Is + `">`)
		renderGlance(out, cell, workshop.IsLesson(columns[i].ID))
		out.WriteString("</span></td>")
	}
	out.WriteString("</tr>")
}

var glanceLabels = map[string]string{
	"none": `<span class="visually-hidden">not started</span>`, "passed": "✓ done", "waiting": "verifying",
	"review": "needs review", "saved": "started",
}

func renderGlance(out *strings.Builder, g *workshop.Glance, lesson bool) {
	if label, ok := glanceLabels[g.Is]; ok {
		out.WriteString(label)
	} else {
		fmt.Fprintf(out, `<svg viewBox="0 0 %[2]d 1" preserveAspectRatio="none" aria-hidden="true">`+
			`<path d="M0 0h%[1]dv1H0z"/></svg><span><strong>%[1]d</strong>/%[2]d</span>`, g.Step, g.Steps)
	}
	switch g.Is {
	case "away":
		out.WriteString(" <span>away</span>")
	case "working", "stuck":
		out.WriteString(" <span>" + workshop.FormatMinutes(g.Since) + "</span>")
	}
	var notes []string
	if g.Begun > 1 && !lesson {
		notes = append(notes, workshop.Count(g.Begun, "try"))
	}
	if g.Hints > 0 {
		notes = append(notes, workshop.Count(g.Hints, "hint"))
	}
	if g.Solution {
		notes = append(notes, "solution")
	}
	if len(notes) > 0 {
		out.WriteString(" <small>" + strings.Join(notes, ", ") + "</small>")
	}
}

func (c *call) showJoinCode() error {
	joined, err := c.Store.CountJoined(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	base, alone := c.baseURL()
	return c.renderInWorkshop(http.StatusOK, "wall", view{
		"Address": base + "/join", "Link": base + "/join?code=" + c.workshop.Code, "Alone": alone, "Joined": joined,
	})
}
