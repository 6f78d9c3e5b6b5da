package workstore

import (
	"context"
	"database/sql"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/sqldb"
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
