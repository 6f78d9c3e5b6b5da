package class

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"quorumlab/lab/recording"
)

// maxWorks is how often somebody may begin an exercise.
const maxWorks = 1000

// Work is a run that goes on. The server has each input of it soon after it was given.
type Work struct {
	ID, Learner, Exercise, Device string
	Inputs                        int // that are kept
	Passed, Steps, Hints          int // as the browser says: for the board, never for a mark
	Typed, Moved, Began, Seen     time.Time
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
}

// Errors of news.
var (
	ErrDevice = errors.New("you go on with this exercise on another device")
	errGap    = errors.New("inputs before these are missing")
	errLong   = fmt.Errorf("this run is too long to be kept: the limits are %d MB, %d inputs and %d hours", recording.MaxBytes>>20, recording.MaxInputs, recording.MaxTicks/360_000)
	errWorks  = fmt.Errorf("this exercise was begun %d times: that is the limit", maxWorks)
	errNews   = errors.New("this is no news of a run")
)

// check refuses what no browser of ours says.
func (n *News) check() error {
	for _, input := range n.Inputs {
		var one recording.Input
		if json.Unmarshal(input, &one) != nil {
			return errNews
		}
	}
	small := func(n int) bool { return n >= 0 && n <= 1000 }
	switch {
	case len(n.Run) < 16 || len(n.Run) > 64 || strings.ContainsFunc(n.Run, func(r rune) bool { return (r < '0' || r > '9') && (r < 'a' || r > 'z') }):
		return errNews
	case n.From < 0 || n.Ticks < 0 || !small(n.Passed) || !small(n.Steps) || !small(n.Hints):
		return errNews
	case n.Ticks > recording.MaxTicks || n.From+len(n.Inputs) > recording.MaxInputs:
		return errLong
	}
	return nil
}

// Hear keeps news of a learner's run, and tells how many inputs it has now. What it has
// already it takes as heard, so that news may be sent again.
func (s *Store) Hear(ctx context.Context, learner, exercise, device string, news *News) (have int, err error) {
	if err := news.check(); err != nil {
		return 0, err
	}
	err = s.change(ctx, func(tx *sql.Tx) error {
		now := s.micros()
		passed, bytes, owner, writes := 0, 0, "", ""
		err := tx.QueryRow("SELECT learner, device, inputs, bytes, passed FROM works WHERE id = ?", news.Run).Scan(&owner, &writes, &have, &bytes, &passed)
		switch {
		case errors.Is(err, sql.ErrNoRows):
			if err := s.beginWork(tx, learner, exercise, device, news, now); err != nil {
				return err
			}
		case err != nil:
			return err
		case owner != learner:
			return ErrNone
		case writes != device && !news.Take:
			return ErrDevice
		}
		if news.From > have {
			return errGap
		}
		if fresh := news.Inputs[min(len(news.Inputs), have-news.From):]; len(fresh) > 0 {
			texts, err := json.Marshal(fresh)
			if err != nil {
				return err
			}
			if bytes += len(texts); bytes > recording.MaxBytes {
				return errLong
			}
			if _, err := tx.Exec("INSERT INTO inputs (work, place, texts) VALUES (?, ?, ?)", news.Run, have, string(texts)); err != nil {
				return err
			}
			have += len(fresh)
			if _, err := tx.Exec("UPDATE works SET inputs = ?, bytes = ?, typed = ? WHERE id = ?", have, bytes, now, news.Run); err != nil {
				return err
			}
		}
		if news.Passed != passed {
			if _, err := tx.Exec("UPDATE works SET passed = ?, moved = ? WHERE id = ?", news.Passed, now, news.Run); err != nil {
				return err
			}
		}
		if _, err := tx.Exec("UPDATE works SET device = ?, ticks = CASE WHEN ticks > ? THEN ticks ELSE ? END, steps = ?, hints = ?, seen = ? WHERE id = ?", device, news.Ticks, news.Ticks, news.Steps, news.Hints, now, news.Run); err != nil {
			return err
		}
		return markSeen(tx, learner, now)
	})
	return have, err
}

// beginWork puts a new run into the table. Somebody's runs on other devices end with it:
// whoever begins anew writes here.
func (s *Store) beginWork(tx *sql.Tx, learner, exercise, device string, news *News, now int64) error {
	var begun recording.Recording
	if json.Unmarshal(news.Begun, &begun) != nil || begun.Exercise == nil || begun.Exercise.ID != exercise || len(begun.Inputs) > 0 || len(news.Begun) > recording.MaxBytes {
		return errNews
	}
	works := 0
	if err := tx.QueryRow("SELECT count(*) FROM works WHERE learner = ? AND exercise = ?", learner, exercise).Scan(&works); err != nil {
		return err
	} else if works >= maxWorks {
		return errWorks
	}
	if err := useLab(tx, learner, begun.Lab); err != nil {
		return err
	}
	_, err := tx.Exec(`INSERT INTO works (id, learner, exercise, device, begun, ticks, inputs, bytes, typed, passed, steps, moved, hints, began, seen)
		VALUES (?, ?, ?, ?, ?, 0, 0, 0, ?, 0, 0, ?, 0, ?, ?)`, news.Run, learner, exercise, device, string(news.Begun), now, now, now, now)
	return err
}

const workColumns = "SELECT id, learner, exercise, device, inputs, passed, steps, hints, typed, moved, began, seen FROM works "

func scanWork(scan func(...any) error) (*Work, error) {
	w := &Work{}
	var typed, moved, began, seen int64
	err := scan(&w.ID, &w.Learner, &w.Exercise, &w.Device, &w.Inputs, &w.Passed, &w.Steps, &w.Hints, &typed, &moved, &began, &seen)
	w.Typed, w.Moved, w.Began, w.Seen = timeOf(typed), timeOf(moved), timeOf(began), timeOf(seen)
	return w, none(err)
}

// Work finds the run of an exercise that somebody was last at, with all that is kept of it.
func (s *Store) Work(ctx context.Context, learner, exercise string) (*Work, *recording.Recording, error) {
	w, err := scanWork(s.read.QueryRowContext(ctx, workColumns+"WHERE learner = ? AND exercise = ? ORDER BY seen DESC, id LIMIT 1", learner, exercise).Scan)
	if err != nil {
		return nil, nil, err
	}
	rec, err := s.recorded(ctx, w.ID)
	return w, rec, err
}

// recorded puts a run that goes on together as a recording.
func (s *Store) recorded(ctx context.Context, work string) (*recording.Recording, error) {
	begun, ticks, rec := "", 0, &recording.Recording{}
	if err := s.read.QueryRowContext(ctx, "SELECT begun, ticks FROM works WHERE id = ?", work).Scan(&begun, &ticks); err != nil {
		return nil, none(err)
	}
	if err := json.Unmarshal([]byte(begun), rec); err != nil {
		return nil, err
	}
	rec.Inputs = []recording.Input{}
	err := s.each(ctx, func(scan func(...any) error) error {
		var texts string
		var some []recording.Input
		if err := scan(&texts); err != nil {
			return err
		}
		err := json.Unmarshal([]byte(texts), &some)
		rec.Inputs = append(rec.Inputs, some...)
		return err
	}, "SELECT texts FROM inputs WHERE work = ? ORDER BY place", work)
	rec.Ticks = ticks
	if n := len(rec.Inputs); n > 0 { // time that passed after it is told later
		rec.Ticks = max(ticks, rec.Inputs[n-1].Tick)
	}
	return rec, err
}

// Works are the runs of a workshop that people were last at, by learner and exercise, and
// how often each was begun.
func (s *Store) Works(ctx context.Context, workshop string) (last map[string]map[string]*Work, begun map[string]map[string]int, err error) {
	last, begun = map[string]map[string]*Work{}, map[string]map[string]int{}
	err = s.each(ctx, func(scan func(...any) error) error {
		w, err := scanWork(scan)
		if err != nil {
			return err
		}
		if last[w.Learner] == nil {
			last[w.Learner], begun[w.Learner] = map[string]*Work{}, map[string]int{}
		}
		last[w.Learner][w.Exercise] = w // the later ones come later
		if w.Inputs > 0 {
			begun[w.Learner][w.Exercise]++
		}
		return nil
	}, workColumns+"WHERE learner IN (SELECT id FROM learners WHERE workshop = ? AND trial = 0) ORDER BY seen, id", workshop)
	return last, begun, err
}
