// Package correctionstore stores the corrections of tasks, and the queue and results of their regrades.
package correctionstore

import (
	"context"
	"database/sql"
	"encoding/json"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workstore"
)

// Store changes corrections and regrades. Package records reads them for grades. It is safe for concurrent use.
type Store struct {
	db      *sqldb.DB
	records *records.Store
	work    *workstore.Store
}

// New returns a store that uses the given topics, which must have the same database.
func New(db *sqldb.DB, shared *records.Store, work *workstore.Store) *Store {
	return &Store{db: db, records: shared, work: work}
}

// Propose stores a draft and returns its ID. For a new version, it queues the regrade that the preview needs.
func (s *Store) Propose(ctx context.Context, w *workshop.Workshop, draft *workshop.Draft) (string, error) {
	draft.Basis = w.Corrections.BasisFor(&draft.Proposal)
	if err := draft.CheckAgainst(w.Corrections); err != nil {
		return "", err
	}
	proposal, err := json.Marshal(draft.Proposal)
	if err != nil {
		return "", err
	}
	variants, err := records.Pack(draft.Variants)
	if err != nil {
		return "", err
	}
	id := workshop.NewID()
	return id, s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		if err := sqldb.RequireRow(tx, "workshops", w.ID); err != nil {
			return err
		}
		if err := s.gradeSavedRuns(ctx, tx, w, draft); err != nil {
			return err
		}
		_, err := tx.Exec(`INSERT INTO corrections (id, workshop, instructor, made, applied, undone, may_lower, proposal, variants)
			VALUES (?, ?, ?, ?, 0, 0, 0, ?, ?)`, id, w.ID, w.Actor(), s.db.Micros(), string(proposal), variants)
		if err == nil && draft.Kind == workshop.NewVersion {
			err = queueRegrades(ctx, tx, w.ID, id, draft)
		}
		if err != nil {
			return err
		}
		return sqldb.CheckCount(tx, workshop.MaxCorrections,
			workshop.Invalid("a workshop can have at most %d corrections. Discard a draft first", workshop.MaxCorrections),
			"SELECT count(*) FROM corrections WHERE workshop = ?", w.ID)
	})
}

// gradeSavedRuns has the unfinished runs of an exercise graded now. Without partial credit they never were, and a wrong
// check is what kept them unfinished. Exam tasks are always graded when their attempt ends.
func (s *Store) gradeSavedRuns(ctx context.Context, tx *sql.Tx, w *workshop.Workshop, draft *workshop.Draft) error {
	if !draft.MayPass() || w.Item(draft.Items[0]).Kind == workshop.ExamItem {
		return nil
	}
	if err := s.work.SubmitSavedScripts(ctx, tx, w.ID, draft.Items[0], draft.Lab); err != nil {
		return err
	}
	_, err := tx.Exec("UPDATE works SET grade_at = ?3 WHERE inputs > 1 AND exercise = ?2 AND learner IN "+sqldb.WorkshopEntries,
		w.ID, draft.Items[0], s.db.Micros())
	return err
}

func queueRegrades(ctx context.Context, tx *sql.Tx, workshopID, correction string, draft *workshop.Draft) error {
	for _, item := range draft.Items {
		runs, err := sqldb.SelectAll(ctx, tx, func(run *workshop.Submission) []any { return []any{&run.ID, &run.Attempt} },
			"SELECT id, attempt FROM submissions WHERE state <> 'refused' AND exercise = ?2 AND learner IN "+sqldb.WorkshopEntries,
			workshopID, item)
		for _, run := range runs {
			if err == nil && draft.Covers(item, run.Attempt) {
				err = records.QueueRegrade(tx, run.ID, correction)
			}
		}
		if err != nil {
			return err
		}
	}
	_, err := tx.Exec("INSERT INTO run_labs (workshop, lab) SELECT ?1, ?2 WHERE ?2 <> '' ON CONFLICT DO NOTHING", workshopID, draft.Lab)
	return err
}

// change runs a change by staff with the correction as it is under the workshop's lock, and adds the text that it returns
// to the history.
func (s *Store) change(
	ctx context.Context, w *workshop.Workshop, id string,
	do func(*sql.Tx, *workshop.Correction, workshop.Corrections) (string, error),
) error {
	return s.records.ChangeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		all, err := records.LoadCorrections(ctx, tx, w.ID)
		if err != nil {
			return err
		}
		c := all.ByID(id)
		if c == nil {
			return workshop.ErrNone
		}
		what, err := do(tx, c, all)
		if err != nil {
			return err
		}
		return s.records.RecordChange(tx, w, what)
	})
}

// Apply puts a draft into effect for all grades in one step. task names its task in the history. Repeating it does nothing.
func (s *Store) Apply(ctx context.Context, w *workshop.Workshop, id string, mayLower bool, task string) error {
	return s.change(ctx, w, id, func(tx *sql.Tx, c *workshop.Correction, all workshop.Corrections) (string, error) {
		if !c.IsDraft() {
			return "", nil
		}
		if err := c.CheckAgainst(all); err != nil {
			return "", err
		}
		if progress, err := loadProgress(ctx, tx, w.ID, c); err != nil {
			return "", err
		} else if progress.Blocking > 0 {
			return "", workshop.Invalid("the preview is not complete yet. Wait until all runs are regraded")
		}
		mayLower = mayLower && c.CanLower()
		_, err := tx.Exec("UPDATE corrections SET applied = ?, may_lower = ?, instructor = ? WHERE id = ?",
			s.db.Micros(), workshop.Bit(mayLower), w.Actor(), id)
		what := "Corrected " + task + ". " + c.Describe()
		if mayLower {
			what += ", which may lower grades"
		}
		return what + ": " + c.Reason, err
	})
}

// Undo ends the effect of a correction, and keeps its results. Repeating it does nothing.
func (s *Store) Undo(ctx context.Context, w *workshop.Workshop, id, task string) error {
	return s.change(ctx, w, id, func(tx *sql.Tx, c *workshop.Correction, all workshop.Corrections) (string, error) {
		if !c.InEffect() {
			return "", nil
		}
		if later := all.LatestBuiltOn(c); later != nil {
			return "", workshop.Invalid("a later correction builds on this one (“%s”). Undo that one first", later.Reason)
		}
		people, err := s.records.Regraded(ctx, tx, w, func() error {
			_, err := tx.Exec("UPDATE corrections SET undone = ? WHERE id = ?", s.db.Micros(), id)
			return err
		})
		if err != nil {
			return "", err
		}
		for _, person := range people {
			if _, err := tx.Exec("INSERT INTO undone_grades (learner, correction) VALUES (?, ?)", person, id); err != nil {
				return "", err
			}
		}
		_, err = tx.Exec("DELETE FROM regrades WHERE correction = ? AND state = 'waiting'", id)
		return "Undid a correction of " + task + ". " + c.Describe() + ": " + c.Reason, err
	})
}

// UndoneFor returns the IDs of the corrections whose undoing changed a person's points.
func (s *Store) UndoneFor(ctx context.Context, l *workshop.Learner) ([]string, error) {
	return s.db.SelectStrings(ctx, "SELECT correction FROM undone_grades WHERE learner IN "+sqldb.PersonEntries, l.ID)
}

// Discard deletes a draft with its regrades.
func (s *Store) Discard(ctx context.Context, w *workshop.Workshop, id string) error {
	return s.change(ctx, w, id, func(tx *sql.Tx, c *workshop.Correction, _ workshop.Corrections) (string, error) {
		if !c.IsDraft() {
			return "", workshop.Invalid("this correction has been applied, so it can only be undone")
		}
		_, err := tx.Exec("DELETE FROM corrections WHERE id = ?", id)
		return "", err
	})
}
