package lti

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"strings"

	"quorumlab/server/workshop/remote"
)

// Offer is a platform's OpenID configuration. It has only the fields that are needed, because platforms disagree
// about the types of others.
type Offer struct {
	Issuer       string `json:"issuer"`
	AuthURL      string `json:"authorization_endpoint"`
	TokenURL     string `json:"token_endpoint"`
	KeySetURL    string `json:"jwks_uri"`
	Registration string `json:"registration_endpoint"`
	Platform     struct {
		Product string `json:"product_family_code"`
	} `json:"https://purl.imsglobal.org/spec/lti-platform-configuration"`
}

// Discover fetches the configuration with which a platform has begun dynamic registration. token may be empty.
func (t *Tool) Discover(ctx context.Context, address, token string) (*Offer, error) {
	body, _, err := t.send(ctx, request{url: address}, token)
	if err != nil {
		return nil, err
	}
	o := &Offer{}
	if err := json.Unmarshal(body, o); err != nil {
		return nil, fmt.Errorf("cannot read the configuration of the LMS: %w", err)
	}
	if err := o.platform("pending").Check(); err != nil {
		return nil, fmt.Errorf("the configuration of the LMS is invalid: %w", err)
	}
	if err := remote.CheckURL(o.Registration); err != nil {
		return nil, fmt.Errorf("the LMS's registration_endpoint is invalid: %w", err)
	}
	// Hosted Canvas serves the configuration on its issuer's host, and registers on the school's. No other host may send
	// the registration token elsewhere.
	if origin := remote.Origin(address); origin != remote.Origin(o.Issuer) && origin != remote.Origin(o.Registration) {
		return nil, fmt.Errorf("the configuration is from %s, which is neither its issuer (%.100q) nor the host of its "+
			"registration endpoint (%.100q)", origin, o.Issuer, o.Registration)
	}
	return o, nil
}

func (o *Offer) platform(clientID string) *Platform {
	p := &Platform{Issuer: o.Issuer, ClientID: clientID, AuthURL: o.AuthURL, TokenURL: o.TokenURL, KeySetURL: o.KeySetURL}
	p.Name = p.Host()
	return p
}

// Register registers the server whose public URL is base, under a name.
func (t *Tool) Register(ctx context.Context, o *Offer, token, base, name string) (*Platform, error) {
	post := request{url: o.Registration, contentType: "application/json", body: registration(o, base, name)}
	body, _, err := t.send(ctx, post, token)
	if err != nil {
		return nil, err
	}
	var client struct {
		ID         string `json:"client_id"`
		Deployment any    `json:"deployment_id"` // Canvas
		Tool       struct {
			Deployment any `json:"deployment_id"`
		} `json:"https://purl.imsglobal.org/spec/lti-tool-configuration"`
	}
	if err := json.Unmarshal(body, &client); err != nil {
		return nil, fmt.Errorf("cannot read the response of the LMS: %w", err)
	}
	p := o.platform(client.ID)
	for _, id := range []any{client.Tool.Deployment, client.Deployment} {
		if id != nil && id != "" {
			p.Deployments = []string{fmt.Sprint(id)}
		}
	}
	return p, p.Check()
}

func registration(o *Offer, base, name string) map[string]any {
	public, _ := url.Parse(base)
	deepLinking := map[string]any{"type": deepLinkingRequest, "target_link_uri": base + DeepLinkPath, "label": name}
	custom := map[string]string{historyParameter: historyVariable}
	switch o.Platform.Product {
	case "canvas":
		deepLinking["placements"] = []string{"assignment_selection", "link_selection"}
		custom[sectionsParameter] = canvasSections
	case "moodle":
		custom[sectionsParameter] = moodleGroups
	}
	return map[string]any{
		"application_type": "web", "client_name": name,
		"response_types": []string{"id_token"}, "grant_types": []string{"implicit", "client_credentials"},
		"initiate_login_uri": base + LoginPath, "redirect_uris": []string{base + LaunchPath}, "jwks_uri": base + KeySetPath,
		"token_endpoint_auth_method": "private_key_jwt",
		"scope":                      strings.Join([]string{LineItemScope, LineItemReadScope, scoreScope, rosterScope}, " "),
		"https://purl.imsglobal.org/spec/lti-tool-configuration": map[string]any{
			"domain": public.Host, "target_link_uri": base + LaunchPath, "messages": []any{deepLinking},
			"claims":            []string{"iss", "sub", "name", "given_name", "family_name", "email"},
			"custom_parameters": custom,
			// Canvas would otherwise omit names and email addresses.
			"https://canvas.instructure.com/lti/privacy_level": "public",
		},
	}
}
