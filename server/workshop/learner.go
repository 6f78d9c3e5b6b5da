package workshop

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"quorumlab/server/workshop/personname"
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

	Group            string
	ErasedAttempts   int       // exam attempts that were used before the person erased their data
	ErasureRequested time.Time // zero unless a request waits for staff

	Left       time.Time // when they left their LMS course, which ends their access; see [Learner.Access]
	Readmitted bool      // staff have given them access after they left
	Test       bool      // an LMS's stand-in for a student
	Admitted   bool      // more than a typed name says who they are, so they may start the exam
	NotSameAs  string    // the entries that staff have told apart from this one, separated by spaces

	Entry       string // the entry by which the person was looked up
	RosterEntry string // the entry that has Key, Email and LMS
	Parent      string // the entry that this one was merged into directly
	Revision    int64  // increases when the row on the board changes
	Seat        int    // selects the incidents; 0 until the entry has opened one

	aliases    []*Learner           // the entries other than the main one
	extensions map[string]time.Time // by section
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
func (l *Learner) Aliases() []*Learner { return l.aliases }

// Extensions returns the person's extensions by section. The caller must not change them.
func (l *Learner) Extensions() map[string]time.Time { return l.extensions }

// AddExtension records the extension of one entry for a person from [CombineEntries]. The latest one applies.
func (l *Learner) AddExtension(section string, until time.Time) {
	l.extensions[section] = latest(l.extensions[section], until)
}

// CombineEntries turns main entries into people who include the entries that were merged into them. A main entry must
// come before those, or they are dropped.
func CombineEntries(entries []*Learner) (people []*Learner) {
	mains := map[string]*Learner{}
	for _, l := range entries {
		if l.Merged == "" {
			l.extensions, l.RosterEntry = map[string]time.Time{}, l.ID
			people, mains[l.ID] = append(people, l), l
		} else if main := mains[l.Merged]; main != nil {
			main.absorb(l)
			mains[l.ID] = main
		}
	}
	return people
}

func (l *Learner) absorb(alias *Learner) {
	l.aliases = append(l.aliases, alias)
	l.Until, l.Seen = latest(l.Until, alias.Until), latest(l.Seen, alias.Seen)
	l.ExtraMinutes, l.ExtraAttempts = max(l.ExtraMinutes, alias.ExtraMinutes), max(l.ExtraAttempts, alias.ExtraAttempts)
	l.Group, l.ErasureRequested = cmp.Or(l.Group, alias.Group), latest(l.ErasureRequested, alias.ErasureRequested)
	if alias.Left.IsZero() { // leaving marks all entries, so one without the mark was enrolled when it was merged
		l.Left = time.Time{}
	}
	l.Readmitted = l.Readmitted || alias.Readmitted
	l.Admitted = l.Admitted || alias.Admitted
	l.Test = l.Test && alias.Test
	l.ErasedAttempts += alias.ErasedAttempts
	l.Bytes += alias.Bytes
	l.Revision += alias.Revision
	if alias.Key != "" && (l.Key == "" || l.RosterID() == "" && alias.RosterID() != "") {
		l.Key, l.Email, l.LMS, l.RosterEntry = alias.Key, alias.Email, alias.LMS, alias.ID
		l.Group = cmp.Or(alias.Group, l.Group)
	}
}

// RosterID is empty if the person is on no roster, or on one that has only names.
func (l *Learner) RosterID() string {
	if personname.Equal(l.Key, l.Name) {
		return ""
	}
	return l.Key
}

// OnRoster reports whether an import has added or matched the person.
func (l *Learner) OnRoster() bool { return l.Key != "" && !l.Trial }

// Unnamed reports whether the roster had only an email address for the person, who has not entered a name yet.
func (l *Learner) Unnamed() bool { return l.Email != "" && strings.EqualFold(l.Name, l.Email) }

// HasExtension reports whether the person has an extension for the workshop or any section.
func (l *Learner) HasExtension() bool {
	last := l.Until
	for _, until := range l.Extensions() {
		last = latest(last, until)
	}
	return !last.IsZero()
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
