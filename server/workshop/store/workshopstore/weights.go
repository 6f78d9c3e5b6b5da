package workshopstore

import (
	"context"
	"database/sql"
	"fmt"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// SetWeights stores the weights of some parts, and sets all others to 0.
func (s *Store) SetWeights(ctx context.Context, w *workshop.Workshop, parts workshop.Parts) error {
	if err := parts.Check(); err != nil {
		return err
	}
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		err := sqldb.ExecAll(tx, []string{
			"UPDATE workshops SET weight = 0, exam_weight = 0 WHERE id = ?", "UPDATE sections SET weight = 0 WHERE workshop = ?",
		}, w.ID)
		var described []string
		for _, p := range parts {
			switch described = append(described, fmt.Sprintf("%s %d%%", p.Title, p.Weight)); {
			case err != nil:
			case p.ID == "":
				_, err = tx.Exec("UPDATE workshops SET weight = ? WHERE id = ?", p.Weight, w.ID)
			case p.ID == workshop.ExamUnit:
				_, err = tx.Exec("UPDATE workshops SET exam_weight = ? WHERE id = ?", p.Weight, w.ID)
			default:
				_, err = tx.Exec("UPDATE sections SET weight = ? WHERE workshop = ? AND id = ?", p.Weight, w.ID, p.ID)
			}
		}
		if parts.TotalWeight() == 0 {
			return "Removed the weights", err
		}
		return "Set the weights: " + strings.Join(described, "; "), err
	})
}
