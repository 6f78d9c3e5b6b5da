package gradestore

import (
	"context"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
)

// Gradebook reads the table of a workshop.
func (s *Store) Gradebook(ctx context.Context, w *workshop.Workshop) (*workshop.Gradebook, error) {
	return s.GradebookOf(ctx, w, records.Everyone)
}

// GradebookOf is [Store.Gradebook] with the rows of some people.
func (s *Store) GradebookOf(ctx context.Context, w *workshop.Workshop, scope records.Scope) (*workshop.Gradebook, error) {
	learners, err := s.records.Learners(ctx, w.ID)
	if err != nil {
		return nil, err
	}
	learners = slices.DeleteFunc(learners, func(l *workshop.Learner) bool { return !scope(l) })
	results, err := s.StandingsOf(ctx, w, learners...)
	if err != nil {
		return nil, err
	}
	editions, err := s.records.Editions(ctx, w)
	if err != nil {
		return nil, err
	}
	return workshop.NewGradebook(w, editions, learners, results), nil
}

// EmptyGradebook has the columns of a workshop's gradebook, and no rows.
func (s *Store) EmptyGradebook(ctx context.Context, w *workshop.Workshop) (*workshop.Gradebook, error) {
	editions, err := s.records.Editions(ctx, w)
	if err != nil {
		return nil, err
	}
	return workshop.NewGradebook(w, editions, nil, nil), nil
}

// StandingsOf calculates results from the stored runs and the current settings. Grades are never stored.
func (s *Store) StandingsOf(
	ctx context.Context, w *workshop.Workshop, people ...*workshop.Learner,
) (workshop.Standings, error) {
	rules, err := s.records.LoadPolicies(ctx, w, people...)
	if err != nil {
		return nil, err
	}
	return records.LoadStandings(ctx, s.db.Read, rules, people)
}
