// Package gradeweb has the board, the gradebook, reports, statistics, certificates and the API for grades.
package gradeweb

import (
	"cmp"
	"html/template"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// maxStuckShown limits the list next to the board. The filter shows the rest.
const maxStuckShown = 15

// ShowBoard shows one page of the board. A refresh only calculates and sends the rows that changed.
func ShowBoard(c *handler.Call) error {
	b, err := c.Store.Grades.BoardOutline(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	items, err := catalog.DescribeItems(c, c.Workshop)
	if err != nil {
		return err
	}
	items = slices.DeleteFunc(items, func(it catalog.ItemInfo) bool { return !inSelectedSection(c, it.Section) })
	b.Editions = nil
	for _, it := range items {
		b.Editions = append(b.Editions, &workshop.Edition{
			ID: it.Key(), Title: it.Label(), Minutes: it.Minutes, Steps: it.Steps, Pool: it.Pool(),
		})
	}
	hands, err := c.Store.Live.Hands(c.Ctx(), b.ID)
	if err != nil {
		return err
	}
	raised := map[string]bool{}
	for _, hand := range hands {
		raised[hand.Learner] = true
	}
	for _, seat := range b.Seats {
		seat.Hand = slices.ContainsFunc(seat.EntryIDs(), func(id string) bool { return raised[id] })
		// The section filter changes a row's cells.
		seat.Version = workshop.Hash(seat.Version + strconv.FormatBool(seat.Hand) + c.QueryParam("section"))[:12]
	}
	seats, pages := handler.Paginate(slices.DeleteFunc(slices.Clone(b.Seats), func(seat *workshop.Seat) bool {
		return !seat.Matches(c.QueryParam("q")) || !c.InSelectedGroup(seat.Learner) || !hasStatus(seat, c.QueryParam("show"))
	}), c.QueryParams())
	known := strings.Fields(c.Request().Header.Get(handler.RefreshHeader))
	changed := slices.DeleteFunc(slices.Clone(seats),
		func(seat *workshop.Seat) bool { return slices.Contains(known, seat.Version) })
	if err := c.Store.Grades.FillSeats(c.Ctx(), b, changed); err != nil {
		return err
	}
	var rows strings.Builder
	for _, seat := range seats {
		renderSeat(&rows, seat, c.Subpath(), b.ID, b.Editions)
	}
	stalled, err := c.Store.Queue.StalledRuns(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	data := handler.View{
		"Hands": hands, "Stalled": len(stalled), "Head": boardHeadOf(c.Workshop, items),
		"Board": b, "Rows": template.HTML(rows.String()), "Pager": pages, "Stuck": b.Stuck[:min(len(b.Stuck), maxStuckShown)],
	}
	if c.Workshop.ExamState(c.Store.Now()).Opened() {
		if data["Admissions"], err = c.Store.People.Admissions(c.Ctx(), b.ID); err != nil {
			return err
		}
	}
	return c.RenderInWorkshop(http.StatusOK, "board", data)
}

// maxWideColumns is how many columns a board can have before its lessons make room for its exercises.
const maxWideColumns = 8

// boardHead is the headings of the board's columns.
type boardHead struct {
	Sections []sectionSpan // empty if no column is in a section
	Items    []catalog.ItemInfo
	Crowded  bool
}

type sectionSpan struct {
	Title   string
	Columns int
}

func boardHeadOf(w *workshop.Workshop, items []catalog.ItemInfo) boardHead {
	isExercise := func(it catalog.ItemInfo) bool { return it.Kind != workshop.LessonItem }
	head := boardHead{Items: items, Crowded: len(items) > maxWideColumns && slices.ContainsFunc(items, isExercise)}
	if !slices.ContainsFunc(items, func(it catalog.ItemInfo) bool { return it.Section != "" }) {
		return head
	}
	for i, it := range items {
		if i == 0 || it.Section != items[i-1].Section {
			title := cmp.Or(w.Section(it.Section), &workshop.Section{Title: "No section"}).Title
			head.Sections = append(head.Sections, sectionSpan{Title: title})
		}
		head.Sections[len(head.Sections)-1].Columns++
	}
	return head
}

func inSelectedSection(c *handler.Call, id string) bool {
	return c.Workshop.Section(c.QueryParam("section")) == nil || c.QueryParam("section") == id
}

// hasStatus applies the board's status filter.
func hasStatus(seat *workshop.Seat, status string) bool {
	switch status {
	case "online":
		return seat.Here
	case "stuck":
		return seat.Stuck
	case "hand":
		return seat.Hand
	case "absent":
		return seat.Seen.IsZero()
	}
	return true
}

func ShowJoinCode(c *handler.Call) error {
	joined, err := c.Store.People.CountJoined(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	base, alone := c.BaseURL()
	return c.RenderInWorkshop(http.StatusOK, "wall", handler.View{
		"Address": base + "/join", "Link": base + "/join?code=" + c.Workshop.Code, "Alone": alone, "Joined": joined,
	})
}
