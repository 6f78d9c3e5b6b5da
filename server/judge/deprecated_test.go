package judge

import (
	"errors"
	"testing"

	"quorumlab/server/host"
	"quorumlab/server/verdict"
)

var _ Engine = (*host.Module)(nil) // as in release 9c589c7

func TestTicksLimit(t *testing.T) {
	grade := func(limit int) error {
		_, err := New(engine{lines: history}, Only([]Exercise{known}), Limits{Ticks: limit}).Judge(t.Context(), record(t, nil))
		return err
	}
	if err := grade(100); err != nil {
		t.Errorf("at the limit: %v", err)
	}
	if refusal, ok := errors.AsType[*verdict.Error](grade(99)); !ok || refusal.Code != "too-long" || !refusal.Definite {
		t.Errorf("over the limit: %v", refusal)
	}
}

func TestReplaysLimit(t *testing.T) {
	wait, results, rec := make(chan struct{}), make(chan error), record(t, nil)
	j := New(engine{lines: history, wait: wait}, Only([]Exercise{known}), Limits{Replays: 1})
	for range 2 { // the second round needs the slot that the first released
		go func() {
			_, err := j.Judge(t.Context(), rec)
			results <- err
		}()
		<-wait
		if _, err := j.Judge(t.Context(), rec); !errors.Is(err, ErrBusy) {
			t.Errorf("a concurrent replay got %v, want ErrBusy", err)
		}
		<-wait
		if err := <-results; err != nil {
			t.Fatal(err)
		}
	}
}
