package workshopstore

import (
	"context"
	"database/sql"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// CreateWorkshop stores a draft with its sections and items under a new ID and code.
func (s *Store) CreateWorkshop(ctx context.Context, w *workshop.Workshop) (*workshop.Workshop, error) {
	if err := w.Check(); err != nil {
		return nil, err
	}
	if len(w.Items) == 0 {
		return nil, errNoItems
	}
	w.ID = workshop.NewID()
	if err := s.db.TransactUsingReserve(ctx, sqldb.LockAccounts, func(tx *sql.Tx) error { return s.InsertWorkshop(tx, w) }); err != nil {
		return nil, err
	}
	return s.Workshop(ctx, w.Instructor, w.ID)
}

// InsertWorkshop needs lockAccounts.
func (s *Store) InsertWorkshop(tx *sql.Tx, w *workshop.Workshop) error {
	_, err := tx.Exec(`INSERT INTO workshops
		(id, instructor, code, lab, plan, created, weight, exam_weight, title, opens, due, late, closes, hints, solutions,
		archived, certificate_score, sealed) VALUES (?, ?, ?, ?, ?, ?, ?, ?, '', 0, 0, 0, 0, 0, 0, 0, ?, ?)`,
		w.ID, w.Instructor, workshop.NewCode(), w.Lab, w.Plan, s.db.Micros(), w.Weight, w.ExamWeight, w.CertificateScore,
		workshop.Bit(w.Sealed))
	if err != nil {
		return err
	}
	if err := writeRules(tx, w.ID, w.Rules); err != nil {
		return err
	}
	if err := WriteSections(tx, w.ID, w.Sections); err != nil {
		return err
	}
	if err := InsertItems(tx, w.ID, w.Items); err != nil {
		return err
	}
	return sqldb.CheckCount(tx, workshop.MaxWorkshops,
		workshop.Invalid("you can own at most %d workshops, archived or not", workshop.MaxWorkshops),
		"SELECT count(*) FROM workshops WHERE instructor = ?", w.Instructor)
}

// Workshops returns the workshops that somebody owns or is on the staff of, the newest first.
func (s *Store) Workshops(ctx context.Context, of string) ([]*workshop.Workshop, error) {
	return s.records.WorkshopsWhere(ctx, "WHERE instructor = ?1 OR id IN (SELECT workshop FROM staff WHERE instructor = ?1 AND "+
		records.Unexpired+"?2) ORDER BY created DESC", of, s.db.Micros())
}

// Workshop loads a workshop for a staff member. It returns ErrNone for anyone else.
func (s *Store) Workshop(ctx context.Context, of, id string) (*workshop.Workshop, error) {
	w, err := s.records.WorkshopByID(ctx, id)
	if err != nil {
		return nil, err
	}
	w.StaffID, w.Role = of, workshop.RoleOwner
	if w.Instructor != of {
		var name string
		err := s.db.Read.QueryRowContext(ctx, "SELECT role FROM staff WHERE workshop = ? AND instructor = ? AND "+records.Unexpired+"?",
			id, of, s.db.Micros()).Scan(&name)
		if err != nil {
			return nil, sqldb.TranslateNoRows(err)
		}
		w.Role = workshop.StaffRoles[name]
	}
	return w, nil
}

// ByCode finds the workshop of a code, as people type it.
func (s *Store) ByCode(ctx context.Context, code string) (*workshop.Workshop, error) {
	return s.records.WorkshopWhere(ctx, "WHERE code = ?", workshop.CleanCode(code))
}

// SetRules changes the settings. Grades are calculated from them, so they change too.
func (s *Store) SetRules(ctx context.Context, w *workshop.Workshop, rules workshop.Rules) error {
	return s.SetRulesAndDuration(ctx, w, rules, 0)
}

// SetRulesAndDuration is [Store.SetRules]. Unless minutes is 0, it also becomes the duration of the exam attempts that
// are in progress.
func (s *Store) SetRulesAndDuration(ctx context.Context, w *workshop.Workshop, rules workshop.Rules, minutes int) error {
	rules.Sealed = w.Sealed
	return s.SetRulesAndExam(ctx, w, rules, minutes, nil)
}

// SetRulesAndExam is [Store.SetRulesAndDuration], and can also change the Sealed setting. exam then replaces the exam's
// tasks.
func (s *Store) SetRulesAndExam(
	ctx context.Context, w *workshop.Workshop, rules workshop.Rules, minutes int, exam []*workshop.Item,
) error {
	if err := rules.Check(); err != nil {
		return err
	}
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		if rules.Sealed != w.Sealed {
			if err := s.switchSealed(tx, w, rules.Sealed, exam); err != nil {
				return "", err
			}
		}
		costsChanged := rules.HintCost != w.HintCost || rules.SolutionCost != w.SolutionCost
		if rules.PartialCredit && (costsChanged || !w.PartialCredit) {
			if err := s.records.Regrade(tx, "learner IN "+sqldb.WorkshopEntries, w.ID); err != nil {
				return "", err
			}
		}
		what := rules.Differences(w.Rules)
		if minutes > 0 {
			changed, err := sqldb.SelectAll(ctx, tx, func(id *string) []any { return []any{id} },
				"UPDATE exam_attempts SET minutes = ?2 WHERE "+records.Unended+" AND learner IN "+sqldb.WorkshopEntries+" RETURNING id", w.ID, minutes)
			if err != nil {
				return "", err
			} else if len(changed) > 0 {
				what += "; applied the duration to " + readable.Count(len(changed), "attempt") + " in progress"
			}
		}
		return what, writeRules(tx, w.ID, rules)
	})
}

func writeRules(tx *sql.Tx, workshopID string, r workshop.Rules) error {
	_, err := tx.Exec(`UPDATE workshops SET
		opened_early = CASE WHEN opens = ?2 THEN opened_early ELSE 0 END,
		reopened = CASE WHEN closes = ?3 THEN reopened ELSE 0 END,
		exam_released = CASE WHEN withhold_exam = ?16 THEN exam_released ELSE 0 END,
		opens = ?2, closes = ?3, due = ?4, title = ?5, late = ?6, hints = ?7, solutions = ?8, partial_credit = ?9,
		hint_cost = ?10, solution_cost = ?11, exam_minutes = ?12, exam_attempts = ?13, roster_only = ?14,
		approve_erasure = ?15, withhold_exam = ?16, sign_in_only = ?17, email_domain = ?18,
		withhold_solutions = ?19 WHERE id = ?1`,
		workshopID, sqldb.MicrosOf(r.Opens), sqldb.MicrosOf(r.Closes), sqldb.MicrosOf(r.Due), r.Title, r.Late, workshop.Bit(r.Hints), workshop.Bit(r.Solutions),
		workshop.Bit(r.PartialCredit), r.HintCost, r.SolutionCost, r.ExamMinutes, r.ExamAttempts, workshop.Bit(r.RosterOnly),
		workshop.Bit(r.ApproveErasure), workshop.Bit(r.WithholdExam), workshop.Bit(r.SignInOnly), r.EmailDomain, workshop.Bit(r.WithholdSolutions))
	return err
}

// ChangeWorkshop runs a change that can move deadlines, and adds the text that it returns to the history.
func (s *Store) ChangeWorkshop(ctx context.Context, w *workshop.Workshop, do func(*sql.Tx) (string, error)) error {
	return s.records.ChangeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		what, err := do(tx)
		if err != nil {
			return err
		}
		if err := s.work.RegradeAcrossDeadlines(tx, w.ID); err != nil {
			return err
		}
		return s.records.RecordChange(tx, w, what)
	})
}

// WorkshopOf loads a learner's workshop. It leaves Learners at 0, because every request of a learner calls it.
func (s *Store) WorkshopOf(ctx context.Context, l *workshop.Learner) (*workshop.Workshop, error) {
	return records.LoadWorkshop(ctx, s.db.Read, l.Workshop)
}

// RecordCopy notes a copy in the original's history, because the copy has its private tasks.
func (s *Store) RecordCopy(ctx context.Context, original *workshop.Workshop) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(original.ID), func(tx *sql.Tx) error {
		return s.records.RecordChange(tx, original, "Copied the workshop")
	})
}
