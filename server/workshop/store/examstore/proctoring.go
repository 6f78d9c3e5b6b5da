package examstore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// Candidates returns the state of the exam for each person, sorted by name.
func (s *Store) Candidates(ctx context.Context, w *workshop.Workshop) ([]*workshop.Candidate, error) {
	people, err := s.records.Learners(ctx, w.ID)
	if err != nil {
		return nil, err
	}
	attempts, err := records.LoadAttempts(ctx, s.db.Read, people...)
	if err != nil {
		return nil, err
	}
	var attempt string
	var tasks int
	opened := map[string]int{}
	err = sqldb.EntriesOf(people).Each(ctx, s.db.Read, `SELECT learner, attempt, count(DISTINCT exercise) FROM works
		WHERE attempt <> '' AND learner IN {entries} GROUP BY learner, attempt`, []any{&attempt, &tasks},
		func(*workshop.Learner) { opened[attempt] = max(opened[attempt], tasks) })
	var all []*workshop.Candidate
	for _, l := range people {
		own := attempts[l.ID]
		all = append(all, &workshop.Candidate{
			Learner: l, Clock: w.ClockOf(s.db.Now(), l, own), Attempts: len(own) + l.ErasedAttempts, Opened: opened[own.Last().ID],
		})
	}
	return all, err
}

// ChangeAttempts applies an action to the attempts that it suits. If there are none, it returns why, unless the action
// pauses or resumes the whole exam, which also decides whether new attempts can start.
func (s *Store) ChangeAttempts(ctx context.Context, w *workshop.Workshop, act workshop.ExamAction) error {
	if err := act.Check(); err != nil {
		return err
	}
	return s.records.ChangeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		if err := sqldb.RequireRow(tx, "changes", act.ID); !errors.Is(err, workshop.ErrNone) {
			return err // nil if the form was submitted twice
		}
		changed, refusal, err := s.applyToAttempts(ctx, tx, w.ID, act)
		switch {
		case err != nil:
		case act.ForEveryone() && act.Kind == workshop.PauseExam:
			_, err = tx.Exec("UPDATE workshops SET exam_paused = ? WHERE id = ? AND exam_paused = 0", s.db.Micros(), w.ID)
		case act.ForEveryone() && act.Kind == workshop.ResumeExam:
			_, err = tx.Exec("UPDATE workshops SET exam_paused = 0 WHERE id = ?", w.ID)
		case len(changed) == 0 && act.Kind == workshop.ResumeExam && act.Learner == "":
			err = workshop.Invalid("no attempt in this group is paused. Only resuming for everyone lets people begin")
		case len(changed) == 0:
			err = refusal
		}
		if err != nil {
			return err
		}
		var about []string
		if act.Learner != "" {
			about = []string{changed[0].ID}
		}
		return s.records.RecordChangeAs(tx, cmp.Or(act.ID, workshop.NewID()), w, act.Describe(changed), about...)
	})
}

// applyToAttempts returns the people whose attempts changed, and one reason why the action did not apply to others.
func (s *Store) applyToAttempts(
	ctx context.Context, tx *sql.Tx, workshopID string, act workshop.ExamAction,
) (changed []*workshop.Learner, refusal, err error) {
	w, err := records.LoadWorkshop(ctx, tx, workshopID)
	if err != nil {
		return nil, nil, err
	}
	people, err := records.LoadLearners(ctx, tx, workshopID)
	if err != nil {
		return nil, nil, err
	}
	attempts, err := records.LoadAttempts(ctx, tx, people...)
	if err != nil {
		return nil, nil, err
	}
	now := s.db.Now()
	if refusal = workshop.ErrNone; act.Learner == "" {
		refusal = workshop.Invalid("no one has started the exam")
	}
	for _, l := range people {
		a := w.CurrentAttempt(now, l, attempts[l.ID])
		if !act.Includes(l) || a.ID == "" && act.Learner == "" {
			continue
		}
		if why := act.Apply(now, w, l, &a); why != nil {
			refusal = why
		} else if changed = append(changed, l); err == nil {
			err = s.records.SaveAttempt(tx, l, a)
		}
	}
	return changed, refusal, err
}

// SetExamAllowance sets a person's extra attempts and extra time. The time also applies to an attempt in progress.
func (s *Store) SetExamAllowance(ctx context.Context, w *workshop.Workshop, id string, minutes, attempts int) error {
	return s.records.ChangePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		_, err := tx.Exec("UPDATE learners SET extra_minutes = ?2, extra_attempts = ?3 WHERE id IN "+sqldb.PersonEntries,
			l.ID, minutes, attempts)
		if err != nil {
			return "", err
		}
		return fmt.Sprintf("%s has %s and %s for the exam", l.Name, readable.Count(minutes, "extra minute"),
			readable.Count(attempts, "extra attempt")), s.work.RegradePerson(tx, l.ID)
	})
}
