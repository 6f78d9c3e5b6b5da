package up

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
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
// browser simulates the same run itself, and sends what its user does back to the session.
type page struct {
	session *Session
	run     string // tells this session from an earlier one on the same port
}

// Page returns the handler of the base port. site serves the lab's static files.
func (s *Session) Page(site http.Handler) http.Handler {
	p := &page{session: s, run: strconv.FormatInt(time.Now().UnixNano(), 36)}
	mux := http.NewServeMux()
	mux.Handle("/", site)
	mux.Handle("GET /{$}", http.RedirectHandler("/live/?up=1", http.StatusFound))
	mux.HandleFunc("GET /up/stream.json", p.stream)
	mux.HandleFunc("POST /up/input.json", p.input)
	sameOrigin := http.NewCrossOriginProtection().Handler(mux)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// Another site can point its own name at 127.0.0.1, and is then of the same origin.
		if name, _, _ := net.SplitHostPort(r.Host); name != "127.0.0.1" && name != "localhost" {
			http.Error(w, "quorumlab up serves only 127.0.0.1 and localhost", http.StatusForbidden)
			return
		}
		if r.Header.Get("Service-Worker") != "" { // an offline copy would hide the redirect, and a later version's lab
			http.NotFound(w, r)
			return
		}
		sameOrigin.ServeHTTP(w, r)
	})
}

type cursor struct {
	Run   string `json:"run"`
	Count int    `json:"count"`
	Tick  int    `json:"tick"`
	Look  int    `json:"look"`
}

type frame struct {
	Cursor cursor               `json:"cursor"`
	Begun  *recording.Recording `json:"begun,omitempty"`
	Inputs []recording.Input    `json:"inputs,omitempty"`
	State  struct {
		Endpoints []string `json:"endpoints"`
		Full      bool     `json:"full"`
	} `json:"state"`
}

// next returns what a browser at a cursor has not seen.
func (p *page) next(at cursor) *frame {
	now := p.session.Recording()
	f := &frame{Cursor: cursor{Run: p.run, Count: len(now.Inputs), Tick: now.Ticks}}
	f.State.Endpoints, f.State.Full = p.session.Endpoints(), now.Full
	if at.Run != p.run || at.Count < 0 || at.Count > len(now.Inputs) {
		begun := now.Recording
		begun.Inputs, begun.Ticks = []recording.Input{}, 0
		f.Begun, at.Count = &begun, 0
	}
	f.Inputs = now.Inputs[at.Count:]
	return f
}

func (p *page) stream(w http.ResponseWriter, r *http.Request) {
	at := cursor{Run: r.FormValue("run")}
	at.Count, _ = strconv.Atoi(r.FormValue("count"))
	w.Header().Set("Cache-Control", "no-store")
	if !strings.Contains(r.Header.Get("Accept"), "text/event-stream") {
		reply(w, http.StatusOK, p.next(at))
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	frames := time.NewTicker(frameInterval)
	defer frames.Stop()
	for {
		f := p.next(at)
		text, _ := json.Marshal(f) // the inputs are valid JSON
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
