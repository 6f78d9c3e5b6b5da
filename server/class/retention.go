package class

import (
	"context"
	"database/sql"
	"errors"
	"time"
)

// lastClose is the SQL for when a workshop with a closing time closes for its last learner.
const lastClose = `max(closes,
	(SELECT coalesce(max(until), 0) FROM learners WHERE learners.workshop = workshops.id AND merged = ''))`

// Expire deletes the workshops that ended before a time, with all their people and runs, and
// returns their number. A workshop ends when it is archived, or when it has closed and every
// personal extension has passed.
func (s *Store) Expire(ctx context.Context, before time.Time) (gone int, err error) {
	const expired = "SELECT id FROM workshops WHERE archived > 0 AND archived < ?1 OR closes > 0 AND " +
		lastClose + " < ?1 LIMIT 1"
	err = s.change(ctx, func(tx *sql.Tx) error {
		for ; ; gone++ {
			var id string
			if err := tx.QueryRow(expired, before.UnixMicro()).Scan(&id); errors.Is(err, sql.ErrNoRows) {
				return nil
			} else if err != nil {
				return err
			}
			if err := deleteWorkshop(tx, id); err != nil {
				return err
			}
		}
	})
	if err != nil || gone == 0 {
		return 0, err
	}
	_ = s.Erase(ctx) // stays pending on failure
	return gone, nil
}

func deleteWorkshop(tx *sql.Tx, id string) error {
	const people = "(SELECT id FROM learners WHERE workshop = ?)"
	for _, statement := range []string{
		"DELETE FROM inputs WHERE work IN (SELECT id FROM works WHERE learner IN " + people + ")",
		"DELETE FROM works WHERE learner IN " + people,
		"DELETE FROM submissions WHERE learner IN " + people,
		"DELETE FROM marks WHERE learner IN " + people,
		"DELETE FROM sessions WHERE instructor = '' AND learner IN " + people,
		"DELETE FROM learners WHERE workshop = ?",
		"DELETE FROM tasks WHERE workshop = ?",
		"DELETE FROM readings WHERE workshop = ?",
		"DELETE FROM changes WHERE workshop = ?",
		"DELETE FROM run_labs WHERE workshop = ?",
		"DELETE FROM workshops WHERE id = ?",
	} {
		if _, err := tx.Exec(statement, id); err != nil {
			return err
		}
	}
	return requestErasure(tx)
}
