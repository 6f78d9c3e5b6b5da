package web_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

// TestAFullWorkshop takes no class list, and says why.
func TestAFullWorkshop(t *testing.T) {
	r := NewRoom(t, PassAll)
	ada := r.NewInstructor("Ada")
	id, _ := ada.NewWorkshop("W", "kill-the-leader")
	list := "Name\n"
	for i := range workshop.MaxLearners + 1 {
		list += fmt.Sprintf("émile %d\n", i)
	}
	before := Dump(t, r.Store)
	for _, sure := range []string{"", "1"} { // the preview already says so
		status, body := ada.SendForm("/class/w/"+id+"/people/roster", "text", list, "sure", sure)
		if status != 422 || !strings.Contains(body, "at most 1000 people") || Dump(t, r.Store) != before {
			t.Errorf("%d %s", status, body)
		}
	}
}

// TestNamesakes of a class list come in by their links, each to their own place.
func TestNamesakes(t *testing.T) {
	r := NewRoom(t, PassAll)
	ada := r.NewInstructor("Ada")
	id, code := ada.NewWorkshop("W", "kill-the-leader")
	ada.ImportRoster(id, "Name,ID number\nIvy,1\nIvy,2\n")
	_, links := ada.SendForm("/class/w/" + id + "/people/links")
	if n := strings.Count(links, "/join/"); n != 2 {
		t.Fatalf("%d links: %s", n, links)
	}
	for range 2 {
		if _, body := r.NewVisitor().SendForm("/join", "code", code, "name", "Ivy"); !strings.Contains(body, "use your personal link") {
			t.Errorf("by name: %s", body)
		}
	}
}

// TestPlaces: who is on the class list comes in by name once, and by their link at any time.
func TestPlaces(t *testing.T) {
	r := NewRoom(t, PassAll)
	ada := r.NewInstructor("Ada")
	id, code := ada.NewWorkshop("W", "kill-the-leader")
	ada.ImportRoster(id, "Name\nIvy\nJoy\n")
	_, links := ada.SendForm("/class/w/" + id + "/people/links")
	ivy := r.NewVisitor()
	for _, line := range strings.Split(links, "\r\n") {
		if name, link, _ := strings.Cut(line, ",,"); name == "Ivy" {
			ivy.Read(ivy.Get(strings.Split(link, ",")[0]))
		}
	}
	if _, body := ivy.Visit("/my/"); !strings.Contains(body, "You are Ivy") {
		t.Fatalf("Ivy's link: %s", body)
	}
	for _, c := range []struct{ name, says string }{{"Ivy", "has already joined"}, {"joy", "You are Joy"}, {"Joy", "has already joined"}} {
		if _, body := r.NewVisitor().SendForm("/join", "code", code, "name", c.name); !strings.Contains(body, c.says) {
			t.Errorf("%s: %s; expected %q", c.name, body, c.says)
		}
	}
}

// TestANewLink shuts out whoever has an earlier one, of either entry of somebody who was merged.
func TestANewLink(t *testing.T) {
	r := NewRoom(t, PassAll)
	ada := r.NewInstructor("Ada")
	id, code := ada.NewWorkshop("W", "kill-the-leader")
	link := regexp.MustCompile(`/join/[a-z0-9]{26}`)
	var devices []*Visitor
	var links []string
	for _, name := range []string{"Bob", "Bob on the phone"} {
		v := r.NewVisitor()
		_, mine := v.SendForm("/join", "code", code, "name", name)
		devices, links = append(devices, v), append(links, link.FindString(mine))
	}
	people, err := r.Store.Records.Learners(t.Context(), id)
	if err != nil || len(people) != 2 {
		t.Fatal(people, err)
	}
	ada.SendForm("/class/w/"+id+"/people/"+people[1].ID+"/merge", "into", people[0].ID)
	for i, v := range devices {
		if _, body := v.Visit(links[i]); !strings.Contains(body, "You are Bob.") {
			t.Errorf("link %d before: %s", i, body)
		}
	}
	_, page := ada.SendForm("/class/w/" + id + "/people/" + people[0].ID + "/link")
	for i, v := range devices {
		if status, _ := v.Visit("/api/v1/class/runs"); status != 401 {
			t.Errorf("device %d is still in: %d", i, status)
		}
		if status, _ := v.Visit(links[i]); status != 404 {
			t.Errorf("link %d still works: %d", i, status)
		}
	}
	if _, body := r.NewVisitor().Visit(link.FindString(page)); !strings.Contains(body, "You are Bob.") {
		t.Errorf("the new link: %s", body)
	}
}

// TestTrial: an instructor who deletes what they tried out stays signed in.
func TestTrial(t *testing.T) {
	r := NewRoom(t, PassAll)
	ada := r.NewInstructor("Ada")
	id, _ := ada.NewWorkshop("W", "kill-the-leader")
	if _, body := ada.SendForm("/class/w/" + id + "/try"); !strings.Contains(body, "This preview") {
		t.Fatalf("no trial: %s", body)
	}
	ada.SendForm("/my/delete")
	if status, body := ada.Visit("/class/w/" + id); status != 200 || !strings.Contains(body, "No one has joined yet") {
		t.Errorf("%d %s", status, body)
	}
}

// TestMarks by hand are for who somebody is now, and say what is wrong with them.
func TestMarks(t *testing.T) {
	r := NewRoom(t, PassAll)
	ada := r.NewInstructor("Ada")
	id, code := ada.NewWorkshop("W", "kill-the-leader")
	for _, name := range []string{"Bob", "Bob on the phone"} {
		r.NewVisitor().SendForm("/join", "code", code, "name", name)
	}
	people, err := r.Store.Records.Learners(t.Context(), id)
	if err != nil || len(people) != 2 {
		t.Fatal(people, err)
	}
	ada.SendForm("/class/w/"+id+"/people/"+people[1].ID+"/merge", "into", people[0].ID)
	for _, c := range []struct{ points, reason, says string }{
		{"x", "so", "number from 0 to 10000"},
		{"10001", "so", "number from 0 to 10000"},
		{"5", "", "Enter a reason"},
		{"5", strings.Repeat("x", workshop.MaxReason+1), "at most 500 characters"},
		{"", strings.Repeat("x", workshop.MaxReason+1), "at most 500 characters"},
		{"5", "on paper", "5 of 6 points, set by staff: on paper"},
		{"2.5", "half", "2.5 of 6 points"},
		{"2,05", "comma", "2.05 of 6 points"},
		{"2.555", "so", "at most two decimals"},
		{"NaN", "so", "at most two decimals"},
		{"400", "typo", "Give 400 of 6 points?"},
	} {
		if _, body := ada.SendForm("/class/w/"+id+"/mark", "learner", people[1].ID, "exercise", "kill-the-leader", "points", c.points, "reason", c.reason, "ask", "1"); !strings.Contains(body, c.says) {
			t.Errorf("%s points, %q: %s; expected %q", c.points, c.reason, body, c.says)
		}
	}
}
