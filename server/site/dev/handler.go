package dev

import (
	"bytes"
	_ "embed"
	"fmt"
	"html"
	"net/http"
	"strconv"
	"strings"
)

//go:embed reload.js
var reloadScript []byte

//go:embed forget.js
var forgetScript []byte

//go:embed mistake.css
var mistakeStyle []byte

// ServeHTTP answers with the site as it is now. Pages carry the script that
// reloads them; nothing is kept by a browser but what has its hash in its name.
func (w *Workshop) ServeHTTP(rw http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case "/dev/events":
		w.events(rw, r)
	case "/dev/reload.js":
		file(rw, "text/javascript; charset=utf-8", reloadScript)
	case "/dev/mistake.css":
		file(rw, "text/css; charset=utf-8", mistakeStyle)
	case "/sw.js":
		file(rw, "text/javascript; charset=utf-8", forgetScript)
	default:
		w.page(rw, r)
	}
}

func file(rw http.ResponseWriter, media string, data []byte) {
	rw.Header().Set("Content-Type", media)
	rw.Header().Set("Cache-Control", "no-store")
	_, _ = rw.Write(data)
}

// events tells a page the version that there is, and each that follows.
func (w *Workshop) events(rw http.ResponseWriter, r *http.Request) {
	rw.Header().Set("Content-Type", "text/event-stream")
	rw.Header().Set("Cache-Control", "no-store")
	flush := http.NewResponseController(rw)
	for {
		s := w.now.Load()
		if _, err := fmt.Fprintf(rw, "retry: 500\ndata: %s\n\n", s.version); err != nil {
			return
		}
		if flush.Flush() != nil {
			return
		}
		select {
		case <-s.next:
		case <-r.Context().Done():
			return
		}
	}
}

func (w *Workshop) page(rw http.ResponseWriter, r *http.Request) {
	s := w.now.Load()
	if s.mistake != "" && (s.site == nil || wantsPage(r)) {
		s.showMistake(rw)
		return
	}
	if wantsPage(r) { // which another server may have given at this address
		r.Header.Del("Accept-Encoding") // the script cannot be added to a compressed page
		r.Header.Del("If-None-Match")
		r.Header.Del("Range")
	}
	answer := &held{header: rw.Header(), status: http.StatusOK}
	s.site.ServeHTTP(answer, r)
	body := answer.body.Bytes()
	if strings.HasPrefix(answer.header.Get("Content-Type"), "text/html") {
		body = s.withScript(body)
		answer.header.Set("Cache-Control", "no-store")
		answer.header.Del("ETag")
		answer.header.Set("Content-Length", strconv.Itoa(len(body)))
	}
	rw.WriteHeader(answer.status)
	if r.Method != http.MethodHead {
		_, _ = rw.Write(body)
	}
}

// wantsPage says whether a request is for something to look at, and not for
// what a page is made of.
func wantsPage(r *http.Request) bool {
	return strings.HasSuffix(r.URL.Path, "/") || strings.Contains(r.Header.Get("Accept"), "text/html")
}

// withScript puts the script that reloads a page into its head.
func (s *state) withScript(page []byte) []byte {
	return bytes.Replace(page, []byte("</head>"), []byte(s.script()+"</head>"), 1)
}

func (s *state) script() string {
	return `<script src="` + s.root + `/dev/reload.js?` + s.version + `" async></script>`
}

func (s *state) showMistake(rw http.ResponseWriter) {
	var page strings.Builder
	page.WriteString(`<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">` +
		`<title>Build failed · Quorum Lab</title><link rel="icon" href="` + s.root + `/favicon.svg">` +
		`<link rel="stylesheet" href="` + s.root + `/dev/mistake.css">` + s.script() + `</head><body><main>` +
		`<h1>Build failed</h1><ol>`)
	for line := range strings.Lines(s.mistake) {
		at, text := place(strings.TrimSuffix(line, "\n"))
		fmt.Fprintf(&page, "<li><code>%s</code> %s</li>", html.EscapeString(at), html.EscapeString(text))
	}
	page.WriteString("</ol><p>This page reloads automatically when you fix the error.</p></main></body></html>")
	rw.Header().Set("Content-Type", "text/html; charset=utf-8")
	rw.Header().Set("Cache-Control", "no-store")
	rw.WriteHeader(http.StatusInternalServerError)
	_, _ = rw.Write([]byte(page.String()))
}

// place cuts a message behind its file and line.
func place(message string) (at, text string) {
	if at, text, found := strings.Cut(message, ": "); found {
		return at + ":", text
	}
	return "", message
}

// held is an answer that is changed before it is sent.
type held struct {
	header http.Header
	status int
	body   bytes.Buffer
}

func (h *held) Header() http.Header            { return h.header }
func (h *held) WriteHeader(status int)         { h.status = status }
func (h *held) Write(data []byte) (int, error) { return h.body.Write(data) }
