package class

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"time"
)

// Limits of a workshop.
const (
	maxItems    = 300
	maxSections = 60
	maxLearners = 1000
)

// maxWorkshops is how many workshops an instructor can own.
const maxWorkshops = 1000

// Rules are the settings of a workshop.
type Rules struct {
	Title              string
	Opens, Due, Closes time.Time // zero: there is no such time
	Late               int       // percent of its points that a run gets after Due
	Hints, Solutions   bool      // may be opened

	PartialCredit          bool // unfinished runs earn points
	HintCost, SolutionCost int  // percent of the earned points
	ExamMinutes            int  // 0: the course's exam duration
	ExamAttempts           int  // 0: unlimited
}

// numberSetting describes a numeric field of [Rules], whose minimum is 0.
type numberSetting struct {
	field, label string
	value        *int
	max          int
}

// newNumberSetting describes a form field that is stored in value. The label names it in error messages.
func newNumberSetting(field, label string, value *int, max int) numberSetting {
	return numberSetting{field, label, value, max}
}

func (r *Rules) numbers() []numberSetting {
	return []numberSetting{
		{"late", "credit for late work (%)", &r.Late, 100},
		{"hint-cost", "cost of a hint (%)", &r.HintCost, 100},
		{"solution-cost", "cost of the solution (%)", &r.SolutionCost, 100},
		{"exam-minutes", "exam duration (minutes)", &r.ExamMinutes, maxExamMinutes},
		{"exam-attempts", "exam attempts", &r.ExamAttempts, maxExamAttempts},
	}
}

func (n numberSetting) outOfRange() error {
	return invalid("%s must be a whole number from 0 to %d", n.label, n.max)
}

// check validates the rules and normalizes the title.
func (r *Rules) check() (err error) {
	if r.Title, err = cleanName(r.Title); err != nil {
		return fmt.Errorf("workshop name: %w", err)
	}
	for _, n := range r.numbers() {
		if *n.value < 0 || *n.value > n.max {
			return n.outOfRange()
		}
	}
	return checkDates(r.Opens, r.Due, r.Closes)
}

// Workshop is a group of people with the same lessons and exercises.
type Workshop struct {
	Rules
	ID, Instructor, Code, Lab string    // Instructor is the owner
	Created, Archived         time.Time // Archived is zero while it is not
	Tasks                     []string  // exercises, in their order
	Lessons                   []string  // to read
	Learners                  int       // including people on the roster who have not joined

	Closed                time.Time // when staff closed it, regardless of its dates
	OpenedEarly, Reopened bool      // staff opened it, which suspends Opens or Closes
	Plan                  string    // the ready-made plan that it started from

	items    []*item    // in order, without removed ones
	sections []*section // in order
	revision int64      // increases with every entry in the history

	staffID string // the staff member who loaded it
	role    role   // of that staff member
}

// actor returns the staff member to whom the history attributes changes.
func (w *Workshop) actor() string { return cmp.Or(w.staffID, w.Instructor) }

// NewWorkshop creates a workshop with the lessons, followed by the exercises.
func (s *Store) NewWorkshop(
	ctx context.Context, of string, rules Rules, lab string, lessons []string, tasks []*Edition,
) (*Workshop, error) {
	w := &Workshop{Rules: rules, Instructor: of, Lab: lab}
	for _, id := range lessons {
		w.items = append(w.items, &item{Kind: lessonItem, ID: id})
	}
	for _, e := range tasks {
		w.items = append(w.items, itemOf(e, lab))
	}
	return s.createWorkshop(ctx, w)
}

// createWorkshop stores a draft with its sections and items under a new ID and code.
func (s *Store) createWorkshop(ctx context.Context, w *Workshop) (*Workshop, error) {
	if err := w.check(); err != nil {
		return nil, err
	}
	w.ID = newID()
	err := s.change(ctx, lockAccounts, func(tx *sql.Tx) error {
		_, err := tx.Exec(`INSERT INTO workshops
			(id, instructor, code, lab, plan, created, title, opens, due, late, closes, hints, solutions, archived)
			VALUES (?, ?, ?, ?, ?, ?, '', 0, 0, 0, 0, 0, 0, 0)`, w.ID, w.Instructor, newCode(), w.Lab, w.Plan, s.micros())
		if err != nil {
			return err
		}
		if err := writeRules(tx, w.ID, w.Rules); err != nil {
			return err
		}
		if err := writeSections(tx, w.ID, w.sections); err != nil {
			return err
		}
		if err := insertItems(tx, w.ID, w.items); err != nil {
			return err
		}
		return checkCount(tx, maxWorkshops, invalid("you can own at most %d workshops, archived or not", maxWorkshops),
			"SELECT count(*) FROM workshops WHERE instructor = ?", w.Instructor)
	})
	if err != nil {
		return nil, err
	}
	return s.Workshop(ctx, w.Instructor, w.ID)
}

func (s *Store) workshops(ctx context.Context, where string, args ...any) ([]*Workshop, error) {
	return s.loadWorkshops(ctx, countPeople+"workshops.id", where, args...)
}

// loadWorkshops sets Learners from a SQL expression, because counting them is the most expensive part.
func (s *Store) loadWorkshops(ctx context.Context, learners, where string, args ...any) ([]*Workshop, error) {
	all, err := selectAll(ctx, s.read, func(w *Workshop) []any {
		return []any{
			&w.ID, &w.Instructor, &w.Title, &w.Code, &w.Lab, timeColumn{&w.Opens}, timeColumn{&w.Due}, &w.Late,
			timeColumn{&w.Closes}, &w.Hints, &w.Solutions, timeColumn{&w.Archived}, timeColumn{&w.Created},
			&w.PartialCredit, &w.HintCost, &w.SolutionCost, &w.ExamMinutes, &w.ExamAttempts, timeColumn{&w.Closed},
			&w.OpenedEarly, &w.Reopened, &w.Plan, &w.revision, &w.Learners,
		}
	}, `SELECT id, instructor, title, code, lab, opens, due, late, closes, hints, solutions, archived, created,
		partial_credit, hint_cost, solution_cost, exam_minutes, exam_attempts, closed, opened_early, reopened, plan,
		revision, (`+learners+") FROM workshops "+where, args...)
	for _, w := range all {
		if err == nil {
			err = s.loadItems(ctx, w)
		}
	}
	return all, err
}

func (s *Store) oneWorkshop(ctx context.Context, where string, args ...any) (*Workshop, error) {
	return first(s.workshops(ctx, where, args...))
}

// Workshops returns the workshops that somebody owns or is on the staff of, the newest first.
func (s *Store) Workshops(ctx context.Context, of string) ([]*Workshop, error) {
	return s.workshops(ctx,
		"WHERE instructor = ?1 OR id IN (SELECT workshop FROM staff WHERE instructor = ?1) ORDER BY created DESC", of)
}

// Workshop loads a workshop for a staff member. It returns ErrNone for anyone else.
func (s *Store) Workshop(ctx context.Context, of, id string) (*Workshop, error) {
	w, err := s.workshopByID(ctx, id)
	if err != nil {
		return nil, err
	}
	w.staffID, w.role = of, owners
	if w.Instructor != of {
		var name string
		err := s.read.QueryRowContext(ctx, "SELECT role FROM staff WHERE workshop = ? AND instructor = ?", id, of).Scan(&name)
		if err != nil {
			return nil, none(err)
		}
		w.role = staffRoles[name]
	}
	return w, nil
}

// ByCode finds the workshop of a code, as people type it.
func (s *Store) ByCode(ctx context.Context, code string) (*Workshop, error) {
	return s.oneWorkshop(ctx, "WHERE code = ?", cleanCode(code))
}

// SetRules changes the settings. Grades are calculated from them, so they change too.
func (s *Store) SetRules(ctx context.Context, w *Workshop, rules Rules) error {
	if err := rules.check(); err != nil {
		return err
	}
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		costsChanged := rules.HintCost != w.HintCost || rules.SolutionCost != w.SolutionCost
		if rules.PartialCredit && (costsChanged || !w.PartialCredit) {
			if err := s.regrade(tx, "learner IN "+workshopEntries, w.ID); err != nil {
				return "", err
			}
		}
		return rules.differences(w.Rules), writeRules(tx, w.ID, rules)
	})
}

func writeRules(tx *sql.Tx, workshop string, r Rules) error {
	_, err := tx.Exec(`UPDATE workshops SET
		opened_early = CASE WHEN opens = ?2 THEN opened_early ELSE 0 END,
		reopened = CASE WHEN closes = ?3 THEN reopened ELSE 0 END,
		opens = ?2, closes = ?3, due = ?4, title = ?5, late = ?6, hints = ?7, solutions = ?8, partial_credit = ?9,
		hint_cost = ?10, solution_cost = ?11, exam_minutes = ?12, exam_attempts = ?13 WHERE id = ?1`,
		workshop, microsOf(r.Opens), microsOf(r.Closes), microsOf(r.Due), r.Title, r.Late, bit(r.Hints), bit(r.Solutions),
		bit(r.PartialCredit), r.HintCost, r.SolutionCost, r.ExamMinutes, r.ExamAttempts)
	return err
}

// changeWorkshop runs a change that can move deadlines, and adds the text that it returns to the history.
func (s *Store) changeWorkshop(ctx context.Context, w *Workshop, do func(*sql.Tx) (string, error)) error {
	return s.change(ctx, lockWorkshop(w.ID), func(tx *sql.Tx) error {
		what, err := do(tx)
		if err != nil {
			return err
		}
		if err := s.regradeAcrossDeadlines(tx, w.ID); err != nil {
			return err
		}
		return s.note(tx, w, what)
	})
}

// workshopOf loads a learner's workshop. It leaves Learners at 0, because every request of a learner calls it.
func (s *Store) workshopOf(ctx context.Context, l *Learner) (*Workshop, error) {
	return first(s.loadWorkshops(ctx, "0", "WHERE id = ?", l.Workshop))
}

// workshopByID loads a workshop without checking who asks. Requests of staff must use [Store.Workshop].
func (s *Store) workshopByID(ctx context.Context, id string) (*Workshop, error) {
	return s.oneWorkshop(ctx, "WHERE id = ?", id)
}
