package peoplestore

import (
	"context"
	"database/sql"
	"slices"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// MarkAdmitted records that the server knows who uses an entry, so that they may start the exam.
func MarkAdmitted(tx *sql.Tx, entry string) error {
	_, err := tx.Exec("UPDATE learners SET admitted = 1 WHERE id = ?", entry)
	return err
}

// admitSignedIn admits someone whom the identity provider vouches for. With a roster, the account must be the one that
// it lists: otherwise, a person on the roster could rehearse the exam with their account.
func admitSignedIn(tx *sql.Tx, l *workshop.Learner, listed bool) error {
	var hasRoster bool
	err := tx.QueryRow("SELECT EXISTS (SELECT 1 FROM learners WHERE workshop = ? AND key <> '' AND trial = 0 AND deleted = 0)",
		l.Workshop).Scan(&hasRoster)
	if err != nil || hasRoster && !listed {
		return err
	}
	return MarkAdmitted(tx, l.EntryID())
}

// Admissions returns who may start the exam, who is waiting, and which browsers have had several names.
func (s *Store) Admissions(ctx context.Context, workshopID string) (*workshop.Admissions, error) {
	people, err := s.records.Learners(ctx, workshopID)
	if err != nil {
		return nil, err
	}
	var browsers [][]string
	var previous string
	err = s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var device, entry string
		err := scan(&device, &entry)
		if device != previous {
			browsers, previous = append(browsers, nil), device
		}
		browsers[len(browsers)-1] = append(browsers[len(browsers)-1], entry)
		return err
	}, `SELECT device, learner FROM learner_devices JOIN learners ON id = learner WHERE workshop = ?
		ORDER BY device, joined, id`, workshopID)
	browsers = slices.DeleteFunc(browsers, func(entries []string) bool { return len(entries) < 2 })
	return workshop.NewAdmissions(people, browsers), err
}

// Admit lets the listed people start the exam. It skips those who are not waiting, so repeating it changes nothing.
func (s *Store) Admit(ctx context.Context, w *workshop.Workshop, ids []string) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		people, err := records.LoadLearners(ctx, tx, w.ID)
		if err != nil {
			return err
		}
		people = slices.DeleteFunc(people, func(l *workshop.Learner) bool { return !slices.Contains(ids, l.ID) })
		if len(people) == 0 {
			return workshop.ErrNone
		}
		people = slices.DeleteFunc(people, func(l *workshop.Learner) bool { return !l.AwaitsAdmission() })
		for _, l := range people {
			if err := MarkAdmitted(tx, l.ID); err != nil {
				return err
			}
		}
		switch len(people) {
		case 0:
			return nil
		case 1:
			return s.records.RecordChange(tx, w, "Admitted "+people[0].Name+" to the exam", people[0].ID)
		}
		return s.records.RecordChange(tx, w, "Admitted "+readable.Count(len(people), "person")+" to the exam")
	})
}

// WithdrawAdmission keeps a person from starting another attempt. An attempt in progress continues.
func (s *Store) WithdrawAdmission(ctx context.Context, w *workshop.Workshop, id string) error {
	return s.records.ChangePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		if !l.Admitted {
			return "", nil
		}
		// Their link would otherwise admit them again.
		_, err := tx.Exec("UPDATE learners SET admitted = 0, invited = 0 WHERE id IN "+sqldb.PersonEntries, l.ID)
		return "Withdrew the admission of " + l.Name + " to the exam", err
	})
}

// AdmitByLink admits the owner of a link that staff have issued. A link that a learner got by joining proves nothing.
//
// Whoever had only typed the name may be someone else, so their sessions and links end.
func (s *Store) AdmitByLink(ctx context.Context, l *workshop.Learner, word string) error {
	if l.Admitted {
		return nil
	}
	return s.db.Transact(ctx, sqldb.LockLearner(l.EntryIDs()...), func(tx *sql.Tx) error {
		var entry string
		err := tx.QueryRow("UPDATE learners SET admitted = 1 WHERE hash = ? AND invited = 1 AND admitted = 0 RETURNING id",
			linkHash(word)).Scan(&entry)
		if err != nil {
			return workshop.IgnoreNone(sqldb.TranslateNoRows(err))
		}
		return sqldb.ExecAll(tx, []string{
			"DELETE FROM personal_links WHERE learner = ?1",
			"DELETE FROM memberships WHERE learner = ?1",
		}, entry)
	})
}
