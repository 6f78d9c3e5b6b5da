// Package records reads the rows that most topics need: workshops, people, exercise versions, exam attempts and
// results. Its Change methods keep the history, and record what has ended before staff move a date.
package records

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// ChangeByStaff runs any change that can move someone's dates or affect a grade. It first records what the current
// dates have ended, so that new dates cannot undo it, and afterwards what the change itself ends.
func (s *Store) ChangeByStaff(ctx context.Context, workshopID string, do func(*sql.Tx) error) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(workshopID), func(tx *sql.Tx) error {
		if err := s.recordEarlierDecisions(ctx, tx, workshopID); err != nil {
			return err
		}
		if err := s.recordEnds(ctx, tx, workshopID, time.Time{}); err != nil {
			return err
		}
		if err := do(tx); err != nil {
			return err
		}
		if err := s.recordEnds(ctx, tx, workshopID, s.db.Now()); err != nil {
			return err
		}
		return s.endPreview(ctx, tx, workshopID)
	})
}

// Unended matches the exam attempts that are in progress, or whose end is not recorded yet.
const Unended = "reason IN ('', 'paused')"

// peopleWithUnendedAttempts includes previews and deleted people.
func peopleWithUnendedAttempts(ctx context.Context, db sqldb.Querier, workshopID string) ([]*workshop.Learner, error) {
	const mains = "(SELECT coalesce(nullif(merged, ''), l.id) FROM learners AS l JOIN exam_attempts ON learner = l.id " +
		"WHERE workshop = ?1 AND " + Unended + ")"
	return LoadPeople(ctx, db, "workshop = ?1 AND coalesce(nullif(merged, ''), id) IN "+mains, workshopID)
}

// recordEnds stores the end of each attempt that has ended; see [workshop.Workshop.AttemptAt].
func (s *Store) recordEnds(ctx context.Context, tx *sql.Tx, workshopID string, notBefore time.Time) error {
	people, err := peopleWithUnendedAttempts(ctx, tx, workshopID)
	if err != nil || len(people) == 0 {
		return err
	}
	w, err := LoadWorkshop(ctx, tx, workshopID)
	if err != nil {
		return err
	}
	attempts, err := LoadAttempts(ctx, tx, people...)
	if err != nil {
		return err
	}
	now := s.db.Now()
	for _, l := range people {
		for _, stored := range attempts[l.ID] {
			if a := w.AttemptAt(now, notBefore, l, stored); a.Reason != stored.Reason {
				if err := s.SaveAttempt(tx, l, a); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// recordEarlierDecisions makes the decisions of earlier releases permanent, with the effect that they have now.
func (s *Store) recordEarlierDecisions(ctx context.Context, tx *sql.Tx, workshopID string) error {
	runs, err := s.SubmissionsWhere(ctx, tx, "decision > 2 AND decided = 0 AND learner IN "+sqldb.WorkshopEntries, workshopID)
	if err != nil || len(runs) == 0 {
		return err
	}
	w, err := LoadWorkshop(ctx, tx, workshopID)
	if err != nil {
		return err
	}
	for _, run := range runs {
		l, err := LoadPerson(ctx, tx, run.Learner)
		if err != nil {
			return err
		}
		rules, err := LoadPolicies(ctx, tx, w, l)
		if err != nil {
			return err
		}
		if err := s.SaveDecision(tx, rules.WithDecision(l, *run)); err != nil {
			return err
		}
	}
	return nil
}
