package gradestore

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// Outcomes looks at all exercises of a gradebook.
func (s *Store) Outcomes(ctx context.Context, book *workshop.Gradebook) ([]*workshop.Outcome, error) {
	works, _, err := s.work.Works(ctx, book.ID)
	if err != nil {
		return nil, err
	}
	first, err := s.beginnings(ctx, book.ID)
	if err != nil {
		return nil, err
	}
	for _, row := range book.Rows {
		for i, cell := range row.Cells {
			e := book.Editions[i]
			fromReplay := e.Pool != nil || len(e.Incidents) > 0 || !e.Script && works[row.ID][e.ID] == nil
			if err == nil && fromReplay && cell.Best != "" && !cell.Passed {
				cell.FirstUnmet, err = s.firstUnmetStep(ctx, cell.Best)
			}
		}
	}
	return book.Outcomes(works, first), err
}

func (s *Store) firstUnmetStep(ctx context.Context, run string) (int, error) {
	type step struct{ State string }
	var result struct{ Steps []step }
	text, err := s.work.Result(ctx, &workshop.Submission{ID: run})
	if err == nil {
		err = json.Unmarshal(text, &result)
	}
	if len(result.Steps) == 0 {
		return 0, err
	}
	return slices.IndexFunc(result.Steps, func(s step) bool { return s.State != "passed" }), err
}

// beginnings tells when each learner first began each exercise.
func (s *Store) beginnings(ctx context.Context, workshopID string) (map[string]time.Time, error) {
	first := map[string]time.Time{}
	return first, s.db.Each(ctx, func(scan func(...any) error) error {
		learner, exercise, began := "", "", int64(0)
		err := scan(&learner, &exercise, &began)
		first[learner+" "+exercise] = sqldb.TimeOf(began)
		return err
	}, `SELECT coalesce(nullif(merged, ''), learner), exercise, min(began) FROM works JOIN learners ON learners.id = learner
		WHERE workshop = ? GROUP BY 1, 2`, workshopID)
}
