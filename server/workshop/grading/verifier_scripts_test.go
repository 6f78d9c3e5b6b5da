package verifier

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/exercises"
	"quorumlab/internal/test/built"
	"quorumlab/server/host"
	"quorumlab/server/internal/course"
	"quorumlab/server/internal/edition"
	"quorumlab/server/internal/labsource"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/grading"
	"quorumlab/server/judge"
	"quorumlab/server/labs"
	"quorumlab/server/play"
	"quorumlab/server/turns"
	"quorumlab/server/verdict"
)

// idleEdition returns an exercise without a workload, which is cheap to run.
func idleEdition(t *testing.T) *workshop.Edition {
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	e, err := edition.Of(all[slices.IndexFunc(all, func(e *exercises.Exercise) bool { return e.ID == "kill-the-leader" })])
	if err != nil {
		t.Fatal(err)
	}
	return e
}

// failingEngine ends every run of a runbook with an error.
type failingEngine struct {
	judge.Engine
	t   *testing.T
	err error
}

func (e failingEngine) Runbooks(context.Context, string) (play.Begin, error) {
	return func(options *play.Options, _ func([]byte)) (play.Running, error) {
		if !options.Host.Deadline.IsZero() {
			e.t.Error("a seed has a limit in real time, which a stalled grader would exceed")
		}
		return nil, e.err
	}, nil
}

func TestOnlyAScriptsOwnFailuresCostPoints(t *testing.T) {
	e := idleEdition(t)
	for cause, costs := range map[error]bool{
		host.ErrDeadline: false, host.ErrMemory: false, host.ErrEngine: false, context.Canceled: false,
		turns.ErrFull: false, turns.ErrLong: false, errors.New("unforeseen"): false,
		&play.Stuck{Line: "cat"}: true, &host.Crash{Text: "panic"}: true,
	} {
		c := &Verifier{
			done: make(chan struct{}), Options: Options{Timeout: time.Hour}, Engine: failingEngine{t: t, err: cause},
			Labs: labs.New(labs.Lab{}, nil, ""), order: turns.New(turns.Limits{}, time.Now),
		}
		close(c.done)
		result, err := c.JudgeScript(t.Context(), "", e, "true", 1)
		if refusal, ok := errors.AsType[*verdict.Error](err); (err == nil) != costs || ok && refusal.Definite {
			t.Errorf("%v: got %+v, %v", cause, result, err)
		}
	}
}

func TestAnEndlessScriptGetsAResult_slow(t *testing.T) {
	for _, test := range []struct{ engine, script, why string }{
		// Only the first seed waits for ten minutes. Both engines share that logic, and Node is the faster one.
		{"node", "while true; do sleep 1; done", "did not finish within 2m0s"},
		{"wazero", "true", ""},
	} {
		options := Options{Replays: 1, Engine: test.engine, Timeout: grading.DefaultGradingTimeout}
		c := Start(t.Context(), &labsource.Source{File: built.Path(t, "lab.wasm")}, nil, &course.Known{}, options, slog.New(slog.DiscardHandler))
		result, err := c.JudgeScript(t.Context(), "", idleEdition(t), test.script, 1)
		if err != nil || result.Points != 0 || result.Seeds != scriptSeeds || !strings.Contains(result.Why, test.why) {
			t.Errorf("%s: got %+v, %v", test.engine, result, err)
		}
	}
}
