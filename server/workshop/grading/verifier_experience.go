package grading

import (
	"context"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/verify"
	"quorumlab/server/workshop"
)

// regradeResult is the result of a replay for a regrade, with what the learner would have met and seen in it.
type regradeResult struct {
	*engine.Verdict
	Experience *workshop.Experience `json:"experience"`
}

// withExperience is an engine that collects the experience of its latest replay.
type withExperience struct {
	verify.Engine
	into *workshop.Experience
}

var experienceTypes = engine.EventTypes(workshop.ExperienceEvents...)

func (e withExperience) Replay(ctx context.Context, rec *recording.Recording, opts engine.Options) (*engine.Result, error) {
	*e.into = workshop.Experience{}
	grade := opts.OnEvent
	opts.OnEvent = func(line []byte) {
		if grade(line); engine.IsEvent(line, experienceTypes) {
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
