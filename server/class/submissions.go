package class

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/hex"
	"fmt"
	"time"
)

// maxTries is how many runs of one exercise somebody may hand in.
const maxTries = 500

// The states of what was handed in.
const (
	waiting = "waiting" // to be replayed
	judged  = "judged"
	refused = "refused" // it is no run of this exercise; the verdict says why
)

// Submission is a run that somebody handed in.
type Submission struct {
	ID, Learner, Exercise, State string
	Passed                       bool
	Points, Most                 int
	Verdict                      string
	Sent                         time.Time
}

// ErrTries says that there were too many.
var ErrTries = fmt.Errorf("%d runs of this exercise were handed in: that is the limit", maxTries)

// Submit keeps the text of a recording until it is judged, and for good. The same run
// handed in again is the same submission.
func (s *Store) Submit(ctx context.Context, learner, exercise string, text []byte, deeds string) (*Submission, error) {
	sum := sha256.Sum256(text)
	packed, err := squeeze(text)
	if err != nil {
		return nil, err
	}
	one, lab := &Submission{Learner: learner, Exercise: exercise}, labOf(text)
	return one, s.change(ctx, func(tx *sql.Tx) error {
		tries := 0
		if err := tx.QueryRow("SELECT count(*) FROM submissions WHERE learner = ? AND exercise = ?", learner, exercise).Scan(&tries); err != nil {
			return err
		}
		if tries >= maxTries {
			return ErrTries
		}
		if err := useLab(tx, learner, lab); err != nil {
			return err
		}
		_, err := tx.Exec(`INSERT INTO submissions (id, learner, exercise, sent, sha256, recording, state, passed, points, most, verdict, deeds)
			VALUES (?, ?, ?, ?, ?, ?, ?, 0, 0, 0, '', ?) ON CONFLICT (learner, exercise, sha256) DO NOTHING`,
			newID(), learner, exercise, s.micros(), hex.EncodeToString(sum[:]), packed, waiting, deeds)
		if err != nil {
			return err
		}
		if err := markSeen(tx, learner, s.micros()); err != nil {
			return err
		}
		return tx.QueryRow("SELECT id, state, passed, points, most, verdict FROM submissions WHERE learner = ? AND exercise = ? AND sha256 = ?",
			learner, exercise, hex.EncodeToString(sum[:])).Scan(&one.ID, &one.State, &one.Passed, &one.Points, &one.Most, &one.Verdict)
	})
}

// Next gives the run that has waited longest of those that are not to be skipped, with its
// text; ErrNone if there is none.
func (s *Store) Next(ctx context.Context, skip func(id, learner string) bool) (one *Submission, text []byte, err error) {
	err = s.each(ctx, func(scan func(...any) error) error {
		next := &Submission{State: waiting}
		if err := scan(&next.ID, &next.Learner, &next.Exercise); err != nil {
			return err
		}
		if one == nil && !skip(next.ID, next.Learner) {
			one = next
		}
		return nil
	}, "SELECT id, learner, exercise FROM submissions WHERE state = ? ORDER BY sent, id", waiting)
	if err != nil {
		return nil, nil, err
	}
	if one == nil {
		return nil, nil, ErrNone
	}
	var packed []byte
	if err := s.read.QueryRowContext(ctx, "SELECT recording FROM submissions WHERE id = ?", one.ID).Scan(&packed); err != nil {
		return nil, nil, none(err)
	}
	text, err = unpack(packed)
	return one, text, err
}

// Recording gives the text of a run of somebody in a workshop.
func (s *Store) Recording(ctx context.Context, workshop, id string) ([]byte, error) {
	var packed []byte
	err := s.read.QueryRowContext(ctx, "SELECT recording FROM submissions WHERE id = ? AND learner IN (SELECT id FROM learners WHERE workshop = ?)", id, workshop).Scan(&packed)
	if err != nil {
		return nil, none(err)
	}
	return unpack(packed)
}

// Judged keeps what came of a run, once.
func (s *Store) Judged(ctx context.Context, one *Submission) error {
	_, err := s.exec(ctx, "UPDATE submissions SET state = ?, passed = ?, points = ?, most = ?, verdict = ? WHERE id = ? AND state = ?",
		one.State, one.Passed, one.Points, one.Most, one.Verdict, one.ID, waiting)
	return err
}

// Submissions are somebody's runs of an exercise, the newest first, without their verdicts
// but for why one was refused.
func (s *Store) Submissions(ctx context.Context, learner, exercise string) (all []*Submission, err error) {
	err = s.each(ctx, func(scan func(...any) error) error {
		one, sent := &Submission{Learner: learner, Exercise: exercise}, int64(0)
		err := scan(&one.ID, &sent, &one.State, &one.Passed, &one.Points, &one.Most, &one.Verdict)
		one.Sent = timeOf(sent)
		all = append(all, one)
		return err
	}, "SELECT id, sent, state, passed, points, most, CASE WHEN state = 'refused' THEN verdict ELSE '' END FROM submissions WHERE learner = ? AND exercise = ? ORDER BY sent DESC, id", learner, exercise)
	return all, err
}
