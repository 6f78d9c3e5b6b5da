package ltitest

import (
	"cmp"
	"crypto/rand"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

const (
	ltiClaim   = "https://purl.imsglobal.org/spec/lti/claim/"
	vocabulary = "http://purl.imsglobal.org/vocab/lis/v2/"
)

// Form is a form that the user's browser posts to the tool.
type Form struct {
	Action string
	Values url.Values
}

// message is a launch that a user has started. It can be authorized repeatedly, because a tool may restart the login
// in a new window.
type message struct {
	hint, userID, target string
	tool                 Tool
	course               *course
	link                 Link   // zero for Deep Linking
	data                 string // what a Deep Linking response must return
}

// LaunchForm returns the login initiation for a user who opens a link.
func (p *Platform) LaunchForm(userID, courseID, linkID string) Form {
	defer p.lock()()
	c := p.course(courseID)
	link, _ := c.link(linkID)
	return must(p.loginForm(userID, c, link.ClientID, link))
}

// DeepLinkForm returns the login initiation for a user who adds an activity. The user's role is not checked, so that
// a test can see the tool refuse a learner.
func (p *Platform) DeepLinkForm(userID, courseID, clientID string) Form {
	defer p.lock()()
	return must(p.loginForm(userID, p.course(courseID), clientID, Link{}))
}

func must(form Form, err error) Form {
	if err != nil {
		panic("ltitest: " + err.Error())
	}
	return form
}

func (p *Platform) loginForm(userID string, c *course, clientID string, link Link) (Form, error) {
	tool, known := p.tool(clientID)
	if !known {
		return Form{}, errors.New("unknown link or tool")
	}
	m := message{hint: rand.Text(), userID: userID, tool: tool, course: c, link: link}
	if m.target = cmp.Or(link.URL, tool.TargetURL); link.ID == "" {
		m.target, m.data = tool.DeepLinkURL, rand.Text()
	}
	p.messages[m.hint] = m
	return p.form(tool.LoginURL, url.Values{
		"iss": {p.endpoints().Issuer}, "client_id": {clientID}, "lti_deployment_id": {tool.DeploymentID},
		"login_hint": {userID}, "lti_message_hint": {m.hint}, "target_link_uri": {m.target},
	}), nil
}

// form offers platform storage in Canvas mode, even in a new window, which has no parent to store anything.
func (p *Platform) form(action string, values url.Values) Form {
	if p.mode == Canvas {
		values.Set("lti_storage_target", "_parent")
	}
	return Form{action, values}
}

// Authorize handles the URL that the tool's login redirected to, and returns the form with the ID token.
func (p *Platform) Authorize(location string) (Form, error) {
	defer p.lock()()
	endpoint, rawQuery, _ := strings.Cut(location, "?")
	query, err := url.ParseQuery(rawQuery)
	if err != nil || endpoint != p.endpoints().Authorization {
		return Form{}, errors.New("not an authorization request: " + location)
	}
	return p.authorize(query)
}

func (p *Platform) serveAuthorization(w http.ResponseWriter, r *http.Request) error {
	if err := r.ParseForm(); err != nil {
		return err
	}
	form, err := p.authorize(r.Form)
	if err != nil {
		return err
	}
	return render(w, "form", form)
}

func (p *Platform) authorize(query url.Values) (Form, error) {
	m, known := p.messages[query.Get("lti_message_hint")]
	is := func(name, want string) error { return require(query.Get(name) == want, name+" must be "+want) }
	if err := cmp.Or(
		require(known, "unknown lti_message_hint"),
		is("client_id", m.tool.ClientID), is("login_hint", m.userID), is("scope", "openid"),
		is("response_type", "id_token"), is("response_mode", "form_post"), is("prompt", "none"),
		require(slices.Contains(m.tool.RedirectURIs, query.Get("redirect_uri")), "redirect_uri is not registered"),
		require(query.Get("nonce") != "", "nonce is required"),
	); err != nil {
		return Form{}, err
	}
	claims, key := p.claims(m, query.Get("nonce")), p.key
	if p.options.AlterClaims != nil {
		p.options.AlterClaims(claims)
	}
	if p.options.WrongKey {
		key.Key = newKey().Key
	}
	token, err := sign(key, claims)
	return p.form(query.Get("redirect_uri"), url.Values{"id_token": {token}, "state": {query.Get("state")}}), err
}

func (p *Platform) claims(m message, nonce string) object {
	c, now := m.course, p.options.Now().Unix()
	member, _ := c.member(m.userID)
	claims := object{
		"iss": p.endpoints().Issuer, "aud": m.tool.ClientID, "sub": m.userID, "nonce": nonce, "iat": now, "exp": now + 300,
		ltiClaim + "version":         "1.3.0",
		ltiClaim + "deployment_id":   m.tool.DeploymentID,
		ltiClaim + "target_link_uri": m.target,
		ltiClaim + "roles":           p.launchRoles(member, m.link.ID != ""),
		ltiClaim + "custom":          p.custom(c, member, m.tool.Custom, m.link.Custom),
		ltiClaim + "context":         object{"id": c.id, "label": c.id, "title": c.title},
		ltiClaim + "tool_platform":   object{"guid": "lms.test", "name": "Test LMS", "product_family_code": p.mode},
	}
	if p.mode == Canvas {
		claims["azp"] = m.tool.ClientID
	}
	maps.Copy(claims, p.personal(m.tool, member))
	maps.Copy(claims, p.serviceClaims(m))
	if m.link.ID != "" {
		claims[ltiClaim+"message_type"] = "LtiResourceLinkRequest"
		claims[ltiClaim+"resource_link"] = object{"id": m.link.ID, "title": m.link.Title}
		return claims
	}
	claims[ltiClaim+"message_type"] = "LtiDeepLinkingRequest"
	claims["https://purl.imsglobal.org/spec/lti-dl/claim/deep_linking_settings"] = object{
		"deep_link_return_url": p.options.URL + "/deep-links/" + m.hint, "data": m.data,
		"accept_types": []string{"ltiResourceLink"}, "accept_multiple": !p.options.SingleItem,
		"accept_presentation_document_targets": []string{"iframe", "window"},
	}
	return claims
}

func (p *Platform) serviceClaims(m message) object {
	claims := object{}
	scopes := slices.DeleteFunc(slices.Clone(m.tool.Scopes), func(s string) bool { return s == ScopeRoster })
	if len(scopes) > 0 {
		endpoint := object{"scope": scopes, "lineitems": p.serviceURL(m.course, "lineitems")}
		item, graded := find(m.course.items, func(i *lineItem) bool { return i.LinkID == m.link.ID })
		if graded && m.link.ID != "" && !p.options.OmitLineItem {
			endpoint["lineitem"] = item.URL
		}
		claims["https://purl.imsglobal.org/spec/lti-ags/claim/endpoint"] = endpoint
	}
	if slices.Contains(m.tool.Scopes, ScopeRoster) {
		claims["https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice"] = object{
			"context_memberships_url": p.serviceURL(m.course, "members"), "service_versions": []string{"2.0"},
		}
	}
	return claims
}

// custom returns the custom parameters. An unknown variable is sent unchanged.
func (p *Platform) custom(c *course, m Member, sets ...map[string]string) object {
	custom, variables := object{}, p.variables(c, m)
	for _, parameters := range sets {
		for name, value := range parameters {
			custom[name] = value
			if substitute, known := variables[value]; known {
				custom[name] = substitute
			}
		}
	}
	return custom
}

// personal returns the fields about a member that the tool may see. Launches and rosters use the same names.
func (p *Platform) personal(tool Tool, m Member) object {
	fields := object{}
	shows := func(level string) bool {
		return !p.options.OmitNames && (tool.Privacy == "public" || tool.Privacy == level)
	}
	if m.Name != "" && shows("name_only") {
		fields["name"] = m.Name
		fields["given_name"], fields["family_name"], _ = strings.Cut(m.Name, " ")
	}
	if m.Email != "" && shows("email_only") {
		fields["email"] = m.Email
	}
	return fields
}
