package main

import (
	"bytes"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"quorumlab/internal/console"
	"quorumlab/server"
	"quorumlab/server/site"
)

// Package sitecheck tests each fault on a small site. This checks the real one, as `quorumlab serve` serves it.
func TestSiteCheck_slow(t *testing.T) {
	needSite(t)
	files, err := site.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	app := server.New(server.Config{Static: files})
	var broken atomic.Bool
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if broken.Load() && r.URL.Path == "/sw.js" {
			http.NotFound(w, r)
			return
		}
		if r.URL.Path != "/lessons/elections/" {
			app.ServeHTTP(w, r)
			return
		}
		r.Header.Del("Accept-Encoding")
		page := httptest.NewRecorder()
		app.ServeHTTP(page, r)
		for name, values := range page.Header() {
			w.Header()[name] = values
		}
		w.Header().Del("Content-Length")
		_, _ = w.Write(bytes.Replace(page.Body.Bytes(), []byte("<meta "), []byte("\n<!-- the host --><meta "), 1))
	}))
	defer host.Close()

	// The one page that the host has rewritten is also not compressed.
	out, _, err := quorumlab(t, "", "site", "check", host.URL)
	if err != nil || !strings.HasSuffix(out, " files checked, 0 problems, 1 warning\n") ||
		!strings.Contains(out, "without compression, so pages load more slowly.\n  Where: /lessons/elections/\n") {
		t.Errorf("got %v and\n%s", err, out)
	}

	broken.Store(true)
	out, _, err = quorumlab(t, "", "site", "check", host.URL)
	if _, failed := errors.AsType[*console.Failure](err); !failed || !strings.HasPrefix(out, "problem: Files are missing.") {
		t.Errorf("got %v and\n%s", err, out)
	}
}

func TestSiteArguments(t *testing.T) {
	t.Chdir(t.TempDir())
	for line, want := range map[string]string{
		"site public":              `quorumlab site takes no arguments, but was given "public"`,
		"site --out check --url x": "--url: expected an address",
		"site --out --url":         "--out has no value before --url",
		"site --out a --url https://u:secret@lab.example": "--url must not contain a user name or password",
		"site check":             "expected one URL, but got 0 arguments",
		"site check lab.example": "expected a URL that starts with http:// or https://",
	} {
		if _, _, err := quorumlab(t, "", strings.Fields(line)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", line, err, want)
		}
	}
}
