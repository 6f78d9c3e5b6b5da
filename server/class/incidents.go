package class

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

// forEntry returns the variant and the seed for one of a person's entries or exam attempts.
func (e *Edition) forEntry(l *Learner, id string) (*Variant, uint64) {
	if len(e.Incidents) == 0 {
		return e.Own(id)
	}
	number := exercises.DealIncident(e.ID, e.Incidents, l.Workshop, l.entryByID(id).seat)
	return &e.Variants[exercises.PickIncident(e.Incidents, number)], number
}

func (l *Learner) entryByID(id string) *Learner {
	for _, alias := range l.aliases() {
		if alias.ID == id {
			return alias
		}
	}
	return l
}

// takeSeat gives the learner the workshop's next seat if they have none. Consecutive seats get different causes.
func (s *Store) takeSeat(ctx context.Context, l *Learner) error {
	entry := l.entryByID(l.entryID())
	if entry.seat > 0 {
		return nil
	}
	return s.upload(ctx, lockPart(l.Workshop, "seats"), func(tx *sql.Tx) error {
		return none(tx.QueryRow(`UPDATE learners SET seat = CASE WHEN seat > 0 THEN seat
			ELSE (SELECT max(seat) + 1 FROM learners WHERE workshop = ?) END WHERE id = ? RETURNING seat`,
			l.Workshop, entry.ID).Scan(&entry.seat))
	})
}

// recordDebrief counts the debrief of a failed incident as a viewed solution, for the learner's later runs.
func recordDebrief(tx *sql.Tx, run *Submission) error {
	var verdict struct{ Debrief []struct{} }
	if run.Passed || json.Unmarshal([]byte(run.Verdict), &verdict) != nil || len(verdict.Debrief) == 0 {
		return nil
	}
	_, err := tx.Exec(`INSERT INTO help (learner, exercise, what, opened)
		SELECT learner, exercise, ?, sent + 1 FROM submissions WHERE id = ? ON CONFLICT DO NOTHING`, solutionHelp, run.ID)
	return err
}
