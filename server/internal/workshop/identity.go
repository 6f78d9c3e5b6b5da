package workshop

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"quorumlab/server/class/sheet"
	"quorumlab/server/internal/personname"
)

// LMSIssuerPrefix keeps the users of an LMS apart from those of an identity provider with the same issuer.
const LMSIssuerPrefix = "lti:"

// Identity is a person for whom an LMS or an identity provider vouches. Only Issuer and Subject identify them.
type Identity struct {
	Issuer, Subject        string
	Source                 string // the issuer's name for people
	Name, Email, StudentID string // each can be empty
}

// Errors of signing in.
var (
	ErrSignInRequired = Invalid("this workshop admits only people who sign in. Open it from your LMS course")
	ErrSignInEntry    = InField("name",
		Invalid("the person with this name signs in through their LMS course or single sign-on. If that is you, do the same"))
	ErrDeleted = Invalid("staff have removed you from this workshop. Ask your instructor")
)

// FitName makes text from another system a valid name, or returns "".
func FitName(text string, length int) string {
	name := []rune(sheet.Clean(text))
	return strings.TrimSpace(string(name[:min(len(name), length)]))
}

// DisplayName is a valid name even if the issuer withholds the person's.
func (who Identity) DisplayName() string {
	return cmp.Or(FitName(who.Name, MaxName), FitName(who.Email, MaxName), "User "+Hash(who.Subject)[:6])
}

// Label describes the identity to its owner.
func (who Identity) Label() string {
	return cmp.Or(FitName(who.Email, MaxName), who.DisplayName()) + " at " + who.Source
}

// FromLMS reports whether the issuer is an LMS, whose courses are rosters.
func (who Identity) FromLMS() bool { return strings.HasPrefix(who.Issuer, LMSIssuerPrefix) }

// MatchPlace returns the index of the one place on a roster that is meant for the person, or -1. The places must be
// unclaimed: an entry that someone has used is never handed over because of a name or an address.
func (who Identity) MatchPlace(places []*Learner) int {
	same := func(a, b string) bool { return a != "" && strings.EqualFold(a, b) }
	for _, matches := range []func(*Learner) bool{
		func(l *Learner) bool { return same(who.StudentID, l.Key) },
		func(l *Learner) bool { return same(who.Email, l.Email) },
		func(l *Learner) bool { return l.Email == "" && who.Name != "" && personname.Equal(who.Name, l.Name) },
	} {
		if i := slices.IndexFunc(places, matches); i >= 0 && !slices.ContainsFunc(places[i+1:], matches) {
			return i
		}
	}
	return -1
}

// CheckDomain returns an error if the workshop does not admit the person's email address.
func (r Rules) CheckDomain(who Identity) error {
	switch {
	case r.EmailDomain == "" || strings.HasSuffix(who.Email, "@"+r.EmailDomain):
		return nil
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
