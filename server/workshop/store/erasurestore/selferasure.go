package erasurestore

import (
	"context"
	"database/sql"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// EraseLearnersData erases what a learner has done, at their own request. A roster entry belongs to the instructor, so
// it stays, unclaimed, with the number of used exam attempts. If w has an actor, that staff member approves a request.
func (s *Store) EraseLearnersData(ctx context.Context, w *workshop.Workshop, id string) error {
	return s.eraseRows(ctx, w.ID, func(tx *sql.Tx) error {
		l, err := records.LoadMember(ctx, tx, w.ID, id)
		if err != nil {
			return err
		}
		what, about := "A learner", []string(nil)
		if w.Actor() != "" && l.ErasureRequested.IsZero() {
			return errNoRequest
		}
		if l.OnRoster() {
			fresh, err := s.keepRosterEntries(ctx, tx, l)
			if err != nil {
				return err
			}
			what, about = fresh.Name, []string{fresh.ID}
		}
		if err := erasePerson(tx, l); err != nil || l.Trial {
			return err
		}
		if w.Actor() != "" {
			return s.records.RecordChange(tx, w, what+" had their data erased on request", about...)
		}
		return s.records.RecordChange(tx, w, what+" erased their own data", about...)
	})
}

// keepRosterEntries replaces a person's roster entries by unclaimed ones, and returns the main one. If several were
// merged, each keeps its own allowance and used attempts, in case staff undo the merge.
func (s *Store) keepRosterEntries(ctx context.Context, tx *sql.Tx, l *workshop.Learner) (*workshop.Learner, error) {
	main, err := sqldb.First(records.LoadPeople(ctx, tx, "id = ?1 OR merged = ?1 AND (id = ?2 OR key = '')", l.ID, l.RosterEntry))
	if err != nil {
		return nil, err
	}
	attempts, err := records.LoadAttempts(ctx, tx, main)
	if err != nil {
		return nil, err
	}
	var others []string
	for _, alias := range l.Aliases() {
		if slices.Contains(main.EntryIDs(), alias.ID) {
			continue
		}
		var used int
		if err := tx.QueryRow("SELECT count(*) FROM exam_attempts WHERE learner = ?", alias.ID).Scan(&used); err != nil {
			return nil, err
		}
		kept, err := s.people.CopyRosterEntry(tx, alias, alias.Name, nil, alias.ErasedAttempts+used)
		if err != nil {
			return nil, err
		}
		if _, err := tx.Exec("UPDATE extensions SET learner = ? WHERE learner = ?", kept.ID, alias.ID); err != nil {
			return nil, err
		}
		others = append(others, kept.ID)
	}
	fresh, err := s.people.VacateRosterEntry(tx, main, main.ErasedAttempts+len(attempts[main.ID]))
	for _, id := range others {
		if err == nil {
			_, err = tx.Exec("UPDATE learners SET merged = ?1, parent = ?1, merged_at = ?2 WHERE id = ?3", fresh.ID, s.db.Micros(), id)
		}
	}
	return fresh, err
}

const maxOwnChanges = 40

var errNoRequest = workshop.Invalid("this person has no open erasure request. They may have withdrawn it")

// RequestErasure records a learner's request for staff to decide on, or withdraws it. Repeating it changes nothing.
func (s *Store) RequestErasure(ctx context.Context, l *workshop.Learner, requested bool) error {
	w := &workshop.Workshop{ID: l.Workshop}
	return s.records.ChangePerson(ctx, w, l.ID, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		switch {
		case requested != l.ErasureRequested.IsZero():
			return "", nil
		case requested:
			// Each request and withdrawal is an entry in the history, which a learner must not be able to flood.
			err := sqldb.CheckCount(tx, maxOwnChanges, workshop.Invalid("you have asked too often. Talk to your instructor"),
				"SELECT count(*) FROM changes WHERE workshop = ? AND learner = ? AND who = ''", w.ID, l.ID)
			if err != nil {
				return "", err
			}
			return l.Name + " asked for their data to be erased", setErasureRequest(tx, l, s.db.Micros())
		}
		return l.Name + " withdrew their erasure request", setErasureRequest(tx, l, 0)
	})
}

// DeclineErasure closes a request, and tells the learner in a note.
func (s *Store) DeclineErasure(ctx context.Context, w *workshop.Workshop, id string) error {
	return s.records.ChangePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		if l.ErasureRequested.IsZero() {
			return "", errNoRequest
		}
		_, err := tx.Exec("INSERT INTO notes (learner, id, instructor, work, tick, message, sent) VALUES (?, ?, ?, '', 0, ?, ?)",
			l.ID, workshop.NewID(), w.Actor(), "Your request to erase your data was declined.", s.db.Micros())
		if err != nil {
			return "", err
		}
		return "Declined the erasure request of " + l.Name, setErasureRequest(tx, l, 0)
	})
}

func setErasureRequest(tx *sql.Tx, l *workshop.Learner, micros int64) error {
	_, err := tx.Exec("UPDATE learners SET erasure_requested = ?2 WHERE id IN "+sqldb.PersonEntries, l.ID, micros)
	return err
}

// ErasureRequests counts the people who are waiting for a decision.
func (s *Store) ErasureRequests(ctx context.Context, workshopID string) (n int, err error) {
	err = s.db.Read.QueryRowContext(ctx, `SELECT count(DISTINCT coalesce(nullif(merged, ''), id)) FROM learners
		WHERE workshop = ? AND erasure_requested > 0 AND deleted = 0`, workshopID).Scan(&n)
	return n, err
}
