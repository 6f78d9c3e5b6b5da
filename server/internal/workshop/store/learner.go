package store

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
	"time"

	"quorumlab/server/internal/personname"
	"quorumlab/server/internal/workshop"
)

// loadPeople combines the entries that match a condition, which must select whole people.
func loadPeople(ctx context.Context, db querier, where string, args ...any) ([]*workshop.Learner, error) {
	entries, err := selectAll(ctx, db, func(l *workshop.Learner) []any {
		return []any{
			&l.ID, &l.Workshop, &l.Name, &l.Key, &l.Email, &l.LMS, timeColumn(&l.Until), &l.Trial, &l.Merged,
			timeColumn(&l.Joined), timeColumn(&l.Seen), timeColumn(&l.Deleted), timeColumn(&l.MergedAt), &l.Parent,
			&l.ExtraMinutes, &l.ExtraAttempts, &l.Bytes, &l.Revision, &l.Seat, &l.Group, &l.ErasedAttempts,
			timeColumn(&l.ErasureRequested), timeColumn(&l.Left), &l.Readmitted, &l.Test, &l.NotSameAs,
		}
	}, `SELECT id, workshop, name, key, email, lms, until, trial, merged, joined, seen, deleted, merged_at, parent,
		extra_minutes, extra_attempts, bytes, revision, seat, group_name, erased_attempts, erasure_requested,
		left_course, readmitted, test_user, not_same_as
		FROM learners WHERE `+where+" ORDER BY merged, merged_at", args...)
	if err != nil {
		return nil, err
	}
	people := workshop.CombineEntries(entries)
	var section string
	var until time.Time
	return people, entriesOf(people).each(ctx, db, "SELECT learner, section, until FROM extensions WHERE learner IN {entries}",
		[]any{&section, timeColumn(&until)},
		func(l *workshop.Learner) { l.AddExtension(section, until) })
}

// loadPerson finds a person, deleted or not, by the ID of any of their entries.
func loadPerson(ctx context.Context, db querier, id string) (*workshop.Learner, error) {
	const main = "(SELECT coalesce(nullif(merged, ''), id) FROM learners WHERE id = ?1)"
	l, err := first(loadPeople(ctx, db, "id = "+main+" OR merged = "+main, id))
	if err == nil {
		l.Entry = id
	}
	return l, err
}

// loadMember is loadPerson within a workshop.
func loadMember(ctx context.Context, db querier, workshopID, id string) (*workshop.Learner, error) {
	l, err := loadPerson(ctx, db, id)
	if err == nil && l.Workshop != workshopID {
		return nil, workshop.ErrNone
	}
	return l, err
}

// changePerson runs a change to one person, and adds the text that it returns to the history.
func (s *recordsT) changePerson(
	ctx context.Context, w *workshop.Workshop, id string, do func(*sql.Tx, *workshop.Learner) (string, error),
) error {
	return s.changeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		l, err := loadMember(ctx, tx, w.ID, id)
		if err != nil {
			return err
		}
		what, err := do(tx, l)
		if err != nil {
			return err
		}
		return s.recordChange(tx, w, what, l.ID)
	})
}

// Learner finds a person who has access, by the ID of any of their entries.
func (s *recordsT) Learner(ctx context.Context, id string) (*workshop.Learner, error) {
	l, err := loadPerson(ctx, s.db.read, id)
	if err == nil && l.Access() != nil {
		return nil, workshop.ErrNone
	}
	return l, err
}

// Learners returns the people in a workshop, sorted by name.
func (s *recordsT) Learners(ctx context.Context, workshopID string) ([]*workshop.Learner, error) {
	return loadLearners(ctx, s.db.read, workshopID)
}

func loadLearners(ctx context.Context, db querier, workshopID string) ([]*workshop.Learner, error) {
	return sortedByName(loadPeople(ctx, db, "workshop = ? AND trial = 0 AND deleted = 0", workshopID))
}

// DeletedLearners returns the people in a workshop who can be restored, sorted by name.
func (s *recordsT) DeletedLearners(ctx context.Context, workshopID string) ([]*workshop.Learner, error) {
	return sortedByName(loadPeople(ctx, s.db.read, "workshop = ? AND trial = 0 AND deleted > 0", workshopID))
}

func sortedByName(people []*workshop.Learner, err error) ([]*workshop.Learner, error) {
	keys := make(map[*workshop.Learner]string, len(people))
	for _, l := range people {
		keys[l] = personname.Fold(l.Name) + "\x00" + l.Key + "\x00" + l.ID
	}
	slices.SortFunc(people, func(a, b *workshop.Learner) int { return cmp.Compare(keys[a], keys[b]) })
	return people, err
}

// markSeen records a learner's activity. It returns ErrNone if they were erased during the
// request, so that the transaction stores nothing about them.
func markSeen(tx *sql.Tx, learner string, now int64) error {
	return translateNoRows(tx.QueryRow("UPDATE learners SET seen = ? WHERE id = ? RETURNING id", now, learner).Scan(&learner))
}

// touch makes open boards reload the learner's row, and the outbox check their grades.
func touch(tx *sql.Tx, learner string) error {
	if _, err := tx.Exec("UPDATE learners SET revision = revision + 1 WHERE id = ?", learner); err != nil {
		return err
	}
	return markStale(tx, learner)
}

// Person finds a person, deleted or not, by the ID of any of their entries.
func (s *recordsT) Person(ctx context.Context, id string) (*workshop.Learner, error) {
	return loadPerson(ctx, s.db.read, id)
}

// Member finds a person, deleted or not. It returns ErrNone if they are in another workshop.
func (s *recordsT) Member(ctx context.Context, workshopID, id string) (*workshop.Learner, error) {
	return loadMember(ctx, s.db.read, workshopID, id)
}

// AllLearners is [Store.Learners] with the deleted people, whose work still takes up space.
func (s *recordsT) AllLearners(ctx context.Context, workshopID string) ([]*workshop.Learner, error) {
	return sortedByName(loadPeople(ctx, s.db.read, "workshop = ? AND trial = 0", workshopID))
}
