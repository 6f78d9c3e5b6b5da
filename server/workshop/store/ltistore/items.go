package ltistore

import (
	"context"
	"database/sql"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workshopstore"
)

// LinkedItems are items that an LMS course links to, and that its workshop lacks.
type LinkedItems struct {
	Items   []*workshop.Item
	What    string // describes the change in the history
	Restore bool   // also add those that staff have removed
}

// AddLinkedItems skips the items that the workshop has by now, so that simultaneous launches add each only once.
func (s *Store) AddLinkedItems(ctx context.Context, w *workshop.Workshop, add LinkedItems) error {
	return s.workshops.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		had, err := sqldb.SelectAll(ctx, tx, func(it *workshop.Item) []any { return []any{&it.Kind, &it.ID} },
			`SELECT kind, exercise FROM tasks WHERE workshop = ?1 AND removed * ?2 = 0
			UNION ALL SELECT 'lesson', lesson FROM readings WHERE workshop = ?1 AND removed * ?2 = 0
			UNION ALL SELECT 'exam', '' FROM workshops WHERE id = ?1 AND exam_undated = 1`, w.ID, workshop.Bit(add.Restore))
		items := slices.DeleteFunc(slices.Clone(add.Items), func(it *workshop.Item) bool {
			return slices.ContainsFunc(had, func(other *workshop.Item) bool { return other.Unit() == it.Unit() })
		})
		if err != nil || len(items) == 0 {
			return "", err
		}
		return add.What, workshopstore.InsertItems(tx, w.ID, items)
	})
}
