package workshopstore

import (
	"context"
	"strings"
)

// ClosedSolutions returns the exercises of running workshops, and of exams whose results are withheld. Even a workshop that
// allows solutions needs the record of who viewed them, which the public site cannot keep.
func (s *Store) ClosedSolutions(ctx context.Context) (map[string]bool, error) {
	closed := map[string]bool{}
	err := s.db.Each(ctx, func(scan func(...any) error) error {
		exercise := ""
		err := scan(&exercise)
		for id := range strings.FieldsSeq(exercise) {
			closed[id] = true
		}
		return err
	}, `SELECT DISTINCT exercise || ' ' || conceals FROM tasks WHERE removed = 0 AND (
		workshop IN (SELECT id FROM workshops WHERE NOT `+EndedBefore+`)
		OR kind = 'exam' AND workshop IN (SELECT id FROM workshops WHERE withhold_exam = 1 AND exam_released = 0 AND archived = 0))`,
		s.db.Micros())
	return closed, err
}

// EndedBefore is the SQL condition for a workshop that ended before the first argument. A workshop
// ends when it is archived, or when it has closed for every group and every extension has passed.
const EndedBefore = `(archived > 0 AND archived < ?1
	OR (closed > 0 AND closed < ?1 OR closes > 0 AND closes < ?1 AND reopened = 0
		AND NOT EXISTS (SELECT 1 FROM group_dates AS g WHERE g.workshop = workshops.id AND g.closes >= ?1))
	AND NOT EXISTS (SELECT 1 FROM learners LEFT JOIN extensions ON extensions.learner = learners.id
		WHERE learners.workshop = workshops.id AND deleted = 0 AND (learners.until >= ?1 OR extensions.until >= ?1)))`
