package lti

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"quorumlab/server/workshop/remote"
)

// Custom parameters.
const (
	itemParameter    = "quorumlab_item"
	historyParameter = "context_history"
	historyVariable  = "$Context.id.history"
	// HistorySetting is the custom parameter for a registration by hand.
	HistorySetting = historyParameter + "=" + historyVariable

	sectionsParameter = "quorumlab_sections"
	canvasSections    = "$com.instructure.User.sectionNames"
	moodleGroups      = "$Moodle.Person.userGroupIds"
	// The custom parameters with which a platform reports sections.
	CanvasSectionsSetting = sectionsParameter + "=" + canvasSections
	MoodleSectionsSetting = sectionsParameter + "=" + moodleGroups
)

const (
	resourceLinkRequest = "LtiResourceLinkRequest"
	deepLinkingRequest  = "LtiDeepLinkingRequest"
)

// Launch is a verified message from a platform. It can be stored as JSON.
type Launch struct {
	User
	Claims map[string]any `json:"-"` // all that the token had

	Nonce      string   `json:"nonce"`
	Type       string   `json:"https://purl.imsglobal.org/spec/lti/claim/message_type"`
	Version    string   `json:"https://purl.imsglobal.org/spec/lti/claim/version"`
	Deployment string   `json:"https://purl.imsglobal.org/spec/lti/claim/deployment_id"`
	Roles      []string `json:"https://purl.imsglobal.org/spec/lti/claim/roles"`

	Context  struct{ ID, Label, Title string } `json:"https://purl.imsglobal.org/spec/lti/claim/context"`
	Link     struct{ ID string }               `json:"https://purl.imsglobal.org/spec/lti/claim/resource_link"`
	Platform struct {
		Product string `json:"product_family_code"`
	} `json:"https://purl.imsglobal.org/spec/lti/claim/tool_platform"`
	// Custom is any JSON, because PHP encodes an empty object as an array.
	Custom any `json:"https://purl.imsglobal.org/spec/lti/claim/custom"`
	LIS    struct {
		SourcedID string `json:"person_sourcedid"`
	} `json:"https://purl.imsglobal.org/spec/lti/claim/lis"`
	Grades struct {
		Scope               []string
		LineItems, LineItem string
	} `json:"https://purl.imsglobal.org/spec/lti-ags/claim/endpoint"`
	Roster struct {
		URL string `json:"context_memberships_url"`
	} `json:"https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice"`
	DeepLinking struct {
		ReturnURL string `json:"deep_link_return_url"`
		Multiple  any    `json:"accept_multiple"` // a boolean, or a string in older Moodle
		Data      any    `json:"data"`
	} `json:"https://purl.imsglobal.org/spec/lti-dl/claim/deep_linking_settings"`
}

// IsDeepLinking reports whether an instructor is choosing content.
func (l *Launch) IsDeepLinking() bool { return l.Type == deepLinkingRequest }

// AcceptsSeveral reports whether a Deep Linking response can have more than one link.
func (l *Launch) AcceptsSeveral() bool {
	return l.DeepLinking.Multiple == true || l.DeepLinking.Multiple == "true"
}

// Member returns the user as the course's roster would list them.
func (l *Launch) Member() Member { return l.User.member(l.Subject, l.LIS.SourcedID, l.Roles, l.Custom) }

// RosterURL is "" if the platform shares no roster. Canvas adds custom parameters, and so sections, to the roster of a
// resource link, for which it also accepts the course's own ID.
func (l *Launch) RosterURL() string {
	address, err := url.Parse(l.Roster.URL)
	if err != nil || l.Roster.URL == "" || l.Platform.Product != "canvas" || sectionsIn(l.Custom) == nil {
		return l.Roster.URL
	}
	query := address.Query()
	query.Set("rlid", l.Context.ID)
	address.RawQuery = query.Encode()
	return address.String()
}

// CourseTitle is never empty.
func (l *Launch) CourseTitle() string { return cmp.Or(l.Context.Title, l.Context.Label, "LMS course") }

// Item returns the [Link.Item] of the link that was opened, or "" if it was not made by Deep Linking.
func (l *Launch) Item() string { return l.custom(itemParameter) }

// EarlierContexts returns the IDs of the courses that this one was copied from. Instructors can edit custom
// parameters, so these must grant no access.
func (l *Launch) EarlierContexts() []string {
	return strings.FieldsFunc(l.custom(historyParameter), func(r rune) bool { return r == ',' || r == ' ' })
}

func (l *Launch) custom(name string) string {
	all, _ := l.Custom.(map[string]any)
	value, _ := all[name].(string)
	return value
}

// AuthRequest returns where to send a browser that has asked to log in with some parameters.
func (p *Platform) AuthRequest(login url.Values, redirect string, proof remote.Proof) string {
	target, _ := url.Parse(p.AuthURL) // it has passed Check
	query := target.Query()
	for name, value := range map[string]string{
		"scope": "openid", "response_type": "id_token", "response_mode": "form_post", "prompt": "none",
		"client_id": p.ClientID, "redirect_uri": redirect, "state": proof.State(), "nonce": proof.Nonce(),
		"login_hint": login.Get("login_hint"), "lti_message_hint": login.Get("lti_message_hint"),
	} {
		if value != "" {
			query.Set(name, value)
		}
	}
	target.RawQuery = query.Encode()
	return target.String()
}

// Sender returns the issuer and the client ID that a token claims, to find the platform that must verify it.
func Sender(token string) (issuer, clientID string, err error) {
	var claims struct {
		jwt.Claims
		Party string `json:"azp"`
	}
	parsed, err := jwt.ParseSigned(token, []jose.SignatureAlgorithm{jose.RS256, jose.RS384, jose.RS512, jose.ES256})
	if err == nil {
		err = parsed.UnsafeClaimsWithoutVerification(&claims)
	}
	if err != nil {
		return "", "", remote.Refuse(remote.Untrusted, "id_token is not a signed JWT: %w", err)
	}
	return claims.Issuer, cmp.Or(claims.Party, cmp.Or(claims.Audience...), "(none)"), nil
}

// Verify checks a launch. The caller must still check that its nonce is this browser's, and new. Every error is an
// [remote.Refusal].
func (t *Tool) Verify(ctx context.Context, p *Platform, raw string) (*Launch, error) {
	token, err := remote.ExpectedToken{Issuer: p.Issuer, ClientID: p.ClientID, Keys: t.keySet(p)}.Verify(ctx, raw, t.host.Now())
	if err != nil {
		return nil, err
	}
	l := &Launch{}
	if err := cmp.Or(token.Claims(l), token.Claims(&l.Claims)); err != nil {
		return nil, remote.Refuse(remote.Misconfigured, "cannot read the LTI claims: %w", err)
	}
	switch {
	case l.Version != "1.3.0" || l.Type != resourceLinkRequest && l.Type != deepLinkingRequest:
		return nil, remote.Refuse(remote.Misconfigured, "unsupported message %q of LTI version %q", l.Type, l.Version)
	case l.Deployment == "" || len(p.Deployments) > 0 && !slices.Contains(p.Deployments, l.Deployment):
		return nil, p.UnknownDeployment(l.Deployment)
	case l.Context.ID == "" || len(l.Context.ID) > 255:
		return nil, remote.Refuse(remote.Misconfigured,
			"the launch is not from a course (no context claim); place the tool in a course")
	case l.IsDeepLinking() && remote.CheckURL(l.DeepLinking.ReturnURL) != nil:
		return nil, remote.Refuse(remote.Misconfigured, "deep_link_return_url: %w", remote.CheckURL(l.DeepLinking.ReturnURL))
	}
	return l, nil
}

// UnknownDeployment is the refusal of a launch from another deployment.
func (p *Platform) UnknownDeployment(id string) error {
	return remote.Refuse(remote.Misconfigured, "the deployment %q is not registered; if it is yours, add it with "+
		"`quorumlab class lti set %s --deployment ID`", id, p.ID)
}

// keySetLife is how long a key that a platform has withdrawn stays trusted. New keys are fetched when they appear.
const keySetLife = time.Hour

type cachedKeySet struct {
	*oidc.RemoteKeySet
	created time.Time
}

func (t *Tool) keySet(p *Platform) oidc.KeySet {
	t.mu.Lock()
	defer t.mu.Unlock()
	if time.Since(t.keySets[p.KeySetURL].created) > keySetLife {
		keys := oidc.NewRemoteKeySet(oidc.ClientContext(context.Background(), t.client), p.KeySetURL)
		t.keySets[p.KeySetURL] = cachedKeySet{keys, time.Now()}
	}
	return t.keySets[p.KeySetURL]
}
