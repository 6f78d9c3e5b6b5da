package workstore

import (
	"cmp"
	"context"
	"encoding/json"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

const workColumns = `id, learner, exercise, device, inputs, passed, steps, hints, typed, moved, began, seen,
	bytes, graded_steps, grade_at, attempt, joined, revealed`

func workFields(w *workshop.Work) []any {
	return []any{
		&w.ID, &w.Learner, &w.Exercise, &w.Device, &w.Inputs, &w.Passed, &w.Steps, &w.Hints, sqldb.TimeColumn(&w.Typed),
		sqldb.TimeColumn(&w.Moved), sqldb.TimeColumn(&w.Began), sqldb.TimeColumn(&w.Seen), &w.Bytes, &w.GradedSteps, sqldb.TimeColumn(&w.GradeAt),
		&w.Attempt, &w.Joined, &w.Revealed,
	}
}

func (s *Store) WorksWhere(ctx context.Context, db sqldb.Querier, where string, args ...any) ([]*workshop.Work, error) {
	return sqldb.SelectAll(ctx, db, workFields, "SELECT "+workColumns+" FROM works WHERE "+where, args...)
}

// LastWork returns the run of an item that a person typed in last, within an exam attempt or, for "", outside one.
func (s *Store) LastWork(ctx context.Context, learner, key, attempt string) (*workshop.Work, *recording.Recording, error) {
	work, err := sqldb.First(s.WorksWhere(ctx, s.db.Read, "learner IN "+sqldb.PersonEntries+
		" AND exercise = ?2 AND attempt = ?3 ORDER BY superseded, typed DESC, id LIMIT 1", learner, key, attempt))
	if err != nil {
		return nil, nil, err
	}
	rec, _, err := LoadRecording(ctx, s.db.Read, work.ID)
	return work, rec, err
}

// LoadRecording assembles a saved run, and returns when each of its inputs arrived.
func LoadRecording(ctx context.Context, db sqldb.Querier, work string) (*recording.Recording, []time.Time, error) {
	var rec *recording.Recording
	err := sqldb.EachRow(ctx, db, func(scan sqldb.ScanFunc) error {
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
	err = sqldb.EachRow(ctx, db, func(scan sqldb.ScanFunc) error {
		var text []byte
		var at time.Time
		if err := scan(&text, sqldb.TimeColumn(&at)); err != nil {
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
func (s *Store) Works(
	ctx context.Context, workshopID string,
) (last map[string]map[string]*workshop.Work, begun map[string]map[string]int, err error) {
	people, err := s.records.Learners(ctx, workshopID)
	if err != nil {
		return nil, nil, err
	}
	return s.WorksOf(ctx, people...)
}

// WorksOf is [Store.Works] for some people of one workshop.
func (s *Store) WorksOf(
	ctx context.Context, people ...*workshop.Learner,
) (last map[string]map[string]*workshop.Work, begun map[string]map[string]int, err error) {
	last, begun = map[string]map[string]*workshop.Work{}, map[string]map[string]int{}
	var work workshop.Work
	return last, begun, sqldb.EntriesOf(people).Each(ctx, s.db.Read,
		"SELECT learner, "+workColumns+" FROM works WHERE learner IN {entries} AND superseded = 0 ORDER BY seen, id",
		workFields(&work), func(l *workshop.Learner) {
			if last[l.ID] == nil {
				last[l.ID], begun[l.ID] = map[string]*workshop.Work{}, map[string]int{}
			}
			last[l.ID][work.Exercise] = new(work)
			begun[l.ID][work.Exercise] += workshop.Bit(work.Inputs > 0)
		})
}

// SavedRecording returns a saved run of somebody in a workshop, as JSON.
func (s *Store) SavedRecording(ctx context.Context, w *workshop.Workshop, id string) ([]byte, error) {
	if _, err := sqldb.First(s.WorksWhere(ctx, s.db.Read, "id = ?2 AND learner IN "+sqldb.WorkshopEntries, w.ID, id)); err != nil {
		return nil, err
	}
	rec, _, err := LoadRecording(ctx, s.db.Read, id)
	if err != nil {
		return nil, err
	}
	return json.Marshal(rec)
}

// StartedItems returns the keys of the items of which a person has a saved run.
func (s *Store) StartedItems(ctx context.Context, l *workshop.Learner) ([]string, error) {
	return s.db.SelectStrings(ctx, "SELECT DISTINCT exercise FROM works WHERE learner IN "+sqldb.PersonEntries, l.ID)
}

// StartedInAttempt returns the exam tasks of which a person has a saved run in one attempt.
func (s *Store) StartedInAttempt(ctx context.Context, l *workshop.Learner, attempt string) ([]string, error) {
	return s.db.SelectStrings(ctx, "SELECT DISTINCT exercise FROM works WHERE learner IN "+sqldb.PersonEntries+" AND attempt = ?2",
		l.ID, attempt)
}

// SavedRunOf returns one of a person's saved runs of an exercise, or [workshop.ErrNone].
func (s *Store) SavedRunOf(
	ctx context.Context, l *workshop.Learner, exercise, id string,
) (*workshop.Work, *recording.Recording, error) {
	work, err := sqldb.First(s.WorksWhere(ctx, s.db.Read, "learner IN "+sqldb.PersonEntries+" AND exercise = ?2 AND id = ?3", l.ID, exercise, id))
	if err != nil {
		return nil, nil, err
	}
	rec, _, err := LoadRecording(ctx, s.db.Read, id)
	return work, rec, err
}
