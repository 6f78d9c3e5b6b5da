package class

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"

	"quorumlab/lab/recording"
	"quorumlab/server/verdict"
)

// storeLab stores content as a lab and returns its SHA-256.
func storeLab(t *testing.T, s *Store, content string) string {
	t.Helper()
	compressed, err := squeeze([]byte(content))
	noError(t, err)
	noError(t, s.AddLab(t.Context(), compressed))
	return hashOf(content)
}

func TestOnlyUnusedLabsArePruned(t *testing.T) {
	ctx, c := t.Context(), newCourse(t, "task="+exerciseA)
	s := c.store
	runOf := func(lab string) []byte {
		return []byte(strings.Replace(run("kill-the-leader", 1, 0), strings.Repeat("b", 64), lab, 1))
	}
	bob := c.client().join("Bob").learner
	_, err := s.NewWorkshop(ctx, "ada", Rules{Title: "W"}, storeLab(t, s, "workshop"), nil, []*Edition{{ID: "a"}})
	noError(t, err)
	_, err = s.Submit(ctx, bob, "kill-the-leader", runOf(storeLab(t, s, "submitted")), "")
	noError(t, err)
	_, err = s.Hear(ctx, bob, "kill-the-leader", "", &News{Run: newID(), Begun: runOf(storeLab(t, s, "unfinished"))})
	noError(t, err)
	unused := storeLab(t, s, "unused")
	noError(t, s.PruneLabs(ctx, storeLab(t, s, "current")))
	for _, content := range []string{"workshop", "submitted", "unfinished", "current"} {
		if got, err := s.LabWasm(ctx, hashOf(content)); err != nil || string(got) != content {
			t.Errorf("lab %q: %q, %v", content, got, err)
		}
	}
	if _, err := s.LabWasm(ctx, unused); !errors.Is(err, ErrNone) {
		t.Errorf("the unused lab: %v", err)
	}
}

func TestLabDownload(t *testing.T) {
	c := newTown(t)
	s, app := c.store, c.app
	route := "GET /class/labs/" + storeLab(t, s, "wasm") + ".wasm"
	execute(t, s, "UPDATE labs SET gzip = ?", []byte{0})
	if w := c.ask(app, "", route, "", nil); w.Code != 500 {
		t.Errorf("a damaged lab: status %d", w.Code)
	}
	storeLab(t, s, "wasm")
	for accept, want := range map[string]string{"": "", "br": "", "gzip; q=0": "", "br, gzip": "gzip"} {
		w := c.ask(app, "", route, "", nil, "Accept-Encoding", accept)
		body := w.Body.Bytes()
		if want == "gzip" {
			var err error
			body, err = unpack(body)
			noError(t, err)
		}
		if w.Header().Get("Content-Encoding") != want || string(body) != "wasm" {
			t.Errorf("Accept-Encoding %q: %v, %q", accept, w.Header(), body)
		}
	}
}

func TestSubmissionWaitsOnlyForALabOfItsWorkshop(t *testing.T) {
	ctx, c := t.Context(), newTown(t)
	s := c.store
	noLab := func(context.Context, string, *Edition, func() (*recording.Recording, error)) (any, error) {
		return nil, verdict.Refuse(verdict.CodeWrongLab, "unknown lab")
	}
	var log strings.Builder
	judging := NewJudging(s, noLab, tryScript, slog.New(slog.NewTextHandler(&log, nil)))
	own := c.adas["{recording}"]
	for text, want := range map[string]string{own: waiting, strings.Replace(own, "bbbb", "cccc", 1): refused} {
		sent, err := s.Submit(ctx, c.adas["{learner}"], "kill-the-leader", []byte(text), "")
		noError(t, err)
		noError(t, judging.drain(ctx))
		if got := column(t, s, "SELECT state FROM submissions WHERE id = ?", sent.ID); got[0] != want {
			t.Errorf("state %v, want %s", got, want)
		}
	}
	if strings.Count(log.String(), "lab is missing") != 1 {
		t.Errorf("log: %s", log.String())
	}
}
