package web

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/records"
)

const (
	// maxImpactRows is how many grades, and how many attempts, a confirmation shows.
	maxImpactRows = 300
	// listedField has a token for each effect that a confirmation covered, up to maxListed, which fit in a form.
	listedField = "listed"
	maxListed   = 4000
)

// staffChange is a change that can affect grades or exam attempts, with the question to ask about it.
type staffChange struct {
	question
	scope records.Scope
	do    func(context.Context) error // [store.Store.Preview] must be able to roll it back
	askIf func(*workshop.Impact) bool // nil to ask whatever the impact
}

// impactView is the part of a confirmation that shows what the change does.
type impactView struct {
	workshop.Impact
	Titles                   map[string]string // by item key
	MoreGrades, MoreAttempts int               // not shown
}

func (c *call) describeImpact(impact *workshop.Impact) (*impactView, error) {
	items, err := c.describeItems(c.workshop)
	shown := &impactView{Impact: *impact, Titles: map[string]string{}}
	for _, it := range items {
		shown.Titles[it.Key()] = it.Label()
	}
	shown.Grades = impact.Grades[:min(len(impact.Grades), maxImpactRows)]
	shown.Attempts = impact.Attempts[:min(len(impact.Attempts), maxImpactRows)]
	shown.MoreGrades, shown.MoreAttempts = len(impact.Grades)-len(shown.Grades), len(impact.Attempts)-len(shown.Attempts)
	return shown, err
}

// effectsOf returns a short token for each changed grade and each affected attempt.
func effectsOf(impact *workshop.Impact) (tokens []string) {
	for _, g := range impact.Grades {
		tokens = append(tokens, workshop.Hash(fmt.Sprint(g.Name, g.Item, g.After.Points))[:6])
	}
	for _, a := range impact.Attempts {
		tokens = append(tokens, workshop.Hash(a.Name)[:6])
	}
	return tokens
}

// confirmOrChange makes a change, unless it first responds with a confirmation that lists the effects. It asks again if
// the change has gained an effect since that confirmation.
func (c *call) confirmOrChange(change staffChange) (asked bool, err error) {
	form := c.Request().PostForm
	if !c.wantsConfirmation() && !form.Has(listedField) {
		return false, change.do(c.ctx())
	}
	impact, err := c.Store.Records.Preview(c.ctx(), c.workshop, change.scope, change.do)
	if err != nil {
		return false, err
	}
	effects := effectsOf(impact)
	unlisted := func(token string) bool { return !strings.Contains(form.Get(listedField), token) }
	if !c.wantsConfirmation() && slices.ContainsFunc(effects, unlisted) {
		change.Notice = "Nothing was changed yet, because the effect is different now. Check the list again."
	} else if !c.wantsConfirmation() || change.askIf != nil && !change.askIf(impact) {
		return false, change.do(c.ctx())
	}
	if form.Set(listedField, strings.Join(effects, " ")); len(effects) > maxListed {
		form.Del(listedField)
	}
	form.Del("apply") // the answer to an earlier question
	if len(impact.Attempts) == 0 {
		change.Without = ""
	} else if change.Without != "" {
		change.Yes = "Save and apply to attempts in progress"
	}
	if change.Impact, err = c.describeImpact(impact); err != nil {
		return false, err
	}
	return true, c.confirm(change.question)
}

// saveChange is [call.confirmOrChange], and afterwards returns to the page of the question's Cancel.
func (c *call) saveChange(change staffChange) error {
	asked, err := c.confirmOrChange(change)
	if asked {
		return err
	}
	return c.saved(err, change.Cancel)
}

// saveDates saves a change to everyone's or a group's dates. It asks first if that affects a grade or an attempt.
func (c *call) saveDates(page string, do func(context.Context) error) error {
	q := question{Title: "Save these dates?", Yes: "Save the dates", Cancel: page, Text: datesText}
	return c.saveChange(staffChange{q, records.Everyone, do, (*workshop.Impact).Any})
}

const datesText = "Dates apply to earlier work and to exam attempts in progress. Attempts that have ended stay ended."

// saveForPerson saves a change to the person in the address. It asks first if they would lose points or exam time.
func (c *call) saveForPerson(do func(context.Context) error) error {
	l, err := c.addressedPerson()
	if err != nil {
		return err
	}
	q := question{
		Title: "Save this change for " + l.Name + "?", Yes: "Save the change", Cancel: c.personPath(),
		Text: "It lowers a grade or shortens an exam attempt.",
	}
	return c.saveChange(staffChange{q, records.People(l.EntryIDs()...), do, (*workshop.Impact).Harms})
}
