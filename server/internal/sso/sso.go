// Package sso signs people in with an OpenID Connect provider, using the authorization code flow with PKCE.
package sso

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"quorumlab/server/internal/idtoken"
	"quorumlab/server/internal/remote"
)

// CallbackPath is the redirect URI, under the server's public URL.
const CallbackPath = "/oidc/callback"

// discoveryLife is how long the provider's configuration, and a key that it has withdrawn, stay in use.
const discoveryLife = time.Hour

// Provider is this server's registration with an identity provider. It is safe for concurrent use.
type Provider struct {
	Issuer, ClientID, ClientSecret string
	// Instructors are the email addresses, and the domains after an @, that get an instructor account by signing in.
	Instructors []string

	mu    sync.Mutex
	known *discovered
}

type discovered struct {
	endpoint oauth2.Endpoint
	keys     oidc.KeySet
	at       time.Time
}

// Person is who has signed in. Issuer and Subject identify them; the rest can change.
type Person struct {
	Issuer, Subject, Name string
	Email                 string // in lower case, and empty unless the provider has verified it
}

// MayInstruct reports whether the operator allows a person to create an instructor account.
func (p *Provider) MayInstruct(who Person) bool {
	return who.Email != "" && slices.ContainsFunc(p.Instructors, func(allowed string) bool {
		allowed = strings.ToLower(allowed)
		return allowed == who.Email || strings.HasPrefix(allowed, "@") && strings.HasSuffix(who.Email, allowed)
	})
}

func withClient(ctx context.Context) context.Context {
	return oidc.ClientContext(ctx, remote.NewClient(nil))
}

// discover runs on first use, so that a server starts while its provider is down.
func (p *Provider) discover(ctx context.Context) (*discovered, error) {
	p.mu.Lock()
	known := p.known
	p.mu.Unlock()
	if known != nil && time.Since(known.at) < discoveryLife {
		return known, nil
	}
	var config oidc.ProviderConfig
	provider, err := oidc.NewProvider(withClient(ctx), p.Issuer)
	if err == nil {
		err = provider.Claims(&config)
	}
	if _, other := errors.AsType[*oidc.IssuerMismatchError](err); other {
		return nil, idtoken.Refuse(idtoken.Misconfigured, "--oidc-issuer: %w", err)
	} else if err != nil {
		return nil, idtoken.Refuse(idtoken.Unreachable, "cannot read the configuration of --oidc-issuer: %w", err)
	} else if err := remote.CheckURL(config.AuthURL); err != nil {
		return nil, idtoken.Refuse(idtoken.Misconfigured, "authorization_endpoint: %w", err)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.known = &discovered{provider.Endpoint(), oidc.NewRemoteKeySet(withClient(context.Background()), config.JWKSURL),
		time.Now()}
	return p.known, nil
}

// Check fetches the provider's configuration.
func (p *Provider) Check(ctx context.Context) error {
	_, err := p.discover(ctx)
	return err
}

func (p *Provider) config(d *discovered, base string) *oauth2.Config {
	return &oauth2.Config{
		ClientID: p.ClientID, ClientSecret: p.ClientSecret, Endpoint: d.endpoint, RedirectURL: base + CallbackPath,
		Scopes: []string{oidc.ScopeOpenID, "profile", "email"},
	}
}

// AuthRequest returns where to send a browser. base is the server's public URL. With reauthenticate, the provider
// asks for credentials even if it remembers an account.
func (p *Provider) AuthRequest(ctx context.Context, base string, proof idtoken.Proof, reauthenticate bool) (string, error) {
	d, err := p.discover(ctx)
	if err != nil {
		return "", err
	}
	options := []oauth2.AuthCodeOption{oidc.Nonce(proof.Nonce()), oauth2.S256ChallengeOption(proof.Derive("verifier"))}
	if reauthenticate {
		options = append(options, oauth2.SetAuthURLParam("prompt", "login")) // select_account is optional for providers
	}
	return p.config(d, base).AuthCodeURL(proof.State(), options...), nil
}

// Exchange returns the person for whom a code was issued. Every error is an [idtoken.Refusal].
func (p *Provider) Exchange(ctx context.Context, base, code string, proof idtoken.Proof, now time.Time) (Person, error) {
	d, err := p.discover(ctx)
	if err != nil {
		return Person{}, err
	}
	response, err := p.config(d, base).Exchange(withClient(ctx), code, oauth2.VerifierOption(proof.Derive("verifier")))
	if err != nil {
		return Person{}, p.exchangeRefusal(err)
	}
	raw, _ := response.Extra("id_token").(string)
	token, err := idtoken.Expected{Issuer: p.Issuer, ClientID: p.ClientID, Keys: d.keys}.Verify(ctx, raw, now)
	if err != nil {
		return Person{}, err
	}
	var claims struct {
		Name     string `json:"name"`
		Username string `json:"preferred_username"`
		Email    string `json:"email"`
		Verified any    `json:"email_verified"` // a boolean, or a string at some providers
	}
	if err := token.Claims(&claims); err != nil {
		return Person{}, idtoken.Refuse(idtoken.Misconfigured, "cannot read the claims: %w", err)
	}
	who := Person{Issuer: p.Issuer, Subject: token.Subject, Name: cmp.Or(claims.Name, claims.Username)}
	if claims.Verified == true || claims.Verified == "true" {
		who.Email = strings.ToLower(claims.Email)
	}
	return who, proof.Check(token.Nonce)
}

// exchangeRefusal omits the provider's description, which can quote the code or the client secret.
func (p *Provider) exchangeRefusal(err error) error {
	failure, ok := errors.AsType[*oauth2.RetrieveError](err)
	switch {
	case !ok:
		return idtoken.Refuse(idtoken.Unreachable, "token endpoint: %w", err)
	case failure.Response.StatusCode >= http.StatusInternalServerError:
		return idtoken.Refuse(idtoken.Unreachable, "the token endpoint responded with %s", failure.Response.Status)
	case failure.ErrorCode == "invalid_grant":
		return idtoken.Refuse(idtoken.Expired, "the provider refused the code as expired or used (invalid_grant)")
	}
	return idtoken.Refuse(idtoken.Misconfigured, "the token endpoint responded with %s, error %q; check the client ID and secret",
		failure.Response.Status, failure.ErrorCode)
}
