package examstore

import (
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workshopstore"
)

// changeState loads the workshop again under the lock, because another instructor may have changed the exam's state.
func (s *Store) changeState(
	ctx context.Context, w *workshop.Workshop, do func(*sql.Tx, *workshop.Workshop) (string, error),
) error {
	return s.workshops.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		current, err := records.LoadWorkshop(ctx, tx, w.ID)
		if err != nil {
			return "", err
		} else if !current.HasExam() {
			return "", workshop.Invalid("this workshop no longer includes the exam")
		}
		return do(tx, current)
	})
}

// OpenExam stores a result of [workshop.Workshop.WithOpenExam].
func (s *Store) OpenExam(ctx context.Context, opened *workshop.Workshop) error {
	return s.changeState(ctx, opened, func(tx *sql.Tx, current *workshop.Workshop) (string, error) {
		if len(current.ExamItems()) != len(opened.ExamItems()) {
			return "", workshop.Invalid("the exam's tasks have just changed. Check them again")
		}
		if err := workshopstore.WriteSections(tx, opened.ID, opened.Sections); err != nil {
			return "", err
		}
		section := opened.Item(workshop.ExamUnit).Section
		if _, err := tx.Exec("UPDATE tasks SET section = ? WHERE workshop = ? AND kind = 'exam'", section, opened.ID); err != nil {
			return "", err
		}
		what := "Opened the exam "
		if state := opened.ExamState(s.db.Now()); state == current.ExamState(s.db.Now()) {
			what = "Set the exam's dates "
		} else if state == workshop.ScheduledExam {
			what = "Scheduled the exam "
		}
		dates := opened.ExamWindow(nil)
		what += workshopstore.DescribeDates(workshop.Section{Opens: dates.Opens, Due: dates.Due, Closes: dates.Closes})
		_, err := tx.Exec("UPDATE workshops SET exam_undated = 0, exam_closed = 0, exam_released = ? WHERE id = ?",
			sqldb.MicrosOf(opened.ExamReleased), opened.ID)
		return what, err
	})
}

// CloseExam ends the attempts in progress and lets no one start, except people with an extension. The dates stay.
func (s *Store) CloseExam(ctx context.Context, w *workshop.Workshop) error {
	return s.changeState(ctx, w, func(tx *sql.Tx, current *workshop.Workshop) (string, error) {
		if current.ExamDraft {
			return "", workshop.Invalid("the exam is a draft, so it is not open")
		} else if !current.ExamClosed.IsZero() {
			return "", nil
		}
		// A pause for everyone would otherwise keep people with an extension, and a later opening, from starting.
		_, err := tx.Exec("UPDATE workshops SET exam_closed = ?, exam_paused = 0 WHERE id = ?", s.db.Micros(), w.ID)
		return "Closed the exam", err
	})
}

// ReturnToDraft hides an exam that no one has started, so that its tasks can change.
func (s *Store) ReturnToDraft(ctx context.Context, w *workshop.Workshop) error {
	return s.changeState(ctx, w, func(tx *sql.Tx, current *workshop.Workshop) (string, error) {
		if current.ExamDraft {
			return "", nil
		}
		if err := sqldb.CheckCount(tx, 0, workshopstore.ErrExamBegun, workshopstore.ExamWork, w.ID); err != nil {
			return "", err
		}
		_, err := tx.Exec("UPDATE workshops SET exam_undated = 1, exam_closed = 0, exam_released = 0 WHERE id = ?", w.ID)
		return "Returned the exam to draft", err
	})
}

// ErrNotClosed refuses to release results that would show the tasks to people who can still start.
var ErrNotClosed = workshop.Invalid("close the exam first. Reports show its tasks, and people can still start it")

// ReleaseExam shows learners their results. The exam then stays closed even if its closing date is moved.
func (s *Store) ReleaseExam(ctx context.Context, w *workshop.Workshop) error {
	return s.changeState(ctx, w, func(tx *sql.Tx, current *workshop.Workshop) (string, error) {
		if state := current.ExamState(s.db.Now()); state == workshop.ReleasedExam {
			return "", nil
		} else if state != workshop.ClosedExam {
			return "", ErrNotClosed
		}
		_, err := tx.Exec(`UPDATE workshops SET exam_released = ?1,
			exam_closed = CASE WHEN exam_closed = 0 THEN ?1 ELSE exam_closed END WHERE id = ?2`, s.db.Micros(), w.ID)
		return "Released the exam results", err
	})
}

// WithholdExam hides the results from learners, also if the settings did not withhold them.
func (s *Store) WithholdExam(ctx context.Context, w *workshop.Workshop) error {
	return s.workshops.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		_, err := tx.Exec("UPDATE workshops SET exam_released = 0, withhold_exam = 1 WHERE id = ?", w.ID)
		return "Withheld the exam results", err
	})
}
