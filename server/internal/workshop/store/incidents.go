package store

import (
	"context"
	"database/sql"
	"encoding/json"

	"quorumlab/server/internal/workshop"
)

// TakeSeat gives the learner the workshop's next seat if they have none. Consecutive seats get different causes.
func (s *workstoreT) TakeSeat(ctx context.Context, l *workshop.Learner) error {
	entry := l.EntryByID(l.EntryID())
	if entry.Seat > 0 {
		return nil
	}
	return s.db.transactIfReady(ctx, lockPart(l.Workshop, "seats"), func(tx *sql.Tx) error {
		return translateNoRows(tx.QueryRow(`UPDATE learners SET seat = CASE WHEN seat > 0 THEN seat
			ELSE (SELECT max(seat) + 1 FROM learners WHERE workshop = ?) END WHERE id = ? RETURNING seat`,
			l.Workshop, entry.ID).Scan(&entry.Seat))
	})
}

// recordDebrief counts the debrief of a failed incident as a viewed solution, for the learner's later runs.
func recordDebrief(tx *sql.Tx, run *workshop.Submission) error {
	var verdict struct{ Debrief []struct{} }
	if run.Passed || json.Unmarshal([]byte(run.Verdict), &verdict) != nil || len(verdict.Debrief) == 0 {
		return nil
	}
	_, err := tx.Exec(`INSERT INTO help (learner, exercise, what, opened)
		SELECT learner, exercise, ?, sent + 1 FROM submissions WHERE id = ? AND attempt = '' ON CONFLICT DO NOTHING`,
		workshop.SolutionHelp, run.ID)
	return err
}
