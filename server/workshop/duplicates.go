package workshop

import (
	"slices"
	"strings"

	"quorumlab/server/workshop/personname"
)

// Duplicate is a person from an LMS course who may also have joined the workshop in another way.
type Duplicate struct {
	Member, Other *Learner
	Reason        string
}

// ErrDuplicate keeps someone from using the exam attempts of two people.
var ErrDuplicate = Invalid("you may be in this workshop twice. Ask your instructor to check that under People, " +
	"and then begin the exam")

// FindDuplicates pairs the people who came from an LMS with those who have joined without one. It omits the pairs that
// staff have called different.
func FindDuplicates(members, others []*Learner) (all []Duplicate) {
	words := map[*Learner][]string{}
	for _, l := range slices.Concat(members, others) {
		words[l] = strings.Fields(personname.Key(l.Name))
	}
	within := func(part, whole *Learner) bool {
		return !slices.ContainsFunc(words[part], func(word string) bool { return !slices.Contains(words[whole], word) })
	}
	for _, other := range others {
		for _, m := range members {
			reason := ""
			switch {
			case other.Seen.IsZero() || m.Access() != nil || m.Test:
			case sameText(m.Email, other.Email):
				reason = "the same email address"
			case sameText(m.RosterID(), other.RosterID()):
				reason = "the same ID"
			case within(other, m) || within(m, other):
				reason = "a similar name"
			}
			if reason != "" && !m.differsFrom(other) {
				all = append(all, Duplicate{m, other, reason})
			}
		}
	}
	return all
}

func sameText(a, b string) bool { return a != "" && strings.EqualFold(a, b) }

func (l *Learner) differsFrom(other *Learner) bool {
	return slices.ContainsFunc(append([]*Learner{l}, l.Aliases()...), func(entry *Learner) bool {
		return slices.ContainsFunc(other.EntryIDs(), func(id string) bool { return strings.Contains(entry.NotSameAs, id) })
	})
}

// CheckDuplicates returns [ErrDuplicate] if a person could gain an exam attempt by being one of the pairs. Someone
// who joins after a course's member does not block them, or a typed name could keep a classmate out of the exam.
func (w *Workshop) CheckDuplicates(l *Learner, pairs []Duplicate) error {
	includes := func(d Duplicate) bool {
		return d.Other.ID == l.ID || d.Member.ID == l.ID && !d.Other.Joined.After(d.Member.Joined)
	}
	if w.ExamAttempts > 0 && slices.ContainsFunc(pairs, includes) {
		return ErrDuplicate
	}
	return nil
}
