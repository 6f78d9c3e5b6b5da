package web

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"quorumlab/server/internal/scoring"
)

// Limits of the exam settings.
const (
	MaxExamMinutes  = 24 * 60
	MaxExamAttempts = 100
	// examLatency lets a command that was entered in the last second reach the server.
	examLatency = 10 * time.Second
)

// ExamAttempt is one timed attempt at a workshop's exam.
type ExamAttempt struct {
	ID              string
	Began, Finished time.Time
	Expires         time.Time // includes the learner's current extra time
}

// ExamAttempts are one person's attempts, the oldest first.
type ExamAttempts []ExamAttempt

func loadAttempts(ctx context.Context, db querier, people ...*Learner) (map[string]ExamAttempts, error) {
	all := map[string]ExamAttempts{}
	var a ExamAttempt
	var minutes int
	return all, entriesOf(people).each(ctx, db,
		"SELECT learner, id, began, finished, minutes FROM exam_attempts WHERE learner IN {entries} ORDER BY began, id",
		[]any{&a.ID, timeColumn{&a.Began}, timeColumn{&a.Finished}, &minutes},
		func(l *Learner) {
			a.Expires = a.Began.Add(time.Duration(minutes+l.ExtraMinutes) * time.Minute)
			all[l.ID] = append(all[l.ID], a)
		})
}

func attemptsOf(ctx context.Context, db querier, l *Learner) (ExamAttempts, error) {
	all, err := loadAttempts(ctx, db, l)
	return all[l.ID], err
}

// Last returns the zero attempt if there is none.
func (all ExamAttempts) Last() ExamAttempt {
	if len(all) == 0 {
		return ExamAttempt{}
	}
	return all[len(all)-1]
}

// AttemptLimit returns how many attempts a person has.
func (w *Workshop) AttemptLimit(l *Learner) int {
	if w.ExamAttempts == 0 || l.Trial {
		return MaxTries
	}
	return w.ExamAttempts + l.ExtraAttempts
}

// AttemptEnd returns when an attempt ended or will end.
func (w *Workshop) AttemptEnd(l *Learner, a ExamAttempt) time.Time {
	return scoring.Earliest(a.Expires, a.Finished, w.Window(w.Item(ExamUnit).Section, l).Closes)
}

// AttemptRunning reports whether an attempt has started and not yet ended.
func (w *Workshop) AttemptRunning(now time.Time, l *Learner, a ExamAttempt) bool {
	return a.ID != "" && now.Before(w.AttemptEnd(l, a))
}

// ExamBlocked returns why a person cannot start another attempt, or nil.
func (w *Workshop) ExamBlocked(now time.Time, l *Learner, attempts ExamAttempts) error {
	switch dates := w.Window(w.Item(ExamUnit).Section, l); {
	case dates.Closed(now):
		return Invalid("the exam is closed")
	case now.Before(dates.Opens):
		return Invalid("the exam opens on %s", FormatDate(dates.Opens))
	case len(attempts) >= w.AttemptLimit(l):
		return Invalid("you have no exam attempts left")
	}
	return nil
}

// StartExam starts an attempt, unless one is running.
func (s *Store) StartExam(ctx context.Context, w *Workshop, l *Learner, minutes int) error {
	return s.transactIfReady(ctx, lockLearner(l.EntryID()), func(tx *sql.Tx) error {
		if err := markSeen(tx, l.EntryID(), s.micros()); err != nil {
			return err
		}
		attempts, err := attemptsOf(ctx, tx, l)
		if err != nil || w.AttemptRunning(s.now(), l, attempts.Last()) {
			return err
		}
		if err := w.ExamBlocked(s.now(), l, attempts); err != nil {
			return err
		}
		_, err = tx.Exec("INSERT INTO exam_attempts (id, learner, began, minutes, finished) VALUES (?, ?, ?, ?, 0)",
			NewID(), l.EntryID(), s.micros(), minutes)
		return err
	})
}

// FinishExam ends an attempt and has its saved work graded. Repeating it changes nothing.
func (s *Store) FinishExam(ctx context.Context, l *Learner, attempt string) error {
	return s.transactIfReady(ctx, lockLearner(l.EntryID()), func(tx *sql.Tx) error {
		err := tx.QueryRow(`UPDATE exam_attempts SET finished = coalesce(nullif(finished, 0), ?3)
			WHERE id = ?2 AND learner IN `+personEntries+" RETURNING id", l.ID, attempt, s.micros()).Scan(&attempt)
		if err != nil {
			return translateNoRows(err)
		}
		return s.gradeNow(tx, personEntries, l.ID)
	})
}

// SetExamAllowance sets a person's extra time, which also applies to a running attempt, and extra attempts.
func (s *Store) SetExamAllowance(ctx context.Context, w *Workshop, id string, minutes, attempts int) error {
	return s.changePerson(ctx, w, id, func(tx *sql.Tx, l *Learner) (string, error) {
		_, err := tx.Exec("UPDATE learners SET extra_minutes = ?2, extra_attempts = ?3 WHERE id IN "+personEntries,
			l.ID, minutes, attempts)
		if err != nil {
			return "", err
		}
		return fmt.Sprintf("%s has %s and %s for the exam", l.Name, Count(minutes, "extra minute"),
			Count(attempts, "extra attempt")), s.regradePerson(tx, l.ID)
	})
}

// ExamAttempts returns the attempts of all of a person's entries.
func (s *Store) ExamAttempts(ctx context.Context, l *Learner) (ExamAttempts, error) {
	return attemptsOf(ctx, s.read, l)
}
