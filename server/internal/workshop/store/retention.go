package store

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"quorumlab/server/internal/workshop"
)

// endedBefore is the SQL condition for a workshop that ended before the first argument. A workshop
// ends when it is archived, or when it has closed for every group and every extension has passed.
const endedBefore = `(archived > 0 AND archived < ?1
	OR (closed > 0 AND closed < ?1 OR closes > 0 AND closes < ?1 AND reopened = 0
		AND NOT EXISTS (SELECT 1 FROM group_dates AS g WHERE g.workshop = workshops.id AND g.closes >= ?1))
	AND NOT EXISTS (SELECT 1 FROM learners LEFT JOIN extensions ON extensions.learner = learners.id
		WHERE learners.workshop = workshops.id AND deleted = 0 AND (learners.until >= ?1 OR extensions.until >= ?1)))`

// Expire erases the workshops that ended before a time, with all their people and runs, and
// returns their number.
func (s *erasurestoreT) Expire(ctx context.Context, before time.Time) (gone int, err error) {
	ended, err := s.db.selectStrings(ctx, "SELECT id FROM workshops WHERE "+endedBefore, before.UnixMicro())
	if err != nil {
		return 0, err
	}
	for _, id := range ended {
		err := s.db.transactUsingReserve(ctx, lockWorkshop(id), func(tx *sql.Tx) error {
			// Staff may have reopened it, or another server may have erased it.
			err := tx.QueryRow("SELECT id FROM workshops WHERE id = ?2 AND "+endedBefore, before.UnixMicro(), id).Scan(&id)
			if err != nil {
				return translateNoRows(err)
			}
			if err := deleteWorkshop(tx, id); err != nil {
				return err
			}
			return requestErasure(tx)
		})
		if err == nil {
			gone++
		} else if !errors.Is(err, workshop.ErrNone) {
			return gone, err
		}
	}
	if gone > 0 {
		_ = s.db.Erase(ctx) // stays pending on failure
	}
	return gone, nil
}
