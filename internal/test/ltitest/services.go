package ltitest

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
)

// grant is what an access token allows.
type grant struct {
	tool    Tool
	scopes  []string
	expires time.Time
}

// ExpireTokens invalidates every access token, before the time that the tool was told.
func (p *Platform) ExpireTokens() {
	defer p.lock()()
	clear(p.grants)
}

// admit applies the faults and rules that the token endpoint, AGS and NRPS share.
func (p *Platform) admit(r *http.Request) error {
	switch {
	case p.options.Outage:
		return refusal{http.StatusServiceUnavailable, "Service Unavailable"}
	case p.options.Throttle > 0:
		p.options.Throttle--
		return refusal{http.StatusForbidden, "403 Forbidden (Rate Limit Exceeded)"}
	// Go's default does not count, or no Go client could fail this check.
	case p.mode == Canvas && (r.UserAgent() == "" || strings.HasPrefix(r.UserAgent(), "Go-http-client")):
		return refusal{http.StatusForbidden, "a User-Agent that names the tool is required"}
	}
	return nil
}

func (p *Platform) serveToken(w http.ResponseWriter, r *http.Request) error {
	if err := p.admit(r); err != nil {
		return err
	}
	refuse := func(code string, err error) error {
		return writeJSON(w, http.StatusBadRequest, "application/json", object{"error": code, "error_description": err.Error()})
	}
	if err := require(r.PostFormValue("grant_type") == "client_credentials", "use client_credentials"); err != nil {
		return refuse("unsupported_grant_type", err)
	}
	tool, claims, err := p.verify(r.PostFormValue("client_assertion"), p.endpoints().Token)
	if err := cmp.Or(
		require(r.PostFormValue("client_assertion_type") == "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
			"wrong client_assertion_type"),
		err,
		require(claims.Subject == tool.ClientID, "sub must be the client ID"),
		p.useOnce("jti", claims.ID),
	); err != nil {
		return refuse("invalid_client", err)
	}
	scopes := strings.Fields(r.PostFormValue("scope"))
	if err := require(len(scopes) > 0 && subset(scopes, tool.Scopes), "ask for registered scopes"); err != nil {
		return refuse("invalid_scope", err)
	}
	token := rand.Text()
	p.grants[token] = grant{tool, scopes, p.options.Now().Add(time.Hour)}
	return writeJSON(w, http.StatusOK, "application/json", object{
		"access_token": token, "token_type": "Bearer", "expires_in": 3600, "scope": strings.Join(scopes, " "),
	})
}

func bearer(r *http.Request) string {
	if token, ok := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer "); ok {
		return token
	}
	return ""
}

// service wraps an AGS or NRPS handler, which needs a token with any of the scopes.
func (p *Platform) service(serve func(http.ResponseWriter, *http.Request, *course, Tool) error, scopes ...string) handler {
	return p.inCourse(func(w http.ResponseWriter, r *http.Request, c *course) error {
		if err := p.admit(r); err != nil {
			return err
		}
		g := p.grants[bearer(r)]
		switch {
		case !p.options.Now().Before(g.expires):
			return refusal{http.StatusUnauthorized, "the access token is missing, unknown or expired"}
		case !slices.ContainsFunc(scopes, func(s string) bool { return slices.Contains(g.scopes, s) }):
			return refusal{http.StatusUnauthorized, "the access token lacks the scope " + scopes[0]}
		case p.mode == Moodle && r.URL.Query().Get("type_id") != "1":
			return refusal{http.StatusBadRequest, "the URL must keep type_id=1"}
		}
		return serve(w, r, c, g.tool)
	})
}

func (p *Platform) serviceURL(c *course, path string) string {
	return p.options.URL + "/courses/" + c.id + "/" + path + byMode(p, "?type_id=1", "")
}

// page returns the requested part of a list, and sets the Link header. The next page is not the first link.
func page[T any](p *Platform, w http.ResponseWriter, r *http.Request, list []T, mediaType string) ([]T, error) {
	if p.mode == Moodle && !strings.Contains(r.Header.Get("Accept"), mediaType) {
		return nil, refusal{http.StatusNotAcceptable, "Accept must be " + mediaType}
	}
	query, size := r.URL.Query(), p.options.PageSize
	if limit, _ := strconv.Atoi(query.Get("limit")); limit > 0 {
		size = min(size, limit)
	}
	from, _ := strconv.Atoi(query.Get("from"))
	from = min(max(from, 0), len(list))
	to := min(from+size, len(list))
	link := func(rel string, from int) string {
		query.Set("from", strconv.Itoa(from))
		return fmt.Sprintf("<%s%s?%s>; rel=%s", p.options.URL, r.URL.Path, query.Encode(), byMode(p, rel, `"`+rel+`"`))
	}
	links := link("first", 0)
	if to < len(list) {
		links += "," + link("next", to)
	}
	w.Header().Set("Link", links)
	return append([]T{}, list[from:to]...), nil
}

func (p *Platform) serveRoster(w http.ResponseWriter, r *http.Request, c *course, tool Tool) error {
	const mediaType = "application/vnd.ims.lti-nrps.v2.membershipcontainer+json"
	// Canvas's MembershipsProvider accepts the course's own ID as a resource link. Moodle looks it up as an activity.
	link := r.URL.Query().Get("rlid")
	if link != "" && (p.mode == Moodle || link != c.id) {
		return refusal{byMode(p, http.StatusNotFound, http.StatusBadRequest), "unknown rlid"}
	}
	unlisted := func(m Member) bool { return !m.listed() }
	members, err := page(p, w, r, slices.DeleteFunc(slices.Clone(c.members), unlisted), mediaType)
	if err != nil {
		return err
	}
	listed := []object{}
	for _, m := range members {
		entry := object{"user_id": m.ID, "status": "Active", "roles": p.rosterRoles(m)}
		if link != "" { // NamesAndRolesSerializer#message
			entry["message"] = []object{{ltiClaim + "custom": p.custom(c, m, tool.Custom)}}
		}
		maps.Copy(entry, p.personal(tool, m))
		listed = append(listed, entry)
	}
	return writeJSON(w, http.StatusOK, mediaType, object{
		"id": p.serviceURL(c, "members"), "context": object{"id": c.id, "title": c.title}, "members": listed,
	})
}
