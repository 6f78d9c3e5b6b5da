package up

import (
	"crypto/subtle"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/recording"
)

// frameInterval is how often the page hears of new inputs and ticks.
const frameInterval = 50 * time.Millisecond

// pageInputs are the inputs that the page may send: those of its terminals and diagram.
var pageInputs = []string{"line", "interrupt", "eof", "complete", "open", "save", "lab"}

// page lets a browser follow a session, with the protocol of live teaching (static/src/page/live/stream.ts). The
// browser simulates the same run itself, and sends what its user does back to the session. Once the recording is full,
// the browser gets recent events instead, and only draws them.
type page struct {
	session *Session
	run     string // tells this session from an earlier one on the same port
}

// Page returns the handler of the base port. site serves the lab's static files. Everything about the session is under
// /up/, and needs the token in its query, because every user of the machine can reach the port. A cookie would not do:
// browsers also send it to the other ports of 127.0.0.1.
func (s *Session) Page(site http.Handler, token string) http.Handler {
	p := &page{session: s, run: strconv.FormatInt(time.Now().UnixNano(), 36)}
	mux := http.NewServeMux()
	mux.Handle("/", site)
	mux.Handle("GET /{$}", http.RedirectHandler("/live/?up=1", http.StatusFound))
	private := http.NewServeMux()
	private.HandleFunc("GET /up/stream.json", p.stream)
	private.HandleFunc("POST /up/input.json", p.input)
	private.HandleFunc("GET /up/events.jsonl", p.events)
	mux.Handle("/up/", requireToken(token, private))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !isLocal(r):
			http.Error(w, "quorumlab up serves only 127.0.0.1 and localhost", http.StatusForbidden)
		case isForeign(r):
			http.Error(w, "quorumlab up refuses requests from other origins", http.StatusForbidden)
		case r.Header.Get("Service-Worker") != "": // an offline copy would hide the redirect, and a later version's lab
			http.NotFound(w, r)
		default:
			mux.ServeHTTP(w, r)
		}
	})
}

func requireToken(token string, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if subtle.ConstantTimeCompare([]byte(r.URL.Query().Get("token")), []byte(token)) != 1 {
			reply(w, http.StatusUnauthorized, map[string]string{
				"message": "The token is missing or wrong. It is in the link that quorumlab up printed.",
			})
			return
		}
		next.ServeHTTP(w, r)
	})
}

// isLocal checks the Host header. Another site can point its own name at 127.0.0.1, and is then of the same origin.
func isLocal(r *http.Request) bool {
	name := (&url.URL{Host: r.Host}).Hostname()
	return name == "127.0.0.1" || name == "localhost"
}

// isForeign reports whether a page of another origin made the request, which includes another port of this machine.
// Such a page may only link to the site. Browsers send no Origin for an image, a script or a frame, and clients that
// are not browsers send neither header.
func isForeign(r *http.Request) bool {
	if origin := r.Header.Get("Origin"); origin != "" && origin != "http://"+r.Host {
		return true
	}
	if site := r.Header.Get("Sec-Fetch-Site"); site == "" || site == "same-origin" || site == "none" {
		return false
	}
	isLink := r.Method == http.MethodGet && r.Header.Get("Sec-Fetch-Dest") == "document"
	return !isLink || strings.HasPrefix(r.URL.Path, "/up/")
}

type cursor struct {
	Run   string `json:"run"`
	Count int    `json:"count"`
	Tick  int    `json:"tick"`
	Look  int    `json:"look"`
	recentCursor
}

type frame struct {
	Cursor cursor               `json:"cursor"`
	Begun  *recording.Recording `json:"begun,omitempty"`
	Inputs []recording.Input    `json:"inputs,omitempty"`
	Recent *recentUpdate        `json:"recent,omitempty"`
	State  struct {
		Endpoints    []string `json:"endpoints"`
		Full         bool     `json:"full"`
		Confidential bool     `json:"confidential,omitempty"`
	} `json:"state"`
}

// isWatched reports whether a page is following the session. One that polls asks five times a second.
func (s *Session) isWatched() bool {
	return time.Since(time.UnixMilli(s.lastFrame.Load())) < 2*time.Second
}

// next returns what a browser at a cursor has not seen. Only one that asks for recent events gets them.
func (p *page) next(at cursor, wantsRecent bool) *frame {
	p.session.lastFrame.Store(time.Now().UnixMilli())
	now := p.session.Recording()
	if now.Confidential {
		now.Inputs, now.Ticks, now.Full = nil, 0, true
	}
	f := &frame{Cursor: cursor{Run: p.run, Count: len(now.Inputs), Tick: now.Ticks}}
	f.State.Endpoints, f.State.Full, f.State.Confidential = p.session.Endpoints(), now.Full, now.Confidential
	if at.Run != p.run || at.Count < 0 || at.Count > len(now.Inputs) {
		begun := now.Recording
		begun.Inputs, begun.Ticks = []recording.Input{}, 0
		f.Begun, at = &begun, cursor{}
	}
	if now.Full && wantsRecent {
		f.Recent, f.Cursor.recentCursor = p.session.log.recent.Since(at.recentCursor)
	} else {
		f.Inputs = now.Inputs[at.Count:]
	}
	return f
}

func (p *page) stream(w http.ResponseWriter, r *http.Request) {
	at, wantsRecent := cursor{Run: r.FormValue("run")}, r.FormValue("recent") != ""
	at.Count, _ = strconv.Atoi(r.FormValue("count"))
	at.Event, _ = strconv.Atoi(r.FormValue("event"))
	at.Bytes, _ = strconv.Atoi(r.FormValue("bytes"))
	w.Header().Set("Cache-Control", "no-store")
	if !strings.Contains(r.Header.Get("Accept"), "text/event-stream") {
		reply(w, http.StatusOK, p.next(at, wantsRecent))
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	frames := time.NewTicker(frameInterval)
	defer frames.Stop()
	for {
		f := p.next(at, wantsRecent)
		text, _ := json.Marshal(f) // the inputs and events are valid JSON
		if _, err := fmt.Fprintf(w, "data: %s\n\n", text); err != nil || http.NewResponseController(w).Flush() != nil {
			return
		}
		at = f.Cursor
		select {
		case <-frames.C:
		case <-r.Context().Done():
			return
		}
	}
}

func (p *page) events(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Content-Type", "application/jsonl")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	_, _ = w.Write(p.session.RecentEvents()) // the client has gone
}

func (p *page) input(w http.ResponseWriter, r *http.Request) {
	var in struct {
		Type string `json:"type"`
	}
	data, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 2*maxFeedBytes))
	if err == nil {
		data, err = recording.Canonical(data)
	}
	if err == nil {
		err = json.Unmarshal(data, &in)
	}
	if err == nil && !slices.Contains(pageInputs, in.Type) {
		err = fmt.Errorf("the page cannot send inputs of type %.40q", in.Type)
	}
	if err != nil {
		reply(w, http.StatusBadRequest, map[string]string{"message": "The input was refused: " + err.Error() + "."})
		return
	}
	p.session.Input(data)
	reply(w, http.StatusOK, struct{}{})
}

func reply(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // the browser has gone
}
