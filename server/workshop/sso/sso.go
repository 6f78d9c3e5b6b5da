// Package sso signs people in with an OpenID Connect provider, using the authorization code flow with PKCE.
package sso

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/remote"
)

// CallbackPath is the redirect URI, under the server's public URL.
const CallbackPath = "/oidc/callback"

// discoveryLife is how long the provider's configuration, and a key that it has withdrawn, stay in use.
const discoveryLife = time.Hour

// Provider is this server's registration with an identity provider. It is safe for concurrent use.
type Provider struct {
	Issuer, ClientID, ClientSecret string
	Instructors                    []string // see [workshop.SignInPolicy]
	TrustEmail                     bool

	mu    sync.Mutex
	known *discovered
}

type discovered struct {
	*oidc.Provider
	keys oidc.KeySet
	at   time.Time
}

// Result is who has signed in, and what that was concluded from.
type Result struct {
	workshop.Identity
	Token, UserInfo workshop.Claims // UserInfo is nil if it was not needed or could not be used
	UserInfoProblem string
}

// Policy returns the operator's decisions.
func (p *Provider) Policy() workshop.SignInPolicy {
	issuer, _ := url.Parse(p.Issuer) // the operator's flag has been checked
	return workshop.SignInPolicy{Issuer: p.Issuer, Source: issuer.Hostname(), Instructors: p.Instructors, TrustEmail: p.TrustEmail}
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
		return nil, remote.Refuse(remote.Misconfigured, "--oidc-issuer: %w", err)
	} else if err != nil {
		return nil, remote.Refuse(remote.Unreachable, "cannot read the configuration of --oidc-issuer: %w", err)
	} else if err := remote.CheckURL(config.AuthURL); err != nil {
		return nil, remote.Refuse(remote.Misconfigured, "authorization_endpoint: %w", err)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.known = &discovered{provider, oidc.NewRemoteKeySet(withClient(context.Background()), config.JWKSURL),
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
		ClientID: p.ClientID, ClientSecret: p.ClientSecret, Endpoint: d.Endpoint(), RedirectURL: base + CallbackPath,
		Scopes: []string{oidc.ScopeOpenID, "profile", "email"},
	}
}

// AuthRequest returns where to send a browser. base is the server's public URL. With reauthenticate, the provider
// asks for credentials even if it remembers an account.
func (p *Provider) AuthRequest(ctx context.Context, base string, proof remote.Proof, reauthenticate bool) (string, error) {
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

// Exchange returns the person for whom a code was issued. Every error is an [remote.Refusal].
func (p *Provider) Exchange(ctx context.Context, base, code string, proof remote.Proof, now time.Time) (*Result, error) {
	d, err := p.discover(ctx)
	if err != nil {
		return nil, err
	}
	response, err := p.config(d, base).Exchange(withClient(ctx), code, oauth2.VerifierOption(proof.Derive("verifier")))
	if err != nil {
		return nil, p.exchangeRefusal(err)
	}
	raw, _ := response.Extra("id_token").(string)
	token, err := remote.ExpectedToken{Issuer: p.Issuer, ClientID: p.ClientID, Keys: d.keys}.Verify(ctx, raw, now)
	if err != nil {
		return nil, err
	}
	result := &Result{}
	if err := token.Claims(&result.Token); err != nil {
		return nil, remote.Refuse(remote.Misconfigured, "cannot read the claims: %w", err)
	} else if err := proof.Check(token.Nonce); err != nil {
		return nil, err
	}
	if p.Policy().NeedsUserInfo(result.Token) && d.UserInfoEndpoint() != "" {
		if err := result.readUserInfo(ctx, d, response, token.Subject); err != nil {
			return nil, err
		}
	}
	result.Identity = p.Policy().Identify(result.Token, result.UserInfo)
	return result, nil
}

// exchangeRefusal omits the provider's description, which can quote the code or the client secret.
func (p *Provider) exchangeRefusal(err error) error {
	failure, ok := errors.AsType[*oauth2.RetrieveError](err)
	switch {
	case !ok:
		return remote.Refuse(remote.Unreachable, "token endpoint: %w", err)
	case failure.Response.StatusCode >= http.StatusInternalServerError:
		return remote.Refuse(remote.Unreachable, "the token endpoint responded with %s", failure.Response.Status)
	case failure.ErrorCode == "invalid_grant":
		return remote.Refuse(remote.Expired, "the provider refused the code as expired or used (invalid_grant)")
	}
	return remote.Refuse(remote.Misconfigured, "the token endpoint responded with %s, error %q; check the client ID and secret",
		failure.Response.Status, failure.ErrorCode)
}
