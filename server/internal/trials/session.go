package trials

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
	"quorumlab/server/host"
	"quorumlab/server/judge"
)

// patience is the length of the longest recording.
const patience = recording.MaxTicks * recording.TickMicros * time.Microsecond

// checkpoint is a run at a prompt, with its measurements so far.
type checkpoint struct {
	world    recording.World
	seed     uint64
	state    []byte
	measured []layout.Measurement
}

// session is one worker's simulation. It types lines at the same ticks as a play.Player, so a recording of the same
// lines has the same events.
type session struct {
	ctx      context.Context
	module   *host.Module
	run      *host.Run // nil at first, and after a failed start
	prompt   bool
	measured []layout.Measurement
}

func (s *session) close() {
	if s.run != nil {
		s.run.Close()
	}
}

// boot returns the checkpoint at a trial's first prompt.
func (s *session) boot(trial layout.Trial) (_ *checkpoint, err error) {
	s.close()
	s.prompt, s.measured = false, nil
	if s.run, err = s.module.Start(s.ctx, trial.World, trial.Seed, host.Options{OnEvent: s.see}); err != nil {
		return nil, err
	}
	if err := s.awaitPrompt(); err != nil {
		return nil, err
	}
	return s.save(trial)
}

func (s *session) save(trial layout.Trial) (*checkpoint, error) {
	var state bytes.Buffer
	err := s.run.WriteState(&state)
	return &checkpoint{trial.World, trial.Seed, state.Bytes(), s.measured}, err
}

// play restores a checkpoint and types lines.
func (s *session) play(from *checkpoint, lines []string) (err error) {
	s.run, err = s.module.Restore(s.ctx, from.world, from.seed, bytes.NewReader(from.state), host.Options{OnEvent: s.see}, s.run)
	if err != nil {
		return err
	}
	s.measured = slices.Clone(from.measured)
	for _, line := range lines {
		input, _ := json.Marshal(map[string]any{"type": "line", "session": 1, "text": line}) // plain data
		s.prompt = false
		if err := s.run.Input(input); err != nil {
			return err
		}
		if err := s.awaitPrompt(); err != nil {
			return err
		}
	}
	return nil
}

func (s *session) awaitPrompt() error {
	for !s.prompt {
		if s.run.Ticks() >= recording.MaxTicks {
			return fmt.Errorf("the trial did not finish within %v of simulated time", patience)
		}
		if err := s.run.Tick(); err != nil {
			return err
		}
	}
	return nil
}

var prompts, measures = judge.Types(event.Prompt), judge.Types(event.Measure)

func (s *session) see(line []byte) {
	if judge.Is(line, prompts) {
		s.prompt = true
	} else if judge.Is(line, measures) {
		var m layout.Measurement
		if json.Unmarshal(line, &m) == nil {
			s.measured = append(s.measured, m)
		}
	}
}
