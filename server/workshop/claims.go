package workshop

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Claims is what an ID token or a UserInfo response says.
type Claims map[string]any

func (c Claims) text(name string) string {
	value, _ := c[name].(string)
	return strings.TrimSpace(value)
}

// affirms also accepts the strings and numbers that some providers send in place of true.
func (c Claims) affirms(name string) bool {
	return slices.Contains([]string{"true", "1"}, strings.ToLower(fmt.Sprint(c[name])))
}

func (c Claims) name() string {
	return cmp.Or(c.text("name"), strings.TrimSpace(c.text("given_name")+" "+c.text("family_name")))
}

// SignInPolicy is what the operator has decided about the identity provider.
type SignInPolicy struct {
	Issuer, Source string
	Instructors    []string // email addresses, and domains after an @
	TrustEmail     bool     // its addresses count even if it does not call them verified
}

const googleIssuer = "https://accounts.google.com"

// address returns the email address in some claims, or why it does not count. An address is only ever verified by a
// claim that came with it. Entra ID has xms_edov in place of email_verified.
func (p SignInPolicy) address(c Claims) (email, doubt string) {
	email = strings.ToLower(c.text("email"))
	switch {
	case email == "":
		return "", "the claim email is missing"
	case c.affirms("email_verified") || c.affirms("xms_edov"):
		return email, ""
	case c["xms_edov"] != nil:
		return "", "the claim xms_edov is false, so the tenant has not verified the address's domain"
	case p.TrustEmail:
		return email, ""
	case c["email_verified"] != nil:
		return "", "the claim email_verified is false. " + trustAdvice
	}
	return "", "the claims email_verified and xms_edov are missing. For Entra ID, add the optional claim xms_edov. " + trustAdvice
}

const trustAdvice = "If users cannot choose their own addresses at this provider, set --oidc-trust-email"

// NeedsUserInfo reports whether an ID token leaves out a part of the profile.
func (p SignInPolicy) NeedsUserInfo(token Claims) bool {
	email, _ := p.address(token)
	return token.name() == "" || email == ""
}

// Identify combines a verified ID token with a UserInfo response, which can be nil. The caller must have checked that
// both have the same subject.
func (p SignInPolicy) Identify(token, userInfo Claims) Identity {
	who := Identity{Issuer: p.Issuer, Subject: fmt.Sprint(token["sub"]), Source: p.Source}
	who.Name = cmp.Or(token.name(), userInfo.name(), token.text("preferred_username"), userInfo.text("preferred_username"))
	who.Email, who.Doubt = p.address(token)
	if who.Email == "" && token["xms_edov"] == nil && userInfo.text("email") != "" {
		who.Email, who.Doubt = p.address(userInfo)
	}
	// Anyone can create a Google account with an address that they once had. Only hd says that the domain manages it.
	hosted, domain := strings.ToLower(cmp.Or(token.text("hd"), userInfo.text("hd"))), who.domain()
	switch {
	case who.Email == "" || domain == hosted || hosted != "" && strings.HasSuffix(domain, "."+hosted):
	case hosted != "":
		who.Doubt = fmt.Sprintf("the claim hd is %.80q, so the account does not belong to the domain of its address", hosted)
	case p.Issuer == googleIssuer && domain != "gmail.com":
		who.Doubt = "the claim hd is missing, so this is a personal Google account, and belongs to no domain"
	}
	return who
}

func (who Identity) domain() string { return who.Email[strings.LastIndex(who.Email, "@")+1:] }

// InDomain reports whether the issuer vouches that the person belongs to a domain, which must be in lower case.
func (who Identity) InDomain(domain string) bool {
	return strings.HasSuffix(who.Email, "@"+domain) && who.Doubt == ""
}

// MayInstruct reports whether the operator allows a person to create an instructor account.
func (p SignInPolicy) MayInstruct(who Identity) bool {
	return who.Email != "" && slices.ContainsFunc(p.Instructors, func(allowed string) bool {
		domain, isDomain := strings.CutPrefix(strings.ToLower(allowed), "@")
		return isDomain && who.InDomain(domain) || strings.EqualFold(allowed, who.Email)
	})
}
