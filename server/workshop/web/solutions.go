package web

import (
	"context"
	"encoding/json"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"

	"quorumlab/server/site"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/web/handler"
)

// Closing removes from the public site the solutions of the exercises that a running workshop has. Its learners get them
// through the API, which applies the workshop's rules and records each view.
type Closing struct {
	store *store.Store
	next  http.Handler
	read  func(path string) ([]byte, error) // of the site

	mu     sync.Mutex
	closed map[string]bool
	looked time.Time
}

// closedCacheLife is for how long it trusts what it has read of the workshops.
const closedCacheLife = 2 * time.Second

// NewClosing puts itself before a site.
func NewClosing(s *store.Store, site http.Handler, read func(path string) ([]byte, error)) *Closing {
	return &Closing{store: s, next: site, read: read}
}

// The files of a site that have solutions: solution-ID-HASH.txt and variants-ID-HASH.json.
const (
	solutionFile = "solution-"
	variantsFile = "variants-"
)

func (c *Closing) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if site.IsSolutionsPack(r.URL.Path) {
		c.servePack(w, r)
		return
	}
	name := path.Base(r.URL.Path)
	kind, rest := "", ""
	for _, kind = range []string{solutionFile, variantsFile} {
		var ok bool
		if rest, ok = strings.CutPrefix(name, kind); ok {
			break
		}
	}
	at := strings.LastIndex(rest, "-")
	closed := false
	if rest != name && at >= 0 {
		exercises, err := c.closedExercises(r.Context())
		if err != nil {
			handler.RespondUnavailable(w) // rather than give a solution away
			return
		}
		closed = exercises[rest[:at]]
	}
	if !closed {
		c.next.ServeHTTP(w, r)
		return
	}
	w.Header().Set("Cache-Control", "no-store")
	if kind == solutionFile {
		http.Error(w, "The solution is not available while a workshop uses this exercise.", http.StatusForbidden)
		return
	}
	text, err := c.read(r.URL.Path)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	var variants []workshop.Variant
	if err := json.Unmarshal(text, &variants); err != nil {
		http.Error(w, "The exercise cannot be read.", http.StatusInternalServerError)
		return
	}
	for i := range variants {
		variants[i].Solution = ""
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(variants) // who left hears nothing
}

// servePack refuses a pack of solutions while any solution is closed. The service worker then requests each file.
func (c *Closing) servePack(w http.ResponseWriter, r *http.Request) {
	closed, err := c.closedExercises(r.Context())
	switch {
	case err != nil:
		handler.RespondUnavailable(w)
	case len(closed) > 0:
		w.Header().Set("Cache-Control", "no-store")
		http.Error(w, "The solutions are not available while a workshop uses some of them.", http.StatusForbidden)
	default:
		c.next.ServeHTTP(w, r)
	}
}

// closedExercises returns the IDs of the exercises whose solutions are closed. The caller must not change the map.
func (c *Closing) closedExercises(ctx context.Context) (map[string]bool, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now := c.store.Now(); c.closed == nil || now.Sub(c.looked).Abs() > closedCacheLife {
		closed, err := c.store.Workshops.ClosedSolutions(ctx)
		if err != nil {
			return nil, err
		}
		c.closed, c.looked = closed, now
	}
	return c.closed, nil
}
