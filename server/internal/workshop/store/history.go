package store

import (
	"context"
	"database/sql"

	"quorumlab/server/internal/workshop"
)

// recordChange adds an entry to the history, unless what is empty. The entry is erased with any of the at
// most two learners that it is about.
func (s *recordsT) recordChange(tx *sql.Tx, w *workshop.Workshop, what string, about ...string) error {
	return s.recordChangeAs(tx, workshop.NewID(), w, what, about...)
}

func (s *recordsT) recordChangeAs(tx *sql.Tx, id string, w *workshop.Workshop, what string, about ...string) error {
	if what == "" {
		return nil
	}
	if err := requireRow(tx, "workshops", w.ID); err != nil {
		return err
	}
	about = append(about, "", "")
	_, err := tx.Exec("INSERT INTO changes (id, workshop, made, who, learner, other, what) VALUES (?, ?, ?, ?, ?, ?, ?)",
		id, w.ID, s.db.micros(), w.Actor(), about[0], about[1], what)
	if err == nil {
		_, err = tx.Exec("UPDATE workshops SET revision = revision + 1 WHERE id = ?", w.ID)
	}
	return err
}

// Changes returns a workshop's history, the newest entry first.
func (s *recordsT) Changes(ctx context.Context, workshopID string) (all []workshop.Change, err error) {
	err = s.db.each(ctx, func(scan scanFunc) error {
		var one workshop.Change
		err := scan(timeColumn(&one.Made), &one.What, &one.By, &one.Learner)
		all = append(all, one)
		return err
	}, `SELECT made, what, coalesce(name, ''), CASE WHEN length(learner) > 1 THEN learner ELSE '' END
		FROM changes LEFT JOIN instructors ON instructors.id = who WHERE workshop = ? ORDER BY made DESC, changes.id`,
		workshopID)
	return all, err
}
