package peopleweb

import (
	"context"
	"net/http"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/staffchange"
)

func ShowPerson(c *handler.Call) error {
	l, err := c.AddressedPerson()
	if err != nil {
		return err
	}
	w := c.Workshop
	data := handler.View{"Learner": l, "Aliases": l.Aliases(), "Extensions": l.Extensions()}
	if data["Items"], err = catalog.Progress(c, w, l, false); err != nil {
		return err
	}
	if data["SignsIn"], err = c.Store.People.SignInMethodsOf(c.Ctx(), l); err != nil {
		return err
	}
	if data["Others"], err = c.Store.Records.Learners(c.Ctx(), w.ID); err != nil {
		return err
	}
	attempts, err := c.Store.Records.ExamAttempts(c.Ctx(), l)
	if err != nil {
		return err
	}
	for i, a := range attempts {
		attempts[i] = w.AttemptAt(c.Store.Now(), time.Time{}, l, a)
	}
	data["Attempts"], data["Clock"] = attempts, w.ClockOf(c.Store.Now(), l, attempts)
	return c.RenderInWorkshop(http.StatusOK, "person", data)
}

func ReplaceLink(c *handler.Call) error {
	if c.WantsConfirmation() {
		return c.ConfirmAbout("Replace the personal link of %s?", "Replace the link",
			"Their earlier links stop working, and they are signed out on every device. Their work stays.")
	}
	l, err := c.AddressedPerson()
	if err != nil {
		return err
	}
	word, err := c.Store.People.ReplaceLinks(c.Ctx(), c.Workshop, l.ID)
	if err != nil {
		return err
	}
	return c.RenderInWorkshop(http.StatusOK, "link", handler.View{"Learner": l, "Link": c.Address("/join/" + word)})
}

// SetExtension sets or removes an extension.
func SetExtension(c *handler.Call) error {
	at, err := handler.ReadTime(c.FormValue("until"))
	if err != nil {
		return workshop.InField("until", err)
	}
	return staffchange.SaveForPerson(c, func(ctx context.Context) error {
		return c.Store.Workshops.ExtendSection(ctx, c.Workshop, c.Param("learner"), c.FormValue("section"), at)
	})
}

func SetExamAllowance(c *handler.Call) error {
	var extraMinutes, extraAttempts int
	err := handler.ReadNumbers(c.Request().Form,
		workshop.NewNumberSetting("minutes", "extra minutes", &extraMinutes, workshop.MaxExamMinutes),
		workshop.NewNumberSetting("attempts", "extra attempts", &extraAttempts, workshop.MaxExamAttempts))
	if err != nil {
		return err
	}
	do := func(ctx context.Context) error {
		return c.Store.Exams.SetExamAllowance(ctx, c.Workshop, c.Param("learner"), extraMinutes, extraAttempts)
	}
	l, err := c.AddressedPerson()
	if err != nil {
		return err
	}
	attempts, err := c.Store.Records.ExamAttempts(c.Ctx(), l)
	if err != nil {
		return err
	}
	ended := c.Workshop.ClockOf(c.Store.Now(), l, attempts).State == "ended"
	if !ended || !c.WantsConfirmation() || extraMinutes <= l.ExtraMinutes || extraAttempts < l.ExtraAttempts {
		return staffchange.SaveForPerson(c, do)
	} else if err := do(c.Ctx()); err != nil {
		return err
	}
	return c.RedirectTo(c.PersonPath() + "?saved=1&ended=1")
}

func MergePerson(c *handler.Call) error {
	l, err := c.AddressedPerson()
	if err != nil {
		return err
	}
	into, err := c.Store.Records.Member(c.Ctx(), c.Workshop.ID, c.FormValue("into"))
	if err != nil {
		return err
	}
	change := func(ctx context.Context) error {
		return c.Store.People.Merge(ctx, c.Workshop, l.EntryID(), into.EntryID())
	}
	q := handler.Question{
		Title: "Merge " + l.Name + " into " + into.Name + "?", Yes: "Merge", Cancel: c.PersonPath(),
		Text: "Both become " + into.Name + ", with the work, extensions and personal links of both. " + combiningText +
			" You can undo this.",
	}
	if both, err := allFromLMS(c, l, into); err != nil {
		return err
	} else if both {
		q.Notice = "These are two different accounts in the LMS. Both will open the same work, and both will receive its grades."
	}
	if asked, err := staffchange.ConfirmOrChange(c, staffchange.Change{Question: q, Scope: records.People(l.ID, into.ID), Do: change}); asked || err != nil {
		return err
	}
	if c.FormValue("from") == "people" {
		return c.Saved(nil, "/people")
	}
	return c.Saved(nil, "/people/"+into.ID)
}

func allFromLMS(c *handler.Call, people ...*workshop.Learner) (bool, error) {
	for _, l := range people {
		if methods, err := c.Store.People.SignInMethodsOf(c.Ctx(), l); err != nil || !methods.LMS {
			return false, err
		}
	}
	return true, nil
}

const combiningText = "The latest override replaces a grade, all hints and viewed solutions are charged, and only the " +
	"earliest allowed exam attempts count. Saved runs are then graded again, which can add partial credit."

func UnmergePerson(c *handler.Call) error {
	return staffchange.SaveForPerson(c, func(ctx context.Context) error { return c.Store.People.Unmerge(ctx, c.Workshop, c.Param("learner")) })
}

func RenamePerson(c *handler.Call) error {
	return c.Saved(c.Store.People.Rename(c.Ctx(), c.Workshop, c.Param("learner"), c.FormValue("name")), c.PersonPath())
}

// MoveWork frees a roster name that the wrong person has claimed.
func MoveWork(c *handler.Call) error {
	l, err := c.AddressedPerson()
	if err != nil {
		return err
	}
	into, name, owner := c.FormValue("into"), c.FormValue("name"), ""
	if (into == "") == (name == "") {
		return workshop.InField("into", workshop.Invalid("either choose a person or enter a new name"))
	}
	change := func(ctx context.Context) (err error) {
		owner, err = c.Store.People.MoveWork(ctx, c.Workshop, l.ID, into, name)
		return err
	}
	receiver, text := name, "All work, grades, exam attempts and signed-in browsers go with it. "+l.Name+" stays on the roster "+
		"without any work, keeps their group and extensions, and can join again. Links that you exported for them stop working."
	if into != "" {
		target, err := c.Store.Records.Member(c.Ctx(), c.Workshop.ID, into)
		if err != nil {
			return err
		}
		receiver, text = target.Name, text+" "+combiningText
	}
	q := handler.Question{
		Title: "Move the work under " + l.Name + " to " + receiver + "?", Yes: "Move the work", Cancel: c.PersonPath(), Text: text,
	}
	if fromLMS, err := allFromLMS(c, l); err != nil {
		return err
	} else if fromLMS {
		q.Notice = "The LMS account stays with " + l.Name + ", so these grades are removed from it."
	}
	involved := func(p *workshop.Learner) bool { return records.People(l.ID, into)(p) || p.Key == l.Key }
	if asked, err := staffchange.ConfirmOrChange(c, staffchange.Change{Question: q, Scope: involved, Do: change}); asked || err != nil {
		return err
	}
	return c.Saved(nil, "/people/"+owner)
}

func DeletePerson(c *handler.Call) error {
	if c.WantsConfirmation() {
		return c.ConfirmAbout("Delete %s?", "Delete",
			"They lose access, cannot join again under this name, and leave the gradebook. "+
				"Their work stays stored, and you can restore them. The clock of an exam attempt keeps running.")
	}
	return c.Saved(c.Store.Erasure.SetDeleted(c.Ctx(), c.Workshop, c.Param("learner"), true), c.PersonPath())
}

func EndAccess(c *handler.Call) error {
	return c.Saved(c.Store.Erasure.SetReadmitted(c.Ctx(), c.Workshop, c.Param("learner"), false), c.PersonPath())
}

// RestorePerson undoes a deletion, or else gives access to a person who has left their course.
func RestorePerson(c *handler.Call) error {
	if l, err := c.AddressedPerson(); err != nil {
		return err
	} else if l.Deleted.IsZero() && !l.Left.IsZero() {
		return c.Saved(c.Store.Erasure.SetReadmitted(c.Ctx(), c.Workshop, l.ID, true), c.PersonPath())
	}
	return c.Saved(c.Store.Erasure.SetDeleted(c.Ctx(), c.Workshop, c.Param("learner"), false), c.PersonPath())
}

func ErasePerson(c *handler.Call) error {
	l, err := c.AddressedPerson()
	switch {
	case err != nil:
		return err
	case l.Deleted.IsZero():
		return workshop.Invalid("delete the person before you erase them")
	case c.WantsConfirmation():
		return c.ConfirmAbout("Erase %s permanently?", "Erase permanently",
			"This erases their name, runs, grades and history entries. It cannot be undone. "+c.ErasureReach())
	}
	return c.Saved(c.Store.Erasure.ErasePerson(c.Ctx(), c.Workshop, l.ID, "Erased a person permanently"), "/people")
}

func FreeSpace(c *handler.Call) error {
	if c.WantsConfirmation() {
		return c.ConfirmAbout("Erase the unfinished runs of %s?", "Erase unfinished runs",
			"Their grades and the runs behind them stay. Work that is not graded yet is lost. This cannot be undone.")
	}
	return c.Saved(c.Store.Erasure.FreeSpace(c.Ctx(), c.Workshop, c.Param("learner")), c.PersonPath())
}
