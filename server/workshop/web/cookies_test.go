package web_test

import (
	"net/http/httptest"
	"testing"

	"github.com/labstack/echo/v4"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/web/handler"
)

func TestCookiesAreSecureWheneverTheBrowserUsesHTTPS(t *testing.T) {
	for _, test := range []struct {
		name, host, origin, site string
		want                     bool
	}{
		{"a form", "lab.example.org", "https://lab.example.org", "same-origin", true},
		{"a form in an old browser", "lab.example.org", "https://lab.example.org", "", true},
		{"a proxy that replaces Host", "127.0.0.1:8080", "https://lab.example.org", "same-origin", true},
		{"a link from an email", "lab.example.org", "", "cross-site", true},
		{"a typed link", "lab.example.org:8443", "", "none", true},
		{"a launch", "lab.example.org", "https://lms.example.org", "cross-site", true},
		{"a form over HTTP", "lab.example.org", "http://lab.example.org", "", false},
		{"a link over HTTP", "lab.example.org", "", "", false},
		{"a launch over HTTP", "lab.example.org", "https://lms.example.org", "", false},
		{"a form on localhost", "backend:8080", "http://localhost:8080", "same-origin", false},
		{"a link on localhost", "localhost:8080", "", "none", false},
		{"a link on IPv6 loopback", "[::1]:8080", "", "none", false},
	} {
		r, response := NewRequest("", "GET /", "", "Origin", test.origin, "Sec-Fetch-Site", test.site), httptest.NewRecorder()
		r.Host = test.host
		c := &handler.Call{Context: echo.New().NewContext(r, response), Server: &handler.Server{}}
		c.SetSession("secret", 60)
		if session, proof := response.Result().Cookies()[0], c.ProofCookie("state", "secret"); session.Secure != test.want || proof.Secure != test.want {
			t.Errorf("%s: got %v and %v, want Secure: %v", test.name, session, proof, test.want)
		}
	}
}
