package engine

import (
	"encoding/json"

	"quorumlab/lab/recording"
)

// This file feeds a recording to a simulation in any engine, and decides when to save a checkpoint.

// replaySimulation is a run that has booted or been restored.
type replaySimulation interface {
	Ticks() int
	Input(data json.RawMessage) error
	Advance(ticks int) error
	SaveCheckpoint()
}

const (
	second = 1_000_000 / recording.TickMicros
	// minGain is the least progress that is worth the cost of saving and restoring a checkpoint.
	minGain = 10 * second
	// An unfinished run is graded for two minutes past its last input, and the learner's next input may fall anywhere
	// in that time. The checkpoints after that input are then useless, so there is one every tailStep.
	tailStep = 30 * second
	tailEnd  = 120 * second
)

// feedRecording gives a simulation the remaining inputs of a recording, and runs it to the recording's last tick, or until
// enough returns true. enough may be nil. No checkpoint is saved past that point, so resuming never changes where the
// same recording ends.
func feedRecording(sim replaySimulation, rec *recording.Recording, inputs []recording.Input, enough func() bool) error {
	lastInput := 0
	if n := len(rec.Inputs); n > 0 {
		lastInput = rec.Inputs[n-1].Tick
	}
	for saved := sim.Ticks(); ; {
		now := sim.Ticks()
		for ; len(inputs) > 0 && inputs[0].Tick == now; inputs = inputs[1:] {
			if err := unlessRefused(sim.Input(inputs[0].Data)); err != nil {
				return err
			}
		}
		done, tail := now >= rec.Ticks || enough != nil && enough(), now-lastInput
		if now-saved >= minGain && (done || tail >= 0 && tail < tailEnd && tail%tailStep == 0) {
			sim.SaveCheckpoint()
			saved = now
		}
		if done {
			return nil
		}
		next := min(rec.Ticks, now+tailStep-tail%tailStep)
		if len(inputs) > 0 {
			next = inputs[0].Tick
		}
		if err := sim.Advance(next - now); err != nil {
			return err
		}
	}
}
