// Package lti is the tool's side of LTI 1.3: launches, Deep Linking, dynamic registration, grades (AGS) and rosters
// (NRPS). It stores nothing, and knows nothing about workshops.
package lti

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"golang.org/x/oauth2"

	"quorumlab/server/workshop/remote"
)

// The tool's endpoints, under the server's public URL.
const (
	LoginPath    = "/lti/login"
	LaunchPath   = "/lti/launch"
	DeepLinkPath = "/lti/deep-link" // only a target_link_uri; the token arrives at LaunchPath
	KeySetPath   = "/lti/jwks"
	RegisterPath = "/lti/register/"
)

// Platform is the registration of this server with an LMS. Issuer and ClientID identify it together, because all
// hosted Canvas schools have one issuer.
type Platform struct {
	ID, Name                     string
	Issuer, ClientID             string
	AuthURL, TokenURL, KeySetURL string
	Audience                     string   // of token requests; "" for TokenURL
	Deployments                  []string // if there is none, the first launch sets it
}

// Check validates a registration.
func (p *Platform) Check() error {
	if strings.TrimSpace(p.ClientID) == "" || len(p.ClientID) > 255 {
		return errors.New("the client ID must have 1 to 255 characters")
	}
	for _, field := range [][2]string{
		{"issuer", p.Issuer}, {"authorization URL", p.AuthURL}, {"token URL", p.TokenURL}, {"key set URL", p.KeySetURL},
	} {
		if err := remote.CheckURL(field[1]); err != nil {
			return fmt.Errorf("%s: %w", field[0], err)
		}
	}
	return nil
}

// Host returns the host name that users see when they sign in.
func (p *Platform) Host() string {
	u, err := url.Parse(p.AuthURL)
	if err != nil {
		return ""
	}
	return u.Hostname()
}

// Tool talks to platforms, and caches their keys and access tokens. It is safe for concurrent use.
type Tool struct {
	client *http.Client
	host   Host

	mu      sync.Mutex
	keySets map[string]cachedKeySet  // by URL
	tokens  map[string]*oauth2.Token // by platform and scope
}

// Host supplies what all servers of one installation must agree on.
type Host interface {
	LTIKeys(context.Context) (Keys, error)
	Now() time.Time
}

// NewTool returns a tool. transport may be nil.
func NewTool(host Host, transport http.RoundTripper) *Tool {
	return &Tool{
		client: remote.NewClient(transport), host: host,
		keySets: map[string]cachedKeySet{}, tokens: map[string]*oauth2.Token{},
	}
}
