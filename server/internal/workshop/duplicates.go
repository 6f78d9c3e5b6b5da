package workshop

import (
	"slices"
	"strings"

	"quorumlab/server/internal/personname"
)

// Duplicate is a person from an LMS course who may have joined the workshop earlier in another way.
type Duplicate struct {
	Member, Earlier *Learner
	Reason          string
}

// ErrDuplicate keeps someone from using the exam attempts of two people.
var ErrDuplicate = Invalid("you may be in this workshop twice. Ask your instructor to check that under People, " +
	"and then begin the exam")

// FindDuplicates pairs the people who came from an LMS with those who had joined before them without one. It omits the
// pairs that staff have called different. Later arrivals do not count, or a typed name could block someone's exam.
func FindDuplicates(members, others []*Learner) (all []Duplicate) {
	words := map[*Learner][]string{}
	for _, l := range slices.Concat(members, others) {
		words[l] = strings.Fields(personname.Key(l.Name))
	}
	within := func(part, whole *Learner) bool {
		return !slices.ContainsFunc(words[part], func(word string) bool { return !slices.Contains(words[whole], word) })
	}
	for _, earlier := range others {
		for _, m := range members {
			reason := ""
			switch {
			case earlier.Seen.IsZero() || m.Access() != nil || m.Test || earlier.Joined.After(m.Joined):
			case sameText(m.Email, earlier.Email):
				reason = "the same email address"
			case sameText(m.RosterID(), earlier.RosterID()):
				reason = "the same ID"
			case within(earlier, m) || within(m, earlier):
				reason = "a similar name"
			}
			if reason != "" && !m.differsFrom(earlier) {
				all = append(all, Duplicate{m, earlier, reason})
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

// CheckDuplicates returns [ErrDuplicate] if a person could gain an exam attempt by being one of the pairs.
func (w *Workshop) CheckDuplicates(l *Learner, pairs []Duplicate) error {
	includes := func(d Duplicate) bool { return d.Member.ID == l.ID || d.Earlier.ID == l.ID }
	if w.ExamAttempts > 0 && slices.ContainsFunc(pairs, includes) {
		return ErrDuplicate
	}
	return nil
}
