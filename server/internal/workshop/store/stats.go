package store

import (
	"context"
	"time"

	"quorumlab/server/internal/workshop"
)

// Stats is [Store.Outcomes] without the steps.
func (s *Store) Stats(ctx context.Context, book *workshop.Gradebook) (stats []*workshop.Stat, err error) {
	outcomes, err := s.Outcomes(ctx, book)
	for _, o := range outcomes {
		stats = append(stats, &o.Stat)
	}
	return stats, err
}

// Outcomes looks at all exercises of a gradebook.
func (s *Store) Outcomes(ctx context.Context, book *workshop.Gradebook) ([]*workshop.Outcome, error) {
	works, _, err := s.Works(ctx, book.ID)
	if err != nil {
		return nil, err
	}
	first, err := s.beginnings(ctx, book.ID)
	if err != nil {
		return nil, err
	}
	return book.Outcomes(works, first), nil
}

// beginnings tells when each learner first began each exercise.
func (s *Store) beginnings(ctx context.Context, workshopID string) (map[string]time.Time, error) {
	first := map[string]time.Time{}
	return first, s.each(ctx, func(scan func(...any) error) error {
		learner, exercise, began := "", "", int64(0)
		err := scan(&learner, &exercise, &began)
		first[learner+" "+exercise] = timeOf(began)
		return err
	}, `SELECT coalesce(nullif(merged, ''), learner), exercise, min(began) FROM works JOIN learners ON learners.id = learner
		WHERE workshop = ? GROUP BY 1, 2`, workshopID)
}
