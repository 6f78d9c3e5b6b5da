package web

import (
	"context"
	"slices"
	"time"
)

// Stat is how an exercise went for a workshop.
type Stat struct {
	Title         string
	Begun, Solved int           // people
	Median        time.Duration // from the first beginning to the run that counts
	Stopped, Step int           // so many people have got no further than this step
	StepTitle     string
}

// Stats looks at all exercises of a gradebook.
func (s *Store) Stats(ctx context.Context, book *Gradebook) ([]*Stat, error) {
	works, _, err := s.Works(ctx, book.ID)
	if err != nil {
		return nil, err
	}
	first, err := s.beginnings(ctx, book.ID)
	if err != nil {
		return nil, err
	}
	return book.Statistics(works, first), nil
}

// Statistics summarizes each exercise. works has the latest runs by person and exercise. first has the time at which a
// person first started an exercise, under both IDs joined by a space.
func (b *Gradebook) Statistics(works map[string]map[string]*Work, first map[string]time.Time) (all []*Stat) {
	for i, e := range b.Editions {
		stat, stopped, took := &Stat{Title: e.Title}, map[int]int{}, []time.Duration(nil)
		for _, row := range b.Rows {
			cell, work := row.Cells[i], works[row.ID][e.ID]
			if cell.Tries > 0 || work != nil {
				stat.Begun++
			}
			if cell.Passed {
				stat.Solved++
				if began := first[row.ID+" "+e.ID]; !began.IsZero() && cell.Sent.After(began) {
					took = append(took, cell.Sent.Sub(began))
				}
			} else if work != nil {
				stopped[work.Passed]++
			}
		}
		if len(took) > 0 {
			slices.Sort(took)
			stat.Median = took[len(took)/2]
		}
		for step, people := range stopped {
			if people > stat.Stopped || people == stat.Stopped && step+1 < stat.Step {
				stat.Stopped, stat.Step = people, step+1
			}
		}
		if stat.Step > 0 && stat.Step <= len(e.Steps) {
			stat.StepTitle = e.Steps[stat.Step-1]
		}
		all = append(all, stat)
	}
	return all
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
