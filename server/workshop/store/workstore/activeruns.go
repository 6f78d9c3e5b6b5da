// Package workstore stores what learners type, answer and submit, and decides when an unfinished run is graded.
package workstore

import (
	"context"
	"errors"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// ActiveRun is a saved run of an exercise that a learner is working on.
type ActiveRun struct {
	ID, Learner, Workshop, Exercise string
	Ticks                           int // how far its browser has reported to be
}

// ActiveRuns returns the current run of everyone who has neither left nor been idle, the longest run first.
func (s *Store) ActiveRuns(ctx context.Context) ([]*ActiveRun, error) {
	now := s.db.Now()
	return sqldb.SelectAll(ctx, s.db.Read, func(r *ActiveRun) []any {
		return []any{&r.ID, &r.Learner, &r.Workshop, &r.Exercise, &r.Ticks}
	}, `SELECT w.id, w.learner, l.workshop, w.exercise, w.ticks FROM learners l CROSS JOIN works w
		WHERE l.seen > ?1 AND l.deleted = 0 AND w.id = l.last_work AND w.seen > ?1 AND w.typed > ?2
			AND w.exercise NOT LIKE 'lesson:%'
		ORDER BY w.ticks DESC, w.id`, sqldb.MicrosOf(now.Add(-GradeAfterLeaving)), sqldb.MicrosOf(now.Add(-GradeAfterIdle)))
}

// ActiveRecording returns what the server has of a run so far.
func (s *Store) ActiveRecording(ctx context.Context, run *ActiveRun) (*recording.Recording, error) {
	rec, _, err := LoadRecording(ctx, s.db.Read, run.ID)
	return rec, err
}

// LearnersWithoutRuns returns the IDs among ids that have neither a saved run nor a waiting submission. That includes
// every erased learner.
func (s *Store) LearnersWithoutRuns(ctx context.Context, ids []string) (without []string, err error) {
	for _, id := range ids {
		err := sqldb.TranslateNoRows(s.db.Read.QueryRowContext(ctx, `SELECT 1 WHERE EXISTS (SELECT 1 FROM works WHERE learner = ?1)
			OR EXISTS (SELECT 1 FROM submissions WHERE state = 'waiting' AND learner = ?1)`, id).Scan(new(int)))
		if errors.Is(err, workshop.ErrNone) {
			without = append(without, id)
		} else if err != nil {
			return nil, err
		}
	}
	return without, nil
}

// RunErasures returns when erasurestore.Store.FreeSpace last erased the runs of each learner entry.
func (s *Store) RunErasures(ctx context.Context) (map[string]time.Time, error) {
	erasures := map[string]time.Time{}
	return erasures, s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var id string
		var at time.Time
		err := scan(&id, sqldb.TimeColumn(&at))
		erasures[id] = at
		return err
	}, `SELECT l.id, max(c.made) FROM changes c CROSS JOIN learners l
		WHERE c.what LIKE ?1 AND l.workshop = c.workshop AND c.learner IN (l.id, l.merged) GROUP BY l.id`, ErasedRunsOf+"%")
}
