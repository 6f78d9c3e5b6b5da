package ltitest

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// The scopes that a tool can register.
const (
	ScopeLineItem     = "https://purl.imsglobal.org/spec/lti-ags/scope/lineitem"
	ScopeLineItemRead = "https://purl.imsglobal.org/spec/lti-ags/scope/lineitem.readonly"
	ScopeScore        = "https://purl.imsglobal.org/spec/lti-ags/scope/score"
	ScopeRoster       = "https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly"
)

var allScopes = []string{ScopeLineItem, ScopeLineItemRead, ScopeScore, ScopeRoster}

const toolConfiguration = "https://purl.imsglobal.org/spec/lti-tool-configuration"

// Tool is a registered tool with its one deployment.
type Tool struct {
	ClientID, DeploymentID string // assigned by the platform

	LoginURL, JWKSURL string
	RedirectURIs      []string
	TargetURL         string            // for links without a URL; by default the first redirect URI
	DeepLinkURL       string            // by default TargetURL
	Scopes            []string          // all scopes if nil
	Custom            map[string]string // sent with every message
	Privacy           string            // "public" (the default), "name_only", "email_only" or "anonymous"
}

// Register adds a tool as an administrator does manually, and returns it with its IDs and defaults.
func (p *Platform) Register(tool Tool) Tool {
	defer p.lock()()
	return p.register(tool)
}

func (p *Platform) register(tool Tool) Tool {
	tool.ClientID, tool.DeploymentID = p.newID("client"), p.newID("deployment")
	tool.TargetURL = cmp.Or(tool.TargetURL, tool.RedirectURIs[0])
	tool.DeepLinkURL = cmp.Or(tool.DeepLinkURL, tool.TargetURL)
	tool.Privacy = cmp.Or(tool.Privacy, "public")
	if tool.Scopes == nil {
		tool.Scopes = allScopes
	}
	p.tools = append(p.tools, tool)
	return tool
}

// Tools returns the registered tools, oldest first.
func (p *Platform) Tools() []Tool {
	defer p.lock()()
	return slices.Clone(p.tools)
}

func (p *Platform) tool(clientID string) (Tool, bool) {
	return find(p.tools, func(t Tool) bool { return t.ClientID == clientID })
}

// RegistrationURL returns what the administrator's browser opens to start dynamic registration: the tool's link with
// openid_configuration and a new registration_token.
func (p *Platform) RegistrationURL(link string) string {
	defer p.lock()()
	return p.registrationURL(link)
}

func (p *Platform) registrationURL(link string) string {
	token, separator := rand.Text(), "?"
	p.registrations[token] = true
	if strings.Contains(link, "?") {
		separator = "&"
	}
	// Canvas's DynamicRegistrationController#oidc_configuration_url uses the issuer's host, while
	// SecurityController#openid_configuration names a registration endpoint on the school's.
	configuration := p.endpoints().Issuer + "/.well-known/openid-configuration"
	return link + separator + url.Values{"openid_configuration": {configuration}, "registration_token": {token}}.Encode()
}

var errRegistrationToken = refusal{http.StatusUnauthorized, "the registration token is missing, unknown or used"}

func (p *Platform) serveConfiguration(w http.ResponseWriter, r *http.Request) error {
	if p.mode == Canvas && !p.registrations[bearer(r)] {
		return errRegistrationToken
	}
	e := p.endpoints()
	return writeJSON(w, http.StatusOK, "application/json", object{
		"issuer": e.Issuer, "authorization_endpoint": e.Authorization, "token_endpoint": e.Token, "jwks_uri": e.JWKS,
		"registration_endpoint":                 p.options.URL + "/register",
		"scopes_supported":                      append([]string{"openid"}, allScopes...),
		"response_types_supported":              []string{"id_token"},
		"subject_types_supported":               []string{"public"},
		"claims_supported":                      []string{"sub", "iss", "name", "given_name", "family_name", "email"},
		"id_token_signing_alg_values_supported": []string{"RS256"},
		"token_endpoint_auth_methods_supported": []string{"private_key_jwt"},
		"https://purl.imsglobal.org/spec/lti-platform-configuration": object{
			"product_family_code": p.mode, "version": "test", "variables": []string{"Context.id.history"},
			"messages_supported": []object{{"type": "LtiResourceLinkRequest"}, {"type": "LtiDeepLinkingRequest"}},
		},
	})
}

type registration struct {
	ApplicationType string   `json:"application_type"`
	GrantTypes      []string `json:"grant_types"`
	ResponseTypes   []string `json:"response_types"`
	AuthMethod      string   `json:"token_endpoint_auth_method"`
	Name            string   `json:"client_name"`
	LoginURL        string   `json:"initiate_login_uri"`
	JWKSURL         string   `json:"jwks_uri"`
	RedirectURIs    []string `json:"redirect_uris"`
	Scope           string   `json:"scope"`
	LTI             struct {
		Domain    string            `json:"domain"`
		TargetURL string            `json:"target_link_uri"`
		Custom    map[string]string `json:"custom_parameters"`
		Claims    []string          `json:"claims"`
		Privacy   string            `json:"https://canvas.instructure.com/lti/privacy_level"`
		Messages  []struct {
			Type      string `json:"type"`
			TargetURL string `json:"target_link_uri"`
		} `json:"messages"`
	} `json:"https://purl.imsglobal.org/spec/lti-tool-configuration"`
}

func (p *Platform) serveRegistration(w http.ResponseWriter, r *http.Request) error {
	if !p.registrations[bearer(r)] {
		return errRegistrationToken
	}
	var body json.RawMessage
	var asked registration
	var response object
	if err := cmp.Or(
		readJSON(r, "application/json", &body), json.Unmarshal(body, &asked), json.Unmarshal(body, &response),
	); err != nil {
		return err
	}
	scopes := slices.DeleteFunc(strings.Fields(asked.Scope), func(s string) bool { return !slices.Contains(allScopes, s) })
	if err := cmp.Or(
		require(asked.ApplicationType == "web", "application_type must be web"),
		require(subset([]string{"implicit", "client_credentials"}, asked.GrantTypes),
			"grant_types must include implicit and client_credentials"),
		require(slices.Contains(asked.ResponseTypes, "id_token"), "response_types must include id_token"),
		require(asked.AuthMethod == "private_key_jwt", "token_endpoint_auth_method must be private_key_jwt"),
		require(asked.Name != "" && asked.LoginURL != "" && asked.JWKSURL != "" && len(asked.RedirectURIs) > 0,
			"client_name, initiate_login_uri, jwks_uri and redirect_uris are required"),
		require(asked.LTI.Domain != "" && asked.LTI.TargetURL != "" && asked.LTI.Claims != nil,
			"the tool configuration needs domain, target_link_uri and claims"),
	); err != nil {
		return err
	}
	tool := Tool{
		LoginURL: asked.LoginURL, JWKSURL: asked.JWKSURL, RedirectURIs: asked.RedirectURIs,
		TargetURL: asked.LTI.TargetURL, Scopes: scopes, Custom: asked.LTI.Custom,
		Privacy: byMode(p, "public", cmp.Or(asked.LTI.Privacy, "anonymous")),
	}
	for _, m := range asked.LTI.Messages {
		if m.Type == "LtiDeepLinkingRequest" {
			tool.DeepLinkURL = m.TargetURL
		}
	}
	delete(p.registrations, bearer(r))
	tool = p.register(tool)
	response["client_id"], response["scope"] = tool.ClientID, strings.Join(scopes, " ")
	if p.mode == Moodle {
		response["application_type"] = []string{"web"}
		response[toolConfiguration].(object)["deployment_id"] = tool.DeploymentID
	}
	return writeJSON(w, http.StatusOK, "application/json", response)
}

func subset(some, all []string) bool {
	return !slices.ContainsFunc(some, func(s string) bool { return !slices.Contains(all, s) })
}
