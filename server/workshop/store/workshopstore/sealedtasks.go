package workshopstore

import (
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// ErrExamBegun refuses a change that would give learners different exams.
var ErrExamBegun = workshop.Invalid("a learner has started the exam, so its tasks and the Sealed setting can no longer " +
	"change. To run a different exam, copy the workshop")

var errNotDraft = workshop.Invalid("only a draft exam can change. First select “Return to draft” under Board → Exam")

// ErrExamChanged refuses to add tasks from an outdated page.
var ErrExamChanged = workshop.Invalid("tasks have just been added, so this request added none. Check the list")

// ExamWork counts what the learners of the workshop ?1 have done in its exam. Previews and test users do not count.
const ExamWork = `SELECT count(*) FROM learners AS l WHERE workshop = ?1 AND trial = 0 AND test_user = 0 AND (
	EXISTS (SELECT 1 FROM exam_attempts WHERE learner = l.id)
	OR EXISTS (SELECT 1 FROM submissions AS s JOIN tasks AS t ON t.workshop = ?1 AND t.exercise = s.exercise
		WHERE s.learner = l.id AND t.kind = 'exam')
	OR EXISTS (SELECT 1 FROM marks AS m JOIN tasks AS t ON t.workshop = ?1 AND t.exercise = m.exercise
		WHERE m.learner = l.id AND t.kind = 'exam'))`

// ExamBegun reports whether a change to the exam's tasks could change a grade.
func (s *Store) ExamBegun(ctx context.Context, workshopID string) (bool, error) {
	var people int
	err := s.db.Read.QueryRowContext(ctx, ExamWork, workshopID).Scan(&people)
	return people > 0, err
}

// beforeRecomposing refuses a change to the exam's tasks unless it is a draft. It ends the previews in progress, whose
// pages have the earlier tasks.
func (s *Store) beforeRecomposing(tx *sql.Tx, workshopID string) error {
	if err := sqldb.CheckCount(tx, 0, ErrExamBegun, ExamWork, workshopID); err != nil {
		return err
	}
	err := sqldb.CheckCount(tx, 0, errNotDraft, `SELECT count(*) FROM tasks JOIN workshops ON id = workshop
		WHERE id = ? AND kind = 'exam' AND removed = 0 AND exam_undated = 0`, workshopID)
	if err != nil {
		return err
	}
	_, err = tx.Exec("UPDATE exam_attempts SET stopped = ?2, finished = ?2, reason = ?3 WHERE "+records.Unended+
		" AND learner IN "+sqldb.WorkshopEntries, workshopID, s.db.Micros(), string(workshop.EndedByStaff))
	return err
}

// ComposeExam adds tasks to a sealed exam, and takes others out for good. what describes that in the history.
func (s *Store) ComposeExam(ctx context.Context, w *workshop.Workshop, add, remove []*workshop.Item, what string) error {
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		err := s.beforeRecomposing(tx, w.ID)
		if err == nil {
			err = sqldb.CheckCount(tx, 0, workshop.Invalid("only a sealed exam can be composed"),
				"SELECT 1 - sealed FROM workshops WHERE id = ?", w.ID)
		}
		if err == nil && len(add) > 0 { // so that a double click adds them once
			err = sqldb.CheckCount(tx, int64(len(w.ExamItems())), ErrExamChanged,
				"SELECT count(*) FROM tasks WHERE workshop = ? AND kind = 'exam' AND removed = 0", w.ID)
		}
		for _, it := range remove {
			if err == nil {
				err = UpdateItem(tx, w.ID, it, "removed = 2")
			}
		}
		if err != nil {
			return "", err
		}
		return what, InsertItems(tx, w.ID, add)
	})
}

// ReorderExam stores the order of all items, in which only the exam's tasks have moved.
func (s *Store) ReorderExam(ctx context.Context, w *workshop.Workshop, items []*workshop.Item) error {
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		if err := s.beforeRecomposing(tx, w.ID); err != nil {
			return "", err
		}
		return "Rearranged the exam's tasks", placeItems(tx, w.ID, items)
	})
}

// SetAsideExam returns the sealed tasks that left a workshop when its exam was removed or unsealed, in order. Adding
// them brings them back with their work.
func (s *Store) SetAsideExam(ctx context.Context, workshopID string) ([]*workshop.Item, error) {
	return sqldb.SelectAll(ctx, s.db.Read, func(it *workshop.Item) []any { return []any{&it.Kind, &it.ID, &it.Lab, &it.Worth} },
		"SELECT kind, exercise, lab, worth FROM tasks WHERE workshop = ? AND worth > 0 AND removed = 1 ORDER BY place",
		workshopID)
}

// switchSealed changes the Sealed setting, and replaces the exam's tasks by those that suit it.
func (s *Store) switchSealed(tx *sql.Tx, w *workshop.Workshop, sealed bool, exam []*workshop.Item) error {
	if err := s.beforeRecomposing(tx, w.ID); err != nil {
		return workshop.InField("sealed", err)
	}
	if _, err := tx.Exec("UPDATE workshops SET sealed = ? WHERE id = ?", workshop.Bit(sealed), w.ID); err != nil {
		return err
	}
	if _, err := tx.Exec("UPDATE tasks SET removed = 1 WHERE workshop = ? AND kind = 'exam' AND removed = 0", w.ID); err != nil {
		return err
	}
	return InsertItems(tx, w.ID, exam)
}
