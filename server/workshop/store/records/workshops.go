package records

import (
	"cmp"
	"context"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

func (s *Store) WorkshopsWhere(ctx context.Context, where string, args ...any) ([]*workshop.Workshop, error) {
	return loadWorkshops(ctx, s.db.Read, countPeople+"workshops.id", where, args...)
}

// loadWorkshops sets Learners from a SQL expression, because counting them is the most expensive part.
func loadWorkshops(ctx context.Context, db sqldb.Querier, learners, where string, args ...any) ([]*workshop.Workshop, error) {
	all, err := sqldb.SelectAll(ctx, db, func(w *workshop.Workshop) []any {
		return []any{
			&w.ID, &w.Instructor, &w.Title, &w.Code, &w.Lab, sqldb.TimeColumn(&w.Opens), sqldb.TimeColumn(&w.Due), &w.Late,
			sqldb.TimeColumn(&w.Closes), &w.Hints, &w.Solutions, &w.WithholdSolutions,
			sqldb.TimeColumn(&w.Archived), sqldb.TimeColumn(&w.Created),
			&w.PartialCredit, &w.HintCost, &w.SolutionCost, &w.ExamMinutes, &w.ExamAttempts, sqldb.TimeColumn(&w.Closed),
			&w.OpenedEarly, &w.Reopened, &w.Plan, &w.Revision, &w.RosterOnly, &w.ApproveErasure, &w.WithholdExam,
			sqldb.TimeColumn(&w.ExamReleased), sqldb.TimeColumn(&w.ExamPaused), &w.Weight, &w.ExamWeight, &w.SignInOnly, &w.EmailDomain,
			&w.CertificateScore, &w.Sealed, &w.ExamDraft, sqldb.TimeColumn(&w.ExamClosed), &w.Learners,
		}
	}, `SELECT id, instructor, title, code, lab, opens, due, late, closes, hints, solutions, withhold_solutions, archived, created,
		partial_credit, hint_cost, solution_cost, exam_minutes, exam_attempts, closed, opened_early, reopened, plan,
		revision, roster_only, approve_erasure, withhold_exam, exam_released, exam_paused, weight, exam_weight,
		sign_in_only, email_domain, certificate_score, sealed, exam_undated, exam_closed, (`+learners+") FROM workshops "+where, args...)
	for _, w := range all {
		if err == nil {
			err = loadItems(ctx, db, w)
		}
		if err == nil {
			w.GroupDates, err = loadGroupDates(ctx, db, w.ID)
		}
		if err == nil {
			w.Corrections, err = LoadCorrections(ctx, db, w.ID)
		}
	}
	return all, err
}

// LoadWorkshop leaves Learners at 0.
func LoadWorkshop(ctx context.Context, db sqldb.Querier, id string) (*workshop.Workshop, error) {
	return sqldb.First(loadWorkshops(ctx, db, "0", "WHERE id = ?", id))
}

func (s *Store) WorkshopWhere(ctx context.Context, where string, args ...any) (*workshop.Workshop, error) {
	return sqldb.First(s.WorkshopsWhere(ctx, where, args...))
}

// WorkshopByID loads a workshop without checking who asks. Requests of staff must use package workshopstore.
func (s *Store) WorkshopByID(ctx context.Context, id string) (*workshop.Workshop, error) {
	return s.WorkshopWhere(ctx, "WHERE id = ?", id)
}

func loadGroupDates(ctx context.Context, db sqldb.Querier, workshopID string) ([]*workshop.GroupDates, error) {
	return sqldb.SelectAll(ctx, db, func(d *workshop.GroupDates) []any {
		return []any{&d.Group, &d.Section, sqldb.TimeColumn(&d.Opens), sqldb.TimeColumn(&d.Due), sqldb.TimeColumn(&d.Closes)}
	}, "SELECT group_name, section, opens, due, closes FROM group_dates WHERE workshop = ? ORDER BY 1, 2", workshopID)
}

func loadItems(ctx context.Context, db sqldb.Querier, w *workshop.Workshop) (err error) {
	w.Sections, err = sqldb.SelectAll(ctx, db, func(s *workshop.Section) []any {
		return []any{&s.ID, &s.Title, sqldb.TimeColumn(&s.Opens), sqldb.TimeColumn(&s.Due), sqldb.TimeColumn(&s.Closes), &s.Weight}
	}, "SELECT id, title, opens, due, closes, weight FROM sections WHERE workshop = ? ORDER BY place, id", w.ID)
	if err != nil {
		return err
	}
	w.Items, err = sqldb.SelectAll(ctx, db, func(it *workshop.Item) []any {
		return []any{&it.Kind, &it.ID, &it.Section, &it.Lab, new(int), &it.Worth}
	}, `SELECT kind, exercise, section, lab, place, worth FROM tasks WHERE workshop = ?1 AND removed = 0
		UNION ALL SELECT 'lesson', lesson, section, '', place, 0 FROM readings WHERE workshop = ?1 AND removed = 0
		ORDER BY 5, 2`, w.ID)
	slices.SortStableFunc(w.Items, func(a, b *workshop.Item) int { return w.SectionIndex(a.Section) - w.SectionIndex(b.Section) })
	for _, it := range w.Items {
		it.Lab = cmp.Or(it.Lab, w.Lab)
		if it.Kind == workshop.LessonItem {
			w.Lessons = append(w.Lessons, it.ID)
		} else {
			w.Tasks = append(w.Tasks, it.ID)
		}
	}
	return err
}

// Unexpired is followed by the current time. A row can outlast its role, because only a roster read removes it.
const Unexpired = "staff.expires NOT BETWEEN 1 AND "
