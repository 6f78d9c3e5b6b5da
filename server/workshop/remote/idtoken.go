package remote

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
)

// This file verifies OpenID Connect ID tokens, for LTI launches and for single sign-on, and binds each one to the
// browser that asked for it.

const (
	// MaxAge is how long a sign-in can take, and how old a token can be whatever its own expiry.
	MaxAge = 10 * time.Minute
	// maxSkew is how far an issuer's clock can be ahead.
	maxSkew = 5 * time.Minute
	// ReplayWindow is how long a used nonce must be remembered.
	ReplayWindow = MaxAge + 2*maxSkew
)

// Proof is a secret that only the browser stores during a sign-in. The state, the nonce and the PKCE verifier are
// derived from it, so a token is useless in another browser, and an anonymous request stores nothing on the server.
type Proof string

// NewProof returns a random proof.
func NewProof() Proof { return Proof(rand.Text()) }

// Derive returns a value for one purpose, which reveals neither the proof nor the other values.
func (p Proof) Derive(purpose string) string {
	sum := sha256.Sum256([]byte(purpose + "\x00" + string(p)))
	return hex.EncodeToString(sum[:])
}

// State returns the state parameter, which also names the proof in the browser.
func (p Proof) State() string { return p.Derive("state")[:32] }

// Nonce returns the nonce that the token must have.
func (p Proof) Nonce() string { return p.Derive("nonce") }

// Reason is the kind of a refusal. It selects the advice for the user.
type Reason string

// Reasons for a refusal.
const (
	Expired       Reason = "expired"
	Replayed      Reason = "replayed"
	OtherBrowser  Reason = "other-browser"
	Untrusted     Reason = "untrusted"     // wrongly signed or malformed
	Misconfigured Reason = "misconfigured" // meant for another client or deployment
	Declined      Reason = "declined"      // by the issuer
	Unreachable   Reason = "unreachable"
)

// Refusal is why a sign-in failed. Its text is for the administrator, and contains no token.
type Refusal struct {
	Reason Reason
	error
}

// Refuse returns a [Refusal].
func Refuse(reason Reason, format string, args ...any) error {
	return Refusal{reason, fmt.Errorf(format, args...)}
}

// ExpectedToken is whom a token must come from, and be meant for.
type ExpectedToken struct {
	Issuer, ClientID string
	Keys             oidc.KeySet
}

var algorithms = []string{
	oidc.RS256, oidc.RS384, oidc.RS512, oidc.PS256, oidc.PS384, oidc.PS512, oidc.ES256, oidc.ES384, oidc.ES512, oidc.EdDSA,
}

// Verify checks everything about a token except its nonce; see [Proof.Check]. Every error is a [Refusal].
func (e ExpectedToken) Verify(ctx context.Context, raw string, now time.Time) (*oidc.IDToken, error) {
	// The checks that are skipped here follow below, where each gets its own reason.
	config := &oidc.Config{SkipIssuerCheck: true, SkipClientIDCheck: true, SupportedSigningAlgs: algorithms}
	config.Now = func() time.Time { return now }
	token, err := oidc.NewVerifier(e.Issuer, e.Keys, config).Verify(ctx, raw)
	if expired, ok := errors.AsType[*oidc.TokenExpiredError](err); ok {
		return nil, Refuse(Expired, "the token expired at %s; check both clocks", expired.Expiry.UTC().Format(time.RFC3339))
	} else if err != nil && strings.Contains(err.Error(), "fetching keys") { // the library does not wrap this error
		return nil, Refuse(Unreachable, "%w", err)
	} else if err != nil {
		return nil, Refuse(Untrusted, "%w", err)
	}
	var claims struct {
		Party string `json:"azp"`
	}
	if err := token.Claims(&claims); err != nil {
		return nil, Refuse(Untrusted, "%w", err)
	}
	switch age := now.Sub(token.IssuedAt); {
	case token.Issuer != e.Issuer:
		return nil, Refuse(Misconfigured, "the token is from the issuer %q, not %q", token.Issuer, e.Issuer)
	case !e.isAudience(token.Audience, claims.Party):
		return nil, Refuse(Misconfigured, "the token is for the client %q (azp %q), not %q", token.Audience,
			claims.Party, e.ClientID)
	case age > MaxAge || age < -maxSkew:
		return nil, Refuse(Expired, "the token was issued at %s; check both clocks", token.IssuedAt.UTC().Format(time.RFC3339))
	case token.Subject == "" || len(token.Subject) > 255:
		return nil, Refuse(Misconfigured, "the token does not identify a user: the claim sub is missing or too long")
	}
	return token, nil
}

// isAudience requires azp if a token has several audiences.
func (e ExpectedToken) isAudience(audience []string, party string) bool {
	for _, client := range audience {
		if client == e.ClientID {
			return party == client || party == "" && len(audience) == 1
		}
	}
	return false
}

// Check refuses a nonce that was not made for the browser with this proof.
func (p Proof) Check(nonce string) error {
	if p == "" {
		return Refuse(OtherBrowser, "the browser has no record of this sign-in: it took too long, was already completed, "+
			"began elsewhere, or cookies are blocked")
	} else if nonce != p.Nonce() {
		return Refuse(OtherBrowser, "the token's nonce belongs to another sign-in")
	}
	return nil
}
