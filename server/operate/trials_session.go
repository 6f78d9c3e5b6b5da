package operate

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"quorumlab/internal/layout"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// patience is the length of the longest recording.
const patience = recording.MaxTicks * recording.TickMicros * time.Microsecond

// checkpoint is a run at a prompt, with its measurements so far.
type checkpoint struct {
	world    recording.World
	seed     uint64
	state    []byte
	startup  [][]byte // the events that tell a player that the run is ready, and at a prompt
	measured []layout.Measurement
}

// session is one worker's simulation. It reuses its memory for each trial.
type session struct {
	ctx      context.Context
	module   *engine.Module
	run      *engine.Run // nil at first, and after a failed start
	startup  [][]byte
	measured []layout.Measurement
}

func (s *session) close() {
	if s.run != nil {
		s.run.Close()
	}
}

// boot returns the checkpoint at a trial's first prompt.
func (s *session) boot(trial layout.Trial) (*checkpoint, error) {
	s.close()
	s.startup = nil
	s.measured = nil
	_, err := s.start(func(_ *engine.PlayOptions, see func([]byte)) (_ engine.Running, err error) {
		remember := func(line []byte) {
			if engine.IsEvent(line, startupEvents) {
				s.startup = append(s.startup, bytes.Clone(line))
			}
			see(line)
		}
		s.run, err = s.module.Start(s.ctx, trial.World, trial.Seed, engine.Options{OnEvent: remember})
		return s.run, err
	})
	if err != nil {
		return nil, err
	}
	return s.save(trial)
}

func (s *session) save(trial layout.Trial) (*checkpoint, error) {
	var state bytes.Buffer
	err := s.run.WriteState(&state)
	return &checkpoint{trial.World, trial.Seed, state.Bytes(), s.startup, s.measured}, err
}

// play restores a checkpoint and types lines.
func (s *session) play(from *checkpoint, lines []string) error {
	s.startup = from.startup
	s.measured = slices.Clone(from.measured)
	player, err := s.start(func(_ *engine.PlayOptions, see func([]byte)) (_ engine.Running, err error) {
		for _, line := range from.startup {
			see(line)
		}
		s.run, err = s.module.Restore(s.ctx, from.world, from.seed, from.state, engine.Options{OnEvent: see}, s.run)
		return s.run, err
	})
	if err != nil {
		return err
	}
	for _, line := range lines {
		if err := player.Line(line); err != nil {
			return err
		}
		if s.run.Ticks() > recording.MaxTicks {
			return fmt.Errorf("the trial did not finish within %v of simulated time", patience)
		}
	}
	return nil
}

// start returns a player, which must not be closed because the session owns its run.
func (s *session) start(begin engine.Begin) (*engine.Player, error) {
	options := engine.PlayOptions{Patience: patience, Host: engine.Options{OnEvent: s.seeMeasurement}}
	return engine.StartPlayerIn(s.module.SHA256(), begin, options)
}

var (
	startupEvents = engine.EventTypes(event.Ready, event.Prompt)
	measurements  = engine.EventTypes(event.Measure)
)

func (s *session) seeMeasurement(line []byte) {
	var m layout.Measurement
	if engine.IsEvent(line, measurements) && json.Unmarshal(line, &m) == nil {
		s.measured = append(s.measured, m)
	}
}
