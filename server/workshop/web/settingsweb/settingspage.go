package settingsweb

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/staffchange"
)

// recentChanges is how much of the history the settings page repeats.
const recentChanges = 10

func ShowSettings(c *handler.Call) error {
	return renderSettings(c, http.StatusOK, c.Workshop.Rules, nil)
}

func renderSettings(c *handler.Call, status int, rules workshop.Rules, problem error) error {
	changes, err := c.Store.Records.Changes(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	taking, err := catalog.CountTakingExam(c)
	if err != nil {
		return err
	}
	mayCreate, err := c.Store.SignIn.MayCreateWorkshops(c.Ctx(), c.Who.Instructor)
	if err != nil {
		return err
	}
	rules.ExamMinutes = cmp.Or(rules.ExamMinutes, c.ExamMinutes)
	return c.RenderInWorkshop(status, "settings", handler.View{
		"Rules": rules, "Problem": problem, "Changes": changes[:min(len(changes), recentChanges)], "Taking": taking,
		"Version": settingsVersion(c), "MayCreate": mayCreate,
	})
}

// settingsVersion identifies the stored settings, so that a form that was opened before a change cannot revert it.
func settingsVersion(c *handler.Call) string {
	rules := c.Workshop.Rules
	rules.ExamMinutes = catalog.ExamMinutes(c.Server, c.Workshop)
	return workshop.Hash(rules.Differences(workshop.Rules{}))[:16]
}

var errStaleSettings = workshop.Invalid("nothing was saved, because the settings have changed since you opened this page. " +
	"See Recent changes below. Save again to replace them with this form, or reload the page to keep them")

func SaveSettings(c *handler.Call) error {
	c.Workshop.ExamMinutes = catalog.ExamMinutes(c.Server, c.Workshop) // as the form showed it
	rules, err := readRules(c.Request().Form, c.Workshop.Rules)
	if version := c.FormValue("version"); version != "" && version != settingsVersion(c) && rules != c.Workshop.Rules {
		err = cmp.Or(err, errStaleSettings)
	}
	asked := false
	if err == nil {
		asked, err = staffchange.ConfirmOrChange(c, settingsChange(c, rules))
	}
	switch {
	case asked:
		return err
	case workshop.IsInvalid(err):
		return renderSettings(c, http.StatusUnprocessableEntity, rules, err)
	}
	return c.Saved(err, "/settings")
}

// settingsChange gives a new duration to the attempts in progress if the form has "apply", or has yet to ask about it.
func settingsChange(c *handler.Call, rules workshop.Rules) staffchange.Change {
	q := handler.Question{Title: "Save these settings?", Yes: "Save the settings", Cancel: "/settings", Text: staffchange.DatesText}
	minutes := catalog.ExamMinutes(c.Server, &workshop.Workshop{Rules: rules})
	if minutes == c.Workshop.ExamMinutes || !c.WantsConfirmation() && c.FormValue("apply") == "" {
		minutes = 0
	} else {
		q.Text = fmt.Sprintf("The exam's duration changes from %d to %d minutes. Attempts in progress can get the new duration, "+
			"as shown here, or keep theirs. %s", c.Workshop.ExamMinutes, minutes, q.Text)
		q.Without = "Save, but use the new duration only for later attempts"
	}
	do := func(ctx context.Context) error {
		exam, err := catalog.ExamFor(c, rules)
		if err != nil {
			return err
		}
		return c.Store.Workshops.SetRulesAndExam(ctx, c.Workshop, rules, minutes, exam)
	}
	return staffchange.Change{Question: q, Scope: records.Everyone, Do: do, AskIf: (*workshop.Impact).Any}
}

// readRules applies a form to rules. Fields that released forms did not have keep their value if they
// are missing. After an error, the result still has every valid field.
func readRules(form url.Values, r workshop.Rules) (workshop.Rules, error) {
	r.Title, r.Hints, r.Solutions, r.Late = form.Get("title"), form.Get("hints") != "", form.Get("solutions") != "", 0
	for _, setting := range r.Switches() {
		if form.Has(setting.Field) {
			*setting.Value = slices.Contains(form[setting.Field], "1")
		}
	}
	if form.Has("email-domain") {
		r.EmailDomain = form.Get("email-domain")
	}
	err := cmp.Or(handler.ReadDates(form, &r.Opens, &r.Due, &r.Closes), handler.ReadNumbers(form, r.Numbers()...))
	return r, err
}

// OpenOrClose closes the workshop now, or opens it.
func OpenOrClose(c *handler.Call) error {
	change := func(ctx context.Context) error { return c.Store.Workshops.CloseNow(ctx, c.Workshop) }
	q := handler.Question{
		Title: "Close the workshop now?", Yes: "Close the workshop", Cancel: "/settings",
		Text: "Exam attempts end, and stay ended if you open the workshop again. To interrupt an exam, pause it instead. " +
			"Later work is stored, but counts only if you accept it. People with an extension can continue.",
	}
	if c.FormValue("open") != "" {
		change = func(ctx context.Context) error { return c.Store.Workshops.OpenNow(ctx, c.Workshop) }
		q.Title, q.Yes, q.Text = "Open the workshop now?", "Open the workshop", reopeningText
	}
	return staffchange.Save(c, staffchange.Change{Question: q, Scope: records.Everyone, Do: change})
}

const reopeningText = "Work that arrived while it was closed will count, with any late penalty, unless you declined it. " +
	"Exam attempts stay ended until you reopen them under Exam. Sections and groups keep their own dates."

func ArchiveWorkshop(c *handler.Call) error {
	away := c.FormValue("back") == ""
	change := func(ctx context.Context) error { return c.Store.Workshops.Archive(ctx, c.Workshop, away) }
	q := handler.Question{
		Title: "Archive the workshop?", Yes: "Archive", Cancel: "/settings",
		Text: "It closes for everyone, including people with an extension. You can restore it from your list.",
	}
	if !away {
		q.Title, q.Yes, q.Text = "Restore the workshop?", "Restore", "Its dates apply again. "+reopeningText
	}
	if asked, err := staffchange.ConfirmOrChange(c, staffchange.Change{Question: q, Scope: records.Everyone, Do: change}); asked || err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/class/")
}

// SetAdmission changes only the setting for who can join.
func SetAdmission(c *handler.Call) error {
	rules := c.Workshop.Rules
	rules.RosterOnly = c.FormValue("roster-only") == "1"
	return c.Saved(c.Store.Workshops.SetRules(c.Ctx(), c.Workshop, rules), "/people")
}

func EraseWorkshop(c *handler.Call) error {
	w := c.Workshop
	if w.Archived.IsZero() {
		return workshop.Invalid("archive the workshop before you erase it")
	}
	if c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "Erase " + w.Title + " permanently?", Yes: "Erase permanently", Cancel: "/settings",
			Text: "This erases " + readable.Count(w.Learners, "person") + " with all runs and grades. It cannot be undone. " +
				c.ErasureReach(),
		})
	}
	if err := c.Store.Erasure.EraseWorkshop(c.Ctx(), w.ID); err != nil {
		return err
	}
	c.Log.Info("workshop erased", "workshop", w.ID, "instructor", c.Who.Instructor)
	return c.Redirect(http.StatusSeeOther, "/class/")
}

// PreviewAsLearner lets a staff member preview the workshop as a learner.
func PreviewAsLearner(c *handler.Call) error {
	l, err := c.Store.People.Try(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	if err := c.Store.SignIn.Become(c.Ctx(), c.SessionCookie, l); err != nil {
		return err
	}
	if c.FormValue("page") == "exam" {
		return c.Redirect(http.StatusSeeOther, "/exam/?learner="+l.EntryID()+"&class=1")
	}
	return c.Redirect(http.StatusSeeOther, "/my/")
}

func ShowHistory(c *handler.Call) error {
	changes, err := c.Store.Records.Changes(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	changes, pages := handler.Paginate(changes, c.QueryParams())
	return c.RenderInWorkshop(http.StatusOK, "history", handler.View{"Changes": changes, "Pager": pages})
}

func ShowStorage(c *handler.Call) error {
	people, err := c.Store.Records.AllLearners(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	var total int64
	for _, l := range people {
		total += l.Bytes
	}
	slices.SortStableFunc(people, func(a, b *workshop.Learner) int { return cmp.Compare(b.Bytes, a.Bytes) })
	people, pages := handler.Paginate(people, c.QueryParams())
	copies, err := c.Store.Copies(c.Ctx())
	if err != nil {
		return err
	}
	learnerQuota, workshopQuota := c.Store.Quotas()
	return c.RenderInWorkshop(http.StatusOK, "storage", handler.View{
		"People": people, "Pager": pages, "Total": total, "Copies": copies,
		"LearnerQuota": learnerQuota, "WorkshopQuota": workshopQuota,
	})
}
