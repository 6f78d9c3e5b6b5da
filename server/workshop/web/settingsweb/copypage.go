// Package settingsweb has the pages that create, copy, configure and erase a workshop.
package settingsweb

import (
	"cmp"
	"strings"
	"time"
	_ "time/tzdata" // the container image and Windows have no time zone database

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

func CopyWorkshop(c *handler.Call) error {
	if err := c.AuthorizeCreation(); err != nil {
		return err
	}
	w, err := DraftCopy(c, c.Workshop)
	if err == nil {
		w, err = c.Store.Workshops.CreateWorkshop(c.Ctx(), w)
	}
	if err == nil {
		err = c.Store.Workshops.RecordCopy(c.Ctx(), c.Workshop)
	}
	if err != nil {
		return err
	}
	c.Workshop = w
	return c.Saved(nil, "/settings")
}

// DraftCopy returns a workshop with the same settings, sections, weights and items, and with the form's name and dates.
func DraftCopy(c *handler.Call, source *workshop.Workshop) (*workshop.Workshop, error) {
	w := &workshop.Workshop{
		Rules: source.Rules, Instructor: c.Who.Instructor, Lab: c.Lab, Plan: source.Plan,
		Weight: source.Weight, ExamWeight: source.ExamWeight, CertificateScore: source.CertificateScore,
	}
	w.Title = c.FormValue("title")
	dates, sectionIDs := []*time.Time{&w.Opens, &w.Due, &w.Closes}, map[string]string{}
	for _, original := range source.Sections {
		s := *original
		s.ID = workshop.NewID()
		sectionIDs[original.ID], w.Sections = s.ID, append(w.Sections, &s)
		dates = append(dates, &s.Opens, &s.Due, &s.Closes)
	}
	if err := moveDates(c, dates); err != nil {
		return nil, err
	}
	for _, original := range source.Items {
		it := *original
		it.Section = sectionIDs[it.Section]
		current, err := catalog.CurrentItems(c.Server, it.Key(), it.Section)
		if len(current) > 0 {
			it = *current[0]
		} else if err == nil && it.Kind != workshop.LessonItem { // the server no longer has it
			err = copyEdition(c, source, &it)
		}
		if err != nil {
			return nil, err
		}
		w.Items = append(w.Items, &it)
	}
	if source.HasExam() && !source.HasExamTasks() {
		w.Items = append(w.Items, workshop.EmptyExam())
	}
	return w, nil
}

// copyEdition gives an item its corrected text and checks, and a lab that supports them.
func copyEdition(c *handler.Call, source *workshop.Workshop, it *workshop.Item) (err error) {
	if it.Edition, err = c.Store.Records.EditionIn(c.Ctx(), source, it.ID); err != nil {
		return err
	}
	for _, correction := range source.Corrections.EverApplied(it.ID) {
		if correction.InEffect() {
			it.Lab = cmp.Or(correction.Lab, it.Lab)
		}
	}
	return it.Edition.RecountSteps()
}

// moveDates moves the earliest date to the form's "day" in its "zone", or else to the instant "start".
func moveDates(c *handler.Call, dates []*time.Time) error {
	text := strings.TrimSpace(c.FormValue("day"))
	if text == "" {
		start, err := handler.ReadTime(c.FormValue("start"))
		workshop.ShiftDates(dates, start)
		return err
	}
	name := cmp.Or(strings.TrimSpace(c.FormValue("zone")), "UTC")
	zone, err := time.LoadLocation(name)
	if err != nil || name == "Local" {
		return workshop.InField("zone", workshop.Invalid("expected a time zone such as America/New_York, not %q", name))
	}
	// Noon exists on every day, unlike midnight.
	day, err := time.ParseInLocation("2006-01-02 15", text+" 12", zone)
	if err != nil || day.Year() <= 1970 {
		return workshop.InField("day", workshop.Invalid("expected a date after 1970, not %q", text))
	}
	workshop.ShiftDays(dates, day)
	return nil
}
