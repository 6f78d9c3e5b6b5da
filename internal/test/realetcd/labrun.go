package realetcd

import (
	"bytes"
	"encoding/json"

	"quorumlab/internal/layout"
	"quorumlab/server/engine"
)

// This file types a script into the lab, as the runner in internal/test/conformance types it into bash.

// RunInLab runs a script in a new simulation. If a line does not finish, it also returns the output so far.
func RunInLab(begin engine.Begin, s *Script, seed uint64) (Transcript, error) {
	var observer Observer
	options := engine.PlayOptions{World: s.World, Seed: seed, Host: engine.Options{OnEvent: observer.See}}
	player, err := engine.StartPlayerIn("", begin, options)
	if player != nil {
		defer player.Close()
	}
	if err != nil {
		return nil, err
	}
	for i, block := range s.Blocks {
		if i > 0 {
			if err := player.Wait(Pause, func() bool { return false }); err != nil {
				return nil, err
			}
		}
		for _, line := range block.Lines() {
			if err := player.Line(line); err != nil {
				return observer.Transcript, err
			}
		}
	}
	return observer.Transcript, nil
}

// MeasureInLab runs a layout's trial in a new simulation, and returns its `measure` events.
func MeasureInLab(begin engine.Begin, trial layout.Trial) (measured []layout.Measurement, err error) {
	see := func(line []byte) {
		var m layout.Measurement
		if bytes.Contains(line, []byte(`"type":"measure"`)) && json.Unmarshal(line, &m) == nil {
			measured = append(measured, m)
		}
	}
	player, err := engine.StartPlayerIn("", begin, engine.PlayOptions{World: trial.World, Seed: trial.Seed, Host: engine.Options{OnEvent: see}})
	if player != nil {
		defer player.Close()
	}
	for _, line := range trial.Lines {
		if err == nil {
			err = player.Line(line)
		}
	}
	return measured, err
}
