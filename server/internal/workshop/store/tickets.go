package store

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/internal/idtoken"
	"quorumlab/server/internal/workshop"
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

func (k TicketKind) hash(word string) string { return workshop.Hash(string(k) + " " + word) }

func (s *signinstoreT) insertTicket(ctx context.Context, hash, data string, life time.Duration) (inserted bool, err error) {
	if _, err := s.db.exec(ctx, "DELETE FROM tickets WHERE expires < ?", s.db.micros()); err != nil {
		return false, err
	}
	rows, err := s.db.exec(ctx, "INSERT INTO tickets (hash, data, expires) VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
		hash, data, microsOf(s.db.Now().Add(life)))
	return rows == 1, err
}

// NewTicket stores data under a new secret, and returns that.
func (s *signinstoreT) NewTicket(ctx context.Context, kind TicketKind, data string, life time.Duration) (string, error) {
	word, _ := workshop.NewSecret()
	_, err := s.insertTicket(ctx, kind.hash(word), data, life)
	return word, err
}

// Ticket returns a ticket's data, or [workshop.ErrNone] once it is used or has expired.
func (s *signinstoreT) Ticket(ctx context.Context, kind TicketKind, word string) (data string, err error) {
	row := s.db.read.QueryRowContext(ctx, "SELECT data FROM tickets WHERE hash = ? AND expires > ?", kind.hash(word), s.db.micros())
	return data, translateNoRows(row.Scan(&data))
}

func (s *signinstoreT) useTicket(tx *sql.Tx, kind TicketKind, word string) error {
	row := tx.QueryRow("DELETE FROM tickets WHERE hash = ? AND expires > ? RETURNING hash", kind.hash(word), s.db.micros())
	return translateNoRows(row.Scan(new(string)))
}

var errReplayed = idtoken.Refuse(idtoken.Replayed, "the token's nonce was already used")

// CheckNonce returns a refusal if a verified token's nonce was used on any server.
func (s *signinstoreT) CheckNonce(ctx context.Context, nonce string) error {
	_, err := s.Ticket(ctx, nonceTicket, nonce)
	if err == nil {
		return errReplayed
	}
	return workshop.IgnoreNone(err)
}

// UseNonce is [Store.CheckNonce], and succeeds only once.
func (s *signinstoreT) UseNonce(ctx context.Context, nonce string) error {
	inserted, err := s.insertTicket(ctx, nonceTicket.hash(nonce), "", idtoken.ReplayWindow)
	if err == nil && !inserted {
		return errReplayed
	}
	return err
}
