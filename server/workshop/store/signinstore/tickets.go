package signinstore

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/remote"
	"quorumlab/server/workshop/store/sqldb"
)

// TicketKind is part of a ticket's hash, so a secret of one kind is unknown as any other.
type TicketKind string

// Kinds of tickets.
const (
	RegistrationTicket TicketKind = "registration"
	LaunchTicket       TicketKind = "launch"
	SignInTestTicket   TicketKind = "sign-in test"
	nonceTicket        TicketKind = "nonce"
)

func (k TicketKind) Hash(word string) string { return workshop.Hash(string(k) + " " + word) }

func (s *Store) insertTicket(ctx context.Context, hash, data string, life time.Duration) (inserted bool, err error) {
	if _, err := s.db.Exec(ctx, "DELETE FROM tickets WHERE expires < ?", s.db.Micros()); err != nil {
		return false, err
	}
	rows, err := s.db.Exec(ctx, "INSERT INTO tickets (hash, data, expires) VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
		hash, data, sqldb.MicrosOf(s.db.Now().Add(life)))
	return rows == 1, err
}

// NewTicket stores data under a new secret, and returns that.
func (s *Store) NewTicket(ctx context.Context, kind TicketKind, data string, life time.Duration) (string, error) {
	word, _ := workshop.NewSecret()
	_, err := s.insertTicket(ctx, kind.Hash(word), data, life)
	return word, err
}

// Ticket returns a ticket's data, or [workshop.ErrNone] once it is used or has expired.
func (s *Store) Ticket(ctx context.Context, kind TicketKind, word string) (data string, err error) {
	row := s.db.Read.QueryRowContext(ctx, "SELECT data FROM tickets WHERE hash = ? AND expires > ?", kind.Hash(word), s.db.Micros())
	return data, sqldb.TranslateNoRows(row.Scan(&data))
}

func (s *Store) UseTicket(tx *sql.Tx, kind TicketKind, word string) error {
	row := tx.QueryRow("DELETE FROM tickets WHERE hash = ? AND expires > ? RETURNING hash", kind.Hash(word), s.db.Micros())
	return sqldb.TranslateNoRows(row.Scan(new(string)))
}

var errReplayed = remote.Refuse(remote.Replayed, "the token's nonce was already used")

// CheckNonce returns a refusal if a verified token's nonce was used on any server.
func (s *Store) CheckNonce(ctx context.Context, nonce string) error {
	_, err := s.Ticket(ctx, nonceTicket, nonce)
	if err == nil {
		return errReplayed
	}
	return workshop.IgnoreNone(err)
}

// UseNonce is [Store.CheckNonce], and succeeds only once.
func (s *Store) UseNonce(ctx context.Context, nonce string) error {
	inserted, err := s.insertTicket(ctx, nonceTicket.Hash(nonce), "", remote.ReplayWindow)
	if err == nil && !inserted {
		return errReplayed
	}
	return err
}
