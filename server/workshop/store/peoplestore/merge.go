package peoplestore

import (
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// Merge makes two people one. The work, links and extensions of both apply.
func (s *Store) Merge(ctx context.Context, w *workshop.Workshop, from, into string) error {
	return s.records.ChangeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		source, target, err := s.linkEntries(ctx, tx, w, from, into)
		if err != nil {
			return err
		}
		if err := s.work.RegradePerson(tx, into); err != nil {
			return err
		}
		return s.records.RecordChange(tx, w, "Merged "+source.Name+" into "+target.Name, into, from)
	})
}

// linkEntries adds one person's entries to another, and returns both people as they were.
func (s *Store) linkEntries(
	ctx context.Context, tx *sql.Tx, w *workshop.Workshop, from, into string,
) (source, target *workshop.Learner, err error) {
	if source, err = records.LoadMember(ctx, tx, w.ID, from); err == nil {
		target, err = records.LoadMember(ctx, tx, w.ID, into)
	}
	switch {
	case err != nil:
	case source.ID == target.ID:
		err = workshop.InField("into", workshop.Invalid("choose two different people"))
	case source.ID != from || target.ID != into:
		err = workshop.Invalid("one of these people has been merged in the meantime. Reload the page")
	case source.Trial || target.Trial || !source.Deleted.IsZero() || !target.Deleted.IsZero():
		err = workshop.ErrNone
	default:
		// Staff and the learner see only the latest attempt, so no other may be in progress. ChangeByStaff has recorded the ends.
		const both = "FROM exam_attempts WHERE learner IN (SELECT id FROM learners WHERE id IN (?1, ?2) OR merged IN (?1, ?2))"
		err = sqldb.CheckCount(tx, 0, workshop.InField("into", workshop.Invalid("one of them is taking the exam, and the other has "+
			"a later attempt. End the earlier attempt first")),
			"SELECT count(*) "+both+" AND "+records.Unended+" AND began < (SELECT max(began) "+both+")", from, into)
		if err != nil {
			return nil, nil, err
		}
		if _, err = tx.Exec("UPDATE learners SET merged = ?2 WHERE id = ?1 OR merged = ?1", from, into); err == nil {
			_, err = tx.Exec("UPDATE learners SET parent = ?, merged_at = ? WHERE id = ?", into, s.db.Micros(), from)
		}
	}
	return source, target, err
}

// Unmerge separates an entry again, along with the entries that had been merged into it.
func (s *Store) Unmerge(ctx context.Context, w *workshop.Workshop, id string) error {
	return s.records.ChangeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		l, err := records.LoadMember(ctx, tx, w.ID, id)
		if err != nil {
			return err
		}
		aliases := map[string]*workshop.Learner{}
		for _, alias := range l.Aliases() {
			aliases[alias.ID] = alias
		}
		if aliases[id] == nil || aliases[id].MergedAt.IsZero() {
			return workshop.Invalid("this merge was already undone, or was made by a release that cannot undo merges")
		}
		if err := s.work.RegradePerson(tx, l.ID); err != nil {
			return err
		}
		err = sqldb.ExecAll(tx, []string{
			`WITH RECURSIVE family (id) AS (SELECT id FROM learners WHERE parent = ?1
				UNION SELECT learners.id FROM learners JOIN family ON parent = family.id)
			UPDATE learners SET merged = ?1 WHERE id IN (SELECT id FROM family)`,
			"UPDATE learners SET merged = '', parent = '', merged_at = 0 WHERE id = ?1",
		}, id)
		if err != nil {
			return err
		}
		if err := records.CheckCapacity(tx, w.ID); err != nil {
			return err
		}
		return s.records.RecordChange(tx, w, "Separated "+aliases[id].Name+" from "+l.Name, l.ID, id)
	})
}
