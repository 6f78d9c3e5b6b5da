package store

import (
	"context"
	"errors"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/workshop"
)

// ActiveRun is a saved run of an exercise that a learner is working on.
type ActiveRun struct {
	ID, Learner, Workshop, Exercise string
	Ticks                           int // how far its browser has reported to be
}

// ActiveRuns returns the current run of everyone who has neither left nor been idle, the longest run first.
func (s *workstoreT) ActiveRuns(ctx context.Context) ([]*ActiveRun, error) {
	now := s.db.Now()
	return selectAll(ctx, s.db.read, func(r *ActiveRun) []any {
		return []any{&r.ID, &r.Learner, &r.Workshop, &r.Exercise, &r.Ticks}
	}, `SELECT w.id, w.learner, l.workshop, w.exercise, w.ticks FROM learners l CROSS JOIN works w
		WHERE l.seen > ?1 AND l.deleted = 0 AND w.id = l.last_work AND w.seen > ?1 AND w.typed > ?2
			AND w.exercise NOT LIKE 'lesson:%'
		ORDER BY w.ticks DESC, w.id`, microsOf(now.Add(-GradeAfterLeaving)), microsOf(now.Add(-GradeAfterIdle)))
}

// ActiveRecording returns what the server has of a run so far.
func (s *workstoreT) ActiveRecording(ctx context.Context, run *ActiveRun) (*recording.Recording, error) {
	rec, _, err := loadRecording(ctx, s.db.read, run.ID)
	return rec, err
}

// LearnersWithoutRuns returns the IDs among ids that have neither a saved run nor a waiting submission. That includes
// every erased learner.
func (s *workstoreT) LearnersWithoutRuns(ctx context.Context, ids []string) (without []string, err error) {
	for _, id := range ids {
		err := translateNoRows(s.db.read.QueryRowContext(ctx, `SELECT 1 WHERE EXISTS (SELECT 1 FROM works WHERE learner = ?1)
			OR EXISTS (SELECT 1 FROM submissions WHERE state = 'waiting' AND learner = ?1)`, id).Scan(new(int)))
		if errors.Is(err, workshop.ErrNone) {
			without = append(without, id)
		} else if err != nil {
			return nil, err
		}
	}
	return without, nil
}

// RunErasures returns when [Store.FreeSpace] last erased the runs of each learner entry.
func (s *workstoreT) RunErasures(ctx context.Context) (map[string]time.Time, error) {
	erasures := map[string]time.Time{}
	return erasures, s.db.each(ctx, func(scan scanFunc) error {
		var id string
		var at time.Time
		err := scan(&id, timeColumn(&at))
		erasures[id] = at
		return err
	}, `SELECT l.id, max(c.made) FROM changes c CROSS JOIN learners l
		WHERE c.what LIKE ?1 AND l.workshop = c.workshop AND c.learner IN (l.id, l.merged) GROUP BY l.id`, erasedRunsOf+"%")
}
