package web

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/records"
)

// recentChanges is how much of the history the settings page repeats.
const recentChanges = 10

func (c *call) showSettings() error { return c.renderSettings(http.StatusOK, c.workshop.Rules, nil) }

func (c *call) renderSettings(status int, rules workshop.Rules, problem error) error {
	changes, err := c.Store.Records.Changes(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	taking, err := c.countTakingExam()
	if err != nil {
		return err
	}
	rules.ExamMinutes = cmp.Or(rules.ExamMinutes, c.ExamMinutes)
	return c.renderInWorkshop(status, "settings", view{
		"Rules": rules, "Problem": problem, "Changes": changes[:min(len(changes), recentChanges)], "Taking": taking,
		"Version": c.settingsVersion(),
	})
}

// settingsVersion identifies the stored settings, so that a form that was opened before a change cannot revert it.
func (c *call) settingsVersion() string {
	rules := c.workshop.Rules
	rules.ExamMinutes = c.examMinutes(c.workshop)
	return workshop.Hash(rules.Differences(workshop.Rules{}))[:16]
}

var errStaleSettings = workshop.Invalid("nothing was saved, because the settings have changed since you opened this page. " +
	"See Recent changes below. Save again to replace them with this form, or reload the page to keep them")

func (c *call) saveSettings() error {
	c.workshop.ExamMinutes = c.examMinutes(c.workshop) // as the form showed it
	rules, err := readRules(c.Request().Form, c.workshop.Rules)
	if version := c.FormValue("version"); version != "" && version != c.settingsVersion() && rules != c.workshop.Rules {
		err = cmp.Or(err, errStaleSettings)
	}
	asked := false
	if err == nil {
		asked, err = c.confirmOrChange(c.settingsChange(rules))
	}
	switch {
	case asked:
		return err
	case workshop.IsInvalid(err):
		return c.renderSettings(http.StatusUnprocessableEntity, rules, err)
	}
	return c.saved(err, "/settings")
}

// settingsChange gives a new duration to the attempts in progress if the form has "apply", or has yet to ask about it.
func (c *call) settingsChange(rules workshop.Rules) staffChange {
	q := question{Title: "Save these settings?", Yes: "Save the settings", Cancel: "/settings", Text: datesText}
	minutes := c.examMinutes(&workshop.Workshop{Rules: rules})
	if minutes == c.workshop.ExamMinutes || !c.wantsConfirmation() && c.FormValue("apply") == "" {
		minutes = 0
	} else {
		q.Text = fmt.Sprintf("The exam's duration changes from %d to %d minutes. Attempts in progress can get the new duration, "+
			"as shown here, or keep theirs. %s", c.workshop.ExamMinutes, minutes, q.Text)
		q.Without = "Save, but use the new duration only for later attempts"
	}
	do := func(ctx context.Context) error {
		exam, err := c.examFor(rules)
		if err != nil {
			return err
		}
		return c.Store.Workshops.SetRulesAndExam(ctx, c.workshop, rules, minutes, exam)
	}
	return staffChange{question: q, scope: records.Everyone, do: do, askIf: (*workshop.Impact).Any}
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
	err := cmp.Or(readDates(form, &r.Opens, &r.Due, &r.Closes), readNumbers(form, r.Numbers()...))
	return r, err
}

func readNumbers(form url.Values, settings ...workshop.NumberSetting) (problem error) {
	for _, n := range settings {
		if !form.Has(n.Field) {
			continue
		}
		value, err := strconv.Atoi(cmp.Or(strings.TrimSpace(form.Get(n.Field)), "0"))
		if *n.Value = value; err != nil || value < 0 || value > n.Max {
			problem = cmp.Or(problem, n.OutOfRange())
		}
	}
	return problem
}

func readDates(form url.Values, opens, due, closes *time.Time) error {
	read := func(field string, date *time.Time) error {
		value, err := readTime(form.Get(field))
		if err != nil {
			return workshop.InField(field, fmt.Errorf("%s: %w", field, err))
		}
		// The form has no seconds. Saving it unchanged must not move a deadline.
		if !value.Equal(date.Truncate(time.Minute)) {
			*date = value
		}
		return nil
	}
	return cmp.Or(read("opens", opens), read("due", due), read("closes", closes))
}

// openOrClose closes the workshop now, or opens it.
func (c *call) openOrClose() error {
	change := func(ctx context.Context) error { return c.Store.Workshops.CloseNow(ctx, c.workshop) }
	q := question{
		Title: "Close the workshop now?", Yes: "Close the workshop", Cancel: "/settings",
		Text: "Exam attempts end, and stay ended if you open the workshop again. To interrupt an exam, pause it instead. " +
			"Later work is stored, but counts only if you accept it. People with an extension can continue.",
	}
	if c.FormValue("open") != "" {
		change = func(ctx context.Context) error { return c.Store.Workshops.OpenNow(ctx, c.workshop) }
		q.Title, q.Yes, q.Text = "Open the workshop now?", "Open the workshop", reopeningText
	}
	return c.saveChange(staffChange{question: q, scope: records.Everyone, do: change})
}

const reopeningText = "Work that arrived while it was closed will count, with any late penalty, unless you declined it. " +
	"Exam attempts stay ended until you reopen them under Exam. Sections and groups keep their own dates."

func (c *call) archiveWorkshop() error {
	away := c.FormValue("back") == ""
	change := func(ctx context.Context) error { return c.Store.Workshops.Archive(ctx, c.workshop, away) }
	q := question{
		Title: "Archive the workshop?", Yes: "Archive", Cancel: "/settings",
		Text: "It closes for everyone, including people with an extension. You can restore it from your list.",
	}
	if !away {
		q.Title, q.Yes, q.Text = "Restore the workshop?", "Restore", "Its dates apply again. "+reopeningText
	}
	if asked, err := c.confirmOrChange(staffChange{question: q, scope: records.Everyone, do: change}); asked || err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/class/")
}

// setAdmission changes only the setting for who can join.
func (c *call) setAdmission() error {
	rules := c.workshop.Rules
	rules.RosterOnly = c.FormValue("roster-only") == "1"
	return c.saved(c.Store.Workshops.SetRules(c.ctx(), c.workshop, rules), "/people")
}

func (c *call) eraseWorkshop() error {
	w := c.workshop
	if w.Archived.IsZero() {
		return workshop.Invalid("archive the workshop before you erase it")
	}
	if c.wantsConfirmation() {
		return c.confirm(question{
			Title: "Erase " + w.Title + " permanently?", Yes: "Erase permanently", Cancel: "/settings",
			Text: "This erases " + workshop.Count(w.Learners, "person") + " with all runs and grades. It cannot be undone.",
		})
	}
	if err := c.Store.Erasure.EraseWorkshop(c.ctx(), w.ID); err != nil {
		return err
	}
	c.Log.Info("workshop erased", "workshop", w.ID, "instructor", c.who.Instructor)
	return c.Redirect(http.StatusSeeOther, "/class/")
}

// previewAsLearner lets a staff member preview the workshop as a learner.
func (c *call) previewAsLearner() error {
	l, err := c.Store.People.Try(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	if err := c.Store.SignIn.Become(c.ctx(), c.cookie, l); err != nil {
		return err
	}
	if c.FormValue("page") == "exam" {
		return c.Redirect(http.StatusSeeOther, "/exam/?learner="+l.EntryID()+"&class=1")
	}
	return c.Redirect(http.StatusSeeOther, "/my/")
}

func (c *call) showHistory() error {
	changes, err := c.Store.Records.Changes(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	changes, pages := paginate(changes, c.QueryParams())
	return c.renderInWorkshop(http.StatusOK, "history", view{"Changes": changes, "Pager": pages})
}

func (c *call) showStorage() error {
	people, err := c.Store.Records.AllLearners(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	var total int64
	for _, l := range people {
		total += l.Bytes
	}
	slices.SortStableFunc(people, func(a, b *workshop.Learner) int { return cmp.Compare(b.Bytes, a.Bytes) })
	people, pages := paginate(people, c.QueryParams())
	learnerQuota, workshopQuota := c.Store.Quotas()
	return c.renderInWorkshop(http.StatusOK, "storage", view{
		"People": people, "Pager": pages, "Total": total,
		"LearnerQuota": learnerQuota, "WorkshopQuota": workshopQuota,
	})
}

// readTime parses a form field. The page's script sends RFC 3339; without the script, times are in UTC.
func readTime(text string) (time.Time, error) {
	if text = strings.TrimSpace(text); text == "" {
		return time.Time{}, nil
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04"} {
		if t, err := time.Parse(layout, text); err == nil && t.Year() > 1970 {
			return t, nil
		}
	}
	return time.Time{}, workshop.Invalid("expected a date after 1970 and a time, not %q", text)
}
