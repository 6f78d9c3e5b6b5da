package learnerweb

import (
	"errors"
	"fmt"
	"net/http"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/gradeweb"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/peopleweb"
)

func ShowMyWorkshop(c *handler.Call) error {
	w, err := c.LearnerWorkshop()
	if err != nil {
		return err
	}
	l := c.Who.Learner
	items, err := catalog.Progress(c, w, l, true)
	if err != nil {
		return err
	}
	total, most, results := 0.0, 0, map[string]*workshop.Standing{}
	withheld := w.HasExamTasks() && w.ExamWithheld()
	for _, it := range items {
		if results[it.Key] = it.Result; !withheld || it.Kind != workshop.ExamItem {
			total, most = total+it.Points, most+it.Most
		}
	}
	parts, err := gradeweb.PartsOf(c, w)
	if err != nil {
		return err
	}
	data := handler.View{
		"Learner": l, "Entry": l.EntryID(), "Workshop": w, "Items": items, "Total": total, "Most": most,
		"Dates": w.Window("", l), "Closed": errors.Is(w.Open(c.Store.Now(), l), workshop.ErrClosed),
		"Staff": c.Who.Instructor != "", "Withheld": withheld, "Parts": parts, "Launched": c.QueryParam("launched"),
	}
	if data["SignsIn"], err = c.Store.People.SignInMethodsOf(c.Ctx(), l); err != nil {
		return err
	}
	data["Subtotals"], data["Weighted"] = parts.Totals(w, results)
	if data["Certificate"], err = gradeweb.CertificateOf(c, w, l, parts, results); err != nil {
		return err
	}
	if data["Announcements"], err = c.Store.Live.Announcements(c.Ctx(), w.ID, time.Time{}); err != nil {
		return err
	}
	if data["MissingLabs"], err = c.MissingLabs(w.ID); err != nil {
		return err
	}
	if data["Presentations"], err = c.Store.Live.ReplayablePresentations(c.Ctx(), w.ID); err != nil {
		return err
	}
	if data["Notes"], err = c.Store.Live.Notes(c.Ctx(), l); err != nil {
		return err
	}
	if data["Memberships"], err = c.Store.SignIn.Memberships(c.Ctx(), c.Session); err != nil {
		return err
	}
	if word := c.QueryParam("link"); word != "" {
		if owner, err := c.Store.People.ByLink(c.Ctx(), word); err == nil && owner.ID == l.ID {
			data["Link"] = c.Address("/join/" + word)
		}
	}
	return c.RenderPage(http.StatusOK, "mine", w.Title, data)
}

// CreateMyLink creates another personal link for the learner.
func CreateMyLink(c *handler.Call) error {
	if c.Who.Learner.Trial {
		return workshop.Invalid("a preview has no personal link")
	}
	entry := c.Who.Learner.EntryID()
	word, err := c.Store.People.CreateLink(c.Ctx(), entry)
	if err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/?learner="+entry+"&link="+word)
}

func Leave(c *handler.Call) error {
	if c.WantsConfirmation() {
		text := "The server keeps the work that it has received. You need your personal link to sign in again."
		if methods, err := c.Store.People.SignInMethodsOf(c.Ctx(), c.Who.Learner); err != nil {
			return err
		} else if methods.LMS || methods.SingleSignOn {
			text = "The server keeps the work that it has received. On a shared computer, also sign out of the site that signed you in."
		}
		memberships, err := c.Store.SignIn.Memberships(c.Ctx(), c.Session)
		if err != nil {
			return err
		}
		for _, m := range memberships {
			if m.Workshop != c.Who.Learner.Workshop && !m.Ended {
				text += fmt.Sprintf(" This browser stays signed in to “%s” as %s.", m.Title, m.Name)
			}
		}
		return c.Confirm(handler.Question{
			Title: "Sign out of this workshop?", Yes: "Sign out", Cancel: "/my/?learner=" + c.Who.Learner.EntryID(),
			Text: text + peopleweb.BrowserKeepsRuns, AwaitsScript: true,
		})
	}
	if err := c.Store.SignIn.Leave(c.Ctx(), c.Session, c.Who.Learner); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/join")
}

// ChooseMyName lets a learner whom the roster lists only by address enter their name.
func ChooseMyName(c *handler.Call) error {
	if err := c.Store.People.ChooseName(c.Ctx(), c.Who.Learner, c.FormValue("name")); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/?learner="+c.Who.Learner.EntryID())
}
