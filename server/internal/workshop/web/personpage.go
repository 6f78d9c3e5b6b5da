package web

import (
	"fmt"
	"net/http"

	"quorumlab/server/internal/workshop"
)

// addressedPerson returns the person in the address, who may be deleted.
func (c *call) addressedPerson() (*workshop.Learner, error) {
	return c.Store.Member(c.ctx(), c.workshop.ID, c.Param("learner"))
}

func (c *call) personPath() string { return "/people/" + c.Param("learner") }

func (c *call) showPerson() error {
	l, err := c.addressedPerson()
	if err != nil {
		return err
	}
	w := c.workshop
	data := view{
		"Learner": l, "Aliases": l.Aliases(), "Extensions": l.Extensions(),
		"HasExam": w.Item(workshop.ExamUnit).Kind != "",
	}
	if data["Items"], err = c.progress(w, l); err != nil {
		return err
	}
	if data["Others"], err = c.Store.Learners(c.ctx(), w.ID); err != nil {
		return err
	}
	attempts, err := c.Store.ExamAttempts(c.ctx(), l)
	if err != nil {
		return err
	}
	for i, a := range attempts {
		attempts[i].Finished = w.AttemptEnd(l, a)
	}
	data["Attempts"] = attempts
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
	word, err := c.Store.ReplaceLinks(c.ctx(), c.workshop, l.ID)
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
	return c.saved(c.Store.ExtendSection(c.ctx(), c.workshop, c.Param("learner"), c.FormValue("section"), at), c.personPath())
}

func (c *call) setExamAllowance() error {
	var extraMinutes, extraAttempts int
	err := readNumbers(c.Request().Form,
		workshop.NewNumberSetting("minutes", "extra minutes", &extraMinutes, workshop.MaxExamMinutes),
		workshop.NewNumberSetting("attempts", "extra attempts", &extraAttempts, workshop.MaxExamAttempts))
	if err == nil {
		err = c.Store.SetExamAllowance(c.ctx(), c.workshop, c.Param("learner"), extraMinutes, extraAttempts)
	}
	return c.saved(err, c.personPath())
}

func (c *call) mergePerson() error {
	into, err := c.Store.Member(c.ctx(), c.workshop.ID, c.FormValue("into"))
	if err != nil {
		return err
	}
	if c.wantsConfirmation() {
		return c.confirmAbout("Merge %s into another person?", "Merge", "Both become "+into.Name+
			". The work, extensions and personal links of both apply to that person. So do their hints and viewed "+
			"solutions, which can lower a grade. You can undo this.")
	}
	return c.saved(c.Store.Merge(c.ctx(), c.workshop, c.Param("learner"), into.EntryID()), "/people/"+into.ID)
}

func (c *call) unmergePerson() error {
	return c.saved(c.Store.Unmerge(c.ctx(), c.workshop, c.Param("learner")), c.personPath())
}

func (c *call) deletePerson() error {
	if c.wantsConfirmation() {
		return c.confirmAbout("Delete %s?", "Delete",
			"They lose access and leave the gradebook. Their work stays stored, and you can restore them.")
	}
	return c.saved(c.Store.SetDeleted(c.ctx(), c.workshop, c.Param("learner"), true), c.personPath())
}

func (c *call) restorePerson() error {
	return c.saved(c.Store.SetDeleted(c.ctx(), c.workshop, c.Param("learner"), false), c.personPath())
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
	return c.saved(c.Store.ErasePerson(c.ctx(), c.workshop, l.ID, "Erased a person permanently"), "/people")
}

func (c *call) freeSpace() error {
	if c.wantsConfirmation() {
		return c.confirmAbout("Erase the unfinished runs of %s?", "Erase unfinished runs",
			"Their grades and the runs behind them stay. Work that is not graded yet is lost. This cannot be undone.")
	}
	return c.saved(c.Store.FreeSpace(c.ctx(), c.workshop, c.Param("learner")), c.personPath())
}
