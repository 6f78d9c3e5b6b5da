package signinstore

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// MaxAPITokens is how many API tokens a workshop can have.
const MaxAPITokens = 20

// apiTokenPrefix lets people and secret scanners recognize a token.
const apiTokenPrefix = "quorumlab_"

// APIToken lets a script read one workshop's grades and roster.
type APIToken struct {
	ID, Workshop, Name string
	Creator            string    // the account's name
	Created, Used      time.Time // Used is zero until the first request
	// Active is false while the creator is not an instructor of the workshop. It is checked on every use, so that no
	// way of losing that role can leave a working token behind.
	Active bool
}

func (s *Store) apiTokens(ctx context.Context, where string, args ...any) ([]*APIToken, error) {
	return sqldb.SelectAll(ctx, s.db.Read, func(t *APIToken) []any {
		return []any{&t.ID, &t.Workshop, &t.Name, &t.Creator, sqldb.TimeColumn(&t.Created), sqldb.TimeColumn(&t.Used), &t.Active}
	}, `SELECT t.id, t.workshop, t.name, i.name, t.created, t.used, t.creator = w.instructor OR EXISTS
			(SELECT 1 FROM staff WHERE workshop = w.id AND instructor = t.creator AND role = 'co-instructor' AND `+records.Unexpired+`?)
		FROM api_tokens AS t JOIN workshops AS w ON w.id = t.workshop JOIN instructors AS i ON i.id = t.creator
		WHERE `+where+" ORDER BY t.created, t.id", append([]any{s.db.Micros()}, args...)...)
}

// APITokens returns a workshop's tokens, the oldest first.
func (s *Store) APITokens(ctx context.Context, workshopID string) ([]*APIToken, error) {
	return s.apiTokens(ctx, "t.workshop = ?", workshopID)
}

// ActiveAPIToken finds a token by its secret. It returns [workshop.ErrNone] unless the token is active.
func (s *Store) ActiveAPIToken(ctx context.Context, secret string) (*APIToken, error) {
	t, err := sqldb.First(s.apiTokens(ctx, "t.hash = ?", workshop.Hash(secret)))
	if err == nil && !t.Active {
		return nil, workshop.ErrNone
	}
	return t, err
}

// RecordTokenUse writes at most once a minute, however often a script polls.
func (s *Store) RecordTokenUse(ctx context.Context, t *APIToken) error {
	if s.db.Now().Sub(t.Used) < time.Minute {
		return nil
	}
	return s.db.Transact(ctx, sqldb.NoLock, func(tx *sql.Tx) error {
		_, err := tx.Exec("UPDATE api_tokens SET used = ? WHERE id = ?", s.db.Micros(), t.ID)
		return err
	})
}

// CreateAPIToken returns the secret of a new token. Only its hash is stored.
func (s *Store) CreateAPIToken(ctx context.Context, w *workshop.Workshop, name string) (string, error) {
	name, err := workshop.CleanName(name)
	if err != nil {
		return "", err
	}
	word, _ := workshop.NewSecret()
	secret := apiTokenPrefix + word
	return secret, s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		taken := workshop.InField("name", workshop.Invalid("a token with this name exists. Revoke it, or choose another name"))
		err := sqldb.CheckCount(tx, 0, taken, "SELECT count(*) FROM api_tokens WHERE workshop = ? AND name = ?", w.ID, name)
		if err != nil {
			return err
		}
		full := workshop.Invalid("a workshop can have at most %d API tokens. Revoke one first", MaxAPITokens)
		if err := sqldb.CheckCount(tx, MaxAPITokens-1, full, "SELECT count(*) FROM api_tokens WHERE workshop = ?", w.ID); err != nil {
			return err
		}
		_, err = tx.Exec("INSERT INTO api_tokens (id, hash, workshop, name, creator, created, used) VALUES (?, ?, ?, ?, ?, ?, 0)",
			workshop.NewID(), workshop.Hash(secret), w.ID, name, w.Actor(), s.db.Micros())
		if err != nil {
			return err
		}
		return s.records.RecordChange(tx, w, "Created the API token "+name)
	})
}

// RevokeAPIToken deletes a token. It returns [workshop.ErrNone] if the workshop has no such token.
func (s *Store) RevokeAPIToken(ctx context.Context, w *workshop.Workshop, id string) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		var name string
		err := tx.QueryRow("DELETE FROM api_tokens WHERE workshop = ? AND id = ? RETURNING name", w.ID, id).Scan(&name)
		if err != nil {
			return sqldb.TranslateNoRows(err)
		}
		return s.records.RecordChange(tx, w, "Revoked the API token "+name)
	})
}
