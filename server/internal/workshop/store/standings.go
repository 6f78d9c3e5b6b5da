package store

import (
	"context"
	"slices"
	"time"

	"quorumlab/server/internal/workshop"
)

// Gradebook reads the table of a workshop.
func (s *gradestoreT) Gradebook(ctx context.Context, w *workshop.Workshop) (*workshop.Gradebook, error) {
	return s.GradebookOf(ctx, w, Everyone)
}

// GradebookOf is [Store.Gradebook] with the rows of some people.
func (s *gradestoreT) GradebookOf(ctx context.Context, w *workshop.Workshop, scope Scope) (*workshop.Gradebook, error) {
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
func (s *gradestoreT) EmptyGradebook(ctx context.Context, w *workshop.Workshop) (*workshop.Gradebook, error) {
	editions, err := s.records.Editions(ctx, w)
	if err != nil {
		return nil, err
	}
	return workshop.NewGradebook(w, editions, nil, nil), nil
}

// Standings returns results by learner and exercise, for one learner or, if learner is empty, for all.
// It omits exercises without any work.
func (s *gradestoreT) Standings(
	ctx context.Context, w *workshop.Workshop, learner string,
) (map[string]map[string]*workshop.Standing, error) {
	people, err := loadPeople(ctx, s.db.read, "workshop = ?1 AND deleted = 0 AND (?2 = '' OR ?2 IN (id, merged))", w.ID, learner)
	if err != nil {
		return nil, err
	}
	return s.StandingsOf(ctx, w, people...)
}

// StandingsOf calculates results from the stored runs and the current settings. Grades are never stored.
func (s *gradestoreT) StandingsOf(
	ctx context.Context, w *workshop.Workshop, people ...*workshop.Learner,
) (workshop.Standings, error) {
	rules, err := s.records.LoadPolicies(ctx, w, people...)
	if err != nil {
		return nil, err
	}
	return loadStandings(ctx, s.db.read, rules, people)
}

func loadStandings(
	ctx context.Context, db querier, rules *workshop.Policies, people []*workshop.Learner,
) (workshop.Standings, error) {
	all, entries := rules.InitialStandings(), entriesOf(people)
	var run workshop.Submission
	var override workshop.Mark
	var key, progress string
	overrides := map[*workshop.Standing]workshop.Mark{}
	for _, source := range []struct {
		query string
		dest  []any
		add   func(*workshop.Learner)
	}{{
		"SELECT learner, " + submissionColumns + " FROM submissions WHERE learner IN {entries} ORDER BY sent, id",
		submissionFields(&run),
		func(l *workshop.Learner) {
			if rules.Score(l, &run) {
				all.Of(l.ID, run.Exercise).Add(run)
			}
		},
	}, {
		"SELECT learner, exercise FROM works WHERE grade_at > 0 AND learner IN {entries}",
		[]any{&key},
		func(l *workshop.Learner) { all.Of(l.ID, key).Pending = rules.GradesUnfinished(key) },
	}, {
		"SELECT learner, item, substr(body, 1, 10) FROM drafts WHERE learner IN {entries}",
		[]any{&key, &progress},
		func(l *workshop.Learner) {
			st := all.Of(l.ID, key)
			st.Draft, st.Read = true, st.Read || workshop.IsLesson(key) && progress == workshop.LessonRead
		},
	}, {
		"SELECT learner, exercise, points, hundredths, reason FROM marks WHERE learner IN {entries} ORDER BY made, id",
		[]any{&key, &override.Points, &override.Hundredths, &override.Reason},
		func(l *workshop.Learner) { overrides[all.Of(l.ID, key)] = override },
	}} {
		if err := entries.each(ctx, db, source.query, source.dest, source.add); err != nil {
			return nil, err
		}
	}
	for st, override := range overrides {
		st.Override(override)
	}
	return all, nil
}

// LoadPolicies loads the exam attempts, the help and the decisions of some people in a workshop.
func (s *recordsT) LoadPolicies(
	ctx context.Context, w *workshop.Workshop, people ...*workshop.Learner,
) (*workshop.Policies, error) {
	return loadPolicies(ctx, s.db.read, w, people...)
}

func loadPolicies(
	ctx context.Context, db querier, w *workshop.Workshop, people ...*workshop.Learner,
) (*workshop.Policies, error) {
	attempts, err := loadAttempts(ctx, db, people...)
	if err != nil {
		return nil, err
	}
	p := workshop.NewPolicies(w, attempts)
	var run workshop.Submission
	err = entriesOf(people).each(ctx, db,
		"SELECT learner, "+submissionColumns+" FROM submissions WHERE decision > 2 AND learner IN {entries}",
		submissionFields(&run), func(l *workshop.Learner) { p.AddDecision(l, run) })
	if err != nil {
		return nil, err
	}
	var exercise, what string
	var opened time.Time
	return p, entriesOf(people).each(ctx, db,
		"SELECT learner, exercise, what, opened FROM help WHERE learner IN {entries}",
		[]any{&exercise, &what, timeColumn(&opened)},
		func(l *workshop.Learner) { p.AddHelp(l, exercise, what, opened) })
}
