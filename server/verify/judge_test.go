package verify

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/grader"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/verify/verdict"
)

var lab = strings.Repeat("ab", 32)

// fakeEngine is a lab whose history is given.
type fakeEngine struct {
	lines []string
	err   error
	wait  chan struct{} // a replay begins by a send and ends by a second one
}

func (e fakeEngine) Ready(context.Context, string) error { return nil }

func (e fakeEngine) Replay(_ context.Context, rec *recording.Recording, opts engine.Options) (*engine.Result, error) {
	if e.wait != nil {
		e.wait <- struct{}{}
		e.wait <- struct{}{}
	}
	seen := 0
	for _, line := range e.lines {
		if opts.Enough != nil && opts.Enough() {
			break
		}
		opts.OnEvent([]byte(line))
		seen++
	}
	return &engine.Result{Lab: lab, Ticks: rec.Ticks, Events: seen, Hash: "h"}, e.err
}

const spec = `{"id":"kill","title":"Kill <it>","world":{"members":3},"steps":[` +
	`{"id":"down","title":"Down","until":"True","points":1},{"id":"write","title":"Write","until":"True","points":2}]}`

// knowing has exercises for one lab.
func knowing(exercises ...engine.Exercise) Known {
	return func(of string) ([]engine.Exercise, error) {
		if of != lab {
			return nil, errors.New("lab: another lab")
		}
		return exercises, nil
	}
}

var known = engine.Exercise{SHA256: strings.Repeat("cd", 32), JSON: []byte(spec), Spec: parse(spec)}

func parse(text string) *grader.Spec {
	parsed, err := grader.Parse([]byte(text))
	if err != nil {
		panic(err)
	}
	return parsed
}

func record(t *testing.T, change func(*recording.Recording)) *recording.Recording {
	t.Helper()
	rec := &recording.Recording{
		Format: 1, Lab: lab, World: recording.World{Members: 3, Epoch: recording.DefaultEpoch}, Seed: 7, Ticks: 100,
		Exercise: &recording.Exercise{ID: "kill", SHA256: known.SHA256},
		Inputs: []recording.Input{{Tick: 0, Data: json.RawMessage(
			`{"type":"exercise","id":"kill","sha256":"` + known.SHA256 + `","spec":` + strings.Replace(spec, "<it>", `\u003cit\u003e`, 1) + `}`)}},
	}
	if change != nil {
		change(rec)
	}
	return rec
}

var history = []string{
	`{"t":0,"type":"world"}`,
	`{"t":0,"type":"exercise","id":0,"title":"Kill it","steps":[{"id":"down","title":"Down","points":1},{"id":"write","title":"Write","points":2}]}`,
	`{"t":10,"type":"step","step":"down","state":"active"}`,
	`{"t":9000,"type":"output","text":"\"type\":\"verdict\""}`,
	`{"t":5000000,"type":"step","step":"down","state":"passed","at":4990000,"expected":"not up(m1)","seen":"m1 is down"}`,
	`{"t":5000000,"type":"violation","text":"Too many","seen":"two down"}`,
}

func TestVerdictOfAnUnfinishedRun(t *testing.T) {
	v, err := New(fakeEngine{lines: history}, knowing(known), Limits{}).Judge(context.Background(), record(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	if v.Passed || v.Points != 1 || v.Of != 3 || v.StopsAt() != "write" || v.Steps[0].AtMicros != 4990000 || v.Steps[0].Seen != "m1 is down" {
		t.Errorf("got %+v", v)
	}
	if len(v.Violations) != 1 || v.Violations[0].AtMicros != 5000000 || v.Title != "Kill <it>" || v.Ticks != 100 || v.EventsSHA256 != "h" {
		t.Errorf("got %+v", v)
	}
}

// TestEveryVariantIsKnown: a page hands out the first, --learner any of them.
func TestEveryVariantIsKnown(t *testing.T) {
	other := engine.Exercise{SHA256: strings.Repeat("ef", 32), JSON: []byte(strings.Replace(spec, "Kill <it>", "Kill her", 1)), Spec: parse(spec)}
	for _, variants := range [][]engine.Exercise{{known, other}, {other, known}} {
		v, err := New(fakeEngine{lines: history}, knowing(variants...), Limits{}).Judge(context.Background(), record(t, nil))
		if err != nil || v.ExerciseSHA256 != known.SHA256 || v.Title != "Kill <it>" {
			t.Errorf("got %+v, %v", v, err)
		}
	}
}

func TestVerdictOfTheGrader(t *testing.T) {
	lines := append(history[:5:5],
		`{"t":6000000,"type":"step","step":"write","state":"passed","at":6000000}`,
		`{"t":6000000,"type":"verdict","passed":true,"points":3,"of":3,"seconds":6,"commands":2,"unavailableMs":1200}`,
		`{"t":7000000,"type":"command","session":1,"text":"ls"}`)
	whole, err := New(fakeEngine{lines: lines}, knowing(known), Limits{}).Judge(context.Background(), record(t, nil))
	if err != nil || whole.Events != len(lines) {
		t.Errorf("without a limit: %+v, %v", whole, err)
	}
	v, err := New(fakeEngine{lines: lines}, knowing(known), Limits{Early: true}).Judge(context.Background(), record(t, nil))
	if err != nil || !v.Passed || v.Points != 3 || v.SecondsTaken != 6 || v.UnavailableMs != 1200 || v.StopsAt() != "" {
		t.Errorf("got %+v, %v", v, err)
	}
	if v != nil && v.Events != len(lines)-1 {
		t.Errorf("%d events were replayed; nothing after the verdict matters", v.Events)
	}
}

func TestRefusals(t *testing.T) {
	for _, test := range []struct {
		name          string
		change        func(*recording.Recording)
		engine        fakeEngine
		code, message string
		definite      bool
	}{
		{"another lab", func(r *recording.Recording) { r.Lab = strings.Repeat("00", 32) }, fakeEngine{}, "wrong-lab", "another lab", true},
		{"no exercise", func(r *recording.Recording) { r.Exercise = nil }, fakeEngine{}, "no-exercise", "nothing to grade", true},
		{"unknown", func(r *recording.Recording) { r.Exercise.ID = "other" }, fakeEngine{}, "unknown-exercise", `unknown exercise "other"`, true},
		{"changed", func(r *recording.Recording) { r.Exercise.SHA256 = lab }, fakeEngine{}, "unknown-exercise", "a different version", true},
		{"not loaded", func(r *recording.Recording) { r.Inputs = nil }, fakeEngine{}, "no-exercise", "once, at tick 0, not 0 times", true},
		{"traced", func(r *recording.Recording) {
			r.Inputs[0].Data = append([]byte(`{"trace":true,`), r.Inputs[0].Data[1:]...)
		}, fakeEngine{}, "bad-recording", "a traced run", true},
		{"loaded twice", func(r *recording.Recording) { r.Inputs = append(r.Inputs, r.Inputs[0]) }, fakeEngine{}, "no-exercise", "not 2 times", true},
		{"easier conditions", func(r *recording.Recording) {
			r.Inputs[0].Data = json.RawMessage(strings.Replace(string(r.Inputs[0].Data), `"points":1`, `"points":9`, 1))
		}, fakeEngine{}, "unknown-exercise", "inputs[0]: the recorded exercise does not match", true},
		{"another world", func(r *recording.Recording) { r.World.Members = 1 }, fakeEngine{}, "unknown-exercise", "world:", true},
		{"crash", nil, fakeEngine{err: &engine.Crash{Text: "panic: x\n\nstack"}}, "crash", "panic: x", true},
		{"deadline", nil, fakeEngine{err: engine.ErrDeadline}, "time-limit", "more than 1m0s", false},
		{"no exercise event", nil, fakeEngine{}, "no-exercise", "rejected the exercise", true},
	} {
		t.Run(test.name, func(t *testing.T) {
			j := New(test.engine, knowing(known), Limits{Wall: time.Minute})
			_, err := j.Judge(context.Background(), record(t, test.change))
			var refused *verdict.Error
			if !errors.As(err, &refused) || refused.Code != test.code || refused.Definite != test.definite || !strings.Contains(refused.Message, test.message) {
				t.Errorf("got %#v", err)
			}
		})
	}
}

func TestViolationsCost(t *testing.T) {
	lines := append(history[:5:5], `{"t":5000000,"type":"violation","text":"Too many","seen":"two down","points":1}`)
	v, err := New(fakeEngine{lines: lines}, knowing(known), Limits{}).Judge(context.Background(), record(t, nil))
	if err != nil || v.Points != 0 || len(v.Violations) != 1 {
		t.Errorf("got %+v, %v", v, err)
	}
}

func TestTurnsAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // a millisecond is long enough for whoever has a turn
		wait := make(chan struct{})
		queue := NewQueue(QueueLimits{Cores: 1}, time.Now)
		j := New(fakeEngine{lines: history, wait: wait}, knowing(known), Limits{Patience: time.Millisecond}).Queue(queue)
		decoded := 0
		decode := func() (*recording.Recording, error) { decoded++; return record(t, nil), nil }
		done := make(chan error)
		go func() {
			_, err := j.Judge(context.Background(), "a", decode)
			done <- err
		}()
		<-wait // the first replay has begun
		_, err := j.Judge(context.Background(), "b", decode)
		var busy *verdict.Error
		if !errors.As(err, &busy) || busy.Code != verdict.CodeBusy || busy.RetryAfter == 0 || busy.Definite || decoded != 1 {
			t.Errorf("got %#v; %d were decoded", err, decoded)
		}
		<-wait
		if err := <-done; err != nil {
			t.Errorf("the first replay: %v", err)
		}
	})
}

func TestRevealedSolutionEarnsNothing(t *testing.T) {
	rec := record(t, func(r *recording.Recording) {
		r.Inputs = append(r.Inputs, recording.Input{Tick: 3, Data: json.RawMessage(`{"type":"reveal"}`)})
	})
	v, err := New(fakeEngine{lines: history}, knowing(known), Limits{}).Judge(context.Background(), rec)
	if err != nil || v.Points != 0 || !v.Revealed {
		t.Errorf("got %+v, %v", v, err)
	}
}

func TestTheServersProblemsDoNotRejectARecording(t *testing.T) {
	for _, cause := range []error{engine.ErrDeadline, engine.ErrMemory, engine.ErrEngine, ErrLong, &engine.UnknownLab{Lab: lab}} {
		_, err := New(fakeEngine{err: cause}, knowing(known), Limits{}).Judge(t.Context(), record(t, func(*recording.Recording) {}))
		if refusal, ok := errors.AsType[*verdict.Error](err); err == nil || ok && refusal.Definite {
			t.Errorf("%T: got %#v", cause, err)
		}
	}
}
