package store_test

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
)

// TestExampleRoom fills a folder with a workshop in full swing, for the pictures of the
// manual (static/test/rooms.mjs). Its editions are those of the exercises in a file.
func TestExampleRoom(t *testing.T) {
	folder := os.Getenv("QUORUMLAB_ROOM")
	if folder == "" {
		t.Skip("run it with `make pictures`")
	}
	ctx := t.Context()
	s, err := store.Open(ctx, folder)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	now := time.Now()
	at := func(minutes int) {
		s.SetClock(func() time.Time { return now.Add(-time.Duration(minutes) * time.Minute) })
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	at(0)
	link, err := s.SignIn.SetupLink(ctx, "instructor")
	must(err)
	of, err := s.SignIn.SetPassword(ctx, link, "correct horse")
	must(err)
	var editions []*workshop.Edition
	for _, task := range []struct {
		id, title string
		steps     int
	}{
		{"put-and-get", "Put, get, delete", 4}, {"kill-the-leader", "Kill the leader", 2}, {"three-leaders", "Three leaders in a row", 3},
		{"follower-write", "Write through a follower", 3}, {"to-the-edge", "Find the quorum limit", 3}, {"replace-a-member", "Replace a dead member", 4},
	} {
		e := &workshop.Edition{ID: task.id, Title: task.title, Lesson: "elections", Minutes: 8, Points: 2 * task.steps, Variants: []workshop.Variant{{SHA256: strings.Repeat("a", 64), Spec: json.RawMessage("{}")}}}
		for i := range task.steps {
			e.Steps = append(e.Steps, fmt.Sprint("Step ", i+1))
		}
		editions = append(editions, e)
	}
	at(60)
	w, err := AddWorkshop(ctx, s, of, workshop.Rules{Title: "etcd for operators", Hints: true, Solutions: true}, strings.Repeat("b", 64), editions)
	must(err)
	for seat := range 24 {
		at(58)
		l, _, err := AddLearner(ctx, s, w, fmt.Sprintf("Seat %02d", seat+1))
		must(err)
		done := 2 + (seat*7)%4
		for i, e := range editions[:done+1] {
			began := 55 - 11*i
			news := &workshop.News{Run: fmt.Sprintf("run%013dseat%02d", i, seat), Begun: json.RawMessage(RecordingText(e.ID, 7, 0)), Inputs: []json.RawMessage{json.RawMessage(`[1,{"type":"eof","session":1}]`)}, Steps: len(e.Steps)}
			stuck := seat%9 == 4 && i == done
			at(began)
			if i == done {
				at(1 + seat%6)
				if stuck {
					at(9 + seat%5)
				}
			}
			_, err := s.Work.AppendInputs(ctx, l.ID, e.ID, "", "", news)
			must(err)
			if i == done {
				if seat%11 == 8 {
					continue // away
				}
				news.Passed = min(len(e.Steps)-1, seat%4)
				_, err := s.Work.AppendInputs(ctx, l.ID, e.ID, "", "", news)
				must(err)
				at(0)
				_, err = s.Work.AppendInputs(ctx, l.ID, e.ID, "", "", news)
				must(err)
				continue
			}
			at(began - 4 - seat%5)
			one, err := AddSubmission(ctx, s, l.ID, e.ID, []byte(RecordingText(e.ID, 7, seat+1)))
			must(err)
			one.State, one.Passed, one.Most, one.Points, one.Verdict = "judged", true, e.Points, e.Points-2*((seat+i)%5/4), `{}`
			must(StoreResult(ctx, s, one))
		}
	}
	at(0)
	if people, err := s.Records.Learners(ctx, w.ID); err != nil || len(people) != 24 {
		t.Errorf("%d people, %v", len(people), err)
	}
}
