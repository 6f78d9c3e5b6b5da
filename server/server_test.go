package server

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
	"unicode"

	"quorumlab/lab/recording"
	"quorumlab/server/site/headers"
	"quorumlab/server/verify/verdict"
)

func passing(_ context.Context, _ string, decode func() (*recording.Recording, error)) (any, error) {
	rec, err := decode()
	if err != nil {
		return nil, err
	}
	return map[string]any{"passed": true, "points": 3, "ticks": rec.Ticks}, nil
}

// failing judges nothing.
func failing(err error) Judge {
	return func(context.Context, string, func() (*recording.Recording, error)) (any, error) { return nil, err }
}

var page = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/panic" {
		panic("on purpose")
	}
	_, _ = w.Write([]byte("page " + r.URL.Path))
})

func post(t *testing.T, judge Judge, body string, header ...string) (*httptest.ResponseRecorder, map[string]any) {
	t.Helper()
	r := httptest.NewRequest("POST", "/api/v1/verdicts", strings.NewReader(body))
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	w := httptest.NewRecorder()
	New(Config{Static: page, Judge: judge}).ServeHTTP(w, r)
	var answer map[string]any
	if err := json.Unmarshal(w.Body.Bytes(), &answer); err != nil {
		t.Fatalf("the answer is not JSON: %s", w.Body)
	}
	return w, answer
}

var minimal = `{"format":1,"lab":"` + strings.Repeat("a", 64) + `","world":{"members":3},"seed":1,"inputs":[],"ticks":5}`

func TestEveryAnswerIsSecure(t *testing.T) {
	app := New(Config{Static: page})
	for _, path := range []string{"/", "/lessons/x/", "/embed/lab/", "/healthz", "/readyz", "/api/none"} {
		w := httptest.NewRecorder()
		app.ServeHTTP(w, httptest.NewRequest("GET", path, nil))
		for _, h := range headers.Security(path) {
			if w.Header().Get(h.Name) != h.Value {
				t.Errorf("GET %s: %s is %q", path, h.Name, w.Header().Get(h.Name))
			}
		}
		framed := w.Header().Get("X-Frame-Options") == "" && !strings.Contains(w.Header().Get("Content-Security-Policy"), "frame-ancestors")
		if framed != (path == "/embed/lab/") {
			t.Errorf("GET %s: others may frame it: %v", path, framed)
		}
		if w.Header().Get(headers.StrictTransport.Name) != "" {
			t.Errorf("GET %s: strict transport over plain http", path)
		}
	}
}

func TestStrictTransportOverTLS(t *testing.T) {
	r := httptest.NewRequest("GET", "https://example.org/", nil)
	w := httptest.NewRecorder()
	New(Config{Static: page}).ServeHTTP(w, r)
	if w.Header().Get("Strict-Transport-Security") == "" {
		t.Error("no Strict-Transport-Security over TLS")
	}
}

func TestHealthAndReadiness(t *testing.T) {
	app := New(Config{Static: page, Ready: func() error { return errors.New("the lab is being compiled") }})
	for path, want := range map[string]string{"/healthz": "ok\n", "/readyz": "not ready: the lab is being compiled\n"} {
		w := httptest.NewRecorder()
		app.ServeHTTP(w, httptest.NewRequest("GET", path, nil))
		if w.Body.String() != want {
			t.Errorf("GET %s: %d %q", path, w.Code, w.Body)
		}
	}
}

func TestVerdictIsAnswered(t *testing.T) {
	w, answer := post(t, passing, minimal, "Content-Type", "application/json; charset=utf-8")
	if w.Code != 200 || answer["passed"] != true || w.Header().Get("Cache-Control") != "no-store" {
		t.Errorf("got %d %v", w.Code, answer)
	}
}

func TestVerdictErrors(t *testing.T) {
	busy := failing(&verdict.Error{Code: verdict.CodeBusy, Message: "full", RetryAfter: 5 * time.Second})
	broken := failing(errors.New("secret path"))
	for _, test := range []struct {
		name, body, kind string
		judge            Judge
		status           int
		code, message    string
		definite         bool
	}{
		{"not JSON", "hello", "", passing, 400, "bad-recording", "not a recording: line 1", true},
		{"wrong format", strings.Replace(minimal, `"format":1`, `"format":9`, 1), "", passing, 400, "bad-recording", "format: 9 is not supported", true},
		{"too large", strings.Repeat(" ", recording.MaxBytes+1), "", passing, 413, "too-large", "exceed 4194304 bytes", true},
		{"media type", minimal, "text/plain", passing, 415, "not-json", "not text/plain", true},
		{"busy", minimal, "", busy, 429, "busy", "full", false},
		{"internal", minimal, "", broken, 500, "internal", "server log", false},
		{"stopping", minimal, "", failing(ErrStopping), 503, "stopping", "request again", false},
		{"empty", "", "", passing, 400, "bad-recording", "the file is empty", true},
		{"cut off", minimal[:40], "", passing, 400, "bad-recording", "truncated after 40 bytes", true},
		{"UTF-16, cut off", "\xff\xfe{\x00 ", "", passing, 400, "bad-recording", "not a recording", true},
		{"no gzip", "\x1f\x8b{}", "", passing, 400, "bad-recording", "invalid gzip data", true},
		{"no judge", minimal, "", nil, 501, "not-here", "quorumlab grade", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			w, answer := post(t, test.judge, test.body, "Content-Type", test.kind)
			if w.Code != test.status || answer["code"] != test.code || answer["definite"] != test.definite || !strings.Contains(answer["message"].(string), test.message) {
				t.Errorf("got %d %v", w.Code, answer)
			}
			if (test.status == 429 || test.code == "stopping") != (w.Header().Get("Retry-After") == "5") {
				t.Errorf("Retry-After: %q", w.Header().Get("Retry-After"))
			}
		})
	}
}

func TestAccessLogIsStructured(t *testing.T) {
	var out bytes.Buffer
	app := New(Config{Static: page, Log: slog.New(slog.NewJSONHandler(&out, nil))})
	for _, path := range []string{"/x", "/panic"} {
		app.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest("GET", path, nil))
	}
	lines := strings.Split(strings.TrimSpace(out.String()), "\n")
	if len(lines) != 2 {
		t.Fatalf("expected two lines, got %q", lines)
	}
	var first, second map[string]any
	if json.Unmarshal([]byte(lines[0]), &first) != nil || json.Unmarshal([]byte(lines[1]), &second) != nil {
		t.Fatalf("not JSON: %q", lines)
	}
	if first["status"] != 200.0 || first["path"] != "/x" || first["bytes"] != 7.0 {
		t.Errorf("got %v", first)
	}
	if second["status"] != 500.0 || !strings.Contains(second["error"].(string), "on purpose") || second["level"] != "ERROR" {
		t.Errorf("got %v", second)
	}
}

// TestLogLines: a line has no link that is a key, and nothing that a terminal obeys.
func TestLogLines(t *testing.T) {
	for _, c := range []struct{ method, path, logged string }{
		{"GET", "/join/s3cret", "/join/…"},
		{"GET", "/certificate/s3cret", "/certificate/…"},
		{"HEAD", "/class/setup/s3cret/", "/class/setup/…"},
		{"GET", "/lessons/a%20b/", "/lessons/a%20b/"},
		{"GET", "/api/%1b%5B31m%0A%C2%9B%E2%80%AE", "/api/%1b%5B31m%0A%C2%9B%E2%80%AE"},
	} {
		var out bytes.Buffer
		New(Config{Static: page, Log: slog.New(slog.NewJSONHandler(&out, nil))}).ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(c.method, c.path, nil))
		var line struct{ Path string }
		if err := json.Unmarshal(out.Bytes(), &line); err != nil || line.Path != c.logged {
			t.Errorf("%s %s: %s, expected %s", c.method, c.path, out.Bytes(), c.logged)
		}
		if at := strings.IndexFunc(strings.TrimSuffix(out.String(), "\n"), func(r rune) bool { return !unicode.IsPrint(r) }); at >= 0 || strings.Contains(out.String(), "s3cret") {
			t.Errorf("%s %s: %q", c.method, c.path, out.String())
		}
	}
}

// A recording is read as people have it.
func TestRecordingsAsTheyAreSaved(t *testing.T) {
	var packed, archive bytes.Buffer
	pack := func(to *bytes.Buffer, text string) {
		w := gzip.NewWriter(to)
		_, _ = w.Write([]byte(text))
		_ = w.Close()
	}
	pack(&packed, minimal)
	events := minimal + "\n" + strings.Repeat(`{"t":0,"type":"ready"}`+"\n", 300_000) // more than a recording may have
	pack(&archive, events)
	wide := []byte("\xff\xfe")
	for _, c := range []byte(minimal) {
		wide = append(wide, c, 0)
	}
	for name, body := range map[string]string{
		"BOM": "\xef\xbb\xbf" + minimal, "lines of Windows": minimal + "\r\n", "UTF-16": string(wide),
		"gzip": packed.String(), "with its events": archive.String(), "with some events, unpacked": events[:len(minimal)+100],
	} {
		if w, answer := post(t, passing, body); w.Code != 200 || answer["ticks"] != 5.0 {
			t.Errorf("%s: got %d %v", name, w.Code, answer)
		}
	}
}

func TestMethods(t *testing.T) {
	app := New(Config{Static: page, Judge: passing})
	for _, test := range []struct {
		method, path string
		status       int
		allow        string
	}{
		{"HEAD", "/healthz", 200, ""},
		{"HEAD", "/readyz", 200, ""},
		{"POST", "/healthz", 405, "GET, HEAD"},
		{"GET", "/api/v1/verdicts", 405, "POST"},
		{"OPTIONS", "/api/v1/verdicts", 204, "POST, OPTIONS"},
		{"GET", "/api/v1/none", 404, ""},
	} {
		w := httptest.NewRecorder()
		app.ServeHTTP(w, httptest.NewRequest(test.method, test.path, nil))
		if w.Code != test.status || w.Header().Get("Allow") != test.allow {
			t.Errorf("%s %s: got %d, Allow %q", test.method, test.path, w.Code, w.Header().Get("Allow"))
		}
	}
}

// Only a proxy that the operator named is believed.
func TestClient(t *testing.T) {
	_, local, _ := net.ParseCIDR("127.0.0.0/8")
	for _, test := range []struct {
		proxies []*net.IPNet
		peer    string
		want    string
	}{
		{nil, "127.0.0.1:1", "127.0.0.1"},
		{[]*net.IPNet{local}, "127.0.0.1:1", "192.0.2.7"},
		{[]*net.IPNet{local}, "10.0.0.9:1", "10.0.0.9"},
	} {
		client := ""
		judge := func(_ context.Context, who string, _ func() (*recording.Recording, error)) (any, error) {
			client = who
			return nil, nil
		}
		r := httptest.NewRequest("POST", "/api/v1/verdicts", strings.NewReader(minimal))
		r.RemoteAddr = test.peer
		r.Header.Set("X-Forwarded-For", "192.0.2.7")
		New(Config{Judge: judge, Static: page, Proxies: test.proxies}).ServeHTTP(httptest.NewRecorder(), r)
		if client != test.want {
			t.Errorf("%v, %s: got %q", test.proxies, test.peer, client)
		}
	}
}

// An answer arrives although the client is still sending.
func TestLargeBodyIsAnswered(t *testing.T) {
	s := httptest.NewServer(New(Config{Static: page, Judge: passing}))
	defer s.Close()
	for _, known := range []bool{true, false} {
		var body io.Reader = bytes.NewReader(make([]byte, 24<<20))
		if !known {
			body = io.MultiReader(body) // its length is not told
		}
		answer, err := http.Post(s.URL+"/api/v1/verdicts", "application/json", body)
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
		if answer.StatusCode != 413 {
			t.Errorf("got %d", answer.StatusCode)
		}
	}
}
