package store

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"quorumlab/server/internal/workshop"
)

// SetCertificateScore sets the score in percent that earns a certificate. 0 turns certificates off, and keeps the
// learners' links for when they are turned on again.
func (s *gradestoreT) SetCertificateScore(ctx context.Context, w *workshop.Workshop, percent int) error {
	what := fmt.Sprintf("Set the score for a certificate to %d%%", percent)
	if percent == 0 {
		what = "Turned certificates off"
	}
	return s.db.transactUsingReserve(ctx, lockWorkshop(w.ID), func(tx *sql.Tx) error {
		err := tx.QueryRow("UPDATE workshops SET certificate_score = ?2 WHERE id = ?1 AND certificate_score <> ?2 RETURNING id",
			w.ID, percent).Scan(new(string))
		if err != nil {
			return workshop.IgnoreNone(translateNoRows(err))
		}
		return s.records.recordChange(tx, w, what)
	})
}

// CertificateLink is a learner's public link. Like their work, it stays with the entry that created it.
type CertificateLink struct {
	Secret  string
	Created time.Time
}

// CertificateLinks returns a person's links, the oldest first. Only a merge results in more than one.
func (s *gradestoreT) CertificateLinks(ctx context.Context, l *workshop.Learner) ([]*CertificateLink, error) {
	return selectAll(ctx, s.db.read, func(link *CertificateLink) []any { return []any{&link.Secret, timeColumn(&link.Created)} },
		"SELECT secret, created FROM certificate_links WHERE learner IN "+personEntries+" ORDER BY created, learner", l.ID)
}

// CreateCertificateLink does nothing if the person has a link.
func (s *gradestoreT) CreateCertificateLink(ctx context.Context, l *workshop.Learner) error {
	secret, _ := workshop.NewSecret()
	return s.db.transactIfReady(ctx, lockLearner(l.EntryID()), func(tx *sql.Tx) error {
		if err := requireRow(tx, "learners", l.EntryID()); err != nil {
			return err
		}
		var links int
		err := tx.QueryRow("SELECT count(*) FROM certificate_links WHERE learner IN "+personEntries, l.ID).Scan(&links)
		if err == nil && links == 0 {
			_, err = tx.Exec("INSERT INTO certificate_links (learner, secret, created) VALUES (?, ?, ?)",
				l.EntryID(), secret, s.db.micros())
		}
		return err
	})
}

// RemoveCertificateLinks removes the links of all of a person's entries.
func (s *gradestoreT) RemoveCertificateLinks(ctx context.Context, l *workshop.Learner) error {
	_, err := s.db.exec(ctx, "DELETE FROM certificate_links WHERE learner IN "+personEntries, l.ID)
	return err
}

// ByCertificateLink finds the owner of a link. It returns [workshop.ErrNone] for a deleted person too.
func (s *gradestoreT) ByCertificateLink(ctx context.Context, secret string) (*workshop.Learner, error) {
	var entry string
	err := s.db.read.QueryRowContext(ctx, "SELECT learner FROM certificate_links WHERE secret = ?", secret).Scan(&entry)
	if err != nil {
		return nil, translateNoRows(err)
	}
	l, err := s.records.Person(ctx, entry)
	if err == nil && !l.Deleted.IsZero() {
		return nil, workshop.ErrNone
	}
	return l, err
}

// NameIsFromRoster is false for a person on the roster who entered their own name, or who kept it in a merge.
func (s *gradestoreT) NameIsFromRoster(ctx context.Context, l *workshop.Learner) (is bool, err error) {
	err = s.db.read.QueryRowContext(ctx, "SELECT count(*) > 0 FROM learners WHERE id IN "+personEntries+
		" AND key <> '' AND trial = 0 AND name = ?2 AND typed_name <> ?2", l.ID, l.Name).Scan(&is)
	return is, err
}
