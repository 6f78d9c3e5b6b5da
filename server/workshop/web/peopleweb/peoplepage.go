package peopleweb

import (
	"bytes"
	"net/http"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/sheet"
	"quorumlab/server/workshop/web/handler"
)

func ShowPeople(c *handler.Call) error {
	people, err := c.Store.Records.Learners(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	deleted, err := c.Store.Records.DeletedLearners(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	absent := slices.DeleteFunc(slices.Clone(people), func(l *workshop.Learner) bool {
		return !l.Seen.IsZero() || !l.Left.IsZero()
	})
	left := slices.DeleteFunc(slices.Clone(people), func(l *workshop.Learner) bool { return l.Left.IsZero() })
	requests := slices.DeleteFunc(slices.Clone(people), func(l *workshop.Learner) bool { return l.ErasureRequested.IsZero() })
	data := handler.View{
		"Absent": len(absent), "Deleted": len(deleted), "Left": len(left), "Requests": requests,
		"HasRoster": slices.ContainsFunc(people, (*workshop.Learner).OnRoster),
	}
	if data["Pairs"], err = c.Store.People.Duplicates(c.Ctx(), c.Workshop.ID); err != nil {
		return err
	}
	switch c.QueryParam("show") {
	case "left":
		people = left
	case "absent":
		people = absent
	case "deleted":
		people = deleted
	}
	people = slices.DeleteFunc(people, func(l *workshop.Learner) bool {
		return !l.Matches(c.QueryParam("q")) || !c.InSelectedGroup(l)
	})
	data["People"], data["Pager"] = handler.Paginate(people, c.QueryParams())
	return c.RenderInWorkshop(http.StatusOK, "people", data)
}

func MarkDifferent(c *handler.Call) error {
	l, err := c.AddressedPerson()
	if err != nil {
		return err
	}
	member, err := c.Store.Records.Member(c.Ctx(), c.Workshop.ID, c.FormValue("into"))
	if err != nil {
		return err
	}
	if c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "Is " + l.Name + " a different person from " + member.Name + " in the LMS?",
			Yes:   "They are different", Cancel: "/people",
			Text: "Each gets their own exam attempts, and they are not listed again. You can still merge them on either one's page.",
		})
	}
	return c.Saved(c.Store.People.MarkDifferent(c.Ctx(), c.Workshop, member.ID, l.ID), "/people")
}

// ExportLinks gives the personal links of all who have not come yet, for a letter to each.
func ExportLinks(c *handler.Call) error {
	if c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "Export new personal links?", Yes: "Export links", Cancel: "/people",
			Text: "Links from earlier exports stop working for people who have not joined yet.",
		})
	}
	people, words, err := c.Store.People.Invite(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	rows := [][]string{{"Name", "Email address", "Link", "Learner ID"}}
	join := c.Address("/join/")
	for i, l := range people {
		rows = append(rows, []string{l.Name, l.Email, join + words[i], l.ID})
	}
	var text bytes.Buffer
	if err := sheet.Table(&text, rows); err != nil {
		return err
	}
	return c.Download("links.csv", "text/csv; charset=utf-8", text.Bytes())
}
