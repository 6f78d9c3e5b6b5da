package web

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/records"
)

// addressedPerson returns the person in the address, who may be deleted.
func (c *call) addressedPerson() (*workshop.Learner, error) {
	return c.Store.Records.Member(c.ctx(), c.workshop.ID, c.Param("learner"))
}

func (c *call) personPath() string { return "/people/" + c.Param("learner") }

func (c *call) showPerson() error {
	l, err := c.addressedPerson()
	if err != nil {
		return err
	}
	w := c.workshop
	data := view{"Learner": l, "Aliases": l.Aliases(), "Extensions": l.Extensions()}
	if data["Items"], err = c.progress(w, l, false); err != nil {
		return err
	}
	if data["SignsIn"], err = c.Store.People.SignInMethodsOf(c.ctx(), l); err != nil {
		return err
	}
	if data["Others"], err = c.Store.Records.Learners(c.ctx(), w.ID); err != nil {
		return err
	}
	attempts, err := c.Store.Records.ExamAttempts(c.ctx(), l)
	if err != nil {
		return err
	}
	for i, a := range attempts {
		attempts[i] = w.AttemptAt(c.Store.Now(), time.Time{}, l, a)
	}
	data["Attempts"], data["Clock"] = attempts, w.ClockOf(c.Store.Now(), l, attempts)
	return c.renderInWorkshop(http.StatusOK, "person", data)
}

// confirmAbout asks a question whose title has a %s for the person's name.
func (c *call) confirmAbout(title, yes, text string) error {
	l, err := c.addressedPerson()
	if err != nil {
		return err
	}
	return c.confirm(question{Title: fmt.Sprintf(title, l.Name), Yes: yes, Text: text, Cancel: c.personPath()})
}

func (c *call) replaceLink() error {
	if c.wantsConfirmation() {
		return c.confirmAbout("Replace the personal link of %s?", "Replace the link",
			"Their earlier links stop working, and they are signed out on every device. Their work stays.")
	}
	l, err := c.addressedPerson()
	if err != nil {
		return err
	}
	word, err := c.Store.People.ReplaceLinks(c.ctx(), c.workshop, l.ID)
	if err != nil {
		return err
	}
	return c.renderInWorkshop(http.StatusOK, "link", view{"Learner": l, "Link": c.address("/join/" + word)})
}

// setExtension sets or removes an extension.
func (c *call) setExtension() error {
	at, err := readTime(c.FormValue("until"))
	if err != nil {
		return workshop.InField("until", err)
	}
	return c.saveForPerson(func(ctx context.Context) error {
		return c.Store.Workshops.ExtendSection(ctx, c.workshop, c.Param("learner"), c.FormValue("section"), at)
	})
}

func (c *call) setExamAllowance() error {
	var extraMinutes, extraAttempts int
	err := readNumbers(c.Request().Form,
		workshop.NewNumberSetting("minutes", "extra minutes", &extraMinutes, workshop.MaxExamMinutes),
		workshop.NewNumberSetting("attempts", "extra attempts", &extraAttempts, workshop.MaxExamAttempts))
	if err != nil {
		return err
	}
	do := func(ctx context.Context) error {
		return c.Store.Exams.SetExamAllowance(ctx, c.workshop, c.Param("learner"), extraMinutes, extraAttempts)
	}
	l, err := c.addressedPerson()
	if err != nil {
		return err
	}
	attempts, err := c.Store.Records.ExamAttempts(c.ctx(), l)
	if err != nil {
		return err
	}
	ended := c.workshop.ClockOf(c.Store.Now(), l, attempts).State == "ended"
	if !ended || !c.wantsConfirmation() || extraMinutes <= l.ExtraMinutes || extraAttempts < l.ExtraAttempts {
		return c.saveForPerson(do)
	} else if err := do(c.ctx()); err != nil {
		return err
	}
	return c.redirectTo(c.personPath() + "?saved=1&ended=1")
}

func (c *call) mergePerson() error {
	l, err := c.addressedPerson()
	if err != nil {
		return err
	}
	into, err := c.Store.Records.Member(c.ctx(), c.workshop.ID, c.FormValue("into"))
	if err != nil {
		return err
	}
	change := func(ctx context.Context) error {
		return c.Store.People.Merge(ctx, c.workshop, l.EntryID(), into.EntryID())
	}
	q := question{
		Title: "Merge " + l.Name + " into " + into.Name + "?", Yes: "Merge", Cancel: c.personPath(),
		Text: "Both become " + into.Name + ", with the work, extensions and personal links of both. " + combiningText +
			" You can undo this.",
	}
	if both, err := c.allFromLMS(l, into); err != nil {
		return err
	} else if both {
		q.Notice = "These are two different accounts in the LMS. Both will open the same work, and both will receive its grades."
	}
	if asked, err := c.confirmOrChange(staffChange{question: q, scope: records.People(l.ID, into.ID), do: change}); asked || err != nil {
		return err
	}
	if c.FormValue("from") == "people" {
		return c.saved(nil, "/people")
	}
	return c.saved(nil, "/people/"+into.ID)
}

func (c *call) allFromLMS(people ...*workshop.Learner) (bool, error) {
	for _, l := range people {
		if methods, err := c.Store.People.SignInMethodsOf(c.ctx(), l); err != nil || !methods.LMS {
			return false, err
		}
	}
	return true, nil
}

const combiningText = "The latest override replaces a grade, all hints and viewed solutions are charged, and only the " +
	"earliest allowed exam attempts count. Saved runs are then graded again, which can add partial credit."

func (c *call) unmergePerson() error {
	return c.saveForPerson(func(ctx context.Context) error { return c.Store.People.Unmerge(ctx, c.workshop, c.Param("learner")) })
}

func (c *call) renamePerson() error {
	return c.saved(c.Store.People.Rename(c.ctx(), c.workshop, c.Param("learner"), c.FormValue("name")), c.personPath())
}

// moveWork frees a roster name that the wrong person has claimed.
func (c *call) moveWork() error {
	l, err := c.addressedPerson()
	if err != nil {
		return err
	}
	into, name, owner := c.FormValue("into"), c.FormValue("name"), ""
	if (into == "") == (name == "") {
		return workshop.InField("into", workshop.Invalid("either choose a person or enter a new name"))
	}
	change := func(ctx context.Context) (err error) {
		owner, err = c.Store.People.MoveWork(ctx, c.workshop, l.ID, into, name)
		return err
	}
	receiver, text := name, "All work, grades, exam attempts and signed-in browsers go with it. "+l.Name+" stays on the roster "+
		"without any work, keeps their group and extensions, and can join again. Links that you exported for them stop working."
	if into != "" {
		target, err := c.Store.Records.Member(c.ctx(), c.workshop.ID, into)
		if err != nil {
			return err
		}
		receiver, text = target.Name, text+" "+combiningText
	}
	q := question{
		Title: "Move the work under " + l.Name + " to " + receiver + "?", Yes: "Move the work", Cancel: c.personPath(), Text: text,
	}
	if fromLMS, err := c.allFromLMS(l); err != nil {
		return err
	} else if fromLMS {
		q.Notice = "The LMS account stays with " + l.Name + ", so these grades are removed from it."
	}
	involved := func(p *workshop.Learner) bool { return records.People(l.ID, into)(p) || p.Key == l.Key }
	if asked, err := c.confirmOrChange(staffChange{question: q, scope: involved, do: change}); asked || err != nil {
		return err
	}
	return c.saved(nil, "/people/"+owner)
}

func (c *call) deletePerson() error {
	if c.wantsConfirmation() {
		return c.confirmAbout("Delete %s?", "Delete",
			"They lose access, cannot join again under this name, and leave the gradebook. "+
				"Their work stays stored, and you can restore them. The clock of an exam attempt keeps running.")
	}
	return c.saved(c.Store.Erasure.SetDeleted(c.ctx(), c.workshop, c.Param("learner"), true), c.personPath())
}

func (c *call) endAccess() error {
	return c.saved(c.Store.Erasure.SetReadmitted(c.ctx(), c.workshop, c.Param("learner"), false), c.personPath())
}

// restorePerson undoes a deletion, or else gives access to a person who has left their course.
func (c *call) restorePerson() error {
	if l, err := c.addressedPerson(); err != nil {
		return err
	} else if l.Deleted.IsZero() && !l.Left.IsZero() {
		return c.saved(c.Store.Erasure.SetReadmitted(c.ctx(), c.workshop, l.ID, true), c.personPath())
	}
	return c.saved(c.Store.Erasure.SetDeleted(c.ctx(), c.workshop, c.Param("learner"), false), c.personPath())
}

func (c *call) erasePerson() error {
	l, err := c.addressedPerson()
	switch {
	case err != nil:
		return err
	case l.Deleted.IsZero():
		return workshop.Invalid("delete the person before you erase them")
	case c.wantsConfirmation():
		return c.confirmAbout("Erase %s permanently?", "Erase permanently",
			"This erases their name, runs, grades and history entries. It cannot be undone.")
	}
	return c.saved(c.Store.Erasure.ErasePerson(c.ctx(), c.workshop, l.ID, "Erased a person permanently"), "/people")
}

func (c *call) freeSpace() error {
	if c.wantsConfirmation() {
		return c.confirmAbout("Erase the unfinished runs of %s?", "Erase unfinished runs",
			"Their grades and the runs behind them stay. Work that is not graded yet is lost. This cannot be undone.")
	}
	return c.saved(c.Store.Erasure.FreeSpace(c.ctx(), c.workshop, c.Param("learner")), c.personPath())
}
