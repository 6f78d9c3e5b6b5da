package lti

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"quorumlab/server/workshop/remote"
)

// Scopes of the services.
const (
	LineItemScope     = "https://purl.imsglobal.org/spec/lti-ags/scope/lineitem"
	LineItemReadScope = LineItemScope + ".readonly"
	scoreScope        = "https://purl.imsglobal.org/spec/lti-ags/scope/score"
	rosterScope       = "https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly"
)

// Limits of a list.
const (
	maxPages     = 200
	maxListBytes = 4 * remote.MaxResponse
)

// StatusError is a platform's response with an error status.
type StatusError struct {
	Status int
	Body   string
}

func (e *StatusError) Error() string {
	text := fmt.Sprintf("the LMS responded with %d %s", e.Status, http.StatusText(e.Status))
	if body := strings.Join(strings.Fields(e.Body), " "); body != "" && body != http.StatusText(e.Status) &&
		!strings.HasPrefix(body, "<") {
		text += fmt.Sprintf(": %.200s", body)
	}
	return text
}

// IsRejection reports whether a platform has refused one request, as opposed to being unavailable, throttling, or
// refusing the tool altogether.
func IsRejection(err error) bool {
	e, ok := errors.AsType[*StatusError](err)
	if !ok || e.Status >= http.StatusInternalServerError {
		return false
	}
	throttled := e.Status == http.StatusTooManyRequests ||
		e.Status == http.StatusForbidden && strings.Contains(e.Body, "Rate Limit")
	return !throttled && e.Status != http.StatusRequestTimeout
}

// IsCrash reports whether a platform failed while it handled one request. Unlike a gateway's error, that says nothing
// about other requests.
func IsCrash(err error) bool {
	e, ok := errors.AsType[*StatusError](err)
	return ok && e.Status == http.StatusInternalServerError
}

// request is a GET, or a POST if it has a body.
type request struct {
	url, scope          string
	accept, contentType string
	body                any
}

// send returns the body of a successful response. bearer may be empty.
func (t *Tool) send(ctx context.Context, r request, bearer string) ([]byte, http.Header, error) {
	method, body := http.MethodGet, []byte(nil)
	if r.body != nil {
		var err error
		if body, err = json.Marshal(r.body); err != nil {
			return nil, nil, err
		}
		method = http.MethodPost
	}
	out, err := http.NewRequestWithContext(ctx, method, r.url, bytes.NewReader(body))
	if err != nil {
		return nil, nil, err
	}
	out.Header.Set("Accept", cmp.Or(r.accept, "application/json"))
	if r.body != nil {
		out.Header.Set("Content-Type", r.contentType)
	}
	if bearer != "" {
		out.Header.Set("Authorization", "Bearer "+bearer)
	}
	response, err := t.client.Do(out)
	if failure, ok := errors.AsType[*url.Error](err); ok { // its URL can contain a registration token
		return nil, nil, fmt.Errorf("cannot reach %s: %w", out.URL.Host, failure.Err)
	} else if err != nil {
		return nil, nil, err
	}
	defer response.Body.Close()
	if body, err = io.ReadAll(response.Body); err == nil && response.StatusCode/100 != 2 {
		err = &StatusError{response.StatusCode, string(body)}
	}
	return body, response.Header, err
}

// call sends a request with an access token, and once more with a new one if the platform has revoked it.
func (t *Tool) call(ctx context.Context, p *Platform, r request) (body []byte, header http.Header, err error) {
	for _, renew := range []bool{false, true} {
		token, tokenErr := t.accessToken(ctx, p, r.scope, renew)
		if tokenErr != nil {
			return nil, nil, tokenErr
		}
		body, header, err = t.send(ctx, r, token)
		if failure, ok := errors.AsType[*StatusError](err); !ok || failure.Status != http.StatusUnauthorized {
			break
		}
	}
	return body, header, err
}

func (t *Tool) accessToken(ctx context.Context, p *Platform, scope string, renew bool) (string, error) {
	key := p.ID + " " + scope
	t.mu.Lock()
	token := t.tokens[key]
	t.mu.Unlock()
	if token.Valid() && !renew {
		return token.AccessToken, nil
	}
	assertion, err := t.sign(ctx, p, cmp.Or(p.Audience, p.TokenURL), map[string]any{"sub": p.ClientID, "jti": rand.Text()})
	if err != nil {
		return "", err
	}
	config := clientcredentials.Config{
		TokenURL: p.TokenURL, Scopes: []string{scope}, AuthStyle: oauth2.AuthStyleInParams,
		EndpointParams: url.Values{
			"client_assertion_type": {"urn:ietf:params:oauth:client-assertion-type:jwt-bearer"},
			"client_assertion":      {assertion},
		},
	}
	token, err = config.Token(context.WithValue(ctx, oauth2.HTTPClient, t.client))
	if failure, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		err = &StatusError{failure.Response.StatusCode, string(failure.Body)}
	}
	if err != nil {
		return "", fmt.Errorf("cannot get an access token: %v", err) // not wrapped: it is no rejection of the request
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.tokens[key] = token
	return token.AccessToken, nil
}

// nextLink matches RFC 8288, including Moodle's unquoted rel=next.
var nextLink = regexp.MustCompile(`(?i)<([^>]*)>[^<]*;\s*rel="?next\b`)

// list returns every page of a list. The access token goes only to the origin of the first page.
func list[Page any](ctx context.Context, t *Tool, p *Platform, r request) (pages []Page, err error) {
	current, err := url.Parse(r.url)
	if err != nil {
		return nil, err
	}
	for size := 0; len(pages) < maxPages && size < maxListBytes; {
		body, header, err := t.call(ctx, p, r)
		if err != nil {
			return nil, err
		}
		var page Page
		if err := json.Unmarshal(body, &page); err != nil {
			return nil, fmt.Errorf("cannot read the response of the LMS: %w", err)
		}
		pages, size = append(pages, page), size+len(body)
		next := nextLink.FindStringSubmatch(strings.Join(header.Values("Link"), ","))
		if next == nil {
			return pages, nil
		}
		if current, err = current.Parse(next[1]); err != nil || remote.Origin(current.String()) != remote.Origin(r.url) {
			return nil, fmt.Errorf("the LMS links to a next page on another host: %.100q", next[1])
		}
		r.url = current.String()
	}
	return nil, fmt.Errorf("the list of the LMS exceeds %d pages or %d MB", maxPages, maxListBytes>>20)
}
