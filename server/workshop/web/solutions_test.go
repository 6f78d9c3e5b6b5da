package web_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/web"
)

// TestClosedSolutions: while a workshop runs, the public site has none of its solutions, at whatever address.
func TestClosedSolutions(t *testing.T) {
	var ahead atomic.Int64 // each reading of the clock expires the cache
	later := func() time.Time {
		return time.Now().Add(time.Duration(ahead.Add(int64(web.ClosedCacheLife + time.Second))))
	}
	r := NewRoom(t, PassAll, func(s *store.Store) { s.SetClock(later) })
	variants, err := json.Marshal([]workshop.Variant{{SHA256: "a", Spec: json.RawMessage(`{}`), Task: "Do it.", Solution: "the secret"}})
	if err != nil {
		t.Fatal(err)
	}
	site := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = w.Write([]byte("the secret")) })
	closing := web.NewClosing(r.Store, site, func(string) ([]byte, error) { return variants, nil })
	ask := func(name string) string {
		w := httptest.NewRecorder()
		closing.ServeHTTP(w, httptest.NewRequest("GET", "/assets/"+name, nil))
		return w.Body.String()
	}
	ada := r.NewInstructor("Ada")
	id, code := ada.NewWorkshop("W", "kill-the-leader") // the form's boxes are not ticked: hints and solutions are closed
	bob := r.NewVisitor()
	bob.SendForm("/join", "code", code, "name", "Bob")
	for _, c := range []struct {
		name   string
		closed bool
	}{
		{"solution-kill-the-leader-0123456789.txt", true}, {"variants-kill-the-leader-0123456789.json", true},
		{"solution-put-and-get-0123456789.txt", false}, {"variants-put-and-get-0123456789.json", false}, {"page-0123456789.js", false}, {"", false},
	} {
		if got := ask(c.name); strings.Contains(got, "secret") == c.closed {
			t.Errorf("%s: %s", c.name, got)
		}
	}
	if got := ask("variants-kill-the-leader-0123456789.json"); !strings.Contains(got, "Do it.") {
		t.Errorf("the task itself: %s", got)
	}
	pack := func() (int, string) {
		w := httptest.NewRecorder()
		closing.ServeHTTP(w, httptest.NewRequest("GET", "/solutions-0123456789.bin", nil))
		return w.Code, w.Body.String()
	}
	if status, body := pack(); status != http.StatusForbidden || strings.Contains(body, "secret") {
		t.Errorf("the pack of all solutions: %d %s", status, body)
	}
	own := func() string { _, body := bob.Visit("/api/v1/class/exercises/kill-the-leader"); return body }
	if got := own(); strings.Contains(got, "etcdctl put a b") || strings.Contains(got, "Why.") || !strings.Contains(got, `"hints":false`) {
		t.Errorf("Bob's own version: %s", got)
	}
	ada.SendForm("/class/w/"+id+"/settings", "title", "W", "solutions", "1", "withhold-solutions", "0", "solution-cost", "0")
	if got := ask("solution-kill-the-leader-0123456789.txt"); strings.Contains(got, "secret") {
		t.Errorf("an open solution can be viewed without a record: %s", got)
	}
	ada.SendForm("/class/w/" + id + "/closing")
	if got := ask("solution-kill-the-leader-0123456789.txt"); !strings.Contains(got, "the secret") {
		t.Errorf("after the workshop: %s", got)
	}
	if status, body := pack(); status != http.StatusOK {
		t.Errorf("the pack after the workshop: %d %s", status, body)
	}
}
