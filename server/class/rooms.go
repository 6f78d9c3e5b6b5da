package class

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
)

// roomPage is the form of a workshop, new or to be changed.
type roomPage struct {
	Workshop *Workshop // nil: a new one
	Rules    Rules
	Wrong    string
	Tasks    []Task
	Lessons  []Reading
	Chosen   map[string]bool
}

func (c *call) newForm() error {
	return c.show(http.StatusOK, "new", "New workshop", roomPage{Tasks: c.Tasks, Lessons: c.Lessons, Rules: Rules{Hints: true, Solutions: true}})
}

func (c *call) create() error {
	form, err := c.FormParams()
	if err != nil {
		return err
	}
	page := roomPage{Tasks: c.Tasks, Lessons: c.Lessons, Chosen: map[string]bool{}}
	var tasks []*Edition
	for _, t := range c.Tasks { // in the order of the course, and only those there are
		if slices.Contains(form["task"], t.ID) || t.Exam && form.Get("exam") != "" {
			page.Chosen[t.ID], page.Chosen["exam"] = true, page.Chosen["exam"] || t.Exam
			e, err := t.Edition()
			if err != nil {
				return err
			}
			tasks = append(tasks, e)
		}
	}
	var lessons []string
	for _, l := range c.Lessons {
		if slices.Contains(form["lesson"], l.ID) {
			page.Chosen["lesson "+l.ID] = true
			lessons = append(lessons, l.ID)
		}
	}
	if page.Rules, err = readRules(form); err == nil {
		var w *Workshop
		if w, err = c.Store.NewWorkshop(c.ctx(), c.who.Instructor, page.Rules, c.Lab, lessons, tasks); err == nil {
			return c.Redirect(http.StatusSeeOther, "/class/w/"+w.ID)
		}
	}
	page.Wrong = sentence(err)
	return c.show(http.StatusUnprocessableEntity, "new", "New workshop", page)
}

func (c *call) settings() error {
	changes, err := c.Store.Changes(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	return c.inside(http.StatusOK, "settings", map[string]any{"Form": roomPage{Workshop: c.workshop, Rules: c.workshop.Rules}, "Changes": changes})
}

func (c *call) setRules() error {
	form, err := c.FormParams()
	if err != nil {
		return err
	}
	rules, err := readRules(form)
	if err == nil {
		err = c.Store.SetRules(c.ctx(), c.workshop, rules)
	}
	if err != nil {
		return c.inside(http.StatusUnprocessableEntity, "settings", map[string]any{"Form": roomPage{Workshop: c.workshop, Rules: rules, Wrong: sentence(err)}})
	}
	return c.to("/settings")
}

// readRules reads the form. Times come as the page's script writes them, in UTC.
func readRules(form url.Values) (r Rules, err error) {
	r = Rules{Title: form.Get("title"), Hints: form.Get("hints") != "", Solutions: form.Get("solutions") != ""}
	for _, field := range []struct {
		name string
		at   *time.Time
	}{{"opens", &r.Opens}, {"due", &r.Due}, {"closes", &r.Closes}} {
		var wrong error
		if *field.at, wrong = readTime(form.Get(field.name)); wrong != nil && err == nil {
			err = fmt.Errorf("%s: %w", field.name, wrong)
		}
	}
	if late := strings.TrimSpace(form.Get("late")); late != "" {
		n, wrong := strconv.Atoi(late)
		if wrong != nil && err == nil {
			err = fmt.Errorf("late runs get a percentage from 0 to 100, not %q", late)
		}
		r.Late = n
	}
	return r, err
}

func readTime(text string) (time.Time, error) {
	if text = strings.TrimSpace(text); text == "" {
		return time.Time{}, nil
	}
	for _, form := range []string{time.RFC3339, "2006-01-02T15:04"} {
		if t, err := time.Parse(form, text); err == nil {
			return t, nil
		}
	}
	return time.Time{}, fmt.Errorf("expected a date and a time, not %q", text)
}

// closing ends the workshop now, or opens it again.
func (c *call) closing() error {
	rules := c.workshop.Rules
	rules.Closes = time.Time{}
	if c.FormValue("open") == "" {
		rules.Closes = time.Now()
		if !rules.Due.Before(rules.Closes) {
			rules.Due = time.Time{}
		}
		if !rules.Opens.Before(rules.Closes) {
			rules.Opens = time.Time{}
		}
	}
	if err := c.Store.SetRules(c.ctx(), c.workshop, rules); err != nil {
		return err
	}
	return c.to("")
}

// archive puts the workshop away, or takes it out again.
func (c *call) archive() error {
	if err := c.Store.Archive(c.ctx(), c.workshop, c.FormValue("back") == ""); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/class/")
}

// try lets the instructor in as a learner who is in no table.
func (c *call) try() error {
	l, err := c.Store.Try(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	cookie, err := c.Request().Cookie(cookieName)
	if err != nil {
		return err
	}
	if err := c.Store.Become(c.ctx(), cookie.Value, l); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/")
}

// to leads to a page of the workshop.
func (c *call) to(page string) error {
	return c.Redirect(http.StatusSeeOther, "/class/w/"+c.workshop.ID+page)
}

// inside answers with a page of the workshop, below its name and tabs.
func (c *call) inside(status int, name string, data map[string]any) error {
	missing, err := c.missingLabs(c.workshop.ID)
	if err != nil {
		return err
	}
	data["MissingLabs"] = missing
	data["Workshop"], data["Tab"], data["Open"] = c.workshop, name, c.workshop.Open(time.Now(), nil) == nil
	return c.show(status, name, c.workshop.Title, data)
}
