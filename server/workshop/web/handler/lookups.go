package handler

import (
	"fmt"
	"slices"

	"quorumlab/server/released"
	"quorumlab/server/workshop"
)

// InSelectedGroup applies the group filter of a page or an export.
func (c *Call) InSelectedGroup(l *workshop.Learner) bool { return l.InGroup(c.QueryParam("group")) }

// MissingLabs returns the labs that a workshop uses and this server does not have.
func (c *Call) MissingLabs(workshopID string) ([]string, error) {
	unstored, err := c.Store.Labs.UnstoredLabs(c.Ctx(), workshopID)
	builtIn := func(lab string) bool { return lab == c.Lab || released.ByLab(lab) != nil }
	return slices.DeleteFunc(unstored, builtIn), err
}

// LearnerWorkshop returns the workshop as the request's learner may see it, without its number of people.
func (c *Call) LearnerWorkshop() (*workshop.Workshop, error) { return c.WorkshopSeenBy(c.Who.Learner) }

// WorkshopSeenBy returns a learner's workshop as they may see it in this browser. Every page and API of a learner
// starts from it, so none has to know who may see the exam.
func (c *Call) WorkshopSeenBy(l *workshop.Learner) (*workshop.Workshop, error) {
	w, err := c.Store.Workshops.WorkshopOf(c.Ctx(), l)
	if err != nil || !w.HasExamTasks() {
		return w, err
	}
	visible, err := c.seesExam(w, l)
	if !visible {
		w.HideExam()
	} else if w.Sealed && l.IsPreview() { // staff preview their tasks to see how they are graded
		w.WithholdExam = false
	}
	return w, err
}

func (c *Call) seesExam(w *workshop.Workshop, l *workshop.Learner) (bool, error) {
	switch {
	case l.IsPreview() && (w.Sealed || w.ExamDraft):
		// A designer can use Student View too, and a preview's session outlasts a place on the staff.
		_, err := c.Store.Workshops.Workshop(c.Ctx(), c.Who.Instructor, w.ID)
		return err == nil, workshop.IgnoreNone(err)
	case w.ExamDraft: // it was removed and added again, so some people can have attempts and grades
		attempts, err := c.Store.Records.ExamAttempts(c.Ctx(), l)
		return len(attempts) > 0, err
	}
	return true, nil
}

// LearnerResults returns the learner's workshop, and their results as they may see them.
func (c *Call) LearnerResults() (*workshop.Workshop, map[string]*workshop.Standing, error) {
	w, err := c.LearnerWorkshop()
	if err != nil {
		return nil, nil, err
	}
	all, err := c.Store.Grades.StandingsOf(c.Ctx(), w, c.Who.Learner)
	w.Withhold(all[c.Who.Learner.ID])
	return w, all[c.Who.Learner.ID], err
}

// AddressedPerson returns the person in the address, who may be deleted.
func (c *Call) AddressedPerson() (*workshop.Learner, error) {
	return c.Store.Records.Member(c.Ctx(), c.Workshop.ID, c.Param("learner"))
}

func (c *Call) PersonPath() string { return "/people/" + c.Param("learner") }

// ConfirmAbout asks a question whose title has a %s for the person's name.
func (c *Call) ConfirmAbout(title, yes, text string) error {
	l, err := c.AddressedPerson()
	if err != nil {
		return err
	}
	return c.Confirm(Question{Title: fmt.Sprintf(title, l.Name), Yes: yes, Text: text, Cancel: c.PersonPath()})
}
