package store

import (
	"context"
	"strings"
)

// ClosedSolutions returns the exercises whose solutions a running workshop withholds, charges for or examines.
func (s *workshopstoreT) ClosedSolutions(ctx context.Context) (map[string]bool, error) {
	closed := map[string]bool{}
	err := s.db.each(ctx, func(scan func(...any) error) error {
		exercise := ""
		err := scan(&exercise)
		for id := range strings.FieldsSeq(exercise) {
			closed[id] = true
		}
		return err
	}, `SELECT DISTINCT exercise || ' ' || conceals FROM tasks WHERE removed = 0 AND (
		workshop IN (SELECT id FROM workshops WHERE (solutions = 0 OR solution_cost > 0) AND NOT `+endedBefore+`)
		OR kind = 'exam' AND workshop IN (SELECT id FROM workshops WHERE exam_attempts > 0 AND NOT `+endedBefore+`
			OR withhold_exam = 1 AND exam_released = 0 AND archived = 0))`,
		s.db.micros())
	return closed, err
}
