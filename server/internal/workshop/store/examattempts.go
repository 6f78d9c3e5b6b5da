package store

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"slices"
	"time"

	"quorumlab/server/internal/workshop"
)

// loadAttempts returns attempts as they are stored. [workshop.Workshop.AttemptAt] adds the ends that are not recorded.
func loadAttempts(ctx context.Context, db querier, people ...*workshop.Learner) (map[string]workshop.ExamAttempts, error) {
	all := map[string]workshop.ExamAttempts{}
	var a workshop.ExamAttempt
	var shift int64
	var breaks []byte
	var damaged error
	err := entriesOf(people).each(ctx, db, `SELECT learner, id, began, minutes, shift, breaks, stopped, finished, reason
		FROM exam_attempts WHERE learner IN {entries} ORDER BY began, id`,
		[]any{&a.ID, timeColumn(&a.Began), &a.Minutes, &shift, &breaks, timeColumn(&a.Stopped), timeColumn(&a.Cutoff), &a.Reason},
		func(l *workshop.Learner) {
			if a.Shift, a.Breaks = time.Duration(shift)*time.Microsecond, nil; len(breaks) > 0 {
				damaged = cmp.Or(damaged, json.Unmarshal(breaks, &a.Breaks))
			}
			all[l.ID] = append(all[l.ID], a)
		})
	return all, cmp.Or(err, damaged)
}

// saveAttempt also has the person's saved work graded if the attempt has ended.
func (s *recordsT) saveAttempt(tx *sql.Tx, l *workshop.Learner, a workshop.ExamAttempt) error {
	breaks, err := json.Marshal(a.Breaks)
	if err != nil {
		return err
	}
	_, err = tx.Exec("UPDATE exam_attempts SET minutes = ?, shift = ?, breaks = ?, stopped = ?, finished = ?, reason = ? WHERE id = ?",
		a.Minutes, a.Shift.Microseconds(), string(breaks), microsOf(a.Stopped), microsOf(a.Cutoff), string(a.Reason), a.ID)
	if err != nil || a.InProgress() {
		return err
	}
	return s.gradeNow(tx, personEntries, l.ID)
}

// changeOwnAttempts runs a learner's change. It loads everything again under the lock, because staff may have closed or
// paused the exam since the request began.
func (s *examstoreT) changeOwnAttempts(
	ctx context.Context, entry string,
	do func(*sql.Tx, *workshop.Workshop, *workshop.Learner, workshop.ExamAttempts) error,
) error {
	return s.db.transactIfReady(ctx, lockLearner(entry), func(tx *sql.Tx) error {
		if err := markSeen(tx, entry, s.db.micros()); err != nil {
			return err
		}
		l, err := loadPerson(ctx, tx, entry)
		if err != nil {
			return err
		}
		w, err := loadWorkshop(ctx, tx, l.Workshop)
		if err != nil {
			return err
		}
		attempts, err := loadAttempts(ctx, tx, l)
		if err != nil {
			return err
		}
		return do(tx, w, l, attempts[l.ID])
	})
}

// StartExam starts an attempt, unless one is in progress.
func (s *examstoreT) StartExam(ctx context.Context, l *workshop.Learner, minutes int) error {
	return s.changeOwnAttempts(ctx, l.EntryID(),
		func(tx *sql.Tx, w *workshop.Workshop, l *workshop.Learner, attempts workshop.ExamAttempts) error {
			if w.CurrentAttempt(s.db.Now(), l, attempts).InProgress() {
				return nil
			}
			if err := w.ExamBlocked(s.db.Now(), l, attempts); err != nil {
				return err
			}
			pairs, err := loadDuplicates(ctx, tx, w.ID)
			if err := cmp.Or(err, w.CheckDuplicates(l, pairs)); err != nil {
				return err
			}
			_, err = tx.Exec("INSERT INTO exam_attempts (id, learner, began, minutes, finished) VALUES (?, ?, ?, ?, 0)",
				w.NewAttemptID(l, attempts), l.EntryID(), s.db.micros(), minutes)
			return err
		})
}

// FinishExam ends an attempt for its learner, and has its saved work graded. It does nothing to an attempt that has
// ended. reopenings, unless nil, is how many the learner knew of: a delayed request must not undo a later one.
func (s *examstoreT) FinishExam(ctx context.Context, l *workshop.Learner, attempt string, reopenings *int) error {
	return s.changeOwnAttempts(ctx, l.EntryID(),
		func(tx *sql.Tx, w *workshop.Workshop, l *workshop.Learner, attempts workshop.ExamAttempts) error {
			i := slices.IndexFunc(attempts, func(a workshop.ExamAttempt) bool { return a.ID == attempt })
			if i < 0 {
				return workshop.ErrNone
			}
			a := w.AttemptAt(s.db.Now(), time.Time{}, l, attempts[i])
			if a.InProgress() && (reopenings == nil || *reopenings >= a.Reopenings()) {
				a.StopAt(s.db.Now(), workshop.EndedByLearner)
			}
			return s.records.saveAttempt(tx, l, a)
		})
}

// ExamAttempts returns the stored attempts of all of a person's entries.
func (s *recordsT) ExamAttempts(ctx context.Context, l *workshop.Learner) (workshop.ExamAttempts, error) {
	all, err := loadAttempts(ctx, s.db.read, l)
	return all[l.ID], err
}

// RecordContact tells the exam view that a learner's page is connected, even if they are not typing.
func (s *examstoreT) RecordContact(ctx context.Context, l *workshop.Learner) error {
	if s.db.Now().Sub(l.Seen) < workshop.ContactEvery {
		return nil
	}
	return s.db.transactIfReady(ctx, lockLearner(l.EntryID()),
		func(tx *sql.Tx) error { return markSeen(tx, l.EntryID(), s.db.micros()) })
}
