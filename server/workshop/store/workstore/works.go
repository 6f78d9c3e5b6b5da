package workstore

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"reflect"
	"slices"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/metrics"
	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/store/labstore"
	"quorumlab/server/workshop/store/sqldb"
)

// AppendInputs stores the new inputs of a run, and returns how many inputs the run now has. Repeating it changes
// nothing. attempt is the exam attempt that a new run belongs to, or "".
func (s *Store) AppendInputs(
	ctx context.Context, learner, exercise, device, attempt string, news *workshop.News,
) (have int, err error) {
	if err := news.Check(); err != nil {
		return 0, err
	}
	added := 0
	err = s.db.TransactIfReady(ctx, sqldb.LockLearner(learner), func(tx *sql.Tx) (err error) {
		have, err = s.AppendInputsIn(ctx, tx, learner, exercise, device, attempt, news, &added)
		return err
	})
	return have, CountInputs(added, err)
}

// CountInputs counts the inputs of a transaction that has committed, and returns its error.
func CountInputs(added int, err error) error {
	if err == nil {
		metrics.Inputs.Add(float64(added))
	}
	return err
}

// AppendInputsIn sets added to the number of new inputs.
func (s *Store) AppendInputsIn(
	ctx context.Context, tx *sql.Tx, learner, exercise, device, attempt string, news *workshop.News, added *int,
) (have int, err error) {
	now := s.db.Now()
	var previous string
	err = tx.QueryRow("UPDATE learners SET seen = ? WHERE id = ? RETURNING last_work", sqldb.MicrosOf(now), learner).
		Scan(&previous)
	if err != nil {
		return have, sqldb.TranslateNoRows(err)
	}
	work, err := sqldb.First(s.WorksWhere(ctx, tx, "id = ?", news.Run))
	if errors.Is(err, workshop.ErrNone) {
		work = &workshop.Work{ID: news.Run, Learner: learner, Exercise: exercise, Device: device, Typed: now, Moved: now}
		err = s.beginWork(tx, work, attempt, news)
	}
	if err != nil {
		return have, err
	}
	if work.Learner != learner || work.Exercise != exercise {
		return have, workshop.ErrNone
	}
	if have = work.Inputs; work.Device != device && !news.Take {
		return have, workshop.ErrDevice
	}
	if err := s.insertInputs(ctx, tx, work, news, now); err != nil {
		return have, err
	}
	if news.Passed != work.Passed {
		work.Moved = now
	}
	if work.Inputs > max(have, 1) && !workshop.IsLesson(exercise) || work.GradeAt.After(now) {
		pause := GradeAfterIdle
		if news.Passed > work.GradedSteps {
			pause = gradeAfterStep
		}
		work.GradeAt = scoring.Earliest(now.Add(GradeAfterLeaving), work.Typed.Add(pause))
	}
	have, *added = work.Inputs, work.Inputs-have
	_, err = tx.Exec(`UPDATE works SET ticks = CASE WHEN ticks > ?2 THEN ticks ELSE ?2 END, device = ?3, inputs = ?4,
		bytes = ?5, typed = ?6, passed = ?7, moved = ?8, steps = ?9, hints = ?10, seen = ?11, grade_at = ?12,
		revealed = ?13 WHERE id = ?1`,
		work.ID, news.Ticks, device, have, work.Bytes, sqldb.MicrosOf(work.Typed), news.Passed, sqldb.MicrosOf(work.Moved),
		news.Steps, news.Hints, sqldb.MicrosOf(now), sqldb.MicrosOf(work.GradeAt), workshop.Bit(work.Revealed))
	if err == nil && previous != work.ID && !news.Superseded {
		_, err = tx.Exec("UPDATE learners SET last_work = ?, revision = revision + 1 WHERE id = ?", work.ID, learner)
	}
	return have, err
}

// insertInputs stores the inputs that the run does not have yet, and updates work.
func (s *Store) insertInputs(ctx context.Context, tx *sql.Tx, work *workshop.Work, news *workshop.News, now time.Time) error {
	if news.From > work.Inputs {
		return workshop.ErrGap
	}
	// Encoding gives the inputs the same form as the stored ones.
	var inputs []recording.Input
	text, err := json.Marshal(news.Inputs)
	if err != nil || json.Unmarshal(text, &inputs) != nil {
		return workshop.ErrInvalidUpdate
	}
	repeated := min(len(inputs), work.Inputs-news.From)
	fresh := inputs[repeated:]
	if repeated > 0 || len(workshop.HelpIn(fresh)) > 0 {
		stored, _, err := LoadRecording(ctx, tx, work.ID)
		if err != nil {
			return err
		}
		if !reflect.DeepEqual(stored.Inputs[news.From:][:repeated], inputs[:repeated]) {
			return workshop.ErrDiverged // two tabs or devices continued from the same point
		}
		opened := workshop.HelpIn(append(stored.Inputs, fresh...))
		work.Revealed = slices.Contains(opened, workshop.SolutionHelp)
		if err := s.recordHelp(tx, work.Learner, work.Exercise, sqldb.MicrosOf(now), opened...); err != nil {
			return err
		}
	}
	if len(fresh) == 0 {
		return nil
	}
	if text, err = json.Marshal(fresh); err != nil {
		return err
	}
	if work.Bytes += len(text); work.Bytes > recording.MaxBytes {
		return workshop.ErrRunTooLong
	}
	if err := s.db.Charge(tx, work.Learner, len(text)+sqldb.RowBytes); err != nil {
		return err
	}
	_, err = tx.Exec("INSERT INTO inputs (work, place, texts, received) VALUES (?, ?, ?, ?)",
		work.ID, work.Inputs, string(text), sqldb.MicrosOf(now))
	work.Inputs, work.Typed = work.Inputs+len(fresh), now
	return err
}

// beginWork stores a run without inputs.
func (s *Store) beginWork(tx *sql.Tx, work *workshop.Work, attempt string, news *workshop.News) error {
	var begun recording.Recording
	if json.Unmarshal(news.Begun, &begun) != nil || len(begun.Inputs) > 0 || len(news.Begun) > workshop.MaxBegunBytes {
		return workshop.ErrInvalidUpdate
	}
	if !workshop.IsLesson(work.Exercise) && (begun.Exercise == nil || begun.Exercise.ID != work.Exercise) {
		return workshop.ErrInvalidUpdate
	}
	err := sqldb.CheckCount(tx, workshop.MaxWorks-1, workshop.ErrTooManyStarts,
		"SELECT count(*) FROM works WHERE learner = ? AND exercise = ?",
		work.Learner, work.Exercise)
	if err != nil {
		return err
	}
	if err := s.db.Charge(tx, work.Learner, len(news.Begun)+sqldb.RowBytes); err != nil {
		return err
	}
	if err := labstore.UseLab(tx, work.Learner, begun.Lab); err != nil {
		return err
	}
	_, err = tx.Exec(`INSERT INTO works (id, learner, exercise, device, begun, attempt, superseded, began,
		ticks, inputs, bytes, typed, passed, steps, moved, hints, seen)
		VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, 0, 0, 0, 0, 0, 0, 0, 0)`, work.ID, work.Learner, work.Exercise, work.Device,
		string(news.Begun), attempt, workshop.Bit(news.Superseded), sqldb.MicrosOf(work.Typed))
	return err
}
