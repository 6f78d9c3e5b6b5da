package web

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"quorumlab/server/internal/scoring"
	"quorumlab/server/internal/workshop"
)

// learnerWorkshop returns the learner's workshop, without its number of people.
func (c *call) learnerWorkshop() (*workshop.Workshop, error) {
	w, err := c.Store.Workshops.WorkshopOf(c.ctx(), c.who.Learner)
	if err == nil && w.Sealed && c.who.Learner.Trial { // staff preview their tasks to see how they are graded
		w.WithholdExam = false
	}
	return w, err
}

// learnerResults returns the learner's workshop, and their results as they may see them.
func (c *call) learnerResults() (*workshop.Workshop, map[string]*workshop.Standing, error) {
	w, err := c.learnerWorkshop()
	if err != nil {
		return nil, nil, err
	}
	all, err := c.Store.Grades.StandingsOf(c.ctx(), w, c.who.Learner)
	w.Withhold(all[c.who.Learner.ID])
	return w, all[c.who.Learner.ID], err
}

// itemProgress is a line of a learner's list.
type itemProgress struct {
	Key      string  `json:"key"`
	Kind     string  `json:"kind"`
	Title    string  `json:"title"`
	URL      string  `json:"url"`
	Page     string  `json:"page"` // where URL leads
	Open     bool    `json:"open"`
	Status   string  `json:"status"`
	State    string  `json:"state"`
	Points   float64 `json:"points"`
	Most     int     `json:"most"`
	Done     bool    `json:"done"`
	Minutes  int     `json:"minutes"`
	Report   string  `json:"report,omitempty"` // its address, if the learner can open it
	SetAside bool    `json:"setAside,omitempty"`

	Heading string         `json:"-"` // on the first item of a section
	Missing bool           `json:"-"` // from the server's course
	Dates   scoring.Window `json:"-"`
	result  *workshop.Standing
}

// progress lists a person's items. forLearner hides the results that are not released.
func (c *call) progress(w *workshop.Workshop, l *workshop.Learner, forLearner bool) ([]itemProgress, error) {
	items, err := c.describeItems(w)
	if err != nil {
		return nil, err
	}
	results, err := c.Store.Grades.StandingsOf(c.ctx(), w, l)
	if err != nil {
		return nil, err
	}
	if forLearner {
		w.Withhold(results[l.ID])
	}
	started, err := c.Store.Work.StartedItems(c.ctx(), l)
	if err != nil {
		return nil, err
	}
	over, err := c.hasTakenExam(w, l)
	if err != nil {
		return nil, err
	}
	all := []itemProgress{}
	for i, it := range items {
		if forLearner && it.Sealed() {
			it.Title, it.Minutes = w.TaskNumber(it.ID), 0
		}
		st, dates := results.Of(l.ID, it.Key()), w.Window(it.Section, l)
		line := itemProgress{
			Key: it.Key(), Kind: it.Kind, Title: it.Label(), URL: it.path(l), Page: it.ownPage(l),
			Open:   !c.Store.Now().Before(dates.Opens),
			Status: st.Summary(it.Points, slices.Contains(started, it.Key())), State: st.Verification(),
			Points: st.Points, Most: it.Points, Done: st.Passed || st.Read, Minutes: it.Minutes, Dates: dates, result: st,
			SetAside: st.SetAside, Missing: it.missing,
		}
		if it.Kind == workshop.ExamItem && w.ExamAwaitsDates() && !l.Trial {
			line.Open, line.Dates = false, scoring.Window{}
		}
		if over && it.Kind == workshop.ExamItem {
			line.Status = st.SummaryAfterExam(it.Points, slices.Contains(started, it.Key()))
			line.Report = unless(w.ExamWithheld(), "/my/reports/"+it.ID+"?learner="+l.EntryID())
		}
		if s := w.Section(it.Section); s != nil && (i == 0 || items[i-1].Section != s.ID) {
			line.Heading = s.Title
		}
		all = append(all, line)
	}
	return all, nil
}

// hasTakenExam reports whether a learner has used an attempt, and has none in progress.
func (c *call) hasTakenExam(w *workshop.Workshop, l *workshop.Learner) (bool, error) {
	if !w.HasExam() {
		return false, nil
	}
	attempts, err := c.Store.Records.ExamAttempts(c.ctx(), l)
	return len(attempts) > 0 && !w.CurrentAttempt(c.Store.Now(), l, attempts).InProgress(), err
}

// path returns the page on which a learner works on an item.
func (it itemInfo) path(l *workshop.Learner) string {
	query := "?learner=" + l.EntryID() + "&class=1"
	switch it.Kind {
	case workshop.ExamItem:
		return "/exam/" + query
	case workshop.LessonItem:
		return it.page + query
	}
	return it.page + query + "#exercise-" + it.ID
}

// ownPage is like path, but names an exercise's own page. The API's released field keeps the lesson's anchor, which
// forwards there.
func (it itemInfo) ownPage(l *workshop.Learner) string {
	isExercise := it.Kind != workshop.LessonItem && it.Kind != workshop.ExamItem
	if !isExercise || len(it.edition.Incidents) > 0 {
		return it.path(l)
	}
	return exercisePage(it.ID) + "?learner=" + l.EntryID() + "&class=1"
}

func exercisePage(id string) string { return "/exercises/" + id + "/" }

func (c *call) showMyWorkshop() error {
	w, err := c.learnerWorkshop()
	if err != nil {
		return err
	}
	l := c.who.Learner
	items, err := c.progress(w, l, true)
	if err != nil {
		return err
	}
	total, most, results := 0.0, 0, map[string]*workshop.Standing{}
	withheld := w.HasExam() && w.ExamWithheld()
	for _, it := range items {
		if results[it.Key] = it.result; !withheld || it.Kind != workshop.ExamItem {
			total, most = total+it.Points, most+it.Most
		}
	}
	parts, err := c.partsOf(w)
	if err != nil {
		return err
	}
	data := view{
		"Learner": l, "Entry": l.EntryID(), "Workshop": w, "Items": items, "Total": total, "Most": most,
		"Dates": w.Window("", l), "Closed": errors.Is(w.Open(c.Store.Now(), l), workshop.ErrClosed),
		"Staff": c.who.Instructor != "", "Withheld": withheld, "Parts": parts, "Launched": c.QueryParam("launched"),
	}
	if data["SignsIn"], err = c.Store.People.SignInMethodsOf(c.ctx(), l); err != nil {
		return err
	}
	data["Subtotals"], data["Weighted"] = parts.Totals(w, results)
	if data["Certificate"], err = c.certificateOf(w, l, parts, results); err != nil {
		return err
	}
	if data["Announcements"], err = c.Store.Live.Announcements(c.ctx(), w.ID, time.Time{}); err != nil {
		return err
	}
	if data["MissingLabs"], err = c.missingLabs(w.ID); err != nil {
		return err
	}
	if data["Presentations"], err = c.Store.Live.ReplayablePresentations(c.ctx(), w.ID); err != nil {
		return err
	}
	if data["Notes"], err = c.Store.Live.Notes(c.ctx(), l); err != nil {
		return err
	}
	if data["Memberships"], err = c.Store.SignIn.Memberships(c.ctx(), c.session); err != nil {
		return err
	}
	if word := c.QueryParam("link"); word != "" {
		if owner, err := c.Store.People.ByLink(c.ctx(), word); err == nil && owner.ID == l.ID {
			data["Link"] = c.address("/join/" + word)
		}
	}
	return c.render(http.StatusOK, "mine", w.Title, data)
}

// createMyLink creates another personal link for the learner.
func (c *call) createMyLink() error {
	if c.who.Learner.Trial {
		return workshop.Invalid("a preview has no personal link")
	}
	entry := c.who.Learner.EntryID()
	word, err := c.Store.People.CreateLink(c.ctx(), entry)
	if err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/?learner="+entry+"&link="+word)
}

func (c *call) leave() error {
	if c.wantsConfirmation() {
		text := "The server keeps the work that it has received. You need your personal link to sign in again."
		if methods, err := c.Store.People.SignInMethodsOf(c.ctx(), c.who.Learner); err != nil {
			return err
		} else if methods.LMS || methods.SingleSignOn {
			text = "The server keeps the work that it has received. On a shared computer, also sign out of the site that signed you in."
		}
		memberships, err := c.Store.SignIn.Memberships(c.ctx(), c.session)
		if err != nil {
			return err
		}
		for _, m := range memberships {
			if m.Workshop != c.who.Learner.Workshop && !m.Ended {
				text += fmt.Sprintf(" This browser stays signed in to “%s” as %s.", m.Title, m.Name)
			}
		}
		return c.confirm(question{
			Title: "Sign out of this workshop?", Yes: "Sign out", Cancel: "/my/?learner=" + c.who.Learner.EntryID(),
			Text: text + browserKeepsRuns, AwaitsScript: true,
		})
	}
	if err := c.Store.SignIn.Leave(c.ctx(), c.session, c.who.Learner); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/join")
}

// chooseMyName lets a learner whom the roster lists only by address enter their name.
func (c *call) chooseMyName() error {
	if err := c.Store.People.ChooseName(c.ctx(), c.who.Learner, c.FormValue("name")); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/?learner="+c.who.Learner.EntryID())
}
