package web

import (
	"context"
	"database/sql"
	"encoding/json"

	"quorumlab/exercises"
)

// Page returns the path of the page on which the exercise is played.
func (e *Edition) Page() string {
	if len(e.Incidents) > 0 {
		return "/on-call/"
	}
	return "/lessons/" + e.Lesson + "/"
}

// ForEntry returns the variant and the seed for one of a person's entries or exam attempts.
func (e *Edition) ForEntry(l *Learner, id string) (*Variant, uint64) {
	if len(e.Incidents) == 0 {
		return e.Own(id)
	}
	number := exercises.DealIncident(e.ID, e.Incidents, l.Workshop, l.EntryByID(id).Seat)
	return &e.Variants[exercises.PickIncident(e.Incidents, number)], number
}

// EntryByID returns the person's entry with this ID, or else the main one.
func (l *Learner) EntryByID(id string) *Learner {
	for _, alias := range l.Aliases() {
		if alias.ID == id {
			return alias
		}
	}
	return l
}

// TakeSeat gives the learner the workshop's next seat if they have none. Consecutive seats get different causes.
func (s *Store) TakeSeat(ctx context.Context, l *Learner) error {
	entry := l.EntryByID(l.EntryID())
	if entry.Seat > 0 {
		return nil
	}
	return s.transactIfReady(ctx, lockPart(l.Workshop, "seats"), func(tx *sql.Tx) error {
		return translateNoRows(tx.QueryRow(`UPDATE learners SET seat = CASE WHEN seat > 0 THEN seat
			ELSE (SELECT max(seat) + 1 FROM learners WHERE workshop = ?) END WHERE id = ? RETURNING seat`,
			l.Workshop, entry.ID).Scan(&entry.Seat))
	})
}

// recordDebrief counts the debrief of a failed incident as a viewed solution, for the learner's later runs.
func recordDebrief(tx *sql.Tx, run *Submission) error {
	var verdict struct{ Debrief []struct{} }
	if run.Passed || json.Unmarshal([]byte(run.Verdict), &verdict) != nil || len(verdict.Debrief) == 0 {
		return nil
	}
	_, err := tx.Exec(`INSERT INTO help (learner, exercise, what, opened)
		SELECT learner, exercise, ?, sent + 1 FROM submissions WHERE id = ? ON CONFLICT DO NOTHING`, SolutionHelp, run.ID)
	return err
}
