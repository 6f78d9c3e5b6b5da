// Package staffchange shows staff whose grades a change would affect, and applies it once they confirm.
package staffchange

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

const (
	// maxImpactRows is how many grades, and how many attempts, a confirmation shows.
	maxImpactRows = 300
	// ListedField has a token for each effect that a confirmation covered, up to maxListed, which fit in a form.
	ListedField = "listed"
	maxListed   = 4000
)

// Change is a change that can affect grades or exam attempts, with the question to ask about it.
type Change struct {
	handler.Question
	Scope records.Scope
	Do    func(context.Context) error // [records.Store.Preview] must be able to roll it back
	AskIf func(*workshop.Impact) bool // nil to ask whatever the impact
}

func DescribeImpact(c *handler.Call, impact *workshop.Impact) (*handler.ImpactView, error) {
	items, err := catalog.DescribeItems(c, c.Workshop)
	shown := &handler.ImpactView{Impact: *impact, Titles: map[string]string{}}
	for _, it := range items {
		shown.Titles[it.Key()] = it.Label()
	}
	shown.Grades = impact.Grades[:min(len(impact.Grades), maxImpactRows)]
	shown.Attempts = impact.Attempts[:min(len(impact.Attempts), maxImpactRows)]
	shown.MoreGrades, shown.MoreAttempts = len(impact.Grades)-len(shown.Grades), len(impact.Attempts)-len(shown.Attempts)
	return shown, err
}

// EffectsOf returns a short token for each changed grade and each affected attempt.
func EffectsOf(impact *workshop.Impact) (tokens []string) {
	for _, g := range impact.Grades {
		tokens = append(tokens, workshop.Hash(fmt.Sprint(g.Name, g.Item, g.After.Points))[:6])
	}
	for _, a := range impact.Attempts {
		tokens = append(tokens, workshop.Hash(a.Name)[:6])
	}
	return tokens
}

// Listed returns the value of [ListedField] for a page that shows an impact itself. It is empty if the form cannot hold it.
func Listed(impact *workshop.Impact) string {
	effects := EffectsOf(impact)
	return handler.Unless(len(effects) > maxListed, strings.Join(append(effects, "shown"), " "))
}

// ConfirmOrChange makes a change, unless it first responds with a confirmation that lists the effects. It asks again if
// the change has gained an effect since that confirmation.
func ConfirmOrChange(c *handler.Call, change Change) (asked bool, err error) {
	form := c.Request().PostForm
	if !c.WantsConfirmation() && !form.Has(ListedField) {
		return false, change.Do(c.Ctx())
	}
	impact, err := c.Store.Records.Preview(c.Ctx(), c.Workshop, change.Scope, change.Do)
	if err != nil {
		return false, err
	}
	effects := EffectsOf(impact)
	unlisted := func(token string) bool { return !strings.Contains(form.Get(ListedField), token) }
	if !c.WantsConfirmation() && slices.ContainsFunc(effects, unlisted) {
		change.Notice = "Nothing was changed yet, because the effect is different now. Check the list again."
	} else if !c.WantsConfirmation() || change.AskIf != nil && !change.AskIf(impact) {
		return false, change.Do(c.Ctx())
	}
	if form.Set(ListedField, strings.Join(effects, " ")); len(effects) > maxListed {
		form.Del(ListedField)
	}
	form.Del("apply") // the answer to an earlier question
	if len(impact.Attempts) == 0 {
		change.Without = ""
	} else if change.Without != "" {
		change.Yes = "Save and apply to attempts in progress"
	}
	if change.Impact, err = DescribeImpact(c, impact); err != nil {
		return false, err
	}
	return true, c.Confirm(change.Question)
}

// Save is [ConfirmOrChange], and afterwards returns to the page of the question's Cancel.
func Save(c *handler.Call, change Change) error {
	asked, err := ConfirmOrChange(c, change)
	if asked {
		return err
	}
	return c.Saved(err, change.Cancel)
}

// SaveDates saves a change to everyone's or a group's dates. It asks first if that affects a grade or an attempt.
func SaveDates(c *handler.Call, page string, do func(context.Context) error) error {
	q := handler.Question{Title: "Save these dates?", Yes: "Save the dates", Cancel: page, Text: DatesText}
	return Save(c, Change{q, records.Everyone, do, (*workshop.Impact).Any})
}

const DatesText = "Dates apply to earlier work and to exam attempts in progress. Attempts that have ended stay ended."

// SaveForPerson saves a change to the person in the address. It asks first if they would lose points or exam time.
func SaveForPerson(c *handler.Call, do func(context.Context) error) error {
	l, err := c.AddressedPerson()
	if err != nil {
		return err
	}
	q := handler.Question{
		Title: "Save this change for " + l.Name + "?", Yes: "Save the change", Cancel: c.PersonPath(),
		Text: "It lowers a grade or shortens an exam attempt.",
	}
	return Save(c, Change{q, records.People(l.EntryIDs()...), do, (*workshop.Impact).Harms})
}
