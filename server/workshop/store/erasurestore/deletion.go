// Package erasurestore deletes people and workshops, with everything that other topics store about them.
package erasurestore

import (
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/livestore"
	"quorumlab/server/workshop/store/ltistore"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workstore"
)

// SetDeleted hides a person and suspends their links and sessions, or restores them. It keeps all data.
func (s *Store) SetDeleted(ctx context.Context, w *workshop.Workshop, id string, deleted bool) error {
	return s.records.ChangePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		at, verb := int64(0), "Restored "
		if deleted {
			at, verb = s.db.Micros(), "Deleted "
		}
		if l.Trial {
			return "", workshop.ErrNone
		}
		if _, err := tx.Exec("UPDATE learners SET deleted = ?2 WHERE id IN "+sqldb.PersonEntries, l.ID, at); err != nil {
			return "", err
		}
		return verb + l.Name, records.CheckCapacity(tx, w.ID)
	})
}

// SetReadmitted gives access to a person who has left their LMS course, or ends it again.
func (s *Store) SetReadmitted(ctx context.Context, w *workshop.Workshop, id string, allowed bool) error {
	return s.records.ChangePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		if l.Left.IsZero() {
			return "", workshop.Invalid("%s has not left an LMS course", l.Name)
		}
		_, err := tx.Exec("UPDATE learners SET readmitted = ?2 WHERE id IN "+sqldb.PersonEntries, l.ID, workshop.Bit(allowed))
		return map[bool]string{true: "Restored", false: "Ended"}[allowed] + " the access of " + l.Name, err
	})
}

// ErasePerson adds why, which must not identify the person, to the history.
func (s *Store) ErasePerson(ctx context.Context, w *workshop.Workshop, id, why string) error {
	return s.eraseRows(ctx, w.ID, func(tx *sql.Tx) error {
		l, err := records.LoadMember(ctx, tx, w.ID, id)
		if err != nil {
			return err
		}
		if err := erasePerson(tx, l); err != nil || l.Trial {
			return err
		}
		return s.records.RecordChange(tx, w, why)
	})
}

func erasePerson(tx *sql.Tx, l *workshop.Learner) error {
	if !l.Trial {
		// An entry marked '?' predates the learner column and may name this person.
		_, err := tx.Exec("DELETE FROM changes WHERE workshop = ?2 AND (learner = '?' OR learner IN "+sqldb.PersonEntries+
			" OR other IN "+sqldb.PersonEntries+")", l.ID, l.Workshop)
		if err != nil {
			return err
		}
	}
	if err := sqldb.RequestPersonErasure(tx, l); err != nil {
		return err
	}
	return deleteEntries(tx, sqldb.PersonEntries, l.ID)
}

// eraseRows runs a deletion and then removes its remains from the disk, including the copies of the database.
func (s *Store) eraseRows(ctx context.Context, workshopID string, do func(*sql.Tx) error) error {
	err := s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(workshopID), do)
	if err == nil {
		_ = s.db.Erase(context.WithoutCancel(ctx)) // stays pending on failure
	}
	return err
}

// deleteEntries deletes the learner entries that a subquery selects, with all their rows. Their answers cascade.
func deleteEntries(tx *sql.Tx, entries, id string) error {
	statements := []string{
		"DELETE FROM inputs WHERE work IN (SELECT id FROM works WHERE learner IN " + entries + ")",
		"UPDATE sessions SET learner = '' WHERE learner IN " + entries,
	}
	for _, table := range []string{
		"works", "submissions", "marks", "help", "drafts", "exam_attempts", "extensions", "memberships", "personal_links",
		"hands", "watchers", "notes", "poll_answers", "certificate_links", "learner_identities", "lti_members", "lti_scores",
	} {
		statements = append(statements, "DELETE FROM "+table+" WHERE learner IN "+entries)
	}
	return sqldb.ExecAll(tx, append(statements, "DELETE FROM learners WHERE id IN "+entries), id)
}

func deleteWorkshop(tx *sql.Tx, id string) error {
	if err := sqldb.RequestWorkshopErasure(tx, id); err != nil {
		return err
	}
	if err := deleteEntries(tx, sqldb.WorkshopEntries, id); err != nil {
		return err
	}
	if err := livestore.DeletePresentations(tx, "workshop", id); err != nil {
		return err
	}
	if err := ltistore.DeleteCourses(tx, "workshop = ?", id); err != nil {
		return err
	}
	statements := []string{"DELETE FROM workshops WHERE id = ?"}
	for _, table := range []string{
		"tasks", "readings", "sections", "changes", "run_labs", "staff", "invitations", "group_dates", "announcements",
		"api_tokens",
	} {
		statements = append(statements, "DELETE FROM "+table+" WHERE workshop = ?")
	}
	return sqldb.ExecAll(tx, statements, id)
}

// FreeSpace erases the saved inputs of a person's runs, and their rejected submissions. Graded runs
// and the record of hints stay, so no grade changes. So do the runs of a sealed exam, which could otherwise start again.
func (s *Store) FreeSpace(ctx context.Context, w *workshop.Workshop, id string) error {
	return s.records.ChangePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		const erasable = "learner IN " + sqldb.PersonEntries + ` AND exercise NOT IN
			(SELECT exercise FROM tasks WHERE worth > 0 AND workshop = (SELECT workshop FROM learners WHERE id = ?1))`
		return workstore.ErasedRunsOf + l.Name, sqldb.ExecAll(tx, []string{
			"DELETE FROM inputs WHERE work IN (SELECT id FROM works WHERE " + erasable + ")",
			"DELETE FROM works WHERE " + erasable,
			"DELETE FROM submissions WHERE state = 'refused' AND learner IN " + sqldb.PersonEntries,
			`UPDATE learners SET
				bytes = (SELECT coalesce(sum(length(recording)), 0) FROM submissions WHERE learner = learners.id)
					+ (SELECT coalesce(sum(octet_length(body)), 0) FROM drafts WHERE learner = learners.id)
					+ (SELECT coalesce(sum(bytes), 0) FROM works WHERE learner = learners.id)
				WHERE id IN ` + sqldb.PersonEntries,
		}, l.ID)
	})
}

// EraseWorkshop permanently erases a workshop with all its people and runs.
func (s *Store) EraseWorkshop(ctx context.Context, id string) error {
	return s.eraseRows(ctx, id, func(tx *sql.Tx) error { return deleteWorkshop(tx, id) })
}
