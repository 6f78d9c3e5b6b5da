// Package examstore starts, pauses and ends exam attempts, and accepts the runs of sealed tasks.
package examstore

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// changeOwnAttempts runs a learner's change. It loads everything again under the lock, because staff may have closed or
// paused the exam since the request began.
func (s *Store) changeOwnAttempts(
	ctx context.Context, entry string,
	do func(*sql.Tx, *workshop.Workshop, *workshop.Learner, workshop.ExamAttempts) error,
) error {
	return s.db.TransactIfReady(ctx, sqldb.LockLearner(entry), func(tx *sql.Tx) error {
		if err := records.MarkSeen(tx, entry, s.db.Micros()); err != nil {
			return err
		}
		l, err := records.LoadPerson(ctx, tx, entry)
		if err != nil {
			return err
		}
		w, err := records.LoadWorkshop(ctx, tx, l.Workshop)
		if err != nil {
			return err
		}
		attempts, err := records.LoadAttempts(ctx, tx, l)
		if err != nil {
			return err
		}
		return do(tx, w, l, attempts[l.ID])
	})
}

// StartExam starts an attempt, unless one is in progress.
func (s *Store) StartExam(ctx context.Context, l *workshop.Learner, minutes int) error {
	return s.changeOwnAttempts(ctx, l.EntryID(),
		func(tx *sql.Tx, w *workshop.Workshop, l *workshop.Learner, attempts workshop.ExamAttempts) error {
			if w.CurrentAttempt(s.db.Now(), l, attempts).InProgress() {
				return nil
			}
			if err := w.ExamBlocked(s.db.Now(), l, attempts); err != nil {
				return err
			}
			pairs, err := records.LoadDuplicates(ctx, tx, w.ID)
			if err := cmp.Or(err, w.CheckDuplicates(l, pairs)); err != nil {
				return err
			}
			_, err = tx.Exec("INSERT INTO exam_attempts (id, learner, began, minutes, finished) VALUES (?, ?, ?, ?, 0)",
				w.NewAttemptID(l, attempts), l.EntryID(), s.db.Micros(), minutes)
			return err
		})
}

// FinishExam ends an attempt for its learner, and has its saved work graded. It does nothing to an attempt that has
// ended. reopenings, unless nil, is how many the learner knew of: a delayed request must not undo a later one.
func (s *Store) FinishExam(ctx context.Context, l *workshop.Learner, attempt string, reopenings *int) error {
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
			return s.records.SaveAttempt(tx, l, a)
		})
}

// RecordContact tells the exam view that a learner's page is connected, even if they are not typing.
func (s *Store) RecordContact(ctx context.Context, l *workshop.Learner) error {
	if s.db.Now().Sub(l.Seen) < workshop.ContactEvery {
		return nil
	}
	return s.db.TransactIfReady(ctx, sqldb.LockLearner(l.EntryID()),
		func(tx *sql.Tx) error { return records.MarkSeen(tx, l.EntryID(), s.db.Micros()) })
}
