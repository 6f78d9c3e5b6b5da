package workshoptest

import (
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// Sites is a network without sockets: it passes each request to the handler of its host.
type Sites map[string]http.Handler

// RoundTrip implements [http.RoundTripper].
func (s Sites) RoundTrip(r *http.Request) (*http.Response, error) {
	handler := s[r.URL.Host]
	if handler == nil {
		return nil, fmt.Errorf("no such host: %s", r.URL.Host)
	}
	received := httptest.NewRequestWithContext(r.Context(), r.Method, r.URL.String(), r.Body)
	received.Header = r.Header
	w := httptest.NewRecorder()
	handler.ServeHTTP(w, received)
	response := w.Result()
	response.Request = r
	return response, nil
}

// Browser goes through sign-ins that involve several sites. It follows redirects and Refresh headers, and submits the
// forms that the page's script would.
type Browser struct {
	t *testing.T
	http.Client
	Header http.Header // added to the first request of each navigation
	Stops  bool        // it submits no form by itself

	URL      *url.URL // of the current page
	Status   int
	Body     string
	Received http.Header
}

// NewBrowser returns a browser without cookies.
func NewBrowser(t *testing.T, network http.RoundTripper) *Browser {
	jar, err := cookiejar.New(nil)
	NoError(t, err)
	return &Browser{t: t, Client: http.Client{Jar: jar, Transport: network}, Header: http.Header{}, URL: &url.URL{}}
}

// Open goes to an address, which can be relative to the current page.
func (b *Browser) Open(address string) *Browser { return b.Navigate("GET", address, "", "") }

// Send posts a form.
func (b *Browser) Send(address string, form url.Values) *Browser {
	return b.Navigate("POST", address, "application/x-www-form-urlencoded", form.Encode())
}

// Navigate sends any request.
func (b *Browser) Navigate(method, address, contentType, body string) *Browser {
	b.t.Helper()
	target, err := b.URL.Parse(address)
	NoError(b.t, err)
	r, err := http.NewRequest(method, target.String(), strings.NewReader(body))
	NoError(b.t, err)
	r.Header = b.Header.Clone()
	r.Header.Set("Content-Type", contentType)
	response, err := b.Do(r)
	NoError(b.t, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	NoError(b.t, err)
	b.URL, b.Status, b.Body, b.Received = response.Request.URL, response.StatusCode, string(text), response.Header
	if _, next, ok := strings.Cut(response.Header.Get("Refresh"), "url="); ok && !b.Stops {
		return b.Open(next)
	} else if !b.Stops && (strings.Contains(b.Body, "data-submits") || strings.Contains(b.Body, `name="id_token"`)) {
		return b.Submit("")
	}
	return b
}

// Form returns the action and the hidden fields of the page's first form whose action ends with a suffix.
func (b *Browser) Form(suffix string) (action string, fields url.Values) {
	b.t.Helper()
	page, err := html.Parse(strings.NewReader(b.Body))
	NoError(b.t, err)
	attribute := func(n *html.Node, name string) string {
		for _, a := range n.Attr {
			if a.Key == name {
				return a.Val
			}
		}
		return ""
	}
	for form := range page.Descendants() {
		if form.Data == "form" && strings.HasSuffix(attribute(form, "action"), suffix) {
			fields = url.Values{}
			for n := range form.Descendants() {
				if attribute(n, "type") == "hidden" {
					fields.Add(attribute(n, "name"), attribute(n, "value"))
				}
			}
			return attribute(form, "action"), fields
		}
	}
	b.t.Fatalf("%s has no form for %q (status %d):\n%s", b.URL, suffix, b.Status, b.Body)
	return "", nil
}

// Submit posts a [Browser.Form], with the fields of a query string set.
func (b *Browser) Submit(suffix string, entered ...string) *Browser {
	b.t.Helper()
	action, fields := b.Form(suffix)
	values, err := url.ParseQuery(strings.Join(entered, "&"))
	NoError(b.t, err)
	for name, value := range values {
		fields[name] = value
	}
	return b.Send(action, fields)
}

// Expect stops the test unless the page has a status, and checks its text.
func (b *Browser) Expect(status int, texts ...string) *Browser {
	b.t.Helper()
	if b.Status != status {
		b.t.Fatalf("%s: status %d, want %d:\n%s", b.URL, b.Status, status, b.Body)
	}
	ExpectText(b.t, html.UnescapeString(b.Body), texts...)
	return b
}
