package store

import (
	"context"
	"database/sql"

	"quorumlab/server/internal/workshop"
)

// NewWorkshop creates a workshop with the lessons, followed by the exercises.
func (s *workshopstoreT) NewWorkshop(
	ctx context.Context, of string, rules workshop.Rules, lab string, lessons []string, tasks []*workshop.Edition,
) (*workshop.Workshop, error) {
	w := &workshop.Workshop{Rules: rules, Instructor: of, Lab: lab}
	for _, id := range lessons {
		w.Items = append(w.Items, &workshop.Item{Kind: workshop.LessonItem, ID: id})
	}
	for _, e := range tasks {
		w.Items = append(w.Items, workshop.ItemOf(e, lab))
	}
	return s.CreateWorkshop(ctx, w)
}

// CreateWorkshop stores a draft with its sections and items under a new ID and code.
func (s *workshopstoreT) CreateWorkshop(ctx context.Context, w *workshop.Workshop) (*workshop.Workshop, error) {
	if err := w.Check(); err != nil {
		return nil, err
	}
	if len(w.Items) == 0 {
		return nil, errNoItems
	}
	w.ID = workshop.NewID()
	if err := s.db.transactUsingReserve(ctx, lockAccounts, func(tx *sql.Tx) error { return s.insertWorkshop(tx, w) }); err != nil {
		return nil, err
	}
	return s.Workshop(ctx, w.Instructor, w.ID)
}

// insertWorkshop needs lockAccounts.
func (s *workshopstoreT) insertWorkshop(tx *sql.Tx, w *workshop.Workshop) error {
	_, err := tx.Exec(`INSERT INTO workshops
		(id, instructor, code, lab, plan, created, weight, exam_weight, title, opens, due, late, closes, hints, solutions,
		archived, certificate_score, sealed, exam_undated) VALUES (?, ?, ?, ?, ?, ?, ?, ?, '', 0, 0, 0, 0, 0, 0, 0, ?, ?, ?)`,
		w.ID, w.Instructor, workshop.NewCode(), w.Lab, w.Plan, s.db.micros(), w.Weight, w.ExamWeight, w.CertificateScore,
		bit(w.Sealed), bit(w.ExamUndated))
	if err != nil {
		return err
	}
	if err := writeRules(tx, w.ID, w.Rules); err != nil {
		return err
	}
	if err := writeSections(tx, w.ID, w.Sections); err != nil {
		return err
	}
	if err := insertItems(tx, w.ID, w.Items); err != nil {
		return err
	}
	return checkCount(tx, workshop.MaxWorkshops,
		workshop.Invalid("you can own at most %d workshops, archived or not", workshop.MaxWorkshops),
		"SELECT count(*) FROM workshops WHERE instructor = ?", w.Instructor)
}

func (s *recordsT) workshops(ctx context.Context, where string, args ...any) ([]*workshop.Workshop, error) {
	return loadWorkshops(ctx, s.db.read, countPeople+"workshops.id", where, args...)
}

// loadWorkshops sets Learners from a SQL expression, because counting them is the most expensive part.
func loadWorkshops(ctx context.Context, db querier, learners, where string, args ...any) ([]*workshop.Workshop, error) {
	all, err := selectAll(ctx, db, func(w *workshop.Workshop) []any {
		return []any{
			&w.ID, &w.Instructor, &w.Title, &w.Code, &w.Lab, timeColumn(&w.Opens), timeColumn(&w.Due), &w.Late,
			timeColumn(&w.Closes), &w.Hints, &w.Solutions, timeColumn(&w.Archived), timeColumn(&w.Created),
			&w.PartialCredit, &w.HintCost, &w.SolutionCost, &w.ExamMinutes, &w.ExamAttempts, timeColumn(&w.Closed),
			&w.OpenedEarly, &w.Reopened, &w.Plan, &w.Revision, &w.RosterOnly, &w.ApproveErasure, &w.WithholdExam,
			timeColumn(&w.ExamReleased), timeColumn(&w.ExamPaused), &w.Weight, &w.ExamWeight, &w.SignInOnly, &w.EmailDomain,
			&w.CertificateScore, &w.Sealed, &w.ExamUndated, &w.Learners,
		}
	}, `SELECT id, instructor, title, code, lab, opens, due, late, closes, hints, solutions, archived, created,
		partial_credit, hint_cost, solution_cost, exam_minutes, exam_attempts, closed, opened_early, reopened, plan,
		revision, roster_only, approve_erasure, withhold_exam, exam_released, exam_paused, weight, exam_weight,
		sign_in_only, email_domain, certificate_score, sealed, exam_undated, (`+learners+") FROM workshops "+where, args...)
	for _, w := range all {
		if err == nil {
			err = loadItems(ctx, db, w)
		}
		if err == nil {
			w.GroupDates, err = loadGroupDates(ctx, db, w.ID)
		}
	}
	return all, err
}

// loadWorkshop leaves Learners at 0.
func loadWorkshop(ctx context.Context, db querier, id string) (*workshop.Workshop, error) {
	return first(loadWorkshops(ctx, db, "0", "WHERE id = ?", id))
}

func (s *recordsT) oneWorkshop(ctx context.Context, where string, args ...any) (*workshop.Workshop, error) {
	return first(s.workshops(ctx, where, args...))
}

// Workshops returns the workshops that somebody owns or is on the staff of, the newest first.
func (s *workshopstoreT) Workshops(ctx context.Context, of string) ([]*workshop.Workshop, error) {
	return s.records.workshops(ctx, "WHERE instructor = ?1 OR id IN (SELECT workshop FROM staff WHERE instructor = ?1 AND "+
		unexpired+"?2) ORDER BY created DESC", of, s.db.micros())
}

// Workshop loads a workshop for a staff member. It returns ErrNone for anyone else.
func (s *workshopstoreT) Workshop(ctx context.Context, of, id string) (*workshop.Workshop, error) {
	w, err := s.records.WorkshopByID(ctx, id)
	if err != nil {
		return nil, err
	}
	w.StaffID, w.Role = of, workshop.RoleOwner
	if w.Instructor != of {
		var name string
		err := s.db.read.QueryRowContext(ctx, "SELECT role FROM staff WHERE workshop = ? AND instructor = ? AND "+unexpired+"?",
			id, of, s.db.micros()).Scan(&name)
		if err != nil {
			return nil, translateNoRows(err)
		}
		w.Role = workshop.StaffRoles[name]
	}
	return w, nil
}

// ByCode finds the workshop of a code, as people type it.
func (s *workshopstoreT) ByCode(ctx context.Context, code string) (*workshop.Workshop, error) {
	return s.records.oneWorkshop(ctx, "WHERE code = ?", workshop.CleanCode(code))
}

// SetRules changes the settings. Grades are calculated from them, so they change too.
func (s *workshopstoreT) SetRules(ctx context.Context, w *workshop.Workshop, rules workshop.Rules) error {
	return s.SetRulesAndDuration(ctx, w, rules, 0)
}

// SetRulesAndDuration is [Store.SetRules]. Unless minutes is 0, it also becomes the duration of the exam attempts that
// are in progress.
func (s *workshopstoreT) SetRulesAndDuration(ctx context.Context, w *workshop.Workshop, rules workshop.Rules, minutes int) error {
	rules.Sealed = w.Sealed
	return s.SetRulesAndExam(ctx, w, rules, minutes, nil)
}

// SetRulesAndExam is [Store.SetRulesAndDuration], and can also change the Sealed setting. exam then replaces the exam's
// tasks.
func (s *workshopstoreT) SetRulesAndExam(
	ctx context.Context, w *workshop.Workshop, rules workshop.Rules, minutes int, exam []*workshop.Item,
) error {
	if err := rules.Check(); err != nil {
		return err
	}
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		if rules.Sealed != w.Sealed {
			if err := s.switchSealed(tx, w, rules.Sealed, exam); err != nil {
				return "", err
			}
		}
		costsChanged := rules.HintCost != w.HintCost || rules.SolutionCost != w.SolutionCost
		if rules.PartialCredit && (costsChanged || !w.PartialCredit) {
			if err := s.records.regrade(tx, "learner IN "+workshopEntries, w.ID); err != nil {
				return "", err
			}
		}
		what := rules.Differences(w.Rules)
		if minutes > 0 {
			changed, err := selectAll(ctx, tx, func(id *string) []any { return []any{id} },
				"UPDATE exam_attempts SET minutes = ?2 WHERE "+unended+" AND learner IN "+workshopEntries+" RETURNING id", w.ID, minutes)
			if err != nil {
				return "", err
			} else if len(changed) > 0 {
				what += "; applied the duration to " + workshop.Count(len(changed), "attempt") + " in progress"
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
		approve_erasure = ?15, withhold_exam = ?16, sign_in_only = ?17, email_domain = ?18 WHERE id = ?1`,
		workshopID, microsOf(r.Opens), microsOf(r.Closes), microsOf(r.Due), r.Title, r.Late, bit(r.Hints), bit(r.Solutions),
		bit(r.PartialCredit), r.HintCost, r.SolutionCost, r.ExamMinutes, r.ExamAttempts, bit(r.RosterOnly),
		bit(r.ApproveErasure), bit(r.WithholdExam), bit(r.SignInOnly), r.EmailDomain)
	return err
}

// changeWorkshop runs a change that can move deadlines, and adds the text that it returns to the history.
func (s *workshopstoreT) changeWorkshop(ctx context.Context, w *workshop.Workshop, do func(*sql.Tx) (string, error)) error {
	return s.records.changeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		what, err := do(tx)
		if err != nil {
			return err
		}
		if err := s.work.regradeAcrossDeadlines(tx, w.ID); err != nil {
			return err
		}
		return s.records.recordChange(tx, w, what)
	})
}

// WorkshopOf loads a learner's workshop. It leaves Learners at 0, because every request of a learner calls it.
func (s *workshopstoreT) WorkshopOf(ctx context.Context, l *workshop.Learner) (*workshop.Workshop, error) {
	return loadWorkshop(ctx, s.db.read, l.Workshop)
}

// WorkshopByID loads a workshop without checking who asks. Requests of staff must use [Store.Workshop].
func (s *recordsT) WorkshopByID(ctx context.Context, id string) (*workshop.Workshop, error) {
	return s.oneWorkshop(ctx, "WHERE id = ?", id)
}
