package store

import (
	"cmp"
	"context"
	"encoding/json"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/workshop"
)

const workColumns = `id, learner, exercise, device, inputs, passed, steps, hints, typed, moved, began, seen,
	bytes, graded_steps, grade_at, attempt, joined`

func workFields(w *workshop.Work) []any {
	return []any{
		&w.ID, &w.Learner, &w.Exercise, &w.Device, &w.Inputs, &w.Passed, &w.Steps, &w.Hints, timeColumn(&w.Typed),
		timeColumn(&w.Moved), timeColumn(&w.Began), timeColumn(&w.Seen), &w.Bytes, &w.GradedSteps, timeColumn(&w.GradeAt),
		&w.Attempt, &w.Joined,
	}
}

func (s *workstoreT) works(ctx context.Context, db querier, where string, args ...any) ([]*workshop.Work, error) {
	return selectAll(ctx, db, workFields, "SELECT "+workColumns+" FROM works WHERE "+where, args...)
}

// Work returns the run of an exercise that a person worked on last, outside exam attempts.
func (s *workstoreT) Work(ctx context.Context, learner, exercise string) (*workshop.Work, *recording.Recording, error) {
	return s.LastWork(ctx, learner, exercise, "")
}

// LastWork returns the run of an item that a person typed in last, within an exam attempt or, for "", outside one.
func (s *workstoreT) LastWork(ctx context.Context, learner, key, attempt string) (*workshop.Work, *recording.Recording, error) {
	work, err := first(s.works(ctx, s.db.read, "learner IN "+personEntries+
		" AND exercise = ?2 AND attempt = ?3 ORDER BY superseded, typed DESC, id LIMIT 1", learner, key, attempt))
	if err != nil {
		return nil, nil, err
	}
	rec, _, err := loadRecording(ctx, s.db.read, work.ID)
	return work, rec, err
}

// loadRecording assembles a saved run, and returns when each of its inputs arrived.
func loadRecording(ctx context.Context, db querier, work string) (*recording.Recording, []time.Time, error) {
	var rec *recording.Recording
	err := eachRow(ctx, db, func(scan scanFunc) error {
		var begun []byte
		var ticks int
		if err := scan(&begun, &ticks); err != nil {
			return err
		}
		rec = &recording.Recording{}
		err := json.Unmarshal(begun, rec)
		rec.Ticks, rec.Inputs = ticks, []recording.Input{}
		return err
	}, "SELECT begun, ticks FROM works WHERE id = ?", work)
	if err != nil || rec == nil {
		return nil, nil, cmp.Or(err, workshop.ErrNone)
	}
	var received []time.Time
	err = eachRow(ctx, db, func(scan scanFunc) error {
		var text []byte
		var at time.Time
		if err := scan(&text, timeColumn(&at)); err != nil {
			return err
		}
		var inputs []recording.Input
		err := json.Unmarshal(text, &inputs)
		for _, input := range inputs {
			rec.Inputs, rec.Ticks, received = append(rec.Inputs, input), max(rec.Ticks, input.Tick), append(received, at)
		}
		return err
	}, "SELECT texts, received FROM inputs WHERE work = ? ORDER BY place", work)
	return rec, received, err
}

// Works returns everyone's latest run and number of tries, by learner and exercise.
func (s *workstoreT) Works(
	ctx context.Context, workshopID string,
) (last map[string]map[string]*workshop.Work, begun map[string]map[string]int, err error) {
	people, err := s.records.Learners(ctx, workshopID)
	if err != nil {
		return nil, nil, err
	}
	return s.WorksOf(ctx, people...)
}

// WorksOf is [Store.Works] for some people of one workshop.
func (s *workstoreT) WorksOf(
	ctx context.Context, people ...*workshop.Learner,
) (last map[string]map[string]*workshop.Work, begun map[string]map[string]int, err error) {
	last, begun = map[string]map[string]*workshop.Work{}, map[string]map[string]int{}
	var work workshop.Work
	return last, begun, entriesOf(people).each(ctx, s.db.read,
		"SELECT learner, "+workColumns+" FROM works WHERE learner IN {entries} AND superseded = 0 ORDER BY seen, id",
		workFields(&work), func(l *workshop.Learner) {
			if last[l.ID] == nil {
				last[l.ID], begun[l.ID] = map[string]*workshop.Work{}, map[string]int{}
			}
			last[l.ID][work.Exercise] = new(work)
			begun[l.ID][work.Exercise] += bit(work.Inputs > 0)
		})
}

// SavedRecording returns a saved run of somebody in a workshop, as JSON.
func (s *workstoreT) SavedRecording(ctx context.Context, w *workshop.Workshop, id string) ([]byte, error) {
	if _, err := first(s.works(ctx, s.db.read, "id = ?2 AND learner IN "+workshopEntries, w.ID, id)); err != nil {
		return nil, err
	}
	rec, _, err := loadRecording(ctx, s.db.read, id)
	if err != nil {
		return nil, err
	}
	return json.Marshal(rec)
}

// StartedItems returns the keys of the items of which a person has a saved run.
func (s *workstoreT) StartedItems(ctx context.Context, l *workshop.Learner) ([]string, error) {
	return s.db.selectStrings(ctx, "SELECT DISTINCT exercise FROM works WHERE learner IN "+personEntries, l.ID)
}

// StartedInAttempt returns the exam tasks of which a person has a saved run in one attempt.
func (s *workstoreT) StartedInAttempt(ctx context.Context, l *workshop.Learner, attempt string) ([]string, error) {
	return s.db.selectStrings(ctx, "SELECT DISTINCT exercise FROM works WHERE learner IN "+personEntries+" AND attempt = ?2",
		l.ID, attempt)
}

// SavedRunOf returns one of a person's saved runs of an exercise, or [workshop.ErrNone].
func (s *workstoreT) SavedRunOf(
	ctx context.Context, l *workshop.Learner, exercise, id string,
) (*workshop.Work, *recording.Recording, error) {
	work, err := first(s.works(ctx, s.db.read, "learner IN "+personEntries+" AND exercise = ?2 AND id = ?3", l.ID, exercise, id))
	if err != nil {
		return nil, nil, err
	}
	rec, _, err := loadRecording(ctx, s.db.read, id)
	return work, rec, err
}
