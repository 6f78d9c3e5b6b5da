package store

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"quorumlab/server/internal/workshop"
)

func loadAttempts(ctx context.Context, db querier, people ...*workshop.Learner) (map[string]workshop.ExamAttempts, error) {
	all := map[string]workshop.ExamAttempts{}
	var a workshop.ExamAttempt
	var minutes int
	return all, entriesOf(people).each(ctx, db,
		"SELECT learner, id, began, finished, minutes FROM exam_attempts WHERE learner IN {entries} ORDER BY began, id",
		[]any{&a.ID, timeColumn{&a.Began}, timeColumn{&a.Finished}, &minutes},
		func(l *workshop.Learner) {
			a.Expires = a.Began.Add(time.Duration(minutes+l.ExtraMinutes) * time.Minute)
			all[l.ID] = append(all[l.ID], a)
		})
}

func attemptsOf(ctx context.Context, db querier, l *workshop.Learner) (workshop.ExamAttempts, error) {
	all, err := loadAttempts(ctx, db, l)
	return all[l.ID], err
}

// StartExam starts an attempt, unless one is running.
func (s *Store) StartExam(ctx context.Context, w *workshop.Workshop, l *workshop.Learner, minutes int) error {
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
			workshop.NewID(), l.EntryID(), s.micros(), minutes)
		return err
	})
}

// FinishExam ends an attempt and has its saved work graded. Repeating it changes nothing.
func (s *Store) FinishExam(ctx context.Context, l *workshop.Learner, attempt string) error {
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
func (s *Store) SetExamAllowance(ctx context.Context, w *workshop.Workshop, id string, minutes, attempts int) error {
	return s.changePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		_, err := tx.Exec("UPDATE learners SET extra_minutes = ?2, extra_attempts = ?3 WHERE id IN "+personEntries,
			l.ID, minutes, attempts)
		if err != nil {
			return "", err
		}
		return fmt.Sprintf("%s has %s and %s for the exam", l.Name, workshop.Count(minutes, "extra minute"),
			workshop.Count(attempts, "extra attempt")), s.regradePerson(tx, l.ID)
	})
}

// ExamAttempts returns the attempts of all of a person's entries.
func (s *Store) ExamAttempts(ctx context.Context, l *workshop.Learner) (workshop.ExamAttempts, error) {
	return attemptsOf(ctx, s.read, l)
}
