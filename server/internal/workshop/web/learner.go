package web

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
	"strings"
	"time"

	"quorumlab/server/internal/personname"
)

// Learner is a person in a workshop.
//
// A person has one or more entries in the learners table. Merging only links entries: links, sessions
// and work stay with the entry that they were created for, which is what makes a merge reversible.
// A Learner combines the entries under the ID and name of the main one.
type Learner struct {
	ID, Workshop, Name string
	Key, Email, LMS    string    // from the roster
	Until              time.Time // an extension for the whole workshop
	Trial              bool      // a staff member's preview, which no table shows
	Merged             string    // the main entry, if this is another
	Joined, Seen       time.Time // Seen is zero until the person has joined

	Deleted, MergedAt           time.Time
	ExtraMinutes, ExtraAttempts int   // for the exam
	Bytes                       int64 // of stored work

	Entry       string          // the entry by which the person was looked up
	RosterEntry string          // the entry that has Key, Email and LMS
	Parent      string          // the entry that this one was merged into directly
	Revision    int64           // increases when the row on the board changes
	Seat        int             // selects the incidents; 0 until the entry has opened one
	more        *learnerDetails // a pointer, so that Learner stays comparable
}

type learnerDetails struct {
	aliases    []*Learner           // the entries other than the main one
	extensions map[string]time.Time // by section
}

func (l *Learner) details() learnerDetails {
	if l.more == nil {
		return learnerDetails{}
	}
	return *l.more
}

// EntryID returns the entry that new work and credentials belong to.
func (l *Learner) EntryID() string { return cmp.Or(l.Entry, l.ID) }

// EntryIDs returns the IDs of all of the person's entries, the main one first.
func (l *Learner) EntryIDs() []string {
	ids := []string{l.ID}
	for _, alias := range l.Aliases() {
		ids = append(ids, alias.ID)
	}
	return ids
}

// Aliases returns the person's entries other than the main one, in the order in which they were merged.
func (l *Learner) Aliases() []*Learner { return l.details().aliases }

// Extensions returns the person's extensions by section. The caller must not change them.
func (l *Learner) Extensions() map[string]time.Time { return l.details().extensions }

// AddExtension records the extension of one entry for a person from [CombineEntries]. The latest one applies.
func (l *Learner) AddExtension(section string, until time.Time) {
	l.more.extensions[section] = latest(l.more.extensions[section], until)
}

// CombineEntries turns main entries into people who include the entries that were merged into them. A main entry must
// come before those, or they are dropped.
func CombineEntries(entries []*Learner) (people []*Learner) {
	mains := map[string]*Learner{}
	for _, l := range entries {
		if l.Merged == "" {
			l.more, l.RosterEntry = &learnerDetails{extensions: map[string]time.Time{}}, l.ID
			people, mains[l.ID] = append(people, l), l
		} else if main := mains[l.Merged]; main != nil {
			main.absorb(l)
			mains[l.ID] = main
		}
	}
	return people
}

func (l *Learner) absorb(alias *Learner) {
	l.more.aliases = append(l.more.aliases, alias)
	l.Until, l.Seen = latest(l.Until, alias.Until), latest(l.Seen, alias.Seen)
	l.ExtraMinutes, l.ExtraAttempts = max(l.ExtraMinutes, alias.ExtraMinutes), max(l.ExtraAttempts, alias.ExtraAttempts)
	l.Bytes += alias.Bytes
	l.Revision += alias.Revision
	if alias.Key != "" && (l.Key == "" || l.RosterID() == "" && alias.RosterID() != "") {
		l.Key, l.Email, l.LMS, l.RosterEntry = alias.Key, alias.Email, alias.LMS, alias.ID
	}
}

// RosterID is empty if the person is on no roster, or on one that has only names.
func (l *Learner) RosterID() string {
	if personname.Equal(l.Key, l.Name) {
		return ""
	}
	return l.Key
}

// HasExtension reports whether the person has an extension for the workshop or any section.
func (l *Learner) HasExtension() bool {
	last := l.Until
	for _, until := range l.Extensions() {
		last = latest(last, until)
	}
	return !last.IsZero()
}

// loadPeople combines the entries that match a condition, which must select whole people.
func loadPeople(ctx context.Context, db querier, where string, args ...any) ([]*Learner, error) {
	entries, err := selectAll(ctx, db, func(l *Learner) []any {
		return []any{
			&l.ID, &l.Workshop, &l.Name, &l.Key, &l.Email, &l.LMS, timeColumn{&l.Until}, &l.Trial, &l.Merged,
			timeColumn{&l.Joined}, timeColumn{&l.Seen}, timeColumn{&l.Deleted}, timeColumn{&l.MergedAt}, &l.Parent,
			&l.ExtraMinutes, &l.ExtraAttempts, &l.Bytes, &l.Revision, &l.Seat,
		}
	}, `SELECT id, workshop, name, key, email, lms, until, trial, merged, joined, seen, deleted, merged_at, parent,
		extra_minutes, extra_attempts, bytes, revision, seat FROM learners WHERE `+where+" ORDER BY merged, merged_at",
		args...)
	if err != nil {
		return nil, err
	}
	people := CombineEntries(entries)
	var section string
	var until time.Time
	return people, entriesOf(people).each(ctx, db, "SELECT learner, section, until FROM extensions WHERE learner IN {entries}",
		[]any{&section, timeColumn{&until}},
		func(l *Learner) { l.AddExtension(section, until) })
}

// loadPerson finds a person, deleted or not, by the ID of any of their entries.
func loadPerson(ctx context.Context, db querier, id string) (*Learner, error) {
	const main = "(SELECT coalesce(nullif(merged, ''), id) FROM learners WHERE id = ?1)"
	l, err := first(loadPeople(ctx, db, "id = "+main+" OR merged = "+main, id))
	if err == nil {
		l.Entry = id
	}
	return l, err
}

// loadMember is loadPerson within a workshop.
func loadMember(ctx context.Context, db querier, workshopID, id string) (*Learner, error) {
	l, err := loadPerson(ctx, db, id)
	if err == nil && l.Workshop != workshopID {
		return nil, ErrNone
	}
	return l, err
}

// changePerson runs a change to one person, and adds the text that it returns to the history.
func (s *Store) changePerson(
	ctx context.Context, w *Workshop, id string, do func(*sql.Tx, *Learner) (string, error),
) error {
	return s.transactUsingReserve(ctx, lockWorkshop(w.ID), func(tx *sql.Tx) error {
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

// Learner finds a person who is not deleted, by the ID of any of their entries.
func (s *Store) Learner(ctx context.Context, id string) (*Learner, error) {
	l, err := loadPerson(ctx, s.read, id)
	if err == nil && !l.Deleted.IsZero() {
		return nil, ErrNone
	}
	return l, err
}

// Learners returns the people in a workshop, sorted by name.
func (s *Store) Learners(ctx context.Context, workshopID string) ([]*Learner, error) {
	return sortedByName(loadPeople(ctx, s.read, "workshop = ? AND trial = 0 AND deleted = 0", workshopID))
}

// DeletedLearners returns the people in a workshop who can be restored, sorted by name.
func (s *Store) DeletedLearners(ctx context.Context, workshopID string) ([]*Learner, error) {
	return sortedByName(loadPeople(ctx, s.read, "workshop = ? AND trial = 0 AND deleted > 0", workshopID))
}

func sortedByName(people []*Learner, err error) ([]*Learner, error) {
	keys := make(map[*Learner]string, len(people))
	for _, l := range people {
		keys[l] = personname.Fold(l.Name) + "\x00" + l.Key + "\x00" + l.ID
	}
	slices.SortFunc(people, func(a, b *Learner) int { return cmp.Compare(keys[a], keys[b]) })
	return people, err
}

// markSeen records a learner's activity. It returns ErrNone if they were erased during the
// request, so that the transaction stores nothing about them.
func markSeen(tx *sql.Tx, learner string, now int64) error {
	return translateNoRows(tx.QueryRow("UPDATE learners SET seen = ? WHERE id = ? RETURNING id", now, learner).Scan(&learner))
}

// touch makes open boards reload the learner's row.
func touch(tx *sql.Tx, learner string) error {
	_, err := tx.Exec("UPDATE learners SET revision = revision + 1 WHERE id = ?", learner)
	return err
}

// Person finds a person, deleted or not, by the ID of any of their entries.
func (s *Store) Person(ctx context.Context, id string) (*Learner, error) {
	return loadPerson(ctx, s.read, id)
}

// Member finds a person, deleted or not. It returns ErrNone if they are in another workshop.
func (s *Store) Member(ctx context.Context, workshopID, id string) (*Learner, error) {
	return loadMember(ctx, s.read, workshopID, id)
}

// AllLearners is [Store.Learners] with the deleted people, whose work still takes up space.
func (s *Store) AllLearners(ctx context.Context, workshopID string) ([]*Learner, error) {
	return sortedByName(loadPeople(ctx, s.read, "workshop = ? AND trial = 0", workshopID))
}

// Matches reports whether every word of a search occurs in the person's names, email address or ID.
func (l *Learner) Matches(search string) bool {
	if search == "" {
		return true
	}
	text := l.Name + " " + l.Email + " " + l.Key
	for _, alias := range l.Aliases() {
		text += " " + alias.Name
	}
	text = personname.Fold(text)
	missing := func(word string) bool { return !strings.Contains(text, word) }
	return search == l.ID || !slices.ContainsFunc(strings.Fields(personname.Key(search)), missing)
}
