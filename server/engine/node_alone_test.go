package nodehost

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/recording"
	"quorumlab/server/host"
	"quorumlab/server/internal/up"
)

func TestStepsEqualWazeros_slow(t *testing.T) {
	node, module := engines(t, "probe.wasm")
	line := func(text string) json.RawMessage { return []byte(`{"type":"line","text":"` + text + `"}`) }
	large := line(strings.Repeat("x", maxBatchBytes/3))
	steps := [][]json.RawMessage{
		nil,
		{line(`é\n\u2028😀`), []byte(`{"type":"rejected"}`), line("after it")},
		slices.Repeat([]json.RawMessage{large}, 7),
		{line("before the crash"), line("panic")},
	}
	of := &recording.Recording{Lab: module.SHA256(), World: recording.World{Members: 3}, Seed: 7}
	var got, want []string
	alone := must(StartAlone(t.Context(), node.config, of, func(line []byte) { got = append(got, string(line)) }))
	defer alone.Close()
	reference := must(up.BootInWazero(t.Context(), module, of, func(line []byte) { want = append(want, string(line)) }))
	defer reference.Close()
	for i, inputs := range steps {
		err, wantErr := alone.Step(inputs), reference.Step(inputs)
		if crashed := errors.As(err, new(*host.Crash)); crashed != (i == len(steps)-1) || crashed != (wantErr != nil) {
			t.Fatalf("step %d: node gives %v, and wazero %v", i, err, wantErr)
		}
		if !slices.Equal(got, want) || alone.Hash() != reference.Hash() || alone.Events() != reference.Events() ||
			alone.Ticks() != reference.Ticks() {
			t.Fatalf("step %d:\nnode:   %.200q\nwazero: %.200q", i, got, want)
		}
	}
	if alone.Close(); alone.process.cmd.ProcessState == nil {
		t.Error("the process outlives its simulation")
	}
}
