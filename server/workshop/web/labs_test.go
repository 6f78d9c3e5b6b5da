package web_test

import (
	"context"
	"log/slog"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/verify/verdict"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
)

func TestLabDownload(t *testing.T) {
	c := newTown(t)
	s, app := c.store, c.app
	route := "GET /class/labs/" + StoreLab(t, s, "wasm") + ".wasm"
	Execute(t, s, "UPDATE labs SET gzip = ?", []byte{0})
	if w := c.ask(app, "", route, "", nil); w.Code != 500 {
		t.Errorf("a damaged lab: status %d", w.Code)
	}
	StoreLab(t, s, "wasm")
	for accept, want := range map[string]string{"": "", "br": "", "gzip; q=0": "", "br, gzip": "gzip"} {
		w := c.ask(app, "", route, "", nil, "Accept-Encoding", accept)
		body := w.Body.Bytes()
		if want == "gzip" {
			var err error
			body, err = workshop.Decompress(body)
			NoError(t, err)
		}
		if w.Header().Get("Content-Encoding") != want || string(body) != "wasm" {
			t.Errorf("Accept-Encoding %q: %v, %q", accept, w.Header(), body)
		}
	}
}

func TestSubmissionWaitsOnlyForALabOfItsWorkshop(t *testing.T) {
	ctx, c := t.Context(), newTown(t)
	s := c.store
	noLab := func(context.Context, string, *workshop.Edition, func() (*recording.Recording, error)) (any, error) {
		return nil, verdict.Refuse(verdict.CodeWrongLab, "unknown lab")
	}
	var log strings.Builder
	judging := grading.NewJudging(s, noLab, GradeScript, slog.New(slog.NewTextHandler(&log, nil)))
	own := c.adas["{recording}"]
	for text, want := range map[string]string{own: workshop.StateWaiting, strings.Replace(own, "bbbb", "cccc", 1): workshop.StateRefused} {
		sent, err := AddSubmission(ctx, s, c.adas["{learner}"], "kill-the-leader", []byte(text))
		NoError(t, err)
		NoError(t, judging.Drain(ctx))
		if got := Column(t, s, "SELECT state FROM submissions WHERE id = ?", sent.ID); got[0] != want {
			t.Errorf("state %v, want %s", got, want)
		}
	}
	if strings.Count(log.String(), "lab is missing") != 1 {
		t.Errorf("log: %s", log.String())
	}
}
