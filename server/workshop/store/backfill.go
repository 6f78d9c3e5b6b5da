package store

import (
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/personname"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workshopstore"
)

// backfill computes the columns that a migration cannot compute in SQL. It resumes after a crash.
func (s *Store) backfill(ctx context.Context) error {
	// Beyond ASCII, a key depends on Unicode's tables and on which characters count as invisible, and both change.
	var people [][2]string
	err := s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var id, name, key string
		err := scan(&id, &name, &key)
		if key != personname.Key(name) {
			people = append(people, [2]string{id, name})
		}
		return err
	}, "SELECT id, name, name_key FROM learners WHERE name_key = '' OR octet_length(name) > length(name)")
	if err != nil {
		return err
	}
	tasks, err := sqldb.SelectAll(ctx, s.db.Read, func(row *[2]string) []any { return []any{&row[0], &row[1]} },
		"SELECT workshop, exercise FROM tasks WHERE kind = ''")
	if err != nil || len(people)+len(tasks) == 0 {
		return err
	}
	return s.db.TransactUsingReserve(ctx, sqldb.NoLock, func(tx *sql.Tx) error {
		for _, row := range people {
			// Another server may have renamed the person since.
			_, err := tx.Exec("UPDATE learners SET name_key = ? WHERE id = ? AND name = ?", personname.Key(row[1]), row[0], row[1])
			if err != nil {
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
