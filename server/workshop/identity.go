package workshop

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"quorumlab/server/workshop/personname"
	"quorumlab/server/workshop/sheet"
)

// LMSIssuerPrefix keeps the users of an LMS apart from those of an identity provider with the same issuer.
const LMSIssuerPrefix = "lti:"

// Identity is a person for whom an LMS or an identity provider vouches. Only Issuer and Subject identify them.
type Identity struct {
	Issuer, Subject        string
	Source                 string // the issuer's name for people
	Name, Email, StudentID string // each can be empty
	// Doubt tells the operator why there is no Email, or why it does not prove membership of its domain.
	Doubt string
}

// Errors of signing in.
var (
	ErrSignInRequired = Invalid("this workshop admits only people who sign in. Open it from your LMS course")
	ErrSignInEntry    = InField("name",
		Invalid("the person with this name signs in through their LMS course or single sign-on. If that is you, do the same"))
	ErrDeleted = Invalid("staff have removed you from this workshop. Ask your instructor")
)

// FitName makes text from another system a valid name, or returns "". A name that was too long ends in an ellipsis.
func FitName(text string, length int) string {
	name := []rune(sheet.Clean(text))
	if len(name) <= length {
		return string(name)
	}
	return strings.TrimSpace(string(name[:length-1])) + "…"
}

// fitDistinct is [FitName] for text that tells people or groups apart. A hash of the whole text follows the ellipsis.
func fitDistinct(text string, length int) string {
	text = sheet.Clean(text)
	if FitName(text, length) == text {
		return text
	}
	hash := Hash(strings.ToLower(text))[:8]
	return FitName(text, length-len(hash)) + hash
}

var shortenedEnd = regexp.MustCompile(`…[0-9a-f]{8}$`)

// IsShortened reports whether the name of a person or an LMS section was too long to store.
func IsShortened(name string) bool { return shortenedEnd.MatchString(name) }

// DisplayName is a valid name even if the issuer withholds the person's.
func (who Identity) DisplayName() string {
	return cmp.Or(fitDistinct(who.Name, MaxName), fitDistinct(who.Email, MaxName), who.placeholder())
}

func (who Identity) placeholder() string { return "User " + Hash(who.Subject)[:6] }

// Label describes the identity to its owner.
func (who Identity) Label() string {
	return cmp.Or(fitDistinct(who.Email, MaxName), who.DisplayName()) + " at " + who.Source
}

// FromLMS reports whether the issuer is an LMS, whose courses are rosters.
func (who Identity) FromLMS() bool { return strings.HasPrefix(who.Issuer, LMSIssuerPrefix) }

// MatchPlace returns the index of the one place on a roster that is meant for the person, or -1. The places must be
// unclaimed: an entry that someone has used is never handed over because of a name or an address.
func (who Identity) MatchPlace(places []*Learner) int {
	for _, matches := range []func(*Learner) bool{
		func(l *Learner) bool { return sameText(who.StudentID, l.Key) },
		func(l *Learner) bool { return sameText(who.Email, l.Email) },
		func(l *Learner) bool { return l.Email == "" && who.Name != "" && personname.Equal(who.Name, l.Name) },
	} {
		if i := slices.IndexFunc(places, matches); i >= 0 && !slices.ContainsFunc(places[i+1:], matches) {
			return i
		}
	}
	return -1
}

// NewEntry returns the entry for a person who has no place on the roster. An LMS course is a roster in itself.
func (who Identity) NewEntry(workshopID string) *Learner {
	l := &Learner{Workshop: workshopID, Name: who.DisplayName(), Email: fitDistinct(who.Email, MaxEmail)}
	if who.FromLMS() {
		l.Key = strings.ToLower(fitDistinct(cmp.Or(who.StudentID, who.Email, who.Subject), MaxEmail))
	}
	return l
}

// BetterName returns the name to give a person who has only a placeholder or an address for one, or else "".
func (who Identity) BetterName(l *Learner) string {
	if l.Unnamed() || l.Name == who.placeholder() {
		return fitDistinct(who.Name, MaxName)
	}
	return ""
}

// SignInFacts is what is known when a person from the identity provider wants to enter a workshop.
type SignInFacts struct {
	Person        *Learner // whom the identity signs in as or, if IsNew, the place on the roster that is meant for it
	IsNew         bool     // Person can then be nil
	FromLMS       bool     // an LMS course has admitted Person
	AddressInLMS  bool     // someone whom a course has admitted has the identity's address
	FollowsCourse bool     // the workshop is connected to one
}

// AdmitSignedIn returns why a person may not enter, or nil.
func (w *Workshop) AdmitSignedIn(who Identity, f SignInFacts, now time.Time) error {
	unlisted := w.RosterOnly && (f.Person == nil || !f.Person.OnRoster())
	switch domain := w.CheckDomain(who); {
	case f.IsNew && f.AddressInLMS: // an address does not make this that person, but a second entry would send no grades
		return Invalid("someone with your address belongs, or belonged, to this workshop's LMS course. " +
			"Open the workshop from your LMS course. You can then select “Link an account” to use single sign-on")
	case domain != nil && !f.FromLMS:
		return domain
	case !f.IsNew:
		return f.Person.Access()
	case unlisted && f.FollowsCourse:
		return Invalid("this workshop admits only the members of its LMS course. If you are one, open it from your LMS course")
	case unlisted:
		return Invalid("only people on the roster can join this workshop, and %s is not on it. "+
			"Use your personal link, or ask your instructor", who.Label())
	case f.Person != nil && f.Person.Access() != nil:
		return f.Person.Access()
	}
	return w.Open(now, f.Person)
}

// CheckDomain returns an error if the workshop does not admit the person's email address.
func (r Rules) CheckDomain(who Identity) error {
	switch {
	case r.EmailDomain == "" || who.InDomain(r.EmailDomain):
		return nil
	case strings.HasSuffix(who.Email, "@"+r.EmailDomain):
		return Invalid("this workshop admits only accounts that %s manages, and %s is not one", r.EmailDomain, who.Label())
	case who.Email == "":
		return Invalid("this workshop admits only addresses at %s, and %s has not verified your address", r.EmailDomain,
			who.Source)
	}
	return Invalid("this workshop admits only addresses at %s, and you signed in as %s", r.EmailDomain, who.Email)
}

var domainName = regexp.MustCompile(`^([\pL\d-]{1,63}\.){1,8}[\pL\d-]{1,63}$`)

// checkSignIn validates and normalizes the email domain.
func (r *Rules) checkSignIn() error {
	r.EmailDomain = strings.ToLower(strings.TrimPrefix(strings.TrimSpace(r.EmailDomain), "@"))
	switch {
	case r.EmailDomain == "":
		return nil
	case !domainName.MatchString(r.EmailDomain):
		return InField("email-domain", Invalid("expected one email domain, such as example.edu"))
	case !r.SignInOnly:
		return InField("email-domain", Invalid("an email domain applies only if everyone must sign in. Select that, or clear the domain"))
	}
	return nil
}
