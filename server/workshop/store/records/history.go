package records

import (
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// RecordChange adds an entry to the history, unless what is empty. The entry is erased with any of the at
// most two learners that it is about.
func (s *Store) RecordChange(tx *sql.Tx, w *workshop.Workshop, what string, about ...string) error {
	return s.RecordChangeAs(tx, workshop.NewID(), w, what, about...)
}

func (s *Store) RecordChangeAs(tx *sql.Tx, id string, w *workshop.Workshop, what string, about ...string) error {
	if what == "" {
		return nil
	}
	if err := sqldb.RequireRow(tx, "workshops", w.ID); err != nil {
		return err
	}
	about = append(about, "", "")
	_, err := tx.Exec("INSERT INTO changes (id, workshop, made, who, learner, other, what) VALUES (?, ?, ?, ?, ?, ?, ?)",
		id, w.ID, s.db.Micros(), w.Actor(), about[0], about[1], what)
	if err == nil {
		_, err = tx.Exec("UPDATE workshops SET revision = revision + 1 WHERE id = ?", w.ID)
	}
	return err
}

// Changes returns a workshop's history, the newest entry first.
func (s *Store) Changes(ctx context.Context, workshopID string) (all []workshop.Change, err error) {
	err = s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var one workshop.Change
		err := scan(sqldb.TimeColumn(&one.Made), &one.What, &one.By, &one.Learner)
		all = append(all, one)
		return err
	}, `SELECT made, what, coalesce(name, ''), CASE WHEN length(learner) > 1 THEN learner ELSE '' END
		FROM changes LEFT JOIN instructors ON instructors.id = who WHERE workshop = ? ORDER BY made DESC, changes.id`,
		workshopID)
	return all, err
}
