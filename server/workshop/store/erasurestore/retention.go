package erasurestore

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workshopstore"
)

// Expire erases the workshops that ended before a time, with all their people and runs, and
// returns their number.
func (s *Store) Expire(ctx context.Context, before time.Time) (gone int, err error) {
	ended, err := s.db.SelectStrings(ctx, "SELECT id FROM workshops WHERE "+workshopstore.EndedBefore, before.UnixMicro())
	if err != nil {
		return 0, err
	}
	for _, id := range ended {
		err := s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(id), func(tx *sql.Tx) error {
			// Staff may have reopened it, or another server may have erased it.
			err := tx.QueryRow("SELECT id FROM workshops WHERE id = ?2 AND "+workshopstore.EndedBefore, before.UnixMicro(), id).Scan(&id)
			if err != nil {
				return sqldb.TranslateNoRows(err)
			}
			return deleteWorkshop(tx, id)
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
