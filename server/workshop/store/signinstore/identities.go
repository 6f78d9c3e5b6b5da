package signinstore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

const AccountOfIdentity = "SELECT instructor FROM account_identities WHERE issuer = ? AND subject = ?"

// AccountOf returns the staff account that an identity signs in to, or [workshop.ErrNone].
func (s *Store) AccountOf(ctx context.Context, who workshop.Identity) (id string, err error) {
	return id, sqldb.TranslateNoRows(s.db.Read.QueryRowContext(ctx, AccountOfIdentity, who.Issuer, who.Subject).Scan(&id))
}

// EnsureAccount returns an identity's staff account, and creates one without a password if there is none. The caller
// must have checked that the person was invited or is allowed. mayCreate is the operator's lasting permission to
// create workshops.
func (s *Store) EnsureAccount(ctx context.Context, who workshop.Identity, mayCreate bool) (id string, err error) {
	err = s.db.TransactUsingReserve(ctx, sqldb.LockAccounts, func(tx *sql.Tx) error {
		err := tx.QueryRow(AccountOfIdentity, who.Issuer, who.Subject).Scan(&id)
		if errors.Is(err, sql.ErrNoRows) {
			id, err = s.insertAccount(ctx, tx, who)
		}
		if err == nil && mayCreate {
			_, err = tx.Exec("UPDATE instructors SET assistant = 0 WHERE id = ?", id)
		}
		return err
	})
	return id, err
}

// insertAccount puts the source into the account's name. People choose their own names at many issuers, and
// `class link NAME` would otherwise hand this account to the person whom the operator means.
func (s *Store) insertAccount(ctx context.Context, tx *sql.Tx, who workshop.Identity) (string, error) {
	id := workshop.NewID()
	for n := 1; ; n++ {
		source := workshop.FitName(who.Source, 32)
		if n > 1 {
			source += fmt.Sprint(" ", n)
		}
		name := workshop.FitName(who.DisplayName(), 40) + " (" + source + ")"
		if err := checkAccountName(ctx, tx, name, s.db.Micros()); errors.Is(err, ErrAccountExists) {
			continue
		} else if err != nil {
			return "", err
		}
		_, err := tx.Exec("INSERT INTO instructors (id, name, display_name, password, created, assistant) VALUES (?, ?, ?, '', ?, 1)",
			id, name, who.DisplayName(), s.db.Micros())
		if err != nil {
			return "", err
		}
		return id, linkAccount(tx, id, who)
	}
}

// LinkAccount lets an identity sign in to an account. The caller must have proof that one person holds both.
func (s *Store) LinkAccount(ctx context.Context, account string, who workshop.Identity) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockAccounts, func(tx *sql.Tx) error { return linkAccount(tx, account, who) })
}

func linkAccount(tx *sql.Tx, account string, who workshop.Identity) error {
	var owner string
	err := tx.QueryRow(`INSERT INTO account_identities (issuer, subject, instructor, label) VALUES (?, ?, ?, ?)
		ON CONFLICT (issuer, subject) DO UPDATE SET label = excluded.label RETURNING instructor`,
		who.Issuer, who.Subject, account, who.Label()).Scan(&owner)
	if err == nil && owner != account {
		return workshop.Invalid("%s already signs in to another account on this server. Use that account, "+
			"and invite it to your workshops", who.Label())
	}
	return err
}

// LinkedIdentity is a way to sign in to a staff account.
type LinkedIdentity struct {
	Issuer, Subject, Label string
	HasPassword            bool // the account
}

// LinkedIdentities returns the identities of an account.
func (s *Store) LinkedIdentities(ctx context.Context, account string) ([]*LinkedIdentity, error) {
	return sqldb.SelectAll(ctx, s.db.Read, func(i *LinkedIdentity) []any {
		return []any{&i.Issuer, &i.Subject, &i.Label, &i.HasPassword}
	},
		`SELECT issuer, subject, label, password <> '' FROM account_identities JOIN instructors ON id = instructor
		WHERE id = ? ORDER BY label`, account)
}

// UnlinkAccount removes an identity from an account, unless that would leave no way to sign in.
func (s *Store) UnlinkAccount(ctx context.Context, account, issuer, subject string) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockAccounts, func(tx *sql.Tx) error {
		err := tx.QueryRow("DELETE FROM account_identities WHERE instructor = ? AND issuer = ? AND subject = ? RETURNING label",
			account, issuer, subject).Scan(new(string))
		if err != nil {
			return sqldb.TranslateNoRows(err)
		}
		err = sqldb.CheckCount(tx, 0, workshop.Invalid("this is the only way to sign in to your account. Ask the administrator for a password"),
			`SELECT count(*) FROM instructors WHERE id = ?1 AND password = ''
			AND NOT EXISTS (SELECT 1 FROM account_identities WHERE instructor = ?1)`, account)
		if err != nil {
			return err
		}
		return s.followStaffRoles(ctx, tx, account)
	})
}
