package handler

import (
	"fmt"
	"slices"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/released"
)

// InSelectedGroup applies the group filter of a page or an export.
func (c *Call) InSelectedGroup(l *workshop.Learner) bool { return l.InGroup(c.QueryParam("group")) }

// MissingLabs returns the labs that a workshop uses and this server does not have.
func (c *Call) MissingLabs(workshopID string) ([]string, error) {
	unstored, err := c.Store.Labs.UnstoredLabs(c.Ctx(), workshopID)
	builtIn := func(lab string) bool { return lab == c.Lab || released.ByLab(lab) != nil }
	return slices.DeleteFunc(unstored, builtIn), err
}

// LearnerWorkshop returns the learner's workshop, without its number of people.
func (c *Call) LearnerWorkshop() (*workshop.Workshop, error) {
	w, err := c.Store.Workshops.WorkshopOf(c.Ctx(), c.Who.Learner)
	if err == nil && w.Sealed && c.Who.Learner.Trial { // staff preview their tasks to see how they are graded
		w.WithholdExam = false
	}
	return w, err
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
