package store

import (
	"context"
	"database/sql"

	"quorumlab/server/internal/personname"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/sqldb"
	"quorumlab/server/internal/workshop/store/workshopstore"
)

// backfill computes the columns that a migration cannot compute in SQL. It resumes after a crash.
func (s *Store) backfill(ctx context.Context) error {
	pairs := func(query string) ([]*[2]string, error) {
		return sqldb.SelectAll(ctx, s.db.Read, func(row *[2]string) []any { return []any{&row[0], &row[1]} }, query)
	}
	people, err := pairs("SELECT id, name FROM learners WHERE name_key = ''")
	if err != nil {
		return err
	}
	tasks, err := pairs("SELECT workshop, exercise FROM tasks WHERE kind = ''")
	if err != nil || len(people)+len(tasks) == 0 {
		return err
	}
	return s.db.TransactUsingReserve(ctx, sqldb.NoLock, func(tx *sql.Tx) error {
		for _, row := range people {
			if _, err := tx.Exec("UPDATE learners SET name_key = ? WHERE id = ?", personname.Key(row[1]), row[0]); err != nil {
				return err
			}
		}
		for _, row := range tasks {
			e, err := s.Records.Edition(ctx, row[0], row[1])
			if err != nil {
				return err
			}
			it := workshop.ItemOf(e, "")
			if err := workshopstore.UpdateItem(tx, row[0], it, "kind = ?", it.Kind); err != nil {
				return err
			}
		}
		return nil
	})
}
