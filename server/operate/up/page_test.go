package up

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"quorumlab/lab/recording"
)

const pageURL = "http://127.0.0.1:23790"

// idlePage returns the page of a session that has no simulation.
func idlePage() (*Session, http.Handler) {
	s := &Session{log: newRecorder(recording.Recording{}, func(_, _ string) {})}
	return s, s.Page(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}), "right")
}

func TestPageRefusesOtherOrigins(t *testing.T) {
	_, page := idlePage()
	for _, c := range []struct {
		name, request, origin, site, dest string
		want                              int
	}{
		{"curl", "GET /up/stream.json", "", "", "", 200},
		{"the page", "GET /up/stream.json", "", "same-origin", "empty", 200},
		{"the page's input", "POST /up/input.json", pageURL, "same-origin", "empty", 200},
		{"the address bar", "GET /up/events.jsonl", "", "none", "document", 200},
		{"a link", "GET /", "", "cross-site", "document", 302},
		{"a link, after the redirect", "GET /live/", "", "cross-site", "document", 200},
		{"another site", "GET /up/stream.json", "http://other.example", "", "", 403},
		{"another site, for a file", "GET /live/", "http://other.example", "", "", 403},
		{"a sandboxed frame", "GET /up/events.jsonl", "null", "", "", 403},
		{"another port", "GET /up/stream.json", "http://127.0.0.1:3000", "", "", 403},
		{"a script tag on another port", "GET /up/stream.json", "", "same-site", "script", 403},
		{"a frame", "GET /live/", "", "cross-site", "iframe", 403},
		{"a link to the data", "GET /up/events.jsonl", "", "cross-site", "document", 403},
		{"a form", "POST /up/input.json", "", "cross-site", "document", 403},
	} {
		method, path, _ := strings.Cut(c.request, " ")
		r := httptest.NewRequest(method, pageURL+path+"?token=right", strings.NewReader(`{"type":"eof"}`))
		r.Header = http.Header{"Origin": {c.origin}, "Sec-Fetch-Site": {c.site}, "Sec-Fetch-Dest": {c.dest}}
		w := httptest.NewRecorder()
		if page.ServeHTTP(w, r); w.Code != c.want {
			t.Errorf("%s: status %d, want %d", c.name, w.Code, c.want)
		}
	}
}

func TestTheSessionNeedsTheToken(t *testing.T) {
	s, page := idlePage()
	for _, request := range []string{"GET /up/stream.json", "GET /up/events.jsonl", "POST /up/input.json"} {
		for _, query := range []string{"", "?token=", "?token=righ", "?token=wrong"} {
			method, path, _ := strings.Cut(request, " ")
			w := httptest.NewRecorder()
			page.ServeHTTP(w, httptest.NewRequest(method, pageURL+path+query, strings.NewReader(`{"type":"eof"}`)))
			if w.Code != http.StatusUnauthorized || len(s.pending) > 0 {
				t.Errorf("%s%s: status %d, and %d inputs", request, query, w.Code, len(s.pending))
			}
		}
	}
}

func TestPageGetsInputsOrRecentEvents(t *testing.T) {
	for _, c := range []struct {
		name, query        string
		full, confidential bool
		inputs, recent     bool
	}{
		{name: "recording", query: "recent=1", inputs: true},
		{name: "full", query: "recent=1", full: true, recent: true},
		{name: "full, for a script", full: true, inputs: true},
		{name: "confidential", query: "recent=1", confidential: true, recent: true},
		{name: "confidential, for a script", confidential: true},
	} {
		s, page := idlePage()
		if c.confidential {
			s.log.conceal(true)
		}
		s.log.input(json.RawMessage(`{"type":"eof"}`))
		if c.full {
			s.log.input(json.RawMessage(`"` + strings.Repeat("x", recording.MaxBytes) + `"`))
		}
		w := httptest.NewRecorder()
		page.ServeHTTP(w, httptest.NewRequest(http.MethodGet, pageURL+"/up/stream.json?token=right&"+c.query, nil))
		if body := w.Body.String(); strings.Contains(body, "eof") != c.inputs || strings.Contains(body, `"recent"`) != c.recent {
			t.Errorf("%s: the frame is %s", c.name, body)
		}
	}
}
