package workstore

import (
	"cmp"
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// TakeSeat gives the learner the workshop's next seat if they have none. Consecutive seats get different causes.
func (s *Store) TakeSeat(ctx context.Context, l *workshop.Learner) error {
	entry := l.EntryByID(l.EntryID())
	if entry.Seat > 0 {
		return nil
	}
	return s.db.TransactIfReady(ctx, sqldb.LockPart(l.Workshop, "seats"), func(tx *sql.Tx) error {
		return sqldb.TranslateNoRows(tx.QueryRow(`UPDATE learners SET seat = CASE WHEN seat > 0 THEN seat
			ELSE (SELECT max(seat) + 1 FROM learners WHERE workshop = ?) END WHERE id = ? RETURNING seat`,
			l.Workshop, entry.ID).Scan(&entry.Seat))
	})
}

// Assignment returns the variant and the seed for a learner's next run, in an exam attempt if it is not empty. An incident
// has ended once a run has reached its debrief. A browser submits one only then, so a retry need not wait for grading.
func (s *Store) Assignment(
	ctx context.Context, l *workshop.Learner, e *workshop.Edition, attempt string,
) (*workshop.Variant, uint64, error) {
	if !e.DealsIncidents() {
		variant, seed := e.ForEntry(l, cmp.Or(attempt, l.EntryID()))
		return variant, seed, nil
	}
	rows, err := sqldb.SelectAll(ctx, s.db.Read, func(number *uint64) []any { return []any{number} },
		"SELECT DISTINCT incident FROM submissions WHERE learner IN "+sqldb.PersonEntries+
			" AND exercise = ?2 AND (unfinished = 0 OR debriefed = 1)", l.ID, e.ID)
	if err != nil {
		return nil, 0, err
	}
	var ended []uint64
	for _, number := range rows {
		ended = append(ended, *number)
	}
	return e.NextIncident(l, ended)
}
