package workshop

import (
	"slices"
	"strings"

	"quorumlab/server/workshop/personname"
)

// Errors of joining.
var (
	ErrFull  = Invalid("a workshop can have at most %d people", MaxLearners)
	ErrTaken = InField("name", Invalid("someone with this name has already joined. If that was you, use your personal link, "+
		"or ask your instructor for a new one. Otherwise, add an initial to your name, and tell your instructor"))
	ErrNamesakes = InField("identifier", Invalid("several people on the roster have this name. "+
		"Enter your email address or student ID as it is on the roster, or use your personal link"))
	ErrUnproven = InField("identifier", Invalid("this name is on the roster. To show that it is yours, enter your "+
		"email address or student ID as your instructor has it, or use your personal link"))
	ErrMismatch = InField("identifier", Invalid("the roster has another email address or student ID for this name. "+
		"Try the other one, or ask your instructor for a personal link"))
	ErrRemoved     = InField("name", Invalid("someone with this name was removed from the workshop. Ask your instructor"))
	ErrNotOnRoster = InField("name", Invalid("only people on the roster can join this workshop, and this name is not on it. "+
		"Enter your name as it is on the roster, use your personal link, or ask your instructor"))
	ErrAddressRequired = InField("identifier", Invalid("only people on the roster can join this workshop. "+
		"Enter your email address as your instructor has it, or ask your instructor"))
	ErrAddress = InField("identifier", Invalid("the roster lists some people only by email address. "+
		"Enter your address as your instructor has it"))
)

// SimilarNameError is returned when the learner must say whether they are the person with this name.
// "Li Wang" and "Wang Li" can be different people, so the server does not guess.
type SimilarNameError string

func (n SimilarNameError) Error() string { return "the workshop has a similar name: " + string(n) }

// JoinRequest is what a learner entered in the join form.
type JoinRequest struct {
	Name        string
	Identifier  string // an email address or ID, which shows that a roster entry is theirs
	SomeoneElse bool   // the answer to a SimilarNameError error
}

// Match returns the unclaimed roster entry that the request identifies, or nil for a new person. candidates are the
// people with a similar name, and the unnamed ones, including those who are deleted.
func (r JoinRequest) Match(w *Workshop, candidates []*Learner) (*Learner, error) {
	var same, similar, unnamed []*Learner
	for _, l := range candidates {
		if l.Unnamed() && l.EntryNamed(r.Name) == "" {
			unnamed = append(unnamed, l)
			continue
		}
		similar = append(similar, l)
		if l.Entry = l.EntryNamed(r.Name); l.Entry != "" {
			same = append(same, l)
		}
	}
	present := func(l *Learner) bool { return l.Deleted.IsZero() }
	unclaimed := func(l *Learner) bool { return l.Seen.IsZero() && present(l) }
	if i := slices.IndexFunc(unnamed, func(l *Learner) bool { return l.identifiedBy(r.Identifier) }); i >= 0 {
		same = unnamed[i : i+1]
	}
	if len(same) > 1 && slices.ContainsFunc(same, unclaimed) {
		same = slices.DeleteFunc(same, func(l *Learner) bool { return !l.identifiedBy(r.Identifier) })
		if len(same) != 1 {
			return nil, ErrNamesakes
		}
	}
	switch {
	case len(same) == 1 && unclaimed(same[0]):
		return same[0], nil
	case slices.ContainsFunc(same, present):
		return nil, ErrTaken
	case len(same) > 0:
		return nil, ErrRemoved
	case len(similar) > 0 && !r.SomeoneElse:
		return nil, SimilarNameError(similar[max(0, slices.IndexFunc(similar, unclaimed))].Name)
	case slices.ContainsFunc(unnamed, unclaimed) && w.RosterOnly:
		return nil, ErrAddressRequired
	case slices.ContainsFunc(unnamed, unclaimed) && !r.SomeoneElse:
		return nil, ErrAddress
	case w.RosterOnly:
		return nil, ErrNotOnRoster
	}
	return nil, nil
}

// EntryNamed returns the ID of the person's entry with this name, or "".
func (l *Learner) EntryNamed(name string) string {
	for _, entry := range append([]*Learner{l}, l.Aliases()...) {
		if personname.Equal(entry.Name, name) {
			return entry.ID
		}
	}
	return ""
}

// Proves reports whether the request has something that the roster knows about a person, besides their name.
func (r JoinRequest) Proves(l *Learner) bool {
	return l.identifiedBy(r.Identifier) || l.Unnamed() && l.identifiedBy(r.Name)
}

// CheckProof lets a name suffice only if the roster has nothing else. Staff must then admit the person to an exam.
func (r JoinRequest) CheckProof(l *Learner) error {
	switch {
	case r.Proves(l) || len(l.identifiers()) == 0:
		return nil
	case strings.TrimSpace(r.Identifier) == "":
		return ErrUnproven
	}
	return ErrMismatch
}

// identifiers omits the key of a roster that has only names.
func (l *Learner) identifiers() []string {
	known := []string{l.Email, l.EntryByID(l.RosterEntry).RosterID()}
	return slices.DeleteFunc(known, func(text string) bool { return text == "" })
}

// identifiedBy ignores leading zeros, because a spreadsheet drops them from IDs.
func (l *Learner) identifiedBy(text string) bool {
	text = strings.TrimLeft(strings.TrimSpace(text), "0")
	return text != "" && slices.ContainsFunc(l.identifiers(), func(known string) bool {
		return strings.EqualFold(text, strings.TrimLeft(known, "0"))
	})
}
