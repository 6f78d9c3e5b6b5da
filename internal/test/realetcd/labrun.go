// Package labrun types a script into the lab, as the runner in internal/test/conformance types it into bash.
package labrun

import (
	"bytes"
	"encoding/json"

	"quorumlab/internal/layout"
	"quorumlab/internal/test/realetcd"
	"quorumlab/server/host"
	"quorumlab/server/play"
)

// Run runs a script in a new simulation. If a line does not finish, it also returns the output so far.
func Run(begin play.Begin, s *realetcd.Script, seed uint64) (realetcd.Transcript, error) {
	var observer realetcd.Observer
	options := play.Options{World: s.World, Seed: seed, Host: host.Options{OnEvent: observer.See}}
	player, err := play.StartIn("", begin, options)
	if player != nil {
		defer player.Close()
	}
	if err != nil {
		return nil, err
	}
	for i, block := range s.Blocks {
		if i > 0 {
			if err := player.Wait(realetcd.Pause, func() bool { return false }); err != nil {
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

// Measure runs a layout's trial in a new simulation, and returns its `measure` events.
func Measure(begin play.Begin, trial layout.Trial) (measured []layout.Measurement, err error) {
	see := func(line []byte) {
		var m layout.Measurement
		if bytes.Contains(line, []byte(`"type":"measure"`)) && json.Unmarshal(line, &m) == nil {
			measured = append(measured, m)
		}
	}
	player, err := play.StartIn("", begin, play.Options{World: trial.World, Seed: trial.Seed, Host: host.Options{OnEvent: see}})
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
