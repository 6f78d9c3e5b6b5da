// Package gradestore reads gradebooks, boards and statistics, and stores overrides and certificates.
package gradestore

import (
	"context"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// BoardOutline returns the board without cells. It reads at most one run per person, so its cost does
// not grow during a course.
func (s *Store) BoardOutline(ctx context.Context, w *workshop.Workshop) (_ *workshop.Board, err error) {
	b, now := &workshop.Board{Workshop: w}, s.db.Now()
	if b.Editions, err = s.records.Editions(ctx, w); err != nil {
		return nil, err
	}
	people, err := s.records.Learners(ctx, w.ID)
	if err != nil {
		return nil, err
	}
	people = slices.DeleteFunc(people, func(l *workshop.Learner) bool { return l.Access() != nil })
	active, err := s.activeWork(ctx, w, people)
	if err != nil {
		return nil, err
	}
	b.AddSeats(now, people, active)
	return b, nil
}

// activeWork returns the run that each person has open, unless its exercise is passed or submitted.
func (s *Store) activeWork(
	ctx context.Context, w *workshop.Workshop, people []*workshop.Learner,
) (map[string]*workshop.Work, error) {
	works, err := s.work.WorksWhere(ctx, s.db.Read, `id IN (SELECT last_work FROM learners WHERE workshop = ?1 AND seen >= ?2)
		AND seen >= ?2 AND NOT EXISTS (SELECT 1 FROM submissions AS s WHERE s.learner = works.learner
			AND s.exercise = works.exercise AND (s.passed = 1 OR state IN ('waiting', 'failed') AND unfinished = 0))
		ORDER BY seen`, w.ID, sqldb.MicrosOf(s.db.Now().Add(-workshop.AwayAfter)))
	active, owners := map[string]*workshop.Work{}, sqldb.EntriesOf(people)
	for _, work := range works {
		if l := owners[work.Learner]; l != nil {
			active[l.ID] = work
		}
	}
	return active, err
}

// FillSeats calculates the cells of some rows.
func (s *Store) FillSeats(ctx context.Context, b *workshop.Board, seats []*workshop.Seat) error {
	var people []*workshop.Learner
	for _, seat := range seats {
		people = append(people, seat.Learner)
	}
	results, err := s.StandingsOf(ctx, b.Workshop, people...)
	if err != nil {
		return err
	}
	works, tries, err := s.work.WorksOf(ctx, people...)
	if err != nil {
		return err
	}
	now := s.db.Now()
	for _, seat := range seats {
		seat.Fill(now, b.Editions, results[seat.ID], works[seat.ID], tries[seat.ID])
	}
	return nil
}
