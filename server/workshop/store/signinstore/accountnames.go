package signinstore

import (
	"context"
	"database/sql"
	"slices"

	"quorumlab/server/workshop/personname"
	"quorumlab/server/workshop/sheet"
	"quorumlab/server/workshop/store/sqldb"
)

// lookAlike returns the name from a query that differs from a typed one at most by invisible characters, or "". Stored
// names can look alike, so the closest spelling wins.
func lookAlike(ctx context.Context, db sqldb.Querier, typed, query string, args ...any) (string, error) {
	var found []string
	visible := personname.Visible(typed)
	err := sqldb.EachRow(ctx, db, func(scan sqldb.ScanFunc) error {
		var name string
		err := scan(&name)
		if personname.Visible(name) == visible {
			found = append(found, name)
		}
		return err
	}, query, args...)
	if err != nil || len(found) == 0 {
		return "", err
	}
	for _, spelling := range []string{typed, sheet.Clean(typed)} {
		if slices.Contains(found, spelling) {
			return spelling, nil
		}
	}
	return slices.Min(found), nil
}

// storedAccountName returns the name of the account that someone means, or "" if there is none.
func (s *Store) storedAccountName(ctx context.Context, typed string) (string, error) {
	return lookAlike(ctx, s.db.Read, typed, "SELECT name FROM instructors")
}

// checkAccountName returns [ErrAccountExists] if an account has the name, or a pending setup link reserves it.
func checkAccountName(ctx context.Context, tx *sql.Tx, name string, now int64) error {
	taken, err := lookAlike(ctx, tx, name, "SELECT name FROM instructors UNION ALL SELECT subject FROM links WHERE expires > ?", now)
	if taken != "" {
		return ErrAccountExists
	}
	return err
}
