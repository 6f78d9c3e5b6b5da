package class

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"quorumlab/server/internal/scoring"
)

const (
	maxExamMinutes  = 24 * 60
	maxExamAttempts = 100
	// examLatency lets a command that was entered in the last second reach the server.
	examLatency = 10 * time.Second
)

// examAttempt is one timed attempt at a workshop's exam.
type examAttempt struct {
	ID              string
	Began, Finished time.Time
	Expires         time.Time // includes the learner's current extra time
}

// examAttempts are one person's attempts, the oldest first.
type examAttempts []examAttempt

func loadAttempts(ctx context.Context, db querier, people ...*Learner) (map[string]examAttempts, error) {
	all := map[string]examAttempts{}
	var a examAttempt
	var minutes int
	return all, entriesOf(people).each(ctx, db,
		"SELECT learner, id, began, finished, minutes FROM exam_attempts WHERE learner IN {entries} ORDER BY began, id",
		[]any{&a.ID, timeColumn{&a.Began}, timeColumn{&a.Finished}, &minutes},
		func(l *Learner) {
			a.Expires = a.Began.Add(time.Duration(minutes+l.ExtraMinutes) * time.Minute)
			all[l.ID] = append(all[l.ID], a)
		})
}

func attemptsOf(ctx context.Context, db querier, l *Learner) (examAttempts, error) {
	all, err := loadAttempts(ctx, db, l)
	return all[l.ID], err
}

// last returns the zero attempt if there is none.
func (all examAttempts) last() examAttempt {
	if len(all) == 0 {
		return examAttempt{}
	}
	return all[len(all)-1]
}

// attemptLimit returns how many attempts a person has.
func (w *Workshop) attemptLimit(l *Learner) int {
	if w.ExamAttempts == 0 || l.Trial {
		return maxTries
	}
	return w.ExamAttempts + l.ExtraAttempts
}

// attemptEnd returns when an attempt ended or will end.
func (w *Workshop) attemptEnd(l *Learner, a examAttempt) time.Time {
	return scoring.Earliest(a.Expires, a.Finished, w.window(w.item(examUnit).Section, l).Closes)
}

func (w *Workshop) attemptRunning(now time.Time, l *Learner, a examAttempt) bool {
	return a.ID != "" && now.Before(w.attemptEnd(l, a))
}

// examBlocked returns why a person cannot start another attempt, or nil.
func (w *Workshop) examBlocked(now time.Time, l *Learner, attempts examAttempts) error {
	switch dates := w.window(w.item(examUnit).Section, l); {
	case dates.Closed(now):
		return invalid("the exam is closed")
	case now.Before(dates.Opens):
		return invalid("the exam opens on %s", dateText(dates.Opens))
	case len(attempts) >= w.attemptLimit(l):
		return invalid("you have no exam attempts left")
	}
	return nil
}

// startExam starts an attempt, unless one is running.
func (s *Store) startExam(ctx context.Context, w *Workshop, l *Learner, minutes int) error {
	return s.upload(ctx, lockLearner(l.entryID()), func(tx *sql.Tx) error {
		if err := markSeen(tx, l.entryID(), s.micros()); err != nil {
			return err
		}
		attempts, err := attemptsOf(ctx, tx, l)
		if err != nil || w.attemptRunning(s.now(), l, attempts.last()) {
			return err
		}
		if err := w.examBlocked(s.now(), l, attempts); err != nil {
			return err
		}
		_, err = tx.Exec("INSERT INTO exam_attempts (id, learner, began, minutes, finished) VALUES (?, ?, ?, ?, 0)",
			newID(), l.entryID(), s.micros(), minutes)
		return err
	})
}

// finishExam ends an attempt and has its saved work graded. Repeating it changes nothing.
func (s *Store) finishExam(ctx context.Context, l *Learner, attempt string) error {
	return s.upload(ctx, lockLearner(l.entryID()), func(tx *sql.Tx) error {
		err := tx.QueryRow(`UPDATE exam_attempts SET finished = coalesce(nullif(finished, 0), ?3)
			WHERE id = ?2 AND learner IN `+personEntries+" RETURNING id", l.ID, attempt, s.micros()).Scan(&attempt)
		if err != nil {
			return none(err)
		}
		return s.gradeNow(tx, personEntries, l.ID)
	})
}

// setExamAllowance sets a person's extra time, which also applies to a running attempt, and extra attempts.
func (s *Store) setExamAllowance(ctx context.Context, w *Workshop, id string, minutes, attempts int) error {
	return s.changePerson(ctx, w, id, func(tx *sql.Tx, l *Learner) (string, error) {
		_, err := tx.Exec("UPDATE learners SET extra_minutes = ?2, extra_attempts = ?3 WHERE id IN "+personEntries,
			l.ID, minutes, attempts)
		if err != nil {
			return "", err
		}
		return fmt.Sprintf("%s has %s and %s for the exam", l.Name, count(minutes, "extra minute"),
			count(attempts, "extra attempt")), s.regradePerson(tx, l.ID)
	})
}

// examAttempts returns the attempts of all of a person's entries.
func (s *Store) examAttempts(ctx context.Context, l *Learner) (examAttempts, error) {
	return attemptsOf(ctx, s.read, l)
}
