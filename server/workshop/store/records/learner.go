package records

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/personname"
	"quorumlab/server/workshop/store/sqldb"
)

// LoadPeople combines the entries that match a condition, which must select whole people.
func LoadPeople(ctx context.Context, db sqldb.Querier, where string, args ...any) ([]*workshop.Learner, error) {
	entries, err := sqldb.SelectAll(ctx, db, func(l *workshop.Learner) []any {
		return []any{
			&l.ID, &l.Workshop, &l.Name, &l.Key, &l.Email, &l.LMS, sqldb.TimeColumn(&l.Until), &l.Trial, &l.Merged,
			sqldb.TimeColumn(&l.Joined), sqldb.TimeColumn(&l.Seen), sqldb.TimeColumn(&l.Deleted), sqldb.TimeColumn(&l.MergedAt), &l.Parent,
			&l.ExtraMinutes, &l.ExtraAttempts, &l.Bytes, &l.Revision, &l.Seat, &l.Group, &l.ErasedAttempts,
			sqldb.TimeColumn(&l.ErasureRequested), sqldb.TimeColumn(&l.Left), &l.Readmitted, &l.Test, &l.NotSameAs,
			&l.Admitted,
		}
	}, `SELECT id, workshop, name, key, email, lms, until, trial, merged, joined, seen, deleted, merged_at, parent,
		extra_minutes, extra_attempts, bytes, revision, seat, group_name, erased_attempts, erasure_requested,
		left_course, readmitted, test_user, not_same_as, admitted
		FROM learners WHERE `+where+" ORDER BY merged, merged_at", args...)
	if err != nil {
		return nil, err
	}
	people := workshop.CombineEntries(entries)
	var section string
	var until time.Time
	return people, sqldb.EntriesOf(people).Each(ctx, db, "SELECT learner, section, until FROM extensions WHERE learner IN {entries}",
		[]any{&section, sqldb.TimeColumn(&until)},
		func(l *workshop.Learner) { l.AddExtension(section, until) })
}

// LoadPerson finds a person, deleted or not, by the ID of any of their entries.
func LoadPerson(ctx context.Context, db sqldb.Querier, id string) (*workshop.Learner, error) {
	const main = "(SELECT coalesce(nullif(merged, ''), id) FROM learners WHERE id = ?1)"
	l, err := sqldb.First(LoadPeople(ctx, db, "id = "+main+" OR merged = "+main, id))
	if err == nil {
		l.Entry = id
	}
	return l, err
}

// LoadMember is LoadPerson within a workshop.
func LoadMember(ctx context.Context, db sqldb.Querier, workshopID, id string) (*workshop.Learner, error) {
	l, err := LoadPerson(ctx, db, id)
	if err == nil && l.Workshop != workshopID {
		return nil, workshop.ErrNone
	}
	return l, err
}

// ChangePerson runs a change to one person, and adds the text that it returns to the history.
func (s *Store) ChangePerson(
	ctx context.Context, w *workshop.Workshop, id string, do func(*sql.Tx, *workshop.Learner) (string, error),
) error {
	return s.ChangeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		l, err := LoadMember(ctx, tx, w.ID, id)
		if err != nil {
			return err
		}
		what, err := do(tx, l)
		if err != nil {
			return err
		}
		return s.RecordChange(tx, w, what, l.ID)
	})
}

// Learner finds a person who has access, by the ID of any of their entries.
func (s *Store) Learner(ctx context.Context, id string) (*workshop.Learner, error) {
	l, err := LoadPerson(ctx, s.db.Read, id)
	if err == nil && l.Access() != nil {
		return nil, workshop.ErrNone
	}
	return l, err
}

// Learners returns the people in a workshop, sorted by name.
func (s *Store) Learners(ctx context.Context, workshopID string) ([]*workshop.Learner, error) {
	return LoadLearners(ctx, s.db.Read, workshopID)
}

// LoadLearners returns the people in a workshop by name, without previews and deleted people.
func LoadLearners(ctx context.Context, db sqldb.Querier, workshopID string) ([]*workshop.Learner, error) {
	return SortedByName(LoadPeople(ctx, db, "workshop = ? AND trial = 0 AND deleted = 0", workshopID))
}

// DeletedLearners returns the people in a workshop who can be restored, sorted by name.
func (s *Store) DeletedLearners(ctx context.Context, workshopID string) ([]*workshop.Learner, error) {
	return SortedByName(LoadPeople(ctx, s.db.Read, "workshop = ? AND trial = 0 AND deleted > 0", workshopID))
}

func SortedByName(people []*workshop.Learner, err error) ([]*workshop.Learner, error) {
	keys := make(map[*workshop.Learner]string, len(people))
	for _, l := range people {
		keys[l] = personname.Fold(l.Name) + "\x00" + l.Key + "\x00" + l.ID
	}
	slices.SortFunc(people, func(a, b *workshop.Learner) int { return cmp.Compare(keys[a], keys[b]) })
	return people, err
}

// MarkSeen records a learner's activity. It returns ErrNone if they were erased during the
// request, so that the transaction stores nothing about them.
func MarkSeen(tx *sql.Tx, learner string, now int64) error {
	return sqldb.TranslateNoRows(tx.QueryRow("UPDATE learners SET seen = ? WHERE id = ? RETURNING id", now, learner).Scan(&learner))
}

// Touch makes open boards reload the learner's row, and the outbox check their grades.
func Touch(tx *sql.Tx, learner string) error {
	if _, err := tx.Exec("UPDATE learners SET revision = revision + 1 WHERE id = ?", learner); err != nil {
		return err
	}
	return markStale(tx, learner)
}

// Person finds a person, deleted or not, by the ID of any of their entries.
func (s *Store) Person(ctx context.Context, id string) (*workshop.Learner, error) {
	return LoadPerson(ctx, s.db.Read, id)
}

// Member finds a person, deleted or not. It returns ErrNone if they are in another workshop.
func (s *Store) Member(ctx context.Context, workshopID, id string) (*workshop.Learner, error) {
	return LoadMember(ctx, s.db.Read, workshopID, id)
}

// AllLearners is [Store.Learners] with the deleted people, whose work still takes up space.
func (s *Store) AllLearners(ctx context.Context, workshopID string) ([]*workshop.Learner, error) {
	return SortedByName(LoadPeople(ctx, s.db.Read, "workshop = ? AND trial = 0", workshopID))
}

// DisplayName is the SQL for the name under which learners know a row of instructors.
const DisplayName = "coalesce(nullif(display_name, ''), name)"

func LoadDuplicates(ctx context.Context, db sqldb.Querier, workshopID string) ([]workshop.Duplicate, error) {
	// Most workshops have only one kind of people, and need not load them.
	const fromLMS = "EXISTS (SELECT 1 FROM learner_identities WHERE learner = learners.id AND " + IssuedByLMS + ")"
	kinds, err := sqldb.SelectAll(ctx, db, func(kind *bool) []any { return []any{kind} },
		"SELECT DISTINCT "+fromLMS+" FROM learners WHERE workshop = ? AND trial = 0 AND deleted = 0", workshopID)
	if err != nil || len(kinds) < 2 {
		return nil, err
	}
	people, err := LoadLearners(ctx, db, workshopID)
	if err != nil {
		return nil, err
	}
	isMember := map[*workshop.Learner]bool{}
	err = sqldb.EntriesOf(people).Each(ctx, db, "SELECT learner FROM learner_identities WHERE "+IssuedByLMS+" AND learner IN {entries}",
		nil, func(l *workshop.Learner) { isMember[l] = true })
	members := slices.DeleteFunc(slices.Clone(people), func(l *workshop.Learner) bool { return !isMember[l] })
	others := slices.DeleteFunc(people, func(l *workshop.Learner) bool { return isMember[l] })
	return workshop.FindDuplicates(members, others), err
}

// countPeople is followed by a workshop's ID.
const countPeople = "SELECT count(*) FROM learners WHERE merged = '' AND trial = 0 AND deleted = 0 AND workshop = "

// CheckCapacity fails a transaction that has added too many people.
func CheckCapacity(tx *sql.Tx, workshopID string) error {
	return sqldb.CheckCount(tx, workshop.MaxLearners, workshop.ErrFull, countPeople+"? AND left_course = 0", workshopID)
}

const IssuedByLMS = "issuer LIKE '" + workshop.LMSIssuerPrefix + "%'"

// markStale makes the outbox check the grades of the person whom an entry belongs to.
func markStale(tx *sql.Tx, entry string) error {
	const main = "(SELECT coalesce(nullif(merged, ''), id) FROM learners WHERE id = ?1)"
	_, err := tx.Exec("UPDATE lti_members SET stale = stale + 1 WHERE learner IN "+
		"(SELECT id FROM learners WHERE id = "+main+" OR merged = "+main+")", entry)
	return err
}
