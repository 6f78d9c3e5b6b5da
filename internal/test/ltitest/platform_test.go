package ltitest

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// peer plays a tool that has registered dynamically.
type peer struct {
	*testing.T
	*Platform
	tool    Tool
	toolKey jose.JSONWebKey
	course  string
}

func inBothModes(t *testing.T, test func(peer)) {
	for _, mode := range []Mode{Moodle, Canvas} {
		t.Run(string(mode), func(t *testing.T) {
			p := peer{T: t, Platform: New(mode), toolKey: newKey()}
			keys := httptest.NewServer(handler((&Platform{key: p.toolKey}).serveKeys))
			defer keys.Close()
			p.Set(func(o *Options) { o.URL = "https://lms.test" })
			opened, _ := url.Parse(p.RegistrationURL("https://tool.test/register"))
			token := opened.Query().Get("registration_token")
			p.send(byMode(p.Platform, 200, 401), opened.Query().Get("openid_configuration"), "", "", nil)
			for _, status := range []int{200, 401} {
				p.send(status, "/register", token, "application/json", object{
					"application_type": "web", "grant_types": []string{"implicit", "client_credentials"},
					"response_types": []string{"id_token"}, "token_endpoint_auth_method": "private_key_jwt",
					"client_name": "Tool", "initiate_login_uri": "https://tool.test/login", "jwks_uri": keys.URL,
					"redirect_uris": []string{"https://tool.test/launch"}, "scope": strings.Join(allScopes, " "),
					toolConfiguration: object{
						"domain": "tool.test", "target_link_uri": "https://tool.test/launch", "claims": []string{"name"},
						"custom_parameters": object{"history": "$Context.id.history", "other": "$Unknown"},
					},
				})
			}
			p.tool, p.course = p.Tools()[0], p.AddCourse("Course One")
			p.SetMember(p.course, Member{ID: "instructor-1", Name: "Instructor One", Role: Instructor})
			p.SetMember(p.course, Member{ID: "learner-1", Name: "Learner One", Role: Learner})
			p.SetMember(p.course, Member{ID: "learner-2", Name: "Learner Two", Role: Learner})
			test(p)
		})
	}
}

// send posts the body as a form or as JSON, or sends a GET if it is nil.
func (p peer) send(status int, target, token, mediaType string, body any) *httptest.ResponseRecorder {
	p.Helper()
	r := httptest.NewRequest("GET", target, nil)
	if form, ok := body.(url.Values); ok {
		r, mediaType = httptest.NewRequest("POST", target, strings.NewReader(form.Encode())), "application/x-www-form-urlencoded"
	} else if body != nil {
		encoded, _ := json.Marshal(body)
		r = httptest.NewRequest("POST", target, bytes.NewReader(encoded))
	}
	r.Header = http.Header{
		"Authorization": {"Bearer " + token}, "Content-Type": {mediaType}, "Accept": {mediaType}, "User-Agent": {"tool"},
	}
	w := httptest.NewRecorder()
	if p.ServeHTTP(w, r); w.Code != status {
		p.Fatalf("%s %s: got %d %s, want %d", r.Method, target, w.Code, w.Body, status)
	}
	return w
}

func (p peer) signed(audience string, claims object) string {
	now := time.Now().Unix()
	maps.Copy(claims, object{"iss": p.tool.ClientID, "aud": audience, "iat": now, "exp": now + 60})
	token, _ := sign(p.toolKey, claims)
	return token
}

func (p peer) launch(login Form) (claims object) {
	form, err := p.Authorize(p.Endpoints().Authorization + "?" + url.Values{
		"client_id": {p.tool.ClientID}, "redirect_uri": p.tool.RedirectURIs, "scope": {"openid"}, "nonce": {"n"},
		"response_type": {"id_token"}, "response_mode": {"form_post"}, "prompt": {"none"},
		"login_hint": login.Values["login_hint"], "lti_message_hint": login.Values["lti_message_hint"],
	}.Encode())
	if err != nil {
		p.Fatal(err)
	}
	token, _ := jwt.ParseSigned(form.Values.Get("id_token"), []jose.SignatureAlgorithm{jose.RS256})
	if err := token.Claims(p.key.Public(), &claims); err != nil {
		p.Fatal(err)
	}
	return claims
}

func (p peer) accessToken() string {
	form := url.Values{
		"grant_type": {"client_credentials"}, "scope": {strings.Join(allScopes, " ")},
		"client_assertion_type": {"urn:ietf:params:oauth:client-assertion-type:jwt-bearer"},
		"client_assertion":      {p.signed(p.Endpoints().Token, object{"sub": p.tool.ClientID, "jti": rand.Text()})},
	}
	var response object
	_ = json.Unmarshal(p.send(200, "/token", "", "", form).Body.Bytes(), &response)
	p.send(400, "/token", "", "", form)
	return response["access_token"].(string)
}

func TestDeepLinksSurviveACourseCopy(t *testing.T) {
	inBothModes(t, func(p peer) {
		const dl = "https://purl.imsglobal.org/spec/lti-dl/claim/"
		claims := p.launch(p.DeepLinkForm("instructor-1", p.course, p.tool.ClientID))
		if claims["name"] != byMode[any](p.Platform, "Instructor One", nil) {
			p.Errorf("name = %v without a privacy level", claims["name"])
		}
		settings := claims[dl+"deep_linking_settings"].(object)
		respond := func(status int, nonce string, data any) {
			p.send(status, settings["deep_link_return_url"].(string), "", "", url.Values{"JWT": {
				p.signed(p.Endpoints().Issuer, object{
					"nonce": nonce, dl + "data": data, ltiClaim + "message_type": "LtiDeepLinkingResponse",
					ltiClaim + "version": "1.3.0", ltiClaim + "deployment_id": p.tool.DeploymentID,
					dl + "content_items": []object{{"type": "ltiResourceLink", "title": "Quorum"}},
				}),
			}})
		}
		respond(400, "a", "other")
		respond(200, "b", settings["data"])
		respond(400, "b", settings["data"])

		copied := p.CopyCourse(p.course)
		link := p.Links(copied)[0].ID
		custom := p.launch(p.LaunchForm("learner-1", copied, link))[ltiClaim+"custom"].(object)
		if !maps.Equal(custom, object{"history": p.course, "other": "$Unknown"}) {
			p.Errorf("custom = %v", custom)
		}
		for _, page := range []string{"", "/launch"} {
			p.send(200, "/courses/"+copied+page+"?user=learner-1&link="+link, "", "", nil)
		}
	})
}

func TestScoresFollowThePlatformsRules(t *testing.T) {
	inBothModes(t, func(p peer) {
		link := p.AddLink(p.course, Link{ClientID: p.tool.ClientID, Title: "Quorum", Maximum: 10})
		endpoint := p.launch(p.LaunchForm("learner-1", p.course, link.ID))["https://purl.imsglobal.org/spec/lti-ags/claim/endpoint"]
		scores, _ := url.Parse(endpoint.(object)["lineitem"].(string))
		token, start := p.accessToken(), time.Unix(1e9, 0)
		post := func(moodle, canvas int, user string, after time.Duration, given any) {
			p.Helper()
			p.send(byMode(p.Platform, moodle, canvas), scores.JoinPath("scores").String(), token,
				"application/vnd.ims.lis.v1.score+json", object{
					"userId": user, "timestamp": start.Add(after), "scoreGiven": given, "scoreMaximum": 100,
					"activityProgress": "Completed", "gradingProgress": "FullyGraded",
				})
		}
		post(200, 200, "learner-1", 0, 50)
		post(409, 200, "learner-1", time.Millisecond, 50)
		post(409, 400, "learner-1", -time.Second, 70)
		post(400, 422, "instructor-1", 0, 70)
		post(200, 200, "learner-2", 0, 70)
		post(200, 200, "learner-2", time.Second, nil)
		p.ExpireTokens()
		post(401, 401, "learner-1", time.Hour, 70)
		p.Set(func(o *Options) { o.Outage = true })
		post(503, 503, "learner-1", time.Hour, 70)
		if grades := p.Gradebook(p.course); len(grades) != 1 || grades[0].Points != 5 {
			p.Errorf("gradebook = %+v, want only 5 points for learner-1", grades)
		}
	})
}

func TestRosterIsPaged(t *testing.T) {
	inBothModes(t, func(p peer) {
		const mediaType = "application/vnd.ims.lti-nrps.v2.membershipcontainer+json"
		token := p.accessToken()
		links := p.send(200, "/courses/"+p.course+"/members?type_id=1", token, mediaType, nil).Header().Get("Link")
		_, next, _ := strings.Cut(links, ",<")
		last := p.send(200, strings.TrimSuffix(next, byMode(p.Platform, ">; rel=next", `>; rel="next"`)), token, mediaType, nil)
		if body := last.Body.String(); strings.Contains(body, "learner-1") || !strings.Contains(body, "learner-2") {
			p.Errorf("second page = %s", body)
		}
	})
}
