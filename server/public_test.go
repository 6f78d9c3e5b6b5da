package server

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
)

// The subpath /lab is also a page of the site, so it must be removed exactly once.
func TestSubpath(t *testing.T) {
	site := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/lab" {
			w.Header().Set("Location", "/lab/")
			w.WriteHeader(http.StatusMovedPermanently)
			return
		}
		fmt.Fprint(w, r.URL.Path)
	})
	app := New(Config{Static: site, URL: &url.URL{Scheme: "https", Host: "example.org", Path: "/lab"}})
	for path, want := range map[string]string{
		"/lab?a=b":     "302 /lab/?a=b",
		"/lab/":        "200 /",
		"/lab/lab":     "301 /lab/lab/",
		"/lab/lab/":    "200 /lab/",
		"/label":       "200 /label",
		"/lab/healthz": "200 ok\n",
		"/healthz":     "200 ok\n",
	} {
		w := httptest.NewRecorder()
		app.ServeHTTP(w, httptest.NewRequest("GET", path, nil))
		if got := fmt.Sprintf("%d %s%s", w.Code, w.Header().Get("Location"), w.Body); got != want {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
}
