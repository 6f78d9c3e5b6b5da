package engine_test

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/operate/up"
)

func TestStepsEqualWazeros_slow(t *testing.T) {
	node, module := engine.Engines(t, "probe.wasm")
	line := func(text string) json.RawMessage { return []byte(`{"type":"line","text":"` + text + `"}`) }
	large := line(strings.Repeat("x", engine.MaxBatchBytes/3))
	steps := [][]json.RawMessage{
		nil,
		{line(`é\n\u2028😀`), []byte(`{"type":"rejected"}`), line("after it")},
		slices.Repeat([]json.RawMessage{large}, 7),
		{line("before the crash"), line("panic")},
	}
	of := &recording.Recording{Lab: module.SHA256(), World: recording.World{Members: 3}, Seed: 7}
	var got, want []string
	alone := must(engine.StartNodeAlone(t.Context(), node.Config(), of, func(line []byte) { got = append(got, string(line)) }))
	defer alone.Close()
	reference := must(up.BootInWazero(t.Context(), module, of, func(line []byte) { want = append(want, string(line)) }))
	defer reference.Close()
	for i, inputs := range steps {
		err, wantErr := alone.Step(inputs), reference.Step(inputs)
		if crashed := errors.As(err, new(*engine.Crash)); crashed != (i == len(steps)-1) || crashed != (wantErr != nil) {
			t.Fatalf("step %d: node gives %v, and wazero %v", i, err, wantErr)
		}
		if !slices.Equal(got, want) || alone.Hash() != reference.Hash() || alone.Events() != reference.Events() ||
			alone.Ticks() != reference.Ticks() {
			t.Fatalf("step %d:\nnode:   %.200q\nwazero: %.200q", i, got, want)
		}
	}
	if alone.Close(); !alone.Exited() {
		t.Error("the process outlives its simulation")
	}
}
