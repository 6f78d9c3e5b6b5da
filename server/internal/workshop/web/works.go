package web

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/metrics"
	"quorumlab/server/internal/scoring"
)

// MaxWorks is how often somebody may begin an exercise.
const MaxWorks = 1000

// MaxBegunBytes limits the recording without inputs that starts a saved or presented run.
const MaxBegunBytes = 64 << 10

// Work is a run that goes on. The server has each input of it soon after it was given.
type Work struct {
	ID, Learner, Exercise, Device string
	Inputs                        int // that are kept
	Passed, Steps, Hints          int // as the browser says: for the board, never for a mark
	Typed, Moved, Began, Seen     time.Time

	Bytes       int       // of the stored inputs
	GradedSteps int       // Passed when the run was last graded
	GradeAt     time.Time // when to grade the run, or zero
}

// News is what a browser says of a run.
type News struct {
	Run    string            `json:"run"`             // an id that the browser made
	Begun  json.RawMessage   `json:"begun,omitempty"` // the recording without inputs; with the first news
	From   int               `json:"from"`            // the place of the first input
	Inputs []json.RawMessage `json:"inputs"`
	Ticks  int               `json:"ticks"`
	Passed int               `json:"passed"`
	Steps  int               `json:"steps"`
	Hints  int               `json:"hints"`
	Take   bool              `json:"take,omitempty"` // this device writes from now on

	Superseded bool `json:"superseded,omitempty"` // another device continued instead: store the run, but do not resume it
}

// Errors of news.
var (
	ErrDevice     = errors.New("you continued this exercise on another device")
	ErrDiverged   = errors.New("the server has other inputs for this run. Upload it under a new ID")
	ErrGap        = errors.New("inputs before these are missing")
	ErrRunTooLong = fmt.Errorf("this run is too long to store: the limits are %d MB, %d inputs and %d hours",
		recording.MaxBytes>>20, recording.MaxInputs, recording.MaxTicks/360_000)
	ErrTooManyStarts = fmt.Errorf("you can start an exercise at most %d times", MaxWorks)
	ErrInvalidUpdate = errors.New("this is not a valid update of a run")
)

// Check refuses what no browser of ours says.
func (n *News) Check() error {
	for _, input := range n.Inputs {
		var one recording.Input
		if json.Unmarshal(input, &one) != nil {
			return ErrInvalidUpdate
		}
	}
	small := func(n int) bool { return n >= 0 && n <= 1000 }
	switch {
	case len(n.Run) < 16 || len(n.Run) > 64 ||
		strings.ContainsFunc(n.Run, func(r rune) bool { return (r < '0' || r > '9') && (r < 'a' || r > 'z') }):
		return ErrInvalidUpdate
	case n.From < 0 || n.Ticks < 0 || !small(n.Passed) || !small(n.Steps) || !small(n.Hints):
		return ErrInvalidUpdate
	case n.Ticks > recording.MaxTicks || n.From > recording.MaxInputs-len(n.Inputs):
		return ErrRunTooLong
	}
	return nil
}

// Hear stores the new inputs of a run outside exam attempts, and returns how many inputs the run now has. Repeating
// it changes nothing.
func (s *Store) Hear(ctx context.Context, learner, exercise, device string, news *News) (have int, err error) {
	return s.AppendInputs(ctx, learner, exercise, device, "", news)
}

// AppendInputs stores the new inputs of a run, and returns how many inputs the run now has. Repeating it changes
// nothing. attempt is the exam attempt that a new run belongs to, or "".
func (s *Store) AppendInputs(
	ctx context.Context, learner, exercise, device, attempt string, news *News,
) (have int, err error) {
	if err := news.Check(); err != nil {
		return 0, err
	}
	added := 0
	err = s.transactIfReady(ctx, lockLearner(learner), func(tx *sql.Tx) error {
		now := s.now()
		var previous string
		err := tx.QueryRow("UPDATE learners SET seen = ? WHERE id = ? RETURNING last_work", microsOf(now), learner).
			Scan(&previous)
		if err != nil {
			return translateNoRows(err)
		}
		work, err := first(s.works(ctx, tx, "id = ?", news.Run))
		if errors.Is(err, ErrNone) {
			work = &Work{ID: news.Run, Learner: learner, Exercise: exercise, Device: device, Typed: now, Moved: now}
			err = s.beginWork(tx, work, attempt, news)
		}
		if err != nil {
			return err
		}
		if work.Learner != learner || work.Exercise != exercise {
			return ErrNone
		}
		if have = work.Inputs; work.Device != device && !news.Take {
			return ErrDevice
		}
		if err := s.insertInputs(ctx, tx, work, news, now); err != nil {
			return err
		}
		if news.Passed != work.Passed {
			work.Moved = now
		}
		if work.Inputs > max(have, 1) && !IsLesson(exercise) || work.GradeAt.After(now) {
			pause := GradeAfterIdle
			if news.Passed > work.GradedSteps {
				pause = gradeAfterStep
			}
			work.GradeAt = scoring.Earliest(now.Add(GradeAfterLeaving), work.Typed.Add(pause))
		}
		have, added = work.Inputs, work.Inputs-have
		_, err = tx.Exec(`UPDATE works SET ticks = CASE WHEN ticks > ?2 THEN ticks ELSE ?2 END, device = ?3, inputs = ?4,
			bytes = ?5, typed = ?6, passed = ?7, moved = ?8, steps = ?9, hints = ?10, seen = ?11, grade_at = ?12 WHERE id = ?1`,
			work.ID, news.Ticks, device, have, work.Bytes, microsOf(work.Typed), news.Passed, microsOf(work.Moved),
			news.Steps, news.Hints, microsOf(now), microsOf(work.GradeAt))
		if err == nil && previous != work.ID && !news.Superseded {
			_, err = tx.Exec("UPDATE learners SET last_work = ?, revision = revision + 1 WHERE id = ?", work.ID, learner)
		}
		return err
	})
	if err == nil {
		metrics.Inputs.Add(float64(added))
	}
	return have, err
}

// insertInputs stores the inputs that the run does not have yet, and updates work.
func (s *Store) insertInputs(ctx context.Context, tx *sql.Tx, work *Work, news *News, now time.Time) error {
	if news.From > work.Inputs {
		return ErrGap
	}
	// Encoding gives the inputs the same form as the stored ones.
	var inputs []recording.Input
	text, err := json.Marshal(news.Inputs)
	if err != nil || json.Unmarshal(text, &inputs) != nil {
		return ErrInvalidUpdate
	}
	repeated := min(len(inputs), work.Inputs-news.From)
	fresh := inputs[repeated:]
	if repeated > 0 || len(HelpIn(fresh)) > 0 {
		stored, _, err := loadRecording(ctx, tx, work.ID)
		if err != nil {
			return err
		}
		if !reflect.DeepEqual(stored.Inputs[news.From:][:repeated], inputs[:repeated]) {
			return ErrDiverged // two tabs or devices continued from the same point
		}
		opened := HelpIn(append(stored.Inputs, fresh...))
		if err := s.recordHelp(tx, work.Learner, work.Exercise, microsOf(now), opened...); err != nil {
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
		return ErrRunTooLong
	}
	if err := s.charge(tx, work.Learner, len(text)+rowBytes); err != nil {
		return err
	}
	_, err = tx.Exec("INSERT INTO inputs (work, place, texts, received) VALUES (?, ?, ?, ?)",
		work.ID, work.Inputs, string(text), microsOf(now))
	work.Inputs, work.Typed = work.Inputs+len(fresh), now
	return err
}

// beginWork stores a run without inputs.
func (s *Store) beginWork(tx *sql.Tx, work *Work, attempt string, news *News) error {
	var begun recording.Recording
	if json.Unmarshal(news.Begun, &begun) != nil || len(begun.Inputs) > 0 || len(news.Begun) > MaxBegunBytes {
		return ErrInvalidUpdate
	}
	if !IsLesson(work.Exercise) && (begun.Exercise == nil || begun.Exercise.ID != work.Exercise) {
		return ErrInvalidUpdate
	}
	err := checkCount(tx, MaxWorks-1, ErrTooManyStarts, "SELECT count(*) FROM works WHERE learner = ? AND exercise = ?",
		work.Learner, work.Exercise)
	if err != nil {
		return err
	}
	if err := s.charge(tx, work.Learner, len(news.Begun)+rowBytes); err != nil {
		return err
	}
	if err := useLab(tx, work.Learner, begun.Lab); err != nil {
		return err
	}
	_, err = tx.Exec(`INSERT INTO works (id, learner, exercise, device, begun, attempt, superseded, began,
		ticks, inputs, bytes, typed, passed, steps, moved, hints, seen)
		VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, 0, 0, 0, 0, 0, 0, 0, 0)`, work.ID, work.Learner, work.Exercise, work.Device,
		string(news.Begun), attempt, bit(news.Superseded), microsOf(work.Typed))
	return err
}
