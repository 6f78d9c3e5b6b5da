package grading

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/course/exercises"
	"quorumlab/internal/test/built"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
	"quorumlab/server/verify"
	"quorumlab/server/verify/verdict"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/edition"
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
	verify.Engine
	t   *testing.T
	err error
}

func (e failingEngine) Begin(context.Context, string) (engine.Begin, error) {
	return func(options *engine.PlayOptions, _ func([]byte)) (engine.Running, error) {
		if !options.Host.Deadline.IsZero() {
			e.t.Error("a seed has a limit in real time, which a stalled grader would exceed")
		}
		return nil, e.err
	}, nil
}

func TestOnlyAScriptsOwnFailuresCostPoints(t *testing.T) {
	e := idleEdition(t)
	for cause, costs := range map[error]bool{
		engine.ErrDeadline: false, engine.ErrMemory: false, engine.ErrEngine: false, context.Canceled: false,
		verify.ErrFull: false, verify.ErrLong: false, errors.New("unforeseen"): false,
		&engine.Stuck{Line: "cat"}: true, &engine.Crash{Text: "panic"}: true,
	} {
		c := &Verifier{
			done: make(chan struct{}), Options: VerifierOptions{Timeout: time.Hour}, Engine: failingEngine{t: t, err: cause},
			Labs: engine.NewLabs(engine.Lab{}, nil), order: verify.NewQueue(verify.QueueLimits{}, time.Now),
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
		options := VerifierOptions{Replays: 1, Timeout: DefaultGradingTimeout}
		c := StartVerifier(t.Context(), &course.LabSource{File: built.Path(t, "lab.wasm"), Engine: test.engine}, nil, &course.Known{}, options, slog.New(slog.DiscardHandler))
		result, err := c.JudgeScript(t.Context(), "", idleEdition(t), test.script, 1)
		if err != nil || result.Points != 0 || result.Seeds != scriptSeeds || !strings.Contains(result.Why, test.why) {
			t.Errorf("%s: got %+v, %v", test.engine, result, err)
		}
	}
}
