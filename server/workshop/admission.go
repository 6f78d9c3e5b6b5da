package workshop

import (
	"slices"
	"strings"

	"quorumlab/server/workshop/personname"
)

// ErrNotAdmitted keeps a second name from rehearsing the exam, and a typed name from using up a classmate's attempt.
var ErrNotAdmitted = Invalid("staff must admit you before you can begin. They see that you are waiting, and this page " +
	"updates when they do. If they sent you a personal link, open that instead")

// IsPreview reports whether the entry stands in for a student: a staff member's preview, or an LMS's Student View.
func (l *Learner) IsPreview() bool { return l.Trial || l.Test }

// AwaitsAdmission reports whether someone has joined, and the server has only their word for who they are.
func (l *Learner) AwaitsAdmission() bool {
	return !l.Admitted && !l.Seen.IsZero() && !l.IsPreview() && l.Access() == nil
}

// Applicant is someone who waits to be admitted to the exam.
type Applicant struct {
	*Learner
	Doubt string // why staff should check who this is, or ""
}

// Admissions is what staff need to decide who may start the exam.
type Admissions struct {
	Waiting []Applicant
	Shared  [][]*Learner // the people of each browser that has had several
	Allowed int          // people who may start
	Absent  int          // people on the roster who have not joined
}

// NewAdmissions takes the people of a workshop, and the entries of each browser that has had several.
func NewAdmissions(people []*Learner, browsers [][]string) *Admissions {
	a := &Admissions{}
	byEntry := map[string]*Learner{}
	for _, l := range people {
		for _, id := range l.EntryIDs() {
			byEntry[id] = l
		}
	}
	for _, entries := range browsers {
		var names []*Learner
		for _, id := range entries {
			if l := byEntry[id]; l != nil && !l.IsPreview() && !slices.Contains(names, l) {
				names = append(names, l)
			}
		}
		listed := slices.ContainsFunc(a.Shared, func(other []*Learner) bool { return slices.Equal(other, names) })
		if len(names) > 1 && !listed {
			a.Shared = append(a.Shared, names)
		}
	}
	hasRoster := slices.ContainsFunc(people, (*Learner).OnRoster)
	similar := similarNames(people)
	for _, l := range people {
		switch {
		case l.AwaitsAdmission():
			a.Waiting = append(a.Waiting, Applicant{l, a.doubtAbout(l, similar[l], hasRoster)})
		case l.IsPreview() || l.Access() != nil:
		case l.Admitted:
			a.Allowed++
		default:
			a.Absent++
		}
	}
	return a
}

func (a *Admissions) doubtAbout(l, similar *Learner, hasRoster bool) string {
	var doubts []string
	for _, names := range a.Shared {
		if i := slices.Index(names, l); i >= 0 {
			doubts = append(doubts, "same browser as "+names[Bit(i == 0)].Name)
			break
		}
	}
	if similar != nil {
		doubts = append(doubts, "similar name to "+similar.Name)
	}
	if hasRoster && !l.OnRoster() {
		doubts = append(doubts, "not on the roster")
	}
	return strings.Join(doubts, "; ")
}

// similarNames pairs people who have joined, and whose names differ by one added word. Someone who finds their name
// taken adds an initial, and then either of the two can be the real one.
func similarNames(people []*Learner) map[*Learner]*Learner {
	joined := slices.DeleteFunc(slices.Clone(people), func(l *Learner) bool { return l.Seen.IsZero() || l.IsPreview() })
	byKey, similar := map[string]*Learner{}, map[*Learner]*Learner{}
	for _, l := range joined {
		byKey[personname.Key(l.Name)] = l
	}
	for _, l := range joined {
		words := strings.Fields(personname.Key(l.Name))
		for i := range words {
			if other := byKey[strings.Join(slices.Concat(words[:i], words[i+1:]), " ")]; other != nil {
				similar[l], similar[other] = other, l
			}
		}
	}
	return similar
}

// Batch is a set of people whom one button admits. A form names them, so that it admits no one whom staff did not see.
type Batch []string

// Field returns the value of the button.
func (b Batch) Field() string { return strings.Join(b, " ") }

// Room returns the people who are waiting and raise no doubt.
func (a *Admissions) Room() Batch { return a.batch(false) }

// Doubted returns the others who are waiting.
func (a *Admissions) Doubted() Batch { return a.batch(true) }

func (a *Admissions) batch(doubted bool) (ids Batch) {
	for _, one := range a.Waiting {
		if (one.Doubt != "") == doubted {
			ids = append(ids, one.ID)
		}
	}
	return ids
}
