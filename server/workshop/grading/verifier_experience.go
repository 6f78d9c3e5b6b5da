package verifier

import (
	"context"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/host"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/judge"
)

// regradeResult is the result of a replay for a regrade, with what the learner would have met and seen in it.
type regradeResult struct {
	*judge.Verdict
	Experience *workshop.Experience `json:"experience"`
}

// withExperience is an engine that collects the experience of its latest replay.
type withExperience struct {
	judge.Engine
	into *workshop.Experience
}

var experienceTypes = judge.Types(workshop.ExperienceEvents...)

func (e withExperience) Replay(ctx context.Context, rec *recording.Recording, opts host.Options) (*host.Result, error) {
	*e.into = workshop.Experience{}
	grade := opts.OnEvent
	opts.OnEvent = func(line []byte) {
		if grade(line); judge.Is(line, experienceTypes) {
			if decoded, err := event.Decode(line); err == nil {
				e.into.Observe(&decoded)
			}
		}
	}
	result, err := e.Engine.Replay(ctx, rec, opts)
	if err == nil {
		e.into.EndMicros = int64(result.Ticks) * recording.TickMicros
	}
	return result, err
}
