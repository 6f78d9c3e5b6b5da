package web_test

import (
	"bytes"
	"fmt"
	"mime/multipart"
	"net/http"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// TestEveryBodyHasALimit: what is too long is answered with the limit, and changes nothing.
func TestEveryBodyHasALimit(t *testing.T) {
	SQLiteOnly(t)
	c := newTown(t)
	s, app := c.store, c.app
	before := Dump(t, s)
	for _, row := range access {
		if strings.HasPrefix(row.route, "GET ") {
			continue
		}
		who, says := whose(row.route), "A form can be at most 64 kB"
		switch {
		case strings.HasPrefix(row.route, "POST /api/"), strings.HasSuffix(row.route, ".json"):
			says = "4 MB"
		case strings.HasSuffix(row.route, "/roster"):
			says = "A roster can be at most 2 MB"
		case strings.HasSuffix(row.route, "/exam/tasks"), strings.HasSuffix(row.route, "/corrections"):
			says = "A ZIP file of tasks can be at most 2 MB"
		}
		if w := c.ask(app, who, row.route, strings.Repeat("x", recording.MaxBytes+1), c.adas); w.Code != http.StatusRequestEntityTooLarge || !strings.Contains(w.Body.String(), says) || Dump(t, s) != before {
			t.Errorf("%s, %s: %d %s", row.route, who, w.Code, w.Body)
		}
	}
}

// TestLimits of what somebody types, or has.
func TestLimits(t *testing.T) {
	r := NewRoom(t, PassAll)
	ada := r.NewInstructor("Ada")
	id, code := ada.NewWorkshop("W", "kill-the-leader")
	bob := r.NewVisitor()
	bob.SendForm("/join", "code", code, "name", "Bob")
	people, err := r.Store.Records.Learners(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	fill := func(statement string, n int, args ...any) {
		t.Helper()
		numbers := "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1) "
		Execute(t, r.Store, numbers+statement, append([]any{n}, args...)...)
	}
	fill("INSERT INTO marks SELECT 'filled' || i, ?2, 'kill-the-leader', 1, 'so', '', 1, 0 FROM n", workshop.MaxMarks, people[0].ID)
	fill("INSERT INTO workshops (id, instructor, title, code, lab, opens, due, late, closes, hints, solutions, archived, created) SELECT 'filled' || i, instructor, title, 'filled' || i, lab, opens, due, late, closes, hints, solutions, archived, created FROM n, workshops WHERE id = ?2", workshop.MaxWorkshops-1, id)
	for _, c := range []struct{ name, path, fields, says string }{
		{"a workshop's name", "/class/new", "title=" + strings.Repeat("w", 81) + "&task=put-and-get", "at most 80 characters"},
		{"no exercise", "/class/new", "title=W", "at least one lesson or exercise"},
		{"one workshop more", "/class/new", "title=W&task=put-and-get", "1000 workshops"},
		{"late", "/class/w/" + id + "/settings", "title=W&late=101", "from 0 to 100"},
		{"one mark more", "/class/w/" + id + "/mark", "learner=" + people[0].ID + "&exercise=kill-the-leader&points=1&reason=so", "500 times"},
		{"a name on a class list", "/class/w/" + id + "/people/roster", "text=" + strings.Repeat("w", 81), "at most 80 characters"},
		{"another cell of it", "/class/w/" + id + "/people/roster", "text=Name,ID number%0AIvy," + strings.Repeat("w", 1001), "at most 1000 characters"},
		{"people on it", "/class/w/" + id + "/people/roster", "text=" + strings.Repeat("Ivy%0A", 5001), "at most 5000 people"},
		{"its length", "/class/w/" + id + "/people/roster", "text=" + strings.Repeat("w", handler.MaxRoster+1), "at most 2 MB"},
	} {
		_, body := ada.Read(ada.Post(r.URL+c.path, "application/x-www-form-urlencoded", strings.NewReader(c.fields)))
		if !strings.Contains(strings.ToLower(body), strings.ToLower(c.says)) {
			t.Errorf("%s: %.2000s; expected %q", c.name, body, c.says)
		}
	}
	var form bytes.Buffer
	parts := multipart.NewWriter(&form)
	file, err := parts.CreateFormFile("file", "list.csv")
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprint(file, strings.Repeat("w", 20<<20))
	_ = parts.Close()
	if status, body := ada.Read(ada.Post(r.URL+"/class/w/"+id+"/people/roster", parts.FormDataContentType(), &form)); status != 413 || !strings.Contains(body, "at most 2 MB") {
		t.Errorf("a large file: %d %s", status, body)
	}
}
