// Package signinstore holds staff accounts, invitations, sessions, tickets and API tokens.
package signinstore

import (
	"context"
	"database/sql"
	"errors"
	"sync"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// How long links and sessions live.
const (
	setupLife          = 24 * time.Hour
	StaffSessionLife   = 30 * 24 * time.Hour
	learnerSessionLife = 200 * 24 * time.Hour // a term, and the exam after it
)

// SetupLink makes a link to choose a password for an instructor, who may be new. Links
// that were made for them before no longer work.
func (s *Store) SetupLink(ctx context.Context, name string) (word string, err error) {
	stored, err := s.storedAccountName(ctx, name)
	if err != nil {
		return "", err
	}
	if stored != "" {
		name = stored
	} else if name, err = workshop.CleanName(name); err != nil {
		return "", err
	}
	word, hash := workshop.NewSecret()
	return word, s.db.TransactUsingReserve(ctx, sqldb.LockAccounts, func(tx *sql.Tx) error {
		if _, err := tx.Exec("DELETE FROM links WHERE subject = ?", name); err != nil {
			return err
		}
		_, err := tx.Exec("INSERT INTO links (hash, subject, expires) VALUES (?, ?, ?)", hash, name,
			s.db.Now().Add(setupLife).UnixMicro())
		return err
	})
}

// FirstSetupLink returns a setup link, or "" if an instructor exists. The links that other servers have logged stay
// valid until one of them is used.
func (s *Store) FirstSetupLink(ctx context.Context, name string) (string, error) {
	if n, err := s.Instructors(ctx); err != nil || n > 0 {
		return "", err
	} else if !s.db.Shared() {
		return s.SetupLink(ctx, name)
	}
	word, hash := workshop.NewSecret()
	return word, s.db.TransactUsingReserve(ctx, sqldb.LockAccounts, func(tx *sql.Tx) error {
		_, err := tx.Exec("INSERT INTO links (hash, subject, expires) SELECT ?, ?, ? WHERE NOT EXISTS (SELECT 1 FROM instructors)",
			hash, name, sqldb.MicrosOf(s.db.Now().Add(setupLife)))
		return err
	})
}

// Instructors counts them.
func (s *Store) Instructors(ctx context.Context) (n int, err error) {
	err = s.db.Read.QueryRowContext(ctx, "SELECT count(*) FROM instructors").Scan(&n)
	return n, err
}

// LinkFor tells whom a link was made for; ErrNone if it does not work, or no longer.
func (s *Store) LinkFor(ctx context.Context, word string) (name string, err error) {
	err = s.db.Read.QueryRowContext(ctx, "SELECT subject FROM links WHERE hash = ? AND expires > ?", workshop.Hash(word),
		s.db.Micros()).Scan(&name)
	return name, sqldb.TranslateNoRows(err)
}

// SetPassword uses up a link: its instructor has this password from now on, and is
// signed out everywhere. Linked identities are removed, because whoever had a session could have added one.
func (s *Store) SetPassword(ctx context.Context, word, password string) (id string, err error) {
	hashed, err := hashPassword(password)
	if err != nil {
		return "", err
	}
	err = s.db.TransactUsingReserve(ctx, sqldb.LockAccounts, func(tx *sql.Tx) error {
		var name string
		err := tx.QueryRow("DELETE FROM links WHERE hash = ? AND expires > ? RETURNING subject", workshop.Hash(word),
			s.db.Micros()).Scan(&name)
		if err != nil {
			return sqldb.TranslateNoRows(err)
		}
		if _, err := tx.Exec("DELETE FROM links WHERE subject = ?", name); err != nil {
			return err
		}
		err = tx.QueryRow(`INSERT INTO instructors (id, name, password, created) VALUES (?, ?, ?, ?)
			ON CONFLICT (name) DO UPDATE SET password = excluded.password RETURNING id`, workshop.NewID(), name, hashed, s.db.Micros()).Scan(&id)
		if err != nil {
			return err
		}
		err = sqldb.ExecAll(tx, []string{
			"UPDATE sessions SET instructor = '' WHERE instructor = ?", "DELETE FROM account_identities WHERE instructor = ?",
		}, id)
		if err != nil {
			return err
		}
		return s.followStaffRoles(ctx, tx, id)
	})
	return id, err
}

// unknownPassword is compared with where there is no instructor, so that both take as long.
var unknownPassword = sync.OnceValue(func() string {
	hashed, _ := hashPassword("somebody else's") // it is long enough
	return hashed
})

// SignIn gives the id of the instructor with this name and password; ErrNone if one of
// them is wrong.
func (s *Store) SignIn(ctx context.Context, name, password string) (id string, err error) {
	if name, err = s.storedAccountName(ctx, name); err != nil {
		return "", err
	}
	hashed := ""
	err = s.db.Read.QueryRowContext(ctx, "SELECT id, password FROM instructors WHERE name = ? AND password <> ''",
		name).Scan(&id, &hashed)
	if errors.Is(err, sql.ErrNoRows) {
		hashed, err = unknownPassword(), nil
	}
	if err != nil {
		return "", err
	}
	same, err := samePassword(hashed, password)
	if err == nil && (!same || id == "") {
		return "", workshop.ErrNone
	}
	return id, err
}
