package workshoptest

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// ExpectText checks that a text contains all of some parts.
func ExpectText(t *testing.T, text string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from:\n%s", want, text)
		}
	}
}

// JSONText encodes a value, and panics if it cannot.
func JSONText(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return string(text)
}

// Object is a JSON object.
type Object = map[string]any

// ExpectNoText checks that a text contains none of some parts.
func ExpectNoText(t *testing.T, text string, unwanted ...string) {
	t.Helper()
	for _, part := range unwanted {
		if strings.Contains(text, part) {
			t.Errorf("unexpected %q in:\n%s", part, text)
		}
	}
}

// NoError stops the test if err is not nil.
func NoError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// ReadFile returns the content of the file whose path has these elements.
func ReadFile(t *testing.T, path ...string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(path...))
	NoError(t, err)
	return string(content)
}

// NewRequest builds a request from a route such as "GET /my/". The body is JSON or a form, depending on the route.
// headers are pairs of a name and a value.
func NewRequest(cookie, route, body string, headers ...string) *http.Request {
	method, path, _ := strings.Cut(route, " ")
	kind := "application/json"
	if !strings.HasPrefix(path, "/api/") && !strings.HasSuffix(path, ".json") {
		kind, body = "application/x-www-form-urlencoded", strings.ReplaceAll(strings.ReplaceAll(body, " ", "+"), "\n", "%0A")
	}
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	r.Header.Set("Content-Type", kind)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	if cookie != "" {
		r.AddCookie(&http.Cookie{Name: "quorumlab_class", Value: cookie})
	}
	return r
}

// WaitFor polls a condition. The limit allows for an overloaded machine.
func WaitFor(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !holds(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("timed out waiting until", what)
		}
	}
}
