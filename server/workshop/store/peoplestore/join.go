package peoplestore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/personname"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// JoinWith adds a person to a workshop or claims their roster entry, and returns their personal link's secret. It can
// ask about a similar name, and for the email address or ID that the roster has.
func (s *Store) JoinWith(
	ctx context.Context, w *workshop.Workshop, request workshop.JoinRequest,
) (l *workshop.Learner, word string, err error) {
	if request.Name, err = workshop.CleanName(request.Name); err != nil {
		return nil, "", err
	}
	if w.SignInOnly {
		return nil, "", workshop.ErrSignInRequired
	}
	err = s.db.TransactIfReady(ctx, sqldb.LockPart(w.ID, "joining"), func(tx *sql.Tx) error {
		const mains = "(SELECT coalesce(nullif(merged, ''), id) FROM learners " +
			"WHERE workshop = ?1 AND (name_key = ?2 OR seen = 0 AND email <> '' AND lower(name) = lower(email)) AND trial = 0)"
		// With OR in place of UNION, PostgreSQL would read the learners of all workshops.
		const entries = "(SELECT * FROM " + mains + " AS mains UNION SELECT id FROM learners WHERE merged IN " + mains + ")"
		similar, err := records.LoadPeople(ctx, tx, "id IN "+entries, w.ID, personname.Key(request.Name))
		if err != nil {
			return err
		}
		// An extension keeps the workshop open for its owner only.
		closed := w.Open(s.db.Now(), nil)
		if closed != nil && !slices.ContainsFunc(similar, func(l *workshop.Learner) bool { return w.Open(s.db.Now(), l) == nil }) {
			return closed
		}
		if l, err = request.Match(w, similar); err != nil {
			return err
		}
		if err := w.Open(s.db.Now(), l); err != nil {
			return err
		}
		if l == nil {
			l = &workshop.Learner{Workshop: w.ID, Name: request.Name, Seen: s.db.Now()}
			if word, err = s.admit(tx, l); err != nil {
				return err
			}
			return records.CheckCapacity(tx, w.ID)
		}
		err = sqldb.CheckCount(tx, 0, workshop.ErrSignInEntry, "SELECT count(*) FROM learner_identities WHERE learner IN "+sqldb.PersonEntries, l.ID)
		if err := cmp.Or(err, request.CheckProof(l)); err != nil {
			return err
		}
		if request.Proves(l) {
			if err := MarkAdmitted(tx, l.EntryID()); err != nil {
				return err
			}
		}
		if l.Unnamed() && l.EntryNamed(request.Name) == "" {
			if err := s.nameEntry(ctx, tx, l, request.Name); err != nil {
				return err
			}
		}
		// A link that the instructor has already sent to this person keeps working.
		if word, err = s.addLink(tx, l.EntryID()); err != nil {
			return err
		}
		_, err = tx.Exec("UPDATE learners SET joined = ?1, seen = ?1 WHERE id = ?2", s.db.Micros(), l.EntryID())
		return err
	})
	return l, word, err
}

// Try returns the learner as whom a staff member previews a workshop.
func (s *Store) Try(ctx context.Context, w *workshop.Workshop) (l *workshop.Learner, err error) {
	err = s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) (err error) {
		key := w.Actor()
		if key == w.Instructor {
			key = ""
		}
		l, err = sqldb.First(records.LoadPeople(ctx, tx, "workshop = ? AND trial = 1 AND key = ?", w.ID, key))
		if errors.Is(err, workshop.ErrNone) {
			l = &workshop.Learner{Workshop: w.ID, Name: "Preview", Key: key, Trial: true, Seen: s.db.Now()}
			_, err = s.admit(tx, l)
		}
		return err
	})
	return l, err
}

// admit inserts an entry and returns its personal link's secret.
func (s *Store) admit(tx *sql.Tx, l *workshop.Learner) (word string, err error) {
	if l.Name, err = workshop.CleanName(l.Name); err != nil {
		return "", err
	}
	if err := sqldb.RequireRow(tx, "workshops", l.Workshop); err != nil {
		return "", err
	}
	word, hash := workshop.NewSecret()
	l.ID, l.Joined = workshop.NewID(), s.db.Now()
	_, err = tx.Exec(`INSERT INTO learners
		(id, workshop, name, name_key, hash, key, email, lms, until, trial, merged, joined, seen, group_name)
		VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, ?, '', ?, ?, ?)`,
		l.ID, l.Workshop, l.Name, personname.Key(l.Name), hash, l.Key, l.Email, l.LMS, workshop.Bit(l.Trial),
		sqldb.MicrosOf(l.Joined), sqldb.MicrosOf(l.Seen), l.Group)
	return word, err
}

// CountJoined counts the people who have joined a workshop, without previews and deleted people.
func (s *Store) CountJoined(ctx context.Context, workshopID string) (joined int, err error) {
	err = s.db.Read.QueryRowContext(ctx, `SELECT count(DISTINCT coalesce(nullif(merged, ''), id)) FROM learners
		WHERE workshop = ? AND seen > 0 AND trial = 0 AND deleted = 0`, workshopID).Scan(&joined)
	return joined, err
}
