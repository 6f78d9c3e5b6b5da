package gradestore

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// SetCertificateScore sets the score in percent that earns a certificate. 0 turns certificates off, and keeps the
// learners' links for when they are turned on again.
func (s *Store) SetCertificateScore(ctx context.Context, w *workshop.Workshop, percent int) error {
	what := fmt.Sprintf("Set the score for a certificate to %d%%", percent)
	if percent == 0 {
		what = "Turned certificates off"
	}
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		err := tx.QueryRow("UPDATE workshops SET certificate_score = ?2 WHERE id = ?1 AND certificate_score <> ?2 RETURNING id",
			w.ID, percent).Scan(new(string))
		if err != nil {
			return workshop.IgnoreNone(sqldb.TranslateNoRows(err))
		}
		return s.records.RecordChange(tx, w, what)
	})
}

// CertificateLink is a learner's public link. Like their work, it stays with the entry that created it.
type CertificateLink struct {
	Secret  string
	Created time.Time
}

// CertificateLinks returns a person's links, the oldest first. Only a merge results in more than one.
func (s *Store) CertificateLinks(ctx context.Context, l *workshop.Learner) ([]*CertificateLink, error) {
	return sqldb.SelectAll(ctx, s.db.Read, func(link *CertificateLink) []any { return []any{&link.Secret, sqldb.TimeColumn(&link.Created)} },
		"SELECT secret, created FROM certificate_links WHERE learner IN "+sqldb.PersonEntries+" ORDER BY created, learner", l.ID)
}

// CreateCertificateLink does nothing if the person has a link.
func (s *Store) CreateCertificateLink(ctx context.Context, l *workshop.Learner) error {
	secret, _ := workshop.NewSecret()
	return s.db.TransactIfReady(ctx, sqldb.LockLearner(l.EntryID()), func(tx *sql.Tx) error {
		if err := sqldb.RequireRow(tx, "learners", l.EntryID()); err != nil {
			return err
		}
		var links int
		err := tx.QueryRow("SELECT count(*) FROM certificate_links WHERE learner IN "+sqldb.PersonEntries, l.ID).Scan(&links)
		if err == nil && links == 0 {
			_, err = tx.Exec("INSERT INTO certificate_links (learner, secret, created) VALUES (?, ?, ?)",
				l.EntryID(), secret, s.db.Micros())
		}
		return err
	})
}

// RemoveCertificateLinks removes the links of all of a person's entries.
func (s *Store) RemoveCertificateLinks(ctx context.Context, l *workshop.Learner) error {
	_, err := s.db.Exec(ctx, "DELETE FROM certificate_links WHERE learner IN "+sqldb.PersonEntries, l.ID)
	return err
}

// ByCertificateLink finds the owner of a link. It returns [workshop.ErrNone] for a deleted person too.
func (s *Store) ByCertificateLink(ctx context.Context, secret string) (*workshop.Learner, error) {
	var entry string
	err := s.db.Read.QueryRowContext(ctx, "SELECT learner FROM certificate_links WHERE secret = ?", secret).Scan(&entry)
	if err != nil {
		return nil, sqldb.TranslateNoRows(err)
	}
	l, err := s.records.Person(ctx, entry)
	if err == nil && !l.Deleted.IsZero() {
		return nil, workshop.ErrNone
	}
	return l, err
}

// NameIsFromRoster is false for a person on the roster who entered their own name, or who kept it in a merge.
func (s *Store) NameIsFromRoster(ctx context.Context, l *workshop.Learner) (is bool, err error) {
	err = s.db.Read.QueryRowContext(ctx, "SELECT count(*) > 0 FROM learners WHERE id IN "+sqldb.PersonEntries+
		" AND key <> '' AND trial = 0 AND name = ?2 AND typed_name <> ?2", l.ID, l.Name).Scan(&is)
	return is, err
}
