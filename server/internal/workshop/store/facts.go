package store

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/internal/workshop"
)

// changeByStaff runs any change that can move someone's dates or affect a grade. It first records what the current
// dates have ended, so that new dates cannot undo it, and afterwards what the change itself ends.
func (s *recordsT) changeByStaff(ctx context.Context, workshopID string, do func(*sql.Tx) error) error {
	return s.db.transactUsingReserve(ctx, lockWorkshop(workshopID), func(tx *sql.Tx) error {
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

// unended matches the exam attempts that are in progress, or whose end is not recorded yet.
const unended = "reason IN ('', 'paused')"

// peopleWithUnendedAttempts includes previews and deleted people.
func peopleWithUnendedAttempts(ctx context.Context, db querier, workshopID string) ([]*workshop.Learner, error) {
	const mains = "(SELECT coalesce(nullif(merged, ''), l.id) FROM learners AS l JOIN exam_attempts ON learner = l.id " +
		"WHERE workshop = ?1 AND " + unended + ")"
	return loadPeople(ctx, db, "workshop = ?1 AND coalesce(nullif(merged, ''), id) IN "+mains, workshopID)
}

// recordEnds stores the end of each attempt that has ended; see [workshop.Workshop.AttemptAt].
func (s *recordsT) recordEnds(ctx context.Context, tx *sql.Tx, workshopID string, notBefore time.Time) error {
	people, err := peopleWithUnendedAttempts(ctx, tx, workshopID)
	if err != nil || len(people) == 0 {
		return err
	}
	w, err := loadWorkshop(ctx, tx, workshopID)
	if err != nil {
		return err
	}
	attempts, err := loadAttempts(ctx, tx, people...)
	if err != nil {
		return err
	}
	now := s.db.Now()
	for _, l := range people {
		for _, stored := range attempts[l.ID] {
			if a := w.AttemptAt(now, notBefore, l, stored); a.Reason != stored.Reason {
				if err := s.saveAttempt(tx, l, a); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// recordEarlierDecisions makes the decisions of earlier releases permanent, with the effect that they have now.
func (s *recordsT) recordEarlierDecisions(ctx context.Context, tx *sql.Tx, workshopID string) error {
	runs, err := s.submissions(ctx, tx, "decision > 2 AND decided = 0 AND learner IN "+workshopEntries, workshopID)
	if err != nil || len(runs) == 0 {
		return err
	}
	w, err := loadWorkshop(ctx, tx, workshopID)
	if err != nil {
		return err
	}
	for _, run := range runs {
		l, err := loadPerson(ctx, tx, run.Learner)
		if err != nil {
			return err
		}
		rules, err := loadPolicies(ctx, tx, w, l)
		if err != nil {
			return err
		}
		if err := s.saveDecision(tx, rules.WithDecision(l, *run)); err != nil {
			return err
		}
	}
	return nil
}
