package engine

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"syscall"
	"testing"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/engine/checkpoint"
)

func signal(run *Run, sig syscall.Signal) { _ = run.instance.(*child).process.cmd.Process.Signal(sig) }

// busyRecording has inputs before and after the tick at which the tests end its process.
func busyRecording(lab string) *recording.Recording {
	return &recording.Recording{
		Format: recording.Format, Lab: lab, World: recording.World{Members: 3}, Seed: 1, Ticks: 100,
		Inputs: []recording.Input{{Tick: 3, Data: line("wasi")}, {Tick: 40, Data: line("grow 1")}, {Tick: 70, Data: line("wasi")}},
	}
}

// runTo gives a run its inputs up to a tick, and returns the others.
func runTo(run *Run, inputs []recording.Input, tick int) []recording.Input {
	for ; run.Ticks() < tick; must(0, run.Tick()) {
		for ; len(inputs) > 0 && inputs[0].Tick == run.Ticks(); inputs = inputs[1:] {
			must(0, run.Input(inputs[0].Data))
		}
	}
	return inputs
}

func TestARunSurvivesItsProcess(t *testing.T) {
	node, wazero := engines(t, "probe.wasm")
	pool, rec := node.backend.(nodeLab), busyRecording(node.SHA256())
	want := must(wazero.Replay(t.Context(), rec, Options{}))
	for name, sig := range map[string]syscall.Signal{"killed": syscall.SIGKILL, "hung": syscall.SIGSTOP} {
		for _, fromCheckpoint := range []bool{false, true} {
			pool.patience = []time.Duration{0, 0, 0}
			events, budget := 0, NewBudget(memoryLimit)
			opts := Options{OnEvent: func([]byte) { events++ }, Memory: budget}
			if fromCheckpoint {
				opts.Checkpoints = (&checkpoint.Dir{Path: t.TempDir(), MaxBytes: 1 << 30}).For("test")
				first, inputs, err := wazero.Resume(t.Context(), rec, Options{Checkpoints: opts.Checkpoints})
				must(0, err)
				runTo(first, inputs, 20)
				first.SaveCheckpoint()
				first.Close()
			}
			run, inputs, err := node.Resume(t.Context(), rec, opts)
			if err != nil || fromCheckpoint != (run.Ticks() == 20) {
				t.Fatalf("%s: no run from the checkpoint: %v", name, err)
			}
			inputs = runTo(run, inputs, 50)
			pool.patience[0] = 50 * time.Millisecond
			signal(run, sig)
			runTo(run, inputs, rec.Ticks)
			if run.Hash() != want.Hash || events != want.Events || run.instance.(*child).losses != 1 {
				t.Errorf("%s: %d events with the hash %s, want %+v", name, events, run.Hash(), want)
			}
			if run.Close(); !budget.Take(memoryLimit) {
				t.Errorf("%s: the run has not returned its memory", name)
			}
		}
	}

	pool.patience = []time.Duration{0, 0, 0}
	must(0, pool.idle[0].cmd.Process.Kill())
	if got, err := node.Replay(t.Context(), rec, Options{}); err != nil || *got != *want {
		t.Errorf("after an idle process was killed: %+v, %v", got, err)
	}
}

func TestARestoredRunSurvivesItsProcess(t *testing.T) {
	node, wazero := engines(t, "probe.wasm")
	rec := busyRecording(node.SHA256())
	var hashes []string
	for _, module := range []*Module{wazero, node} {
		run := must(module.Start(t.Context(), rec.World, rec.Seed, Options{}))
		inputs := runTo(run, rec.Inputs, 20)
		var state bytes.Buffer
		must(0, run.WriteState(&state))
		runTo(run, inputs, 50) // Restore reuses this instance
		run = must(module.Restore(t.Context(), rec.World, rec.Seed, state.Bytes(), Options{}, run))
		if inputs = runTo(run, inputs, 50); module == node {
			signal(run, syscall.SIGKILL)
		}
		runTo(run, inputs, rec.Ticks)
		hashes = append(hashes, run.Hash())
		run.Close()
	}
	if hashes[0] != hashes[1] {
		t.Errorf("the hash is %s in wazero, and %s in Node.js", hashes[0], hashes[1])
	}
}

func TestARunThatKeepsLosingItsProcessIsTheEnginesFault(t *testing.T) {
	module := must(newNode(t).Load(t.Context(), builtLab(t, "probe.wasm")))
	run := must(module.Start(t.Context(), recording.World{Members: 1}, 1, Options{}))
	defer run.Close()
	var err error
	for range 3 {
		must(0, err)
		signal(run, syscall.SIGKILL)
		err = run.Tick()
	}
	if !errors.Is(err, ErrEngine) || !strings.Contains(err.Error(), "(signal: killed); --engine wazero") {
		t.Errorf("got %v", err)
	}
}

func TestAnInterruptIsNotTheEnginesFault(t *testing.T) {
	module := must(newNode(t).Load(t.Context(), builtLab(t, "probe.wasm")))
	for _, after := range []time.Duration{0, time.Millisecond} { // before a process starts, and while it does
		module.backend.(nodeLab).StopIdle()
		ctx, cancel := context.WithTimeoutCause(t.Context(), after, context.Canceled)
		_, err := module.Start(ctx, recording.World{Members: 1}, 1, Options{})
		if cancel(); !errors.Is(err, context.Canceled) || errors.Is(err, ErrEngine) {
			t.Errorf("after %s: %v", after, err)
		}
	}
}
