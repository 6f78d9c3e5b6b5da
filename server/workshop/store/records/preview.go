package records

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// Scope selects the people whose states a preview compares.
type Scope func(*workshop.Learner) bool

// Everyone is the scope of a whole workshop.
func Everyone(*workshop.Learner) bool { return true }

// People is the scope of the people who have one of these entries.
func People(entries ...string) Scope {
	return func(l *workshop.Learner) bool {
		return slices.ContainsFunc(l.EntryIDs(), func(id string) bool { return slices.Contains(entries, id) })
	}
}

type previewKey struct{}

type preview struct {
	scope Scope
	after []workshop.PersonState
}

var errPreviewed = errors.New("the change was only previewed")

// Preview runs a change and rolls it back, so that a confirmation shows exactly what the change does. change must pass
// its context to one method that uses ChangeByStaff; any other method would take effect.
func (s *Store) Preview(
	ctx context.Context, w *workshop.Workshop, scope Scope, change func(context.Context) error,
) (*workshop.Impact, error) {
	before, err := s.states(ctx, s.db.Read, w.ID, scope)
	if err != nil {
		return nil, err
	}
	p := &preview{scope: scope}
	if err := change(context.WithValue(ctx, previewKey{}, p)); !errors.Is(err, errPreviewed) {
		return nil, cmp.Or(err, errors.New("a previewed change was not rolled back"))
	}
	return workshop.Compare(w.Tasks, before, p.after), nil
}

// endPreview fails the transaction of a preview, after reading its states.
func (s *Store) endPreview(ctx context.Context, tx *sql.Tx, workshopID string) (err error) {
	p, previewing := ctx.Value(previewKey{}).(*preview)
	if !previewing {
		return nil
	}
	p.after, err = s.states(ctx, tx, workshopID, p.scope)
	return cmp.Or(err, errPreviewed)
}

// Regraded runs a change in a transaction, and returns the IDs of the people whose grades it has changed.
func (s *Store) Regraded(ctx context.Context, tx *sql.Tx, w *workshop.Workshop, change func() error) ([]string, error) {
	before, err := s.states(ctx, tx, w.ID, Everyone)
	if err != nil {
		return nil, err
	}
	if err := change(); err != nil {
		return nil, err
	}
	after, err := s.states(ctx, tx, w.ID, Everyone)
	if err != nil {
		return nil, err
	}
	var people []string
	for _, grade := range workshop.Compare(w.Tasks, before, after).Grades {
		if grade.Before.Points != grade.After.Points {
			people = append(people, grade.Learner)
		}
	}
	return slices.Compact(people), nil
}

func (s *Store) states(ctx context.Context, db sqldb.Querier, workshopID string, scope Scope) ([]workshop.PersonState, error) {
	w, err := LoadWorkshop(ctx, db, workshopID)
	if err != nil {
		return nil, err
	}
	people, err := LoadLearners(ctx, db, workshopID)
	if err != nil {
		return nil, err
	}
	people = slices.DeleteFunc(people, func(l *workshop.Learner) bool { return !scope(l) })
	rules, err := LoadPolicies(ctx, db, w, people...)
	if err != nil {
		return nil, err
	}
	results, err := LoadStandings(ctx, db, rules, people)
	var all []workshop.PersonState
	for _, l := range people {
		clock := w.ClockOf(s.db.Now(), l, rules.AttemptsOf(l))
		all = append(all, workshop.PersonState{Learner: l, Results: results[l.ID], Clock: clock})
	}
	return all, err
}
