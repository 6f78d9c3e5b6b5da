package peoplestore

import (
	"context"
	"database/sql"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// maxLinks is how many of the links that a learner creates stay valid.
const maxLinks = 20

func linkHash(word string) string { return workshop.Hash(strings.ToLower(strings.TrimSpace(word))) }

// ByLink finds the owner of a personal link.
func (s *Store) ByLink(ctx context.Context, word string) (*workshop.Learner, error) {
	var id string
	err := s.db.Read.QueryRowContext(ctx,
		"SELECT id FROM learners WHERE hash = ?1 UNION ALL SELECT learner FROM personal_links WHERE hash = ?1",
		linkHash(word)).Scan(&id)
	if err != nil {
		return nil, sqldb.TranslateNoRows(err)
	}
	return s.records.Learner(ctx, id)
}

// addLink creates another personal link. Only hashes are stored, so an existing one cannot be shown again.
func (s *Store) addLink(tx *sql.Tx, entry string) (string, error) {
	if err := sqldb.RequireRow(tx, "learners", entry); err != nil {
		return "", err
	}
	word, hash := workshop.NewSecret()
	_, err := tx.Exec(`DELETE FROM personal_links WHERE learner = ?1 AND hash NOT IN
		(SELECT hash FROM personal_links WHERE learner = ?1 ORDER BY created DESC LIMIT ?2)`, entry, maxLinks-1)
	if err == nil {
		_, err = tx.Exec("INSERT INTO personal_links (hash, learner, created) VALUES (?, ?, ?)", hash, entry, s.db.Micros())
	}
	return word, err
}

// ReplaceLinks replaces all personal links of a person, and signs them out everywhere. It attributes the change to the
// staff member who loaded w.
func (s *Store) ReplaceLinks(ctx context.Context, w *workshop.Workshop, learner string) (string, error) {
	word, hash := workshop.NewSecret()
	return word, s.records.ChangePerson(ctx, w, learner, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		if _, err := tx.Exec("UPDATE learners SET hash = ?, invited = 1 WHERE id = ?", hash, l.ID); err != nil {
			return "", err
		}
		return "Replaced the personal link of " + l.Name, sqldb.ExecAll(tx, []string{
			"UPDATE learners SET hash = 'none of ' || id WHERE merged = ?1",
			"DELETE FROM personal_links WHERE learner IN " + sqldb.PersonEntries,
			"DELETE FROM memberships WHERE learner IN " + sqldb.PersonEntries,
		}, l.ID)
	})
}

// Invite replaces the personal links of everyone who has not joined, and returns their secrets.
func (s *Store) Invite(ctx context.Context, w *workshop.Workshop) (people []*workshop.Learner, words []string, err error) {
	err = s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		all, err := records.SortedByName(records.LoadPeople(ctx, tx, "workshop = ? AND deleted = 0", w.ID))
		if err != nil {
			return err
		}
		people, words = nil, nil
		for _, l := range all {
			if !l.Seen.IsZero() || l.Access() != nil {
				continue
			}
			word, hash := workshop.NewSecret()
			if _, err := tx.Exec("UPDATE learners SET hash = ?, invited = 1 WHERE id = ?", hash, l.ID); err != nil {
				return err
			}
			people, words = append(people, l), append(words, word)
		}
		return s.records.RecordChange(tx, w, "Exported "+readable.Count(len(people), "new personal link"))
	})
	return people, words, err
}

// CreateLink returns the secret of another personal link for a learner entry. Its most recent links keep working.
func (s *Store) CreateLink(ctx context.Context, entry string) (word string, err error) {
	err = s.db.Transact(ctx, sqldb.LockLearner(entry), func(tx *sql.Tx) (err error) {
		word, err = s.addLink(tx, entry)
		return err
	})
	return word, err
}
